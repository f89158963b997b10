import {
  cachedTexts,
  checkAttached,
  claimSlot,
  decodeUtf8,
  isCacheable,
  plainBytes,
  readNewText,
  wholeView,
} from "../wire/index.ts";
import type { RecordHeader } from "./batch.ts";
import type { LazyBatch, LazyRecord } from "./lazy-types.ts";
import { makePrintable } from "./printable.ts";
import { sequenceAt } from "./record.ts";
import { type RecordParts, varintAt, varintEnd } from "./record-parts.ts";

/** A decoded record or header takes about this much memory, even if it has only a few bytes. */
const OBJECT_BYTES = 256;
/** A small compressed batch can have millions of headers. More than these are only read on demand. */
const MAX_EAGER_HEADERS = 1024;

/** The record bytes of a batch, with what its records share. */
export interface BatchContent {
  readonly batch: LazyBatch;
  readonly bytes: Uint8Array;
  /** Where the records are in `bytes`. */
  readonly start: number;
  readonly end: number;
  readonly buffer: ArrayBufferLike;
  readonly byteOffset: number;
  /** Of the whole buffer. Only headers need it. */
  view: DataView | undefined;
  readonly logAppendTime: bigint | undefined;
}

/** The memory that has a batch's records. */
export type RecordMemory = Pick<BatchContent, "bytes" | "buffer" | "byteOffset" | "view">;

/**
 * Collects what the records of a batch share.
 * @param bytes the records, decompressed
 */
export function contentOf(
  batch: LazyBatch,
  bytes: Uint8Array,
  { buffer, byteOffset }: Pick<BatchContent, "buffer" | "byteOffset">,
  start: number,
  end: number,
): BatchContent {
  const logAppendTime = batch.timestampType === "LogAppendTime" ? batch.maxTimestamp : undefined;
  return { batch, bytes: plainBytes(bytes), start, end, buffer, byteOffset, view: undefined, logAppendTime };
}

/** A record in the bytes of its batch. Its fields are its own properties, so that copies and comparisons see them. */
export class PlacedLazyRecord implements LazyRecord {
  declare readonly offset: bigint;
  declare readonly timestamp: bigint;
  declare readonly sequence: number;
  declare readonly key: Uint8Array | null;
  declare readonly value: Uint8Array | null;
  declare readonly headers: RecordHeader[];
  readonly #batch: LazyBatch;
  readonly #heldBytes: number;

  constructor(content: BatchContent, parts: RecordParts) {
    const { batch, logAppendTime } = content;
    const delta = parts.timestampDelta;
    this.#batch = batch;
    // `| 0` lets V8 convert the number without a call.
    this.offset = BigInt.asIntN(64, batch.baseOffset + BigInt(parts.offsetDelta | 0));
    this.timestamp =
      logAppendTime ?? BigInt.asIntN(64, batch.baseTimestamp + (typeof delta === "number" ? BigInt(delta | 0) : delta));
    this.sequence = sequenceAt(batch.baseSequence, parts.offsetDelta);
    this.key = viewOf(content, parts.key, parts.keySize);
    this.value = viewOf(content, parts.value, parts.valueSize);
    const headersStart = parts.value + Math.max(parts.valueSize, 0);
    const headerCount = content.bytes[headersStart] === 0 ? 0 : varintAt(content.bytes, headersStart);
    if (headerCount > MAX_EAGER_HEADERS) deferHeaders(this, content, headersStart);
    else this.headers = headerCount === 0 ? [] : readHeaders(content, headersStart);
    this.#heldBytes = parts.end - parts.key + OBJECT_BYTES * (1 + headerCount);
  }

  static estimateMemory(record: LazyRecord): number {
    return (record as PlacedLazyRecord).#heldBytes;
  }

  get batch(): LazyBatch {
    return this.#batch;
  }
}

makePrintable(PlacedLazyRecord.prototype);

function deferHeaders(record: LazyRecord, content: BatchContent, start: number): void {
  Object.defineProperty(record, "headers", { enumerable: true, get: () => readHeaders(content, start) });
}

/** Unlike `readText`, it adds little to a bundle. */
function readName(content: RecordMemory, at: number, size: number): string {
  if (!isCacheable(size)) return decodeUtf8(viewOf(content, at, size)!).text;
  content.view ??= wholeView(content.buffer);
  const slot = claimSlot(content.view, content.byteOffset + at, size, 0);
  cachedTexts[slot] ??= decodeUtf8(viewOf(content, at, size)!).text;
  return cachedTexts[slot];
}

/** Reads headers that `readParts` has checked. */
export function readHeaders(content: RecordMemory, start: number): RecordHeader[] {
  const { bytes } = content;
  checkAttached(bytes);
  const headers = new Array<RecordHeader>(varintAt(bytes, start));
  let at = varintEnd(bytes, start);
  for (let i = 0; i < headers.length; i++) {
    const keySize = varintAt(bytes, at);
    const key = varintEnd(bytes, at);
    const valueSize = varintAt(bytes, key + keySize);
    const value = varintEnd(bytes, key + keySize);
    headers[i] = {
      key: readName(content, key, keySize),
      value: viewOf(content, value, valueSize),
    };
    at = value + Math.max(valueSize, 0);
  }
  return headers;
}

/** A header whose value is decoded as UTF-8. */
export interface TextHeader {
  key: string;
  value: string | null;
}

/** Like {@link readHeaders}, with each value as text. */
export function readTextHeaders(content: RecordMemory & { view: DataView }, start: number): TextHeader[] {
  const { bytes, view, byteOffset } = content;
  const headers = new Array<TextHeader>(varintAt(bytes, start));
  let at = varintEnd(bytes, start);
  for (let i = 0; i < headers.length; i++) {
    const keySize = varintAt(bytes, at);
    const key = varintEnd(bytes, at);
    const valueSize = varintAt(bytes, key + keySize);
    const value = varintEnd(bytes, key + keySize);
    headers[i] = {
      key: readName(content, key, keySize),
      value: valueSize < 0 ? null : readNewText(bytes, value, view, byteOffset + value, valueSize),
    };
    at = value + Math.max(valueSize, 0);
  }
  return headers;
}

/** Returns bytes of the batch; null if the size is negative. */
function viewOf(content: RecordMemory, at: number, size: number): Uint8Array | null {
  return size < 0 ? null : new Uint8Array(content.buffer, content.byteOffset + at, size);
}
