import { setTimeout as sleep } from "node:timers/promises";
import { requests } from "../../../src/core/messages/index.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";

const BEAT_MS = 200;

/** Only counts the pauses between round trips to Kafka, so it slows down when the machine is busy. */
export class ResponsiveClock {
  nowMs = 0;
  #isStopped = false;
  readonly #beating: Promise<void>;

  constructor(to: string) {
    this.#beating = this.#beat(to);
  }

  async wait(durationMs: number): Promise<void> {
    for (const end = this.nowMs + durationMs; this.nowMs < end && !this.#isStopped;) await sleep(BEAT_MS / 4);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#beating;
  }

  async #beat(to: string): Promise<void> {
    while (!this.#isStopped) {
      await sleep(BEAT_MS);
      await ask(to, requests.Metadata(12), { topics: [] });
      this.nowMs += BEAT_MS;
    }
  }
}
