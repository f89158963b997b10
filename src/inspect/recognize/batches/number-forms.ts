import { swapBytes } from "../../../core/mistakes/index.ts";
/** A position in bytes. Reading moves it, even beyond the end. */
export interface NumberCursor {
  readonly bytes: Uint8Array;
  at: number;
}

/** One way to write a number. */
export interface NumberForm {
  /** `an int16`. */
  name: string;
  /** Returns NaN if the bytes don't have this form. An error would be too slow for a search. */
  read: (cursor: NumberCursor) => number;
}

/** A form that Kafka uses in batches. */
export interface RightForm extends NumberForm {
  /** Its values fit a signed integer with this many bits. */
  bits: number;
  write: (value: number) => Uint8Array;
}

const MAX_VARINT_BYTES = 10;
/** Most changes insert one byte, so they share these. */
const SINGLE_BYTES = Array.from({ length: 0x80 }, (_, byte) => Uint8Array.of(byte));

/** The forms that Kafka uses in batches. */
export const RIGHT: Record<"int8" | "int16" | "int32" | "int64" | "varint" | "varlong", RightForm> = {
  int8: createInteger(1),
  int16: createInteger(2),
  int32: createInteger(4),
  int64: createInteger(8),
  varint: { name: "a zigzag varint", bits: 32, read: readZigzag, write: writeZigzag },
  varlong: { name: "a zigzag varlong", bits: 64, read: readZigzag, write: writeZigzag },
};

/** The forms that only wrong encoders use. */
export const WRONG: Record<"missing" | "plain" | "compact" | "zigzagByte" | "littleEndian", NumberForm> = {
  missing: { name: "missing", read: () => 0 },
  plain: { name: "a varint without zigzag", read: readPlain },
  compact: { name: "compact (unsigned, plus one)", read: (cursor) => readUnsigned(cursor) - 1 },
  zigzagByte: { name: "always one byte, even from 64 on", read: (cursor) => undoZigzag(readByte(cursor)) },
  littleEndian: { name: "little-endian", read: (cursor) => swapBytes(RIGHT.int32.read(cursor)) },
};

/** Returns the form of a length that is right unless it's null. */
export function withNullAs(nullForm: NumberForm): NumberForm {
  return {
    name: `${nullForm.name} if it's null`,
    read(cursor) {
      const { at } = cursor;
      if (nullForm.read(cursor) === -1) return -1;
      cursor.at = at;
      return readZigzag(cursor);
    },
  };
}

/** Returns the form of a length or a count that is off by one, unless it's null. */
export function offByOne(right: NumberForm, excess: 1 | -1): NumberForm {
  return {
    name: excess > 0 ? "one too large" : "one too small",
    read(cursor) {
      const written = right.read(cursor);
      return written < 0 ? written : written - excess;
    },
  };
}

function createInteger(size: number): RightForm {
  return {
    name: `an int${8 * size}`,
    bits: 8 * size,
    read(cursor) {
      let value = (readByte(cursor) << 24) >> 24;
      for (let index = 1; index < size; index++) value = value * 256 + readByte(cursor);
      return value;
    },
    write: (value) => new Uint8Array(size).map((_, index) => Math.floor(value / 256 ** (size - 1 - index))),
  };
}

function readByte(cursor: NumberCursor): number {
  return cursor.bytes[cursor.at++] ?? NaN;
}

function readUnsigned(cursor: NumberCursor): number {
  let value = 0;
  for (let index = 0, scale = 1; index < MAX_VARINT_BYTES; index++, scale *= 128) {
    const byte = readByte(cursor);
    value += (byte & 0x7f) * scale;
    if (byte < 0x80) return value;
  }
  return NaN;
}

/** A negative number has been cast to 32 or 64 unsigned bits. */
function readPlain(cursor: NumberCursor): number {
  const { bytes, at } = cursor;
  const value = readUnsigned(cursor);
  if (value < 2 ** 32) return value | 0;
  if (!(value >= 2 ** 63)) return value;
  const exact = bytes.subarray(at, cursor.at).reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
  return Number(BigInt.asIntN(64, exact));
}

function readZigzag(cursor: NumberCursor): number {
  return undoZigzag(readUnsigned(cursor));
}

function undoZigzag(value: number): number {
  return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}

function writeZigzag(value: number): Uint8Array {
  let rest = value < 0 ? -2 * value - 1 : 2 * value;
  if (rest < 0x80) return SINGLE_BYTES[rest]!;
  const bytes: number[] = [];
  for (; rest >= 0x80; rest = Math.floor(rest / 128)) bytes.push((rest % 128) | 0x80);
  return Uint8Array.from([...bytes, rest]);
}
