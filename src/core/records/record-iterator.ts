import type { PlacedLazyBatch } from "./lazy-batch.ts";
import { type BatchContent, contentOf, type LazyRecord, PlacedLazyRecord } from "./lazy-record.ts";
import { readParts } from "./record-parts.ts";

/** Iterates over the records of batches. Not a generator, because that would be slower for a million records. */
export class RecordIterator implements IterableIterator<LazyRecord> {
  readonly #batches: Iterator<PlacedLazyBatch, undefined>;
  #batch: PlacedLazyBatch | undefined;
  #content: BatchContent | undefined;
  #position = 0;
  #end = 0;
  /** Remaining records in the batch. */
  #left = 0;

  constructor(batches: Iterator<PlacedLazyBatch, undefined>) {
    this.#batches = batches;
  }

  [Symbol.iterator](): IterableIterator<LazyRecord> {
    return this;
  }

  next(): IteratorResult<LazyRecord, undefined> {
    const done = this.#left === 0 && !this.#open();
    // With only one literal for the result, V8 doesn't have to create it.
    return { value: done ? undefined : this.#read(), done } as IteratorResult<LazyRecord, undefined>;
  }

  #read(): LazyRecord {
    const content = this.#content!;
    const parts = readParts(content.bytes, this.#position, this.#end) ?? this.#fail();
    this.#position = parts.end;
    this.#left -= 1;
    return new PlacedLazyRecord(content, parts);
  }

  #fail(): never {
    this.#left = 0;
    this.#position = this.#end;
    this.#batches.return?.();
    throw this.#batch!.failure();
  }

  /** Opens the next batch that has records. Returns false at the end. */
  #open(): boolean {
    while (this.#left === 0) {
      if (this.#position !== this.#end) this.#fail();
      const batch = this.#batches.next().value;
      if (!batch) return false;
      this.#batch = batch;
      const { bytes, start, end } = batch.content();
      this.#content = contentOf(batch, bytes);
      this.#position = start;
      this.#end = end;
      this.#left = batch.count;
    }
    return true;
  }
}
