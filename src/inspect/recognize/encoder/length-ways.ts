import type { ArrayLayout, LengthEncoding, SizedTypeLayout } from "../../../core/layout/index.ts";
import { lengthBytes, measureBatches, textLength } from "../fixes.ts";
import type { PricedBytes } from "../priced-bytes.ts";
import { LENGTH_SIZES } from "../steps.ts";
import type { NumberPrice } from "./number-ways.ts";
import { createTake, expectInteger, type LengthType, type Take, type Way, type WayOptions } from "./way.ts";

type TypeWithLength = SizedTypeLayout | ArrayLayout;
/** The type of a length, what the encoder adds to it, and the price of that. */
type LengthForm = readonly [type: LengthType, added: number, price: number];

const INTEGER_SIZES: Partial<Record<LengthType, number>> = { int8: 1, int16: 2, int24: 3, int32: 4 };

// biome-ignore format: a table
const WRONG_FORMS: Readonly<Record<LengthEncoding, readonly LengthForm[]>> = {
  uvarint: [
    ["uvarint", 0, 7], ["uvarint", 2, 13], ["int8", 1, 9], ["zigzag", 1, 14], ["zigzag", 0, 15],
    ["int16", 0, 11], ["int16", 1, 13], ["int32", 0, 11], ["int32", 1, 12],
  ],
  int16: [
    ["uvarint", 1, 8], ["uvarint", 0, 13], ["int16", 1, 13], ["int16", -1, 15], ["int32", 0, 10],
    ["little-endian", 0, 16],
  ],
  int32: [
    ["uvarint", 1, 8], ["uvarint", 0, 13], ["int32", 1, 14], ["int32", -1, 15], ["int16", 0, 10], ["int24", 0, 16],
    ["little-endian", 0, 16],
  ],
};
/** The price of the length that a type has in versions that aren't flexible. */
const NOT_COMPACT = 7;
/** The most that text in another script costs more than unexplained bytes. */
const OTHER_SCRIPT = 20;
/** Other fields fit the header of a batch well too, so a real batch must count for more. */
const BATCH_WEIGHT = 2;
/** The price of a count that is chosen to fit. */
const ANY_COUNT = 6;
const CHECKED_CHARACTERS = 64;
const MAX_COUNTED_CHARACTERS = 255;
const TAB = 9;

/** Encodes the length of a type. -1 is null. */
export function encodeLength({ length }: TypeWithLength, count: number): Uint8Array {
  return lengthBytes(LENGTH_SIZES[length], count);
}

/** Lists the ways to write a string, bytes, records or the count of an array, the right one first. */
export function listLengthWays(type: TypeWithLength, price: NumberPrice): WayOptions[] {
  const size = LENGTH_SIZES[type.length];
  const ways = WRONG_FORMS[type.length].map((form) => createLengthWay(type, price, form));
  ways.push(
    { flaw: { kind: "no-length" }, price: 12, read: readMeasured(type, price, false) },
    { flaw: { kind: "wrong-length" }, price: 15, read: readMeasured(type, price, true) },
  );
  if (type.kind === "array")
    ways.push({ flaw: { kind: "single-element" }, price: 10, read: (_bytes, at) => createTake(at, 0, 1) });
  else if (size > 1 || type.kind === "records") ways.push(createSelfCountWay(type, price));
  if (type.kind === "string") ways.push(createCharacterCountWay(type, price));
  if (!type.nullable) {
    const read = expectInteger(size, size === 1 ? 0 : -1);
    ways.push({ flaw: { kind: "not-nullable" }, price: 7, habit: "not-nullable", isConditional: true, read });
  } else if (size === 1)
    ways.push({
      flaw: { kind: "wrong-null" },
      price: 9,
      habit: "wrong-null",
      isConditional: true,
      read: expectInteger(1, -1, -1),
    });
  const correct: Way["correct"] = (_written, count) => encodeLength(type, count);
  return [{ read: readWithLength(type, price) }, ...ways.map((way) => ({ ...way, correct }))];
}

/** Returns a function that reads a length and its content. By default, the length is the right one. */
export function readWithLength(
  type: TypeWithLength,
  price: NumberPrice,
  got: LengthType = type.length,
  added: number = Number(got === "uvarint"),
): Way["read"] {
  const size = got === "little-endian" ? LENGTH_SIZES[type.length] : INTEGER_SIZES[got];
  return (bytes, at) => {
    if (size === undefined) {
      const start = bytes.uvarintEnd(at);
      const value = bytes.uvarint(at);
      const isOverlong = start > at + 1 && bytes.int(start - 1, 1) === 0;
      const written = got === "uvarint" ? value : value % 2 === 0 ? value / 2 : -(value + 1) / 2;
      return isOverlong ? undefined : takeContent(type, price, bytes, start, written - added);
    }
    const written = got === "little-endian" ? bytes.littleEndian(at, size) : bytes.int(at, size);
    return takeContent(type, price, bytes, at + size, (size === 1 ? written & 0xff : written) - added);
  };
}

function createLengthWay(type: TypeWithLength, price: NumberPrice, [got, added, bits]: LengthForm): WayOptions {
  const read = readWithLength(type, price, got, added);
  const way: WayOptions = {
    flaw: { kind: "length", got, added },
    price: bits,
    habit: `${got} ${added} ${type.length === "uvarint" ? "compact" : type.kind}`,
    read,
  };
  if (got === "little-endian") return { ...way, flaw: { kind: got }, habit: got };
  if (got === "uvarint" && added === 1) return { ...way, habit: "compact", follows: "newer" };
  if (added === 0 && got === (type.kind === "string" ? "int16" : "int32"))
    return { ...way, price: NOT_COMPACT, habit: "not compact", follows: "older" };
  const limitTo = (applies: (firstByte: number) => boolean): WayOptions => ({
    ...way,
    isConditional: true,
    read: (bytes, at) => (applies(bytes.int(at, 1)) ? read(bytes, at) : undefined),
  });
  // Up to 127, one byte is a varint. And where null is allowed, 00 is no mistake.
  if (got === "int8") return limitTo((byte) => byte < 0);
  return type.nullable && type.length === "uvarint" && !INTEGER_SIZES[got] ? limitTo((byte) => byte !== 0) : way;
}

function createSelfCountWay(type: TypeWithLength, price: NumberPrice): WayOptions {
  return {
    flaw: { kind: "self-count" },
    price: 9,
    habit: "self-count",
    isConditional: true,
    read(bytes, at) {
      const start = skipLength(type, bytes, at);
      const length = bytes.length(at, LENGTH_SIZES[type.length]) - (start - at);
      return length < 0 ? undefined : takeContent(type, price, bytes, start, length);
    },
  };
}

/** It counts UTF-16 units, as Java, JavaScript and C# do. */
function createCharacterCountWay(type: TypeWithLength, price: NumberPrice): WayOptions {
  return {
    flaw: { kind: "character-count" },
    price: 7,
    habit: "character-count",
    isConditional: true,
    read(bytes, at) {
      const start = skipLength(type, bytes, at);
      const count = bytes.length(at, LENGTH_SIZES[type.length]);
      if (count <= 0 || count > MAX_COUNTED_CHARACTERS) return undefined;
      let end = start;
      for (let left = count; left > 0;) {
        const size = measureCharacter(bytes, end);
        if (size === undefined) return undefined;
        end += size;
        left -= size === 4 ? 2 : 1;
      }
      return end - start > count ? takeContent(type, price, bytes, start, end - start) : undefined;
    },
  };
}

/** Returns the size of a character in UTF-8. Undefined if the bytes aren't text. */
function measureCharacter(bytes: PricedBytes, at: number): number | undefined {
  const first = bytes.int(at, 1);
  if (first >= 0) return first < TAB ? undefined : 1;
  const size = Math.clz32(~(first << 24));
  if (size === 1 || size > 4) return undefined;
  for (let next = at + 1; next < Math.min(at + size, bytes.size); next++)
    if ((bytes.int(next, 1) & 0xc0) !== 0x80) return undefined;
  return size;
}

function skipLength({ length }: TypeWithLength, bytes: PricedBytes, at: number): number {
  return length === "uvarint" ? bytes.uvarintEnd(at) : at + LENGTH_SIZES[length];
}

/** Returns a function that lets the content show where it ends. */
function readMeasured(type: TypeWithLength, price: NumberPrice, hasLength: boolean): Way["read"] {
  return (bytes, at) => {
    const start = hasLength ? skipLength(type, bytes, at) : at;
    if (type.kind === "array") return createTake(start, ANY_COUNT + bytes.rawBits(at, start), Infinity);
    const length = type.kind === "records" ? measureBatches(bytes, start, -1) : textLength(bytes, start);
    const take = length > 0 ? takeContent(type, price, bytes, start, length) : undefined;
    if (take) take.bits += bytes.rawBits(at, start);
    return take;
  };
}

function takeContent(
  type: TypeWithLength,
  price: NumberPrice,
  bytes: PricedBytes,
  start: number,
  length: number,
): Take | undefined {
  if (length < (type.nullable ? -1 : 0)) return undefined;
  if (type.kind === "array" || length <= 0) return createTake(start, price(length), length);
  const end = start + length;
  const contentBits = type.kind === "string" ? priceText(bytes, start, end) : bytes.rawBits(start, end);
  const batchBits = type.kind === "records" ? BATCH_WEIGHT * bytes.batchBits(start, length) : 0;
  return createTake(end, price(length) + contentBits + batchBits, length, start);
}

function priceText(bytes: PricedBytes, start: number, end: number): number {
  const bits = bytes.textBits(start, end);
  const ceiling = OTHER_SCRIPT + bytes.rawBits(start, end);
  if (bits <= ceiling) return bits;
  for (let at = start; at < Math.min(end, bytes.size, start + CHECKED_CHARACTERS);) {
    const size = measureCharacter(bytes, at);
    if (size === undefined) return bits;
    at += size;
  }
  return ceiling;
}
