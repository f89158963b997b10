import { encodeValue } from "../../../core/codec/index.ts";
import {
  FIXED_SIZES,
  type FieldLayout,
  type StructTypeLayout,
  type TypeLayout,
  type Value,
} from "../../../core/layout/index.ts";
import { listLengthWays, readWithLength } from "./length-ways.ts";
import { listNumberWays, type NumberPrice, priceAnyNumber, readInteger, readUuid } from "./number-ways.ts";
import {
  createTake,
  type EncodedPart,
  expectInteger,
  type PartOwner,
  readNothing,
  type Way,
  type WayOptions,
} from "./way.ts";

const FOREIGN = 9;
const OTHER_TYPE = 14;
const EXTRA = 13;
/** A string that no field explains is little evidence, so it saves at most these bits. */
const MAX_EXTRA_SAVING = 1;
const MAX_EXTRA_ELEMENTS = 16;

/** Lists the ways to write a value, the right one first. */
export function listValueWays(type: TypeLayout, price: NumberPrice): WayOptions[] {
  if (type.kind === "struct") return listPresenceWays(type);
  return "length" in type ? listLengthWays(type, price) : listNumberWays(type, price);
}

/** Returns the value that a fix gives a field that the bytes lack. */
export function makeUpValue({ type, makeDefault }: FieldLayout): Value {
  if (type.kind === "records") return new Uint8Array(0);
  const isOptional = type.kind === "struct" ? type.presence : type.kind === "string" && type.nullable;
  return isOptional ? null : makeDefault();
}

/** Whether a field is newer than the struct that has it. */
export function isAddedLater({ schema }: FieldLayout, { kind, field }: PartOwner): boolean {
  return kind !== "header" && schema.versions.lowest > (field?.schema.versions.lowest ?? 0);
}

/** Lists the ways to leave a field out, or to write a value of another type in its place. */
export function listWaysWithoutValue(field: FieldLayout, owner: PartOwner, isFlexible: boolean): WayOptions[] {
  const { type, name } = field;
  const correct = (): Uint8Array => encodeValue(type, makeUpValue(field));
  const isAdded = isAddedLater(field, owner);
  const missing: WayOptions = {
    flaw: { kind: "missing" },
    price: isAdded || name === "ThrottleTimeMs" ? 8 : 11,
    follows: isAdded ? "older" : undefined,
    shape: findShape(type),
    read: readNothing,
    correct,
  };
  const readers = {
    string: readString(isFlexible),
    uuid: readUuid,
    int32: readInteger(4, priceAnyNumber),
    array: readNumbers(isFlexible),
  };
  const others: Partial<Record<TypeLayout["kind"], (keyof typeof readers)[]>> = {
    string: ["uuid", "int32"],
    uuid: ["string"],
    int8: ["string"],
    int32: ["string", "array"],
  };
  const replaced = (others[type.kind] ?? []).map(
    (got): WayOptions => ({ flaw: { kind: "type", got }, price: OTHER_TYPE, read: readers[got], correct }),
  );
  return [missing, ...replaced];
}

/** Lists the ways to treat a field that this version lacks or tags, the right one first. */
export function listForeignWays({ type, schema }: FieldLayout, version: number, price: NumberPrice): WayOptions[] {
  const follows = schema.versions.highest < version ? "older" : "newer";
  const typeElsewhere = "nullable" in type ? { ...type, nullable: !schema.nullableVersions.isEmpty } : type;
  const ways = listValueWays(typeElsewhere, price).filter(({ flaw, follows }) => !flaw || follows);
  const written = ways.map(
    ({ read }, index): WayOptions => ({
      flaw: { kind: "foreign" },
      price: FOREIGN + 5 * index,
      follows,
      read: dropContent(read),
    }),
  );
  return [{ read: readNothing }, ...written];
}

/** Lists what encoders write between two fields, beginning with nothing. */
export function listGapWays({ owner, next }: Pick<EncodedPart, "owner" | "next">, isFlexible: boolean): WayOptions[] {
  const extra = (got: number | "string" | "array", read: Way["read"]): WayOptions => ({
    flaw: { kind: "extra", got },
    price: EXTRA,
    shape: `${got}`,
    read,
  });
  const tags: WayOptions = {
    flaw: { kind: "extra-tags" },
    price: owner.kind === "message" && !next ? 7.5 : 11,
    shape: "tags",
    read: expectInteger(1, 0),
  };
  return [
    { read: readNothing },
    ...[1, 2, 4, 8].map((size) => extra(size, readInteger(size, priceAnyNumber))),
    extra(16, readUuid),
    extra("string", readString(isFlexible)),
    extra("array", readNumbers(isFlexible)),
    ...(isFlexible ? [tags] : []),
  ];
}

function findShape(type: TypeLayout): string | undefined {
  if (type.kind === "array") return type.element.kind === "int32" ? "array" : undefined;
  return `${FIXED_SIZES[type.kind] ?? type.kind}`;
}

function listPresenceWays({ presence }: StructTypeLayout): WayOptions[] {
  if (!presence) return [{ read: (_bytes, at) => createTake(at, 0, 1) }];
  const nullByte = presence === "int8" ? -1 : 0;
  const correct: Way["correct"] = (_written, count) => Uint8Array.of(count > 0 ? 1 : nullByte);
  const readMarker: Way["read"] = (bytes, at) =>
    [1, nullByte].includes(bytes.int(at, 1)) ? createTake(at + 1, 1, bytes.int(at, 1)) : undefined;
  const readWrongNull: Way["read"] = (bytes, at) =>
    bytes.int(at, 1) === nullByte ? undefined : createTake(at + 1, bytes.int(at, 1) === 0 ? 0 : 5);
  return [
    { read: readMarker },
    { flaw: { kind: "wrong-null" }, price: 7, read: readWrongNull, correct },
    { flaw: { kind: "no-presence" }, price: 9, read: (_bytes, at) => createTake(at, 0, 1), correct },
  ];
}

/** An empty string is more likely a number. */
function readString(isFlexible: boolean): Way["read"] {
  const type = { kind: "string", length: isFlexible ? "uvarint" : "int16", nullable: true } as const;
  const read = readWithLength(type, (length) => (length > 0 ? 3 + Math.log2(length) : 7));
  return (bytes, at) => {
    const take = read(bytes, at);
    return take && createTake(take.end, Math.max(take.bits, bytes.rawBits(at, take.end) - MAX_EXTRA_SAVING));
  };
}

/** Reads an array of int32, such as broker IDs. */
function readNumbers(isFlexible: boolean): Way["read"] {
  const countSize = isFlexible ? 1 : 4;
  return (bytes, at) => {
    const count = bytes.length(at, countSize);
    const end = at + countSize + 4 * count;
    if (count < 0 || count > MAX_EXTRA_ELEMENTS || end > bytes.size) return undefined;
    let bits = count > 0 ? 4 : 8;
    for (let start = at + countSize; start < end; start += 4) bits += priceAnyNumber(bytes.int(start, 4));
    return createTake(end, bits);
  };
}

function dropContent(read: Way["read"]): Way["read"] {
  return (bytes, at) => {
    const take = read(bytes, at);
    return take && createTake(take.end, take.bits, take.count);
  };
}
