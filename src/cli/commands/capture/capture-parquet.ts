import { basename } from "node:path";
import type { Catalog } from "../../../core/catalog/index.ts";
import type { DissectedMessage, Exchange } from "../../../traffic/dissect/index.ts";
import { OutputBuffer } from "../../io/output-buffer.ts";
import { createParquet, type ParquetFile } from "../../io/parquet-file.ts";
import { columnsOf } from "./capture-columns.ts";
import { type MessageOptions, messageWriter, type WriteMessage } from "./capture-json.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";

/** The columns have the names and the content of `--ndjson`. docs/output-formats.md describes them. */
const COLUMNS = {
  time: "timestamp",
  number: "int64",
  latencyMs: "double",
  client: "string",
  broker: "string",
  apiKey: "int32",
  apiName: "string",
  apiVersion: "int32",
  correlationId: "int32",
  clientId: "string",
  clientSoftware: "string",
  topics: "strings",
  errors: "strings",
  warnings: "strings",
  requestBytes: "int32",
  responseBytes: "int32",
  request: "text",
  response: "text",
} as const;

/** The JSON of a message has to fit into memory, however well its records were compressed. */
const MAX_JSON_BYTES = 1 << 27;

/** Writes the exchanges as a table. */
export class ParquetOutput implements CaptureOutput {
  readonly needsBytes = true;
  readonly #write: WriteMessage;
  readonly #onDamage: OnDamage;
  readonly #file: ParquetFile<typeof COLUMNS>;
  #parts: Buffer[] = [];
  #size = 0;
  readonly #out = new OutputBuffer((bytes) => {
    this.#size += bytes.length;
    if (this.#size <= MAX_JSON_BYTES) this.#parts.push(Buffer.from(bytes));
  });

  /** @param paths the table is named after the first one */
  constructor(catalog: Catalog, options: MessageOptions, onDamage: OnDamage, folder: string, paths: readonly string[]) {
    this.#write = messageWriter(catalog, this.#out, options);
    this.#onDamage = onDamage;
    this.#file = createParquet(folder, paths[0] === "-" ? "capture" : basename(paths[0]!), COLUMNS, paths);
  }

  add(exchange: Exchange): void {
    const { time, sent, received } = exchange;
    this.#file.add(
      Object.assign(columnsOf(exchange), {
        time: Number.isNaN(time) ? null : Math.floor(time),
        request: this.#textOf(exchange, sent),
        response: this.#textOf(exchange, received),
      }),
    );
  }

  end(): Promise<void> {
    return this.#file.end();
  }

  #textOf(exchange: Exchange, message: DissectedMessage | undefined): Uint8Array | null {
    if (!message?.isComplete) return null;
    this.#parts = [];
    this.#size = 0;
    const error = this.#write(message, exchange.sent);
    this.#out.flush();
    if (error !== undefined) this.#onDamage(exchange, error);
    if (this.#size <= MAX_JSON_BYTES) return Buffer.concat(this.#parts);
    this.#onDamage(exchange, `expected at most ${MAX_JSON_BYTES} bytes of JSON, got ${this.#size}. Use --ndjson`);
    return null;
  }
}
