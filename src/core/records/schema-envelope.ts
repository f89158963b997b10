import { Reader, toHex } from "../wire/index.ts";

/** The bytes in front of a key or value that name its schema. */
export type SchemaEnvelope =
  | { registry: "Schema Registry"; size: number; id: number }
  | { registry: "AWS Glue"; size: number; version: string; isCompressed: boolean };

/** Confluent Cloud counts from 100,001. */
const MAX_ID = 10_000_000;

/**
 * Reads what looks like an envelope. Other bytes can begin the same way.
 *
 * Schema Registry: a zero byte, then the ID as int32. AWS Glue: 03, then 00 or 05 for zlib, then a random UUID.
 */
export function readSchemaEnvelope(bytes: Uint8Array): SchemaEnvelope | undefined {
  const id = bytes.length > 5 && bytes[0] === 0 ? new Reader(bytes, 1).int32() : 0;
  if (id > 0 && id < MAX_ID) return { registry: "Schema Registry", size: 5, id };
  const [, compression, ...parts] =
    (bytes.length > 18 &&
      bytes[0] === 3 &&
      /^03(0[05])(.{8})(.{4})(4.{3})([89ab].{3})(.{12})$/.exec(toHex(bytes.subarray(0, 18)))) ||
    [];
  return compression
    ? { registry: "AWS Glue", size: 18, version: parts.join("-"), isCompressed: compression === "05" }
    : undefined;
}
