import { encodeValue } from "../../../core/codec/index.ts";
import { FIXED_SIZES, type FixedTypeLayout } from "../../../core/layout/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import type { PricedBytes } from "../priced-bytes.ts";
import { createTake, type Way, type WayOptions } from "./way.ts";

/** Returns how unusual a number is in a field, in bits. */
export type NumberPrice = (value: number) => number;

/** The most that an odd value costs more than unexplained bytes. Tests have odd values on purpose. */
export const ODD_VALUE = 14;
const UUID_SIZE = 16;

/** Prices a number of which nothing is known. People try their code with small numbers, whatever real traffic has. */
export function priceAnyNumber(value: number): number {
  if (value <= 0) return value === 0 ? 3 : value === -1 ? 5 : Infinity;
  return 5 + 1.5 * Math.log2(value);
}

/** Lists the ways to write a number or a UUID, the right one first. */
export function listNumberWays(type: FixedTypeLayout, price: NumberPrice): WayOptions[] {
  const size = FIXED_SIZES[type.kind]!;
  if (type.kind === "uuid") return listUuidWays();
  if (type.kind === "float64") return [{ read: (bytes, at) => createTake(at + size, bytes.rawBits(at, at + size)) }];
  const isSigned = !type.kind.startsWith("uint");
  const limit = 2 ** (8 * size - Number(isSigned));
  const widths = [...new Set([1, 2, 4, 8, size - 1, size - 2])].filter((width) => width > 0 && width !== size);
  const otherWidths = widths.map((width): WayOptions => {
    const doublings = Math.abs(Math.log2(width / size));
    const [readSigned, readUnsigned] = [true, false].map((hasSign) => readInteger(width, price, hasSign, limit));
    // Kafka's negative numbers are near 0. So 98 b4 is the port 39092, and not -26444.
    const isNegative = (firstByte: number): boolean => isSigned && (firstByte & 0xff) === 0xff;
    return {
      flaw: { kind: "width", size: width },
      price: Number.isInteger(doublings) ? 8 + 3 * doublings : 16,
      read: (bytes, at) => (isNegative(bytes.int(at, 1)) ? readSigned! : readUnsigned!)(bytes, at),
      correct: (written) => resize(written, size, isNegative(written[0]!) ? 0xff : 0),
    };
  });
  const ways = [{ read: readInteger(size, price, isSigned) }, ...otherWidths];
  return size === 1 ? ways : [...ways, createLittleEndianWay(size, price), createVarintWay(type, price, limit)];
}

/** Returns a function that reads an integer, unless it's beyond a limit. */
export function readInteger(size: number, price: NumberPrice, isSigned = true, limit: number = Infinity): Way["read"] {
  return (bytes, at) => {
    let value = bytes.int(at, 1) & (isSigned ? -1 : 0xff);
    for (let index = 1; index < size; index++) value = value * 256 + (bytes.int(at + index, 1) & 0xff);
    if (value >= limit || value < -limit) return undefined;
    return createTake(at + size, Math.min(price(value), ODD_VALUE + bytes.rawBits(at, at + size)));
  };
}

/** Reads a UUID. A mix of zeros and other bytes is mostly some other fields. */
export function readUuid(bytes: PricedBytes, at: number): ReturnType<Way["read"]> {
  const end = at + UUID_SIZE;
  return createTake(end, Math.min(bytes.uuidBits(at), ODD_VALUE + bytes.rawBits(at, end)));
}

function resize(number: Uint8Array, size: number, filler: number): Uint8Array {
  const resized = new Uint8Array(size).fill(filler);
  resized.set(number.subarray(-size), Math.max(0, size - number.length));
  return resized;
}

function createLittleEndianWay(size: number, price: NumberPrice): WayOptions {
  return {
    flaw: { kind: "little-endian" },
    price: 18,
    habit: "little-endian",
    isConditional: true,
    read(bytes, at) {
      const value = bytes.littleEndian(at, size);
      return value > 0 ? createTake(at + size, price(value)) : undefined;
    },
    correct: (written) => written.toReversed(),
  };
}

function createVarintWay(type: FixedTypeLayout, price: NumberPrice, limit: number): WayOptions {
  return {
    flaw: { kind: "type", got: "uvarint" },
    price: 19,
    habit: "varint",
    read(bytes, at) {
      const [value, end] = [bytes.uvarint(at), bytes.uvarintEnd(at)];
      const isComplete = bytes.int(end - 1, 1) >= 0;
      return isComplete && value < Math.min(limit, 2 ** 31) ? createTake(end, price(value)) : undefined;
    },
    correct(written) {
      const value = new Reader(written).unsignedVarint();
      return encodeValue(type, type.kind === "int64" ? BigInt(value) : value);
    },
  };
}

function listUuidWays(): WayOptions[] {
  const withLength = [1, 2, 4].map(
    (size): WayOptions => ({
      flaw: { kind: "uuid-length" },
      price: 9,
      habit: "uuid-length",
      read: (bytes, at) => (bytes.length(at, size) === UUID_SIZE ? readUuid(bytes, at + size) : undefined),
      correct: (written) => written.subarray(size),
    }),
  );
  const shortened = [15, 14].map(
    (size): WayOptions => ({
      flaw: { kind: "width", size },
      price: 17,
      read: (bytes, at) => createTake(at + size, bytes.rawBits(at, at + size)),
      correct: (written) => resize(written, UUID_SIZE, 0),
    }),
  );
  return [{ read: readUuid }, ...withLength, ...shortened];
}
