import { FIXED_SIZES, type FieldLayout, type TypeLayout } from "../../../core/layout/index.ts";
import type { PricedBytes } from "../priced-bytes.ts";
import { LENGTH_SIZES } from "../steps.ts";

/** The types in which encoders write a length. */
export type LengthType = "uvarint" | "zigzag" | "int8" | "int16" | "int24" | "int32" | "little-endian";

/** What is wrong with a way to write a part. */
export type WayFlaw =
  | { kind: "missing" | "twice" | "foreign" | "little-endian" | "trailing" }
  /** Bytes that the schema doesn't have: a number of that size, or a value with a length. */
  | { kind: "extra"; got: number | "string" | "array" }
  | { kind: "width"; size: number }
  | { kind: "type"; got: "string" | "uuid" | "int32" | "uvarint" | "array" }
  /** The encoder writes the length plus `added`. */
  | { kind: "length"; got: LengthType; added: number }
  | { kind: "self-count" | "no-length" | "wrong-length" | "single-element" | "not-nullable" | "wrong-null" }
  | { kind: "no-presence" | "uuid-length" | "character-count" }
  | { kind: "missing-tags" | "extra-tags" | "tag-count" | "no-tag-size" | "wrong-tag-size" };

/** The struct around a part, or the array if its elements have no fields. */
export interface PartOwner {
  kind: "message" | "header" | "element" | "struct";
  name: string;
  field?: FieldLayout;
}

/** A place where an encoder writes something. A gap is between two fields, and a foreign field isn't in this version. */
export interface EncodedPart {
  kind: "field" | "foreign" | "element" | "tags" | "gap" | "end";
  owner: PartOwner;
  field?: FieldLayout | undefined;
  type?: TypeLayout | undefined;
  /** The fields of the same struct before and after it. */
  previous?: FieldLayout | undefined;
  next?: FieldLayout | undefined;
  /** The right way is the first. */
  ways: Way[];
  /** The parts of one element, or of a nullable struct. */
  inside: EncodedPart[];
  /** For a tag buffer, the parts of each known tag's value. */
  tagged?: ReadonlyMap<number, EncodedPart[]> | undefined;
}

/** What a way has read. */
export interface Take {
  /** Where the content begins, which a correction keeps. Without content, that is the end. */
  contentStart: number;
  end: number;
  /** How unusual the value is. */
  bits: number;
  /** The length, or the number of elements that follow. It's Infinity if only the elements can show that. */
  count: number;
}

/** One way to write a part, without that part. */
export interface WayOptions {
  /** Undefined for the right way. */
  flaw?: WayFlaw | undefined;
  /** How rare the flaw is, in bits. */
  price?: number | undefined;
  /** Ways with the same habit come from one function of the encoder, so they are one mistake. */
  habit?: string | undefined;
  /** An encoder that follows an older or a newer version in one part often does so in others. */
  follows?: "older" | "newer" | undefined;
  /** Whether it only applies to some values, such as null. */
  isConditional?: boolean | undefined;
  /** A missing and an extra part with the same shape may be one that has moved. */
  shape?: string | undefined;
  read: (bytes: PricedBytes, at: number) => Take | undefined;
  /** Returns what must replace the bytes before the content. By default, that is nothing. */
  correct?: ((written: Uint8Array, count: number) => Uint8Array) | undefined;
}

/** One way to write a part. */
export interface Way extends WayOptions {
  part: EncodedPart;
  price: number;
}

/** Creates a part with its ways. */
export function createPart(facts: Omit<EncodedPart, "ways">, ways: readonly WayOptions[]): EncodedPart {
  const { kind, owner, field, type, previous, next, inside, tagged } = facts;
  const part: EncodedPart = { kind, owner, field, type, previous, next, inside, tagged, ways: [] };
  // With the same keys in each way, the search is faster.
  for (const { flaw, price = 0, habit, follows, isConditional, shape, read, correct } of ways)
    part.ways.push({ part, flaw, price, habit, follows, isConditional, shape, read, correct });
  return part;
}

/** Creates the result of a way. */
export function createTake(end: number, bits = 0, count = 0, contentStart: number = end): Take {
  return { contentStart, end, bits, count };
}

/** Reads no bytes. */
export function readNothing(_bytes: PricedBytes, at: number): Take {
  return createTake(at);
}

/** Returns a function that only reads one integer. */
export function expectInteger(size: number, value: number, count = 0): Way["read"] {
  return (bytes, at) => (bytes.int(at, size) === value ? createTake(at + size, 0, count) : undefined);
}

/** Returns the fewest bytes that a part has if it's right. */
export function findLeastSize({ ways, type }: EncodedPart): number {
  if (ways[0]!.read === readNothing) return 0;
  return type && "length" in type ? LENGTH_SIZES[type.length] : ((type && FIXED_SIZES[type.kind]) ?? 1);
}
