import { counted } from "../../../inspect/render/index.ts";
import type { BatchProblem, SegmentBatch } from "../../../traffic/dissect/index.ts";
import { style } from "../../io/style.ts";

const PROBLEM_NAMES: Readonly<Record<BatchProblem, string>> = {
  gap: "offset gap",
  overlap: "offset overlap",
  "wrong-crc": "wrong CRC",
};

/** Counts the batches, records and problems of a segment. */
export class SegmentTotals {
  unreadBytes = 0;
  /** Preallocated bytes at the end. */
  zeros = 0;
  lastOffset: bigint | undefined;
  #firstOffset: bigint | undefined;
  #batches = 0;
  #records = 0;
  #bytes = 0;
  readonly #problems = new Map<BatchProblem, { count: number; first: SegmentBatch }>();

  /** Gaps aren't damage, because compaction leaves them. */
  get hasDamagedBatch(): boolean {
    return this.#problems.has("wrong-crc") || this.#problems.has("overlap");
  }

  add(batch: SegmentBatch): void {
    this.#batches++;
    this.#records += batch.count;
    this.#bytes += batch.sizeInBytes;
    this.#firstOffset ??= batch.baseOffset;
    this.lastOffset = batch.lastOffset;
    for (const problem of batch.problems) {
      const known = this.#problems.get(problem);
      if (known) known.count++;
      else this.#problems.set(problem, { count: 1, first: batch });
    }
  }

  toString(): string {
    const counts = [this.#batches === 1 ? "1 batch" : `${this.#batches} batches`, counted(this.#records, "record")];
    if (this.#batches > 0) counts.push(`offsets ${this.#firstOffset} to ${this.lastOffset}`);
    counts.push(counted(this.#bytes, "byte"));
    const parts = [counts.join(", ")];
    if (this.zeros > 0) parts.push(`${this.zeros} zero bytes at the end`);
    if (this.unreadBytes > 0) parts.push(style("red", `${counted(this.unreadBytes, "byte")} not read`));
    for (const [problem, { count, first }] of this.#problems) {
      const place = `${count > 1 ? ", the first" : ""} at position ${first.position} (offset ${first.baseOffset})`;
      parts.push(style(problem === "gap" ? "yellow" : "red", counted(count, PROBLEM_NAMES[problem]) + place));
    }
    return parts.join("; ");
  }
}
