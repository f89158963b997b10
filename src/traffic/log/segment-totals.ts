import type { BatchProblem, SegmentBatch, SegmentPiece } from "./segment-batch.ts";

/** Counts the batches, records and problems of a segment. */
export class SegmentTotals {
  batches = 0;
  records = 0;
  bytes = 0;
  unreadBytes = 0;
  /** Preallocated bytes at the end. */
  zeros = 0;
  abortedTransactions = 0;
  firstOffset: bigint | undefined;
  lastOffset: bigint | undefined;
  readonly problems: Map<BatchProblem, { count: number; first: SegmentBatch }> = new Map();

  /** Gaps aren't damage, because compaction leaves them. */
  get hasDamagedBatch(): boolean {
    return this.problems.size > Number(this.problems.has("gap"));
  }

  add(piece: SegmentPiece): void {
    if (piece.kind === "zeros") this.zeros = piece.size;
    if (piece.kind === "damage") this.unreadBytes += piece.size;
    if (piece.kind !== "batch") return;
    const { batch } = piece;
    this.batches++;
    this.records += batch.count;
    this.bytes += batch.sizeInBytes;
    this.firstOffset ??= batch.baseOffset;
    this.lastOffset = batch.lastOffset;
    for (const problem of batch.problems) {
      const known = this.problems.get(problem);
      if (known) known.count++;
      else this.problems.set(problem, { count: 1, first: batch });
    }
  }
}
