import { MemoryPool } from "../../core/conversation/index.ts";
import type { BatchTry } from "./batch-try.ts";
import type { RecordTable } from "./record-table.ts";

/** A failure reaches the batches that are this close to it. */
const NEAR_SECONDS = 1;
const MAX_BATCHES = 500;
const MAX_BYTES = 1 << 22;

/**
 * Decides which batches get into the table of records. While nothing goes wrong, it only counts them, and keeps a copy of
 * the newest. From the first trouble on, all are read, because a client may put a record into another batch for its retry.
 */
export class RecentBatches {
  readsAll = false;
  readonly #table: RecordTable;
  /** Those that have just ended far from any failure, the oldest first. */
  readonly #calm: BatchTry[] = [];
  readonly #copies = new MemoryPool();
  #bytes = 0;
  #failureUntil = Number.NEGATIVE_INFINITY;

  constructor(table: RecordTable) {
    this.#table = table;
  }

  /** Takes a batch that a client has just sent. The bytes are valid during the call. */
  begin(batch: BatchTry, bytes: Uint8Array): void {
    // An abort can undo a batch at any later time.
    if (this.readsAll || batch.transaction) this.#table.read(batch, bytes);
    else batch.bytes = this.#copies.copy(bytes);
  }

  /** Takes a batch whose result is known. */
  settle(batch: BatchTry): void {
    batch.isSettled = true;
    batch.isNearFailure = batch.sentAt <= this.#failureUntil;
    if (this.readsAll) this.read(batch);
    else if (batch.bytes) this.#table.countUnread(batch.head.count);
    if (batch.isNearFailure) return;
    this.#calm.push(batch);
    this.#bytes += batch.head.size;
    while (this.#calm.length > MAX_BATCHES || this.#bytes > MAX_BYTES) {
      const oldest = this.#calm.shift()!;
      this.#bytes -= oldest.head.size;
      this.#free(oldest);
    }
  }

  /** Reads a batch that isn't settled, unless that is done. */
  read(batch: BatchTry): void {
    if (batch.bytes) this.#table.read(batch, batch.bytes);
    this.#free(batch);
  }

  /** Reads the copies, and all batches that follow. */
  startReading(): void {
    this.readsAll = true;
    for (const batch of this.#calm) {
      if (batch.bytes) this.#table.countUnread(-batch.head.count);
      this.read(batch);
    }
  }

  /** Marks the batches around a failure. Call `startReading` first. */
  markFailure(since: number, until: number): void {
    this.#failureUntil = Math.max(this.#failureUntil, until + NEAR_SECONDS);
    while (this.#calm.length > 0 && this.#calm.at(-1)!.endedAt >= since - NEAR_SECONDS) {
      const batch = this.#calm.pop()!;
      this.#bytes -= batch.head.size;
      batch.isNearFailure = true;
    }
  }

  #free(batch: BatchTry): void {
    if (batch.bytes) this.#copies.giveBack(batch.bytes);
    batch.bytes = undefined;
  }
}
