import { encodeUtf8 } from "../core/wire/index.ts";
import type { ByteBuilder } from "./byte-builder.ts";

/** A value with the type that Thrift gives it. */
export type ThriftValue =
  | { i32: number }
  | { i64: number }
  | { text: string }
  | { list: readonly ThriftValue[] }
  | { struct: ThriftStruct };

/** Fields by their numbers, in ascending order. Undefined ones are left out. */
export type ThriftStruct = Readonly<Record<number, ThriftValue | undefined>>;

/** Types in Thrift's compact protocol. */
const [I32, I64, BINARY, LIST, STRUCT] = [5, 6, 8, 9, 12];

/**
 * Writes a struct in Thrift's compact protocol, as Parquet has it.
 * @source https://github.com/apache/thrift/blob/master/doc/specs/thrift-compact-protocol.md
 */
export function writeThrift(out: ByteBuilder, struct: ThriftStruct): void {
  let previous = 0;
  for (const [number, value] of Object.entries(struct)) {
    if (!value) continue;
    // No struct of Parquet has a field that is more than 15 after the one before it.
    out.byte(((Number(number) - previous) << 4) | typeOf(value));
    previous = Number(number);
    writeValue(out, value);
  }
  out.byte(0);
}

function typeOf(value: ThriftValue): number {
  if ("i32" in value) return I32;
  if ("i64" in value) return I64;
  if ("text" in value) return BINARY;
  return "list" in value ? LIST : STRUCT;
}

function writeValue(out: ByteBuilder, value: ThriftValue): void {
  if ("i32" in value) out.varint(zigzag(value.i32));
  else if ("i64" in value) out.varint(zigzag(value.i64));
  else if ("text" in value) {
    const bytes = encodeUtf8(value.text);
    out.varint(bytes.length);
    out.bytes(bytes);
  } else if ("list" in value) {
    const { list } = value;
    const type = list[0] ? typeOf(list[0]) : I32;
    out.byte((Math.min(list.length, 15) << 4) | type);
    if (list.length >= 15) out.varint(list.length);
    for (const item of list) writeValue(out, item);
  } else writeThrift(out, value.struct);
}

function zigzag(value: number): number {
  return value < 0 ? -2 * value - 1 : 2 * value;
}
