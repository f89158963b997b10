import type { Catalog } from "../catalog/index.ts";
import type { CapturedMessage, Exchange } from "../dissect/index.ts";
import { CaptureJson, type MessageJson, type MessageOptions } from "./capture-json.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";
import { rowOf } from "./exchange-row.ts";
import { formatMicroseconds } from "./format-time.ts";
import type { OutputBuffer } from "./output-buffer.ts";
import type { Terminal } from "./terminal.ts";

const NO_RESPONSE: MessageJson = { text: "null", records: [] };

/** Prints a line of JSON for each exchange. */
export class NdjsonOutput implements CaptureOutput<MessageJson> {
  readonly #out: OutputBuffer;
  readonly #catalog: Catalog;
  readonly #json: CaptureJson;
  readonly #onDamage: OnDamage;

  constructor(terminal: Terminal, catalog: Catalog, options: MessageOptions, onDamage: OnDamage) {
    this.#out = terminal.buffered();
    this.#catalog = catalog;
    this.#json = new CaptureJson(catalog, options);
    this.#onDamage = onDamage;
  }

  keep(message: CapturedMessage): MessageJson {
    return this.#json.keep(message);
  }

  add(exchange: Exchange<MessageJson>): void {
    const request = exchange.sent.kept;
    const response = exchange.received?.kept ?? NO_RESPONSE;
    const time = Number.isNaN(exchange.time) ? "null" : `"${formatMicroseconds(exchange.time)}"`;
    const row = JSON.stringify(rowOf(this.#catalog, exchange)).slice(1, -1);
    const text = `{"time":${time},${row},"request":${request.text},"response":${response.text}}\n`;
    const error = this.#json.write(this.#out, { text, records: request.records.concat(response.records) });
    if (error !== undefined) this.#onDamage(exchange, error);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }
}
