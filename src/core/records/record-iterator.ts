import type { KwireError } from "../error/index.ts";
import { checkAttached } from "../wire/index.ts";
import { type BatchContent, PlacedLazyRecord } from "./lazy-record.ts";
import type { LazyBatch, LazyRecord } from "./lazy-types.ts";
import { createParts, readParts } from "./record-parts.ts";

/** A batch that gives the bytes of its records, and the error if they can't be read. */
interface OpenableBatch extends LazyBatch {
  content(): BatchContent;
  failure(): KwireError;
}

/** Iterates over the records of batches. Not a generator, because that would be slower for a million records. */
export class RecordIterator implements IterableIterator<LazyRecord> {
  readonly #batches: Iterator<OpenableBatch, undefined>;
  #batch: OpenableBatch | undefined;
  #content: BatchContent | undefined;
  readonly #parts = createParts();
  #position = 0;
  #end = 0;
  /** Remaining records in the batch. */
  #left = 0;

  constructor(batches: Iterator<OpenableBatch, undefined>) {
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
    const parts = this.#parts;
    checkAttached(content.bytes);
    if (!readParts(content.bytes, this.#position, this.#end, parts)) this.#fail();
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
      this.#content = batch.content();
      this.#position = this.#content.start;
      this.#end = this.#content.end;
      this.#left = batch.count;
    }
    return true;
  }
}
