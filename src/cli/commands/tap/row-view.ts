import { counted } from "../../../core/text/index.ts";
import type { Exchange, TrafficEvent } from "../../../traffic/dissect/index.ts";
import type { QueuedOutput } from "../../io/queued-output.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "../capture/capture-output.ts";
import type { TapView } from "./tap-view.ts";

/** With more output waiting for its reader, rows are dropped. */
const MAX_QUEUED_BYTES = 1 << 20;
/** The same for exchanges that wait for their schemas. */
const MAX_HELD_BYTES = 1 << 26;
const FLUSH_MS = 100;

/** Prints exchanges like `kwire capture`, and drops those that the reader has no time for. */
export class RowView implements TapView {
  readonly #terminal: Terminal;
  readonly #queue: QueuedOutput;
  readonly #output: CaptureOutput;
  readonly #isWanted: (exchange: Exchange) => boolean;
  #flushing: NodeJS.Timeout | undefined;
  #droppedCount = 0;

  constructor(
    terminal: Terminal,
    queue: QueuedOutput,
    output: CaptureOutput,
    isWanted: (exchange: Exchange) => boolean,
  ) {
    this.#terminal = terminal;
    this.#queue = queue;
    this.#output = output;
    this.#isWanted = isWanted;
  }

  add(event: TrafficEvent): void {
    if (event.kind !== "exchange" || !this.#isWanted(event.exchange)) return;
    const isHeld = (this.#output.heldBytes ?? 0) > MAX_HELD_BYTES;
    if (isHeld || this.#queue.writableLength > MAX_QUEUED_BYTES) {
      const reason = isHeld ? "the registry responds" : "the output is read";
      if (this.#droppedCount++ === 0) this.#terminal.warn(`${reason} too slowly, so the tap drops rows`);
      return;
    }
    this.#output.add(event.exchange);
    this.#flushing ??= setTimeout(() => this.flush(), FLUSH_MS);
  }

  flush(): void {
    clearTimeout(this.#flushing);
    this.#flushing = undefined;
    this.#output.flush?.();
  }

  async end(): Promise<void> {
    this.flush();
    await this.#output.end([]);
    if (this.#droppedCount > 0)
      this.#terminal.warn(`dropped ${counted(this.#droppedCount, "row")}. Add a filter, or record with --write.`);
  }
}
