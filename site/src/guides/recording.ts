import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { dissectCapture, type Exchange } from "../../../src/traffic/dissect/index.ts";
import { ROOT } from "../lib/library/module.ts";
import { catalog, frameOf, type Message } from "./message.ts";

/** The real traffic that a guide explains. `scripts/record/guide.ts` records it. */
export class Recording {
  /** As a pcap file. */
  readonly bytes: Uint8Array;
  readonly #exchanges: Exchange[] = [];

  constructor(slug: string) {
    this.bytes = gunzipSync(readFileSync(join(ROOT, `site/src/guides/captures/${slug}.pcap.gz`)));
    const { capture } = dissectCapture({
      catalog,
      bytes: "owned",
      onEvent: (event) => event.kind === "exchange" && this.#exchanges.push(event.exchange),
    });
    capture.push(this.bytes);
    capture.end();
  }

  /**
   * Returns the messages of an exchange, by the number that `kwire capture` shows.
   * @throws Error if it has another API, or no response
   */
  find(number: number, api: string): { request: Message; response: Message } {
    const exchange = this.#exchanges.find((candidate) => candidate.number === number);
    if (exchange?.apiName !== api || !exchange.received)
      throw new Error(`exchange ${number}: expected ${api} with a response, got ${exchange?.apiName ?? "nothing"}`);
    return {
      request: frameOf(api, "request", exchange.apiVersion, exchange.sent.frame!.bytes),
      response: frameOf(api, "response", exchange.apiVersion, exchange.received.frame!.bytes),
    };
  }
}
