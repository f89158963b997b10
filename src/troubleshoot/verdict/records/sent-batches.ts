import { isConfirmed, type Partition } from "../../ledger/index.ts";
import { Column } from "./column.ts";
import type { WatchedBatch } from "./watched-try.ts";

/** A try in the list. */
export interface BatchRow {
  row: number;
  /** The batch itself, or one that only differs in its records, offset and times. */
  model: WatchedBatch;
  /** The number of its first record, among all that were sent. */
  first: number;
  count: number;
  offset: number | undefined;
  baseSequence: number;
  sentAt: number;
}

const RECORD_BYTES = 24;
const ROW_BYTES = 44;
const MODEL_BYTES = 1000;

/** Whether a batch was stored and confirmed without any trouble. Its transaction can still fail. */
export function isSmooth({ isSettled, write }: WatchedBatch): boolean {
  return isSettled && isConfirmed(write) && write.fate === "stored" && !write.hasFailedSibling;
}

/** All tries in the order of sending, with a hash of each record. Smooth batches are only rows of numbers. */
export class SentBatches {
  /** By the number of a record. A negative content is a stand-in. */
  readonly contents: Column<number> = new Column(Float64Array);
  /** NaN for a record without a key, or in a batch that isn't opened. */
  readonly keys: Column<number> = new Column(Float64Array);
  readonly timestamps: Column<number> = new Column(Float64Array);
  /** The first row that isn't forgotten. */
  start = 0;
  readonly #models = new Column<WatchedBatch>(Array);
  readonly #numbers = {
    first: new Column(Float64Array),
    offset: new Column(Float64Array),
    sentAt: new Column(Float64Array),
    seconds: new Column(Float32Array),
    exchange: new Column(Uint32Array),
    baseSequence: new Column(Int32Array),
  };
  #modelCount = 0;

  get end(): number {
    return this.#models.end;
  }

  /** About the memory that it takes. */
  get bytes(): number {
    const recordCount = this.contents.end - this.firstOf(this.start);
    return RECORD_BYTES * recordCount + ROW_BYTES * (this.end - this.start) + MODEL_BYTES * this.#modelCount;
  }

  /** The number of a row's first record. */
  firstOf(row: number): number {
    return row < this.end ? this.#numbers.first.at(row) : this.contents.end;
  }

  /** Adds a batch that a client has just sent. Push its contents, keys and timestamps next. */
  add(batch: WatchedBatch): void {
    const { first, offset, sentAt, seconds, exchange, baseSequence } = this.#numbers;
    batch.row = this.end;
    this.#models.push(batch);
    this.#modelCount++;
    first.push(this.contents.end);
    sentAt.push(batch.write.sentAt);
    baseSequence.push(batch.write.head.baseSequence);
    for (const column of [offset, seconds, exchange]) column.push(0);
  }

  /**
   * Lets go of a settled batch if an earlier one can be its model.
   * @param models the latest model for each partition, on the batch's connection
   */
  shrink(batch: WatchedBatch, models: Map<Partition, WatchedBatch>): void {
    const { row, write } = batch;
    if (!this.#has(batch) || !isSmooth(batch)) return;
    const model = models.get(write.partition);
    if (!model || !this.#has(model) || !isAlike(model, batch)) return void models.set(write.partition, batch);
    this.#models.set(row, model);
    this.#modelCount--;
    this.#numbers.offset.set(row, write.offset ?? -1);
    this.#numbers.seconds.set(row, write.endedAt - write.sentAt);
    this.#numbers.exchange.set(row, write.exchange);
  }

  at(row: number): BatchRow {
    const model = this.#models.at(row);
    const first = this.firstOf(row);
    const offset = model.row === row ? model.write.offset : this.#numbers.offset.at(row);
    return {
      row,
      model,
      first,
      count: this.firstOf(row + 1) - first,
      offset: offset === -1 ? undefined : offset,
      baseSequence: this.#numbers.baseSequence.at(row),
      sentAt: this.#numbers.sentAt.at(row),
    };
  }

  *rows(end: number = this.end): Generator<BatchRow> {
    for (let row = this.start; row < end; row++) yield this.at(row);
  }

  /** Returns the whole batch of a row. Its try's `number` is the row. */
  batchOf({ row, model, count, offset, baseSequence, sentAt }: BatchRow): WatchedBatch {
    if (model.row === row) {
      model.write.number = row;
      return model;
    }
    const head = { ...model.write.head, count, baseSequence };
    const endedAt = sentAt + this.#numbers.seconds.at(row);
    const exchange = this.#numbers.exchange.at(row);
    return { ...model, row, write: { ...model.write, number: row, head, offset, sentAt, endedAt, exchange } };
  }

  forgetBefore(end: number): void {
    for (const { row, model } of this.rows(end)) if (model.row === row) this.#modelCount--;
    for (const column of [this.contents, this.keys, this.timestamps]) column.forgetBefore(this.firstOf(end));
    for (const column of [this.#models, ...Object.values(this.#numbers)]) column.forgetBefore(end);
    this.start = end;
  }

  #has(batch: WatchedBatch): boolean {
    return batch.row >= this.start && batch.row < this.end && this.#models.at(batch.row) === batch;
  }
}

function isAlike({ write: one }: WatchedBatch, { write: other }: WatchedBatch): boolean {
  const isSameProducer =
    one.head.producerId === other.head.producerId && one.head.producerEpoch === other.head.producerEpoch;
  return (
    isSameProducer && one.client === other.client && one.transaction === other.transaction && one.acks === other.acks
  );
}
