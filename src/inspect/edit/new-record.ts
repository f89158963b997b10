import { RECORD } from "../../core/records/index.ts";
import type { Node } from "../../core/trace/index.ts";
import { encodeUtf8, Writer } from "../../core/wire/index.ts";
import { childOf, numberIn } from "./fields.ts";

/** Returns a record with a null key and a short value, one offset after the record before it. */
export function newRecord(before: Node | undefined): Uint8Array {
  const timestamp = childOf(before, RECORD.timestampDelta)?.value;
  const body = new Writer(32);
  body.int8(0);
  body.varlong(typeof timestamp === "bigint" ? timestamp : 0n);
  body.varint(before ? numberIn(before, RECORD.offsetDelta) + 1 : 0);
  body.varint(-1);
  const value = encodeUtf8("value");
  body.varint(value.length);
  body.raw(value);
  body.varint(0);
  const record = new Writer(40);
  record.varint(body.length);
  record.raw(body.finish());
  return record.finish();
}

/** Returns a header with a key and a null value. */
export function newHeader(): Uint8Array {
  const writer = new Writer(16);
  const key = encodeUtf8("key");
  writer.varint(key.length);
  writer.raw(key);
  writer.varint(-1);
  return writer.finish();
}
