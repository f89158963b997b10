import { BATCH, LOG_OVERHEAD } from "../../core/records/index.ts";
import { type ByteEdit, Writer } from "../../core/wire/index.ts";
import type { Pattern } from "./make-patterns.ts";
import type { State } from "./meter.ts";
import type { PricedBytes } from "./priced-bytes.ts";
import type { Step } from "./steps.ts";

/** Prices of faults. The bits of the place are added, except in the header. */
const HEADER_TAGS = 4;
const EMPTY_AS_NULL = 2;
const COUNT_ITSELF = 6;
const TAGS = 8;
const ONE_BYTE = 10;
const OTHER_LENGTH = 10;
const FIELD = 11;
const MAX_TEXT = 250;
const MAX_COUNT = 1000;

/**
 * Returns changes with which a message may fit at a step, and their prices. They only rank the messages.
 * Each one undoes a common mistake: a
 * missing or extra byte or field, a number of half the size, or a length that is off by one or has another type.
 * @param place the bits of the place among all fields
 * @param most highest price of a fix
 */
export function possibleFixes(
  bytes: PricedBytes,
  { body, type }: Pattern,
  { kind, size }: Step,
  { at, next }: State,
  place: number,
  most: number,
): { edit: ByteEdit; bits: number }[] {
  const found: { edit: ByteEdit; bits: number }[] = [];
  const addZeros = (remove: number, insert: number, fault: number): void => {
    const bits = fault + bytes.rawBits(at, at + remove);
    if (bits <= most && at + remove <= bytes.size)
      found.push({ edit: { at, remove, insert: new Uint8Array(insert) }, bits });
  };
  const addLength = (remove: number, length: number, fault: number): void => {
    if (length >= 0 && fault + place <= most && at + remove <= bytes.size)
      found.push({ edit: { at, remove, insert: lengthBytes(size, length) }, bits: fault + place });
  };
  addZeros(0, 1, kind !== "tags" ? ONE_BYTE + place : next < body ? HEADER_TAGS : TAGS + place);
  addZeros(1, 0, next === body && type === "response" && bytes.int(at, 1) === 0 ? HEADER_TAGS : ONE_BYTE + place);
  if (size > 1) addZeros(0, size, FIELD + place);
  if (size === 4 || size === 8) addZeros(0, size / 2, FIELD + place);
  for (const width of [2, 4]) addZeros(width, 0, FIELD + place);
  if (kind !== "string" && kind !== "bytes" && kind !== "records" && kind !== "array") return found;

  const said = bytes.length(at, size);
  const own = size === 1 ? bytes.uvarintEnd(at) - at : size;
  if (size === 1) addLength(0, 0, FIELD);
  if (said <= bytes.size) {
    addLength(own, said + 1, size > 1 ? OTHER_LENGTH : said < 0 ? EMPTY_AS_NULL : COUNT_ITSELF);
    addLength(own, said - 1, OTHER_LENGTH);
    if (size > 1 && kind !== "array") addLength(own, said - size, COUNT_ITSELF);
  }
  // The length may have another type, or be missing.
  for (const width of [0, 1, 2, 4]) {
    const other = width > 0 ? bytes.length(at, width) : -1;
    const text = kind === "string" ? textLength(bytes, at + width) : 0;
    // A wrong length is one more thing to explain.
    if (text > 0)
      addLength(width, text, OTHER_LENGTH + (Math.abs(other - text) <= 1 ? 0 : bytes.rawBits(at, at + width)));
    if (width !== size && other < MAX_COUNT) addLength(width, other, OTHER_LENGTH);
    const batches = kind === "records" ? measureBatches(bytes, at + width, said) : 0;
    if (batches > 0) addLength(width, batches, OTHER_LENGTH);
  }
  return found;
}

/** Returns the size of all batches that follow each other from a position on. A length that ends with a batch is kept. */
export function measureBatches(bytes: PricedBytes, start: number, said: number): number {
  let end = start;
  for (let count = 0; count < MAX_COUNT && end < bytes.size && bytes.batchBits(end, bytes.size) < 0; count++) {
    end += LOG_OVERHEAD + bytes.int(end + BATCH.batchLength.at, 4);
    if (end - start === said) break;
  }
  return end - start;
}

/** Counts the visible ASCII characters from a position on. */
export function textLength(bytes: PricedBytes, start: number): number {
  let length = 0;
  while (length < MAX_TEXT && bytes.int(start + length, 1) >= 0x20) length++;
  return length;
}

/** Encodes a length. One of size 1 is compact. */
export function lengthBytes(size: number, length: number): Uint8Array {
  const writer = new Writer(5);
  if (size === 1) writer.unsignedVarint(length + 1);
  else if (size === 2) writer.int16(length);
  else writer.int32(length);
  return writer.finish();
}
