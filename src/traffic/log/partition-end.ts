import type { LogEvent } from "./log-event.ts";
import { findUncompressedName, type LogFile } from "./log-file.ts";

/**
 * Finds a partition's end offset in the events of its folder. Only the newest segment counts. A broker never compacts it,
 * and names it for the end offset while it is empty.
 * @source Kafka 4.4.0, `LogSegment.readNextOffset`
 */
export class PartitionEnd {
  /** It is `unknown` if the newest segment wasn't read whole. That has its own error or note. */
  offset: bigint | "no-segments" | "unknown";
  readonly #newest: string | undefined;
  #isReadable = true;

  /** @param files sorted by name */
  constructor(files: readonly LogFile[]) {
    // An index or a compressed file can be all that is left of the newest segment.
    const names = files.map((file) => findUncompressedName(file) ?? file.base);
    this.#newest = names.findLast((name) => /^\d{20}\.(?:log|\w*index)$/.test(name))?.replace(/\.\w+/, ".log");
    this.offset = this.#newest === undefined ? "no-segments" : "unknown";
  }

  add(event: LogEvent): void {
    if (event.kind === "batch" || event.file.base !== this.#newest) return;
    if (event.kind === "damage" || (event.kind === "note" && ["gone", "changed"].includes(event.note.kind)))
      this.#isReadable = false;
    if (event.kind !== "end" || !this.#isReadable || event.totals.hasDamagedBatch) return;
    const { lastOffset } = event.totals;
    this.offset = lastOffset === undefined ? event.file.baseOffset! : lastOffset + 1n;
  }
}
