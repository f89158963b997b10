import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, batchEnd, LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { RecordCutter, type RecordFormat } from "../capture/index.ts";
import { readBatchHeader, readMessageHeader, type SegmentBatch, type SegmentPiece } from "./segment-batch.ts";

/** Where reading begins, and which offsets to expect there. */
export interface SegmentStart {
  /** A position in the file. */
  start?: number;
  /** The offset that the first batch should have. */
  nextOffset?: bigint | undefined;
  /** The number in the file's name. */
  baseOffset?: bigint | undefined;
}

/** Indexes store an offset as an int32 above the number in the file's name. */
const OFFSET_RANGE = 2n ** 31n;

/** A batch has at most `max.message.bytes`, which is an int32 and never this large. */
const MAX_BATCH_BYTES = 1 << 30;

/**
 * Reads the batches of a log segment or a KRaft snapshot piece by piece, in the memory of the largest batch. It reads
 * headers and checks CRCs. Zeros at the end aren't an error: brokers with `log.preallocate` write them.
 */
export class SegmentReader implements RecordFormat {
  readonly headSize: number = BATCH.magic.at + 1;
  last: SegmentBatch | undefined;
  readonly #pieces: SegmentPiece[] = [];
  #chunk: Uint8Array | undefined;
  readonly #cutter = new RecordCutter(this);
  /** The size of the batch that is being read. */
  size = 0;
  readonly #range: readonly [first: bigint, end: bigint] | undefined;
  #nextOffset: bigint | undefined;
  /** Positions after the last byte so far, and after the last one that isn't 0. */
  #end: number;
  #dataEnd = 0;
  /** Why there is no next batch. It doesn't matter if only zeros follow. */
  #fault: KwireError | undefined;

  constructor({ start = 0, nextOffset, baseOffset }: SegmentStart) {
    this.#cutter.byteOffset = start;
    this.#end = start;
    this.#nextOffset = nextOffset;
    this.#range = baseOffset === undefined ? undefined : [baseOffset, baseOffset + OFFSET_RANGE];
  }

  /** Position after the last whole batch. */
  get position(): number {
    return this.#cutter.byteOffset;
  }

  /** Reads the next bytes of the file. @throws KwireError `malformed` if they aren't batches */
  push(chunk: Uint8Array): SegmentPiece[] {
    this.#chunk = chunk;
    let size = chunk.length;
    while (size > 0 && chunk[size - 1] === 0) size--;
    if (size > 0) this.#dataEnd = this.#end + size;
    this.#end += chunk.length;
    try {
      if (!this.#fault) this.#cutter.push(chunk);
    } catch (error) {
      if (error !== this.#fault) throw error;
    }
    if (this.#fault && this.#dataEnd > this.position) throw this.#fault;
    return this.take();
  }

  /** Returns the batches that no call has returned yet. */
  take(): SegmentPiece[] {
    return this.#pieces.splice(0);
  }

  /** @throws KwireError `truncated` if the last batch isn't complete */
  end(): SegmentPiece[] {
    const left = this.#end - this.position;
    // Batches begin with zeros too, so a few of them are an incomplete batch.
    if (left === 0 || (left >= this.headSize && this.#dataEnd <= this.position)) return [{ kind: "zeros", size: left }];
    const size = left < this.headSize ? `at least ${LOG_OVERHEAD + SMALLEST_MESSAGE}` : left + this.#cutter.end()!;
    throw this.#error(`expected a batch of ${size} bytes, but the file ends after ${left}`, "truncated");
  }

  sizeAt(view: DataView, at: number): number {
    const length = batchEnd(view, at) - at - LOG_OVERHEAD;
    const magic = view.getUint8(at + BATCH.magic.at);
    const smallest = magic === 2 ? BATCH_HEADER_SIZE - LOG_OVERHEAD : SMALLEST_MESSAGE;
    this.size = LOG_OVERHEAD + length;
    if (magic <= 2 && length >= smallest && length <= MAX_BATCH_BYTES) return this.size;
    this.#fault = this.#error(
      magic > 2
        ? `expected magic 0, 1 or 2, got ${magic}`
        : `expected a batch length of ${smallest} to ${MAX_BATCH_BYTES}, got ${length}`,
    );
    throw this.#fault;
  }

  read(chunk: Uint8Array, view: DataView, at: number, end: number): void {
    if (end - at < this.sizeAt(view, at)) return;
    // The cutter puts a batch from several chunks together in memory that it uses again at once.
    const bytes = chunk === this.#chunk ? chunk.subarray(at, end) : chunk.slice(at, end);
    const read = bytes[BATCH.magic.at] === 2 ? readBatchHeader : readMessageHeader;
    const batch = read(bytes, view, at, this.position);
    const next = this.#nextOffset;
    const range = this.#range;
    // Old brokers named a segment after the last offset of its first compressed message.
    const lowest = batch.magic === 2 ? batch.baseOffset : batch.lastOffset;
    const isOutside = lowest < (range?.[0] ?? 0n) || (range !== undefined && batch.lastOffset >= range[1]);
    if (isOutside) batch.problems.unshift("out-of-range");
    else if (next !== undefined && batch.baseOffset !== next)
      batch.problems.unshift(batch.baseOffset > next ? "gap" : "overlap");
    this.#nextOffset = isOutside ? undefined : batch.lastOffset + 1n;
    this.size = 0;
    this.last = batch;
    this.#pieces.push({ kind: "batch", batch, bytes });
  }

  #error(reason: string, code: "malformed" | "truncated" = "malformed"): KwireError {
    return new KwireError(reason, { code, location: `byte 0x${this.#cutter.byteOffset.toString(16)}` });
  }
}
