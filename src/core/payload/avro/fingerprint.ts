import { encodeUtf8, toHex } from "../../wire/index.ts";
import type { AvroType } from "./types.ts";

const EMPTY = 0xc15d213aa4d7a795n;
/** Size of the marker and the fingerprint before a single object. */
export const SINGLE_OBJECT_START = 10;

const TABLE = Array.from({ length: 256 }, (_, byte) => {
  let value = BigInt(byte);
  for (let bit = 0; bit < 8; bit++) value = (value >> 1n) ^ (value & 1n ? EMPTY : 0n);
  return value;
});

/**
 * Returns the fingerprint in bytes that start like a single object, as hex.
 * @source Avro 1.12, "Single-object encoding"
 */
export function fingerprintIn(bytes: Uint8Array): string | undefined {
  const isMarked = bytes[0] === 0xc3 && bytes[1] === 0x01 && bytes.length >= SINGLE_OBJECT_START;
  return isMarked ? toHex(bytes.subarray(2, SINGLE_OBJECT_START)) : undefined;
}

const fingerprints = new WeakMap<AvroType, string>();

/**
 * Returns the CRC-64-AVRO of a schema as hex, in the byte order of a single object.
 * @source Avro 1.12, "Schema Fingerprints"
 */
export function fingerprintOf(type: AvroType): string {
  if (!fingerprints.has(type)) {
    let crc = EMPTY;
    for (const byte of encodeUtf8(canonicalForm(type))) crc = (crc >> 8n) ^ TABLE[Number(crc & 0xffn) ^ byte]!;
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setBigUint64(0, crc, true);
    fingerprints.set(type, toHex(bytes));
  }
  return fingerprints.get(type)!;
}

/**
 * It has a stack of its own, because a chain of names can be very long.
 * @source Avro 1.12, "Parsing Canonical Form for Schemas"
 */
function canonicalForm(root: AvroType): string {
  const written = new Set<string>();
  const stack: (AvroType | string)[] = [root];
  let text = "";
  for (let next = stack.pop(); next !== undefined; next = stack.pop())
    if (typeof next === "string") text += next;
    else for (const part of partsOf(next, written).reverse()) stack.push(part);
  return text;
}

/** @param written the named types so far. Those are only named again. */
function partsOf(type: AvroType, written: Set<string>): (AvroType | string)[] {
  const comma = (index: number): string => (index === 0 ? "" : ",");
  if (type.kind === "union") return ["[", ...type.branches.flatMap((branch, i) => [comma(i), branch]), "]"];
  if ("element" in type)
    return [`{"type":"${type.kind}","${type.kind === "array" ? "items" : "values"}":`, type.element, "}"];
  if (!("fullName" in type)) return [`"${type.kind}"`];
  if (written.has(type.fullName)) return [`"${type.fullName}"`];
  written.add(type.fullName);
  const head = `{"name":"${type.fullName}","type":"${type.kind}",`;
  if (type.kind === "fixed") return [`${head}"size":${type.size}}`];
  if (type.kind === "enum") return [`${head}"symbols":[${type.symbolsAsJson.join(",")}]}`];
  const fields = type.fields.flatMap((field, i) => [`${comma(i)}{"name":"${field.name}","type":`, field.type, "}"]);
  return [`${head}"fields":[`, ...fields, "]}"];
}
