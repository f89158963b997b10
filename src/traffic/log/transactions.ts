import { asDamage, type LogFile } from "./log-file.ts";
import { readSegment } from "./read-segment.ts";
import { hasZeros, isDamaged, markerOf, type SegmentBatch, type TransactionOutcome } from "./segment-batch.ts";

/** The most open transactions of a partition that are tracked, and the most outcomes that are kept ahead. */
export const MAX_TRANSACTIONS = 100_000;

/** Follows the transactions of a partition from batch to batch. */
export class Transactions {
  /** The first offset of each open transaction by producer ID, the oldest first. */
  readonly open: Map<bigint, bigint> = new Map();
  isFull = false;

  /** Returns the first offset of the transaction that an intact batch belongs to, or ends. */
  add({ transactional, control, producerId, baseOffset }: SegmentBatch): bigint | undefined {
    if (!transactional) return undefined;
    const known = this.open.get(producerId);
    if (control) this.open.delete(producerId);
    if (control || known !== undefined) return known;
    this.isFull ||= this.open.size === MAX_TRANSACTIONS;
    if (this.open.size === MAX_TRANSACTIONS) return undefined;
    this.open.set(producerId, baseOffset);
    return baseOffset;
  }
}

/** Finds out how transactions end, by reading ahead to their markers. It reads each byte at most once. */
export class Outcomes {
  /** By the first offset. Delete an entry when you have passed its marker. */
  readonly known: Map<bigint, TransactionOutcome> = new Map();
  readonly #ahead = new Transactions();
  readonly #steps: AsyncGenerator<void>;

  /** @param start the position of the first transactional batch in the first file */
  constructor(files: readonly LogFile[], start: number) {
    this.#steps = this.#read(files, start);
  }

  async find(producerId: bigint, firstOffset: bigint): Promise<TransactionOutcome> {
    while (!this.known.has(firstOffset) && this.known.size < MAX_TRANSACTIONS)
      if ((await this.#steps.next()).done) return this.#ahead.open.get(producerId) === firstOffset ? "open" : "unknown";
    return this.known.get(firstOffset) ?? "unknown";
  }

  /** Closes the file that is being read. */
  async end(): Promise<void> {
    await this.#steps.return(undefined);
  }

  async *#read(files: readonly LogFile[], start: number): AsyncGenerator<void> {
    for (const [i, file] of files.entries())
      try {
        if (file.isPipe) return this.#lose();
        for await (const pieces of readSegment(file, { start: i === 0 ? start : 0, baseOffset: file.baseOffset })) {
          for (const piece of pieces)
            if (isDamaged(piece) || (hasZeros(piece) && i + 1 < files.length)) this.#lose();
            else if (piece.kind === "batch") this.#add(piece.batch, piece.bytes);
          yield;
        }
      } catch (error) {
        asDamage(error);
        this.#lose();
      }
  }

  #add(batch: SegmentBatch, bytes: Uint8Array): void {
    const firstOffset = this.#ahead.add(batch);
    if (firstOffset === undefined || !batch.control) return;
    const marker = markerOf(bytes);
    this.known.set(firstOffset, marker === "ABORT" ? "aborted" : marker === "COMMIT" ? "committed" : "unknown");
  }

  /** The markers of all open transactions may have been in bytes that can't be read. */
  #lose(): void {
    for (const firstOffset of this.#ahead.open.values()) this.known.set(firstOffset, "unknown");
    this.#ahead.open.clear();
  }
}
