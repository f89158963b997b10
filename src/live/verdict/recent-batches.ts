import { MemoryPool } from "../../core/conversation/index.ts";
import type { RecordTable } from "./record-table.ts";
import type { WatchedBatch } from "./watched-try.ts";

const MAX_BATCHES = 500;
const MAX_BYTES = 1 << 22;

/**
 * Decides which batches get into the table of records. While nothing goes wrong, it only counts them, and keeps a copy of
 * the newest. From the first trouble on, all are read, because a client may put a record into another batch for its retry.
 */
export class RecentBatches {
  readsAll = false;
  readonly #table: RecordTable;
  /** Those that were counted, and still have their copy. The oldest is first. */
  readonly #counted: WatchedBatch[] = [];
  readonly #copies = new MemoryPool();
  #bytes = 0;
  #hasForgotten = false;

  constructor(table: RecordTable) {
    this.#table = table;
  }

  /** Takes a batch that a client has just sent. The bytes are valid during the call. */
  begin(batch: WatchedBatch, bytes: Uint8Array): void {
    // An abort can undo a batch at any later time.
    if (this.readsAll || batch.write.transaction) this.#table.read(batch, bytes);
    else batch.bytes = this.#copies.copy(bytes);
  }

  /** Takes a batch whose result is known. */
  settle(batch: WatchedBatch): void {
    batch.isSettled = true;
    if (this.readsAll) this.read(batch);
    if (!batch.bytes) return;
    this.#table.countUnread(batch.write.head.count);
    this.#counted.push(batch);
    this.#bytes += batch.write.head.size;
    while (this.#counted.length > MAX_BATCHES || this.#bytes > MAX_BYTES) {
      const oldest = this.#counted.shift()!;
      this.#bytes -= oldest.write.head.size;
      this.#hasForgotten = true;
      this.#free(oldest);
    }
  }

  /** Reads a batch that isn't settled, unless that is done. */
  read(batch: WatchedBatch): void {
    if (batch.bytes) this.#table.read(batch, batch.bytes);
    this.#free(batch);
  }

  /** Reads the batches that were counted, and all that follow. Read those that are open too. */
  startReading(): void {
    this.readsAll = true;
    this.#table.wasCrowded ||= this.#hasForgotten;
    for (const batch of this.#counted.splice(0)) {
      this.#table.countUnread(-batch.write.head.count);
      this.read(batch);
    }
  }

  #free(batch: WatchedBatch): void {
    if (batch.bytes) this.#copies.giveBack(batch.bytes);
    batch.bytes = undefined;
  }
}
