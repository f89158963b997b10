import { plainBytes } from "../wire/index.ts";
import type { RecordHeader } from "./batch.ts";
import type { LazyBatch, LazyRecord } from "./lazy-types.ts";
import { makePrintable } from "./printable.ts";
import { sequenceAt } from "./record.ts";
import { type RecordParts, readHeaders } from "./record-parts.ts";

/** The record bytes of a batch, with its base offset and timestamp. They are read once per batch. */
export interface BatchContent {
  readonly batch: LazyBatch;
  readonly bytes: Uint8Array;
  readonly buffer: ArrayBufferLike;
  readonly byteOffset: number;
  readonly baseOffset: bigint;
  readonly baseTimestamp: bigint;
  readonly logAppendTime: bigint | undefined;
}

/**
 * Collects what the records of a batch share.
 * @param bytes the records, decompressed
 */
export function contentOf(batch: LazyBatch, bytes: Uint8Array): BatchContent {
  const { buffer, byteOffset } = bytes;
  const { baseOffset, baseTimestamp } = batch;
  const logAppendTime = batch.timestampType === "LogAppendTime" ? batch.maxTimestamp : undefined;
  return { batch, bytes: plainBytes(bytes), buffer, byteOffset, baseOffset, baseTimestamp, logAppendTime };
}

/** A record that reads its fields from the bytes of its batch. */
export class PlacedLazyRecord implements LazyRecord {
  readonly #content: BatchContent;
  readonly #parts: RecordParts;

  constructor(content: BatchContent, parts: RecordParts) {
    this.#content = content;
    this.#parts = parts;
  }

  get batch(): LazyBatch {
    return this.#content.batch;
  }

  get offset(): bigint {
    return BigInt.asIntN(64, this.#content.baseOffset + BigInt(this.#parts.offsetDelta | 0));
  }

  get timestamp(): bigint {
    const { logAppendTime, baseTimestamp } = this.#content;
    const delta = this.#parts.timestampDelta;
    // `| 0` lets V8 convert the number without a call.
    return logAppendTime ?? BigInt.asIntN(64, baseTimestamp + (typeof delta === "number" ? BigInt(delta | 0) : delta));
  }

  get sequence(): number {
    return sequenceAt(this.batch.baseSequence, this.#parts.offsetDelta);
  }

  get key(): Uint8Array | null {
    return viewOf(this.#content, this.#parts.key, this.#parts.keySize);
  }

  get value(): Uint8Array | null {
    return viewOf(this.#content, this.#parts.value, this.#parts.valueSize);
  }

  get headers(): RecordHeader[] {
    return readHeaders(this.#content.bytes, this.#parts);
  }
}

makePrintable(PlacedLazyRecord.prototype, ["offset", "timestamp", "sequence", "key", "value", "headers"]);

/** Returns bytes of the batch; null if the size is negative. */
function viewOf(content: BatchContent, at: number, size: number): Uint8Array | null {
  return size < 0 ? null : new Uint8Array(content.buffer, content.byteOffset + at, size);
}
