import type { ItemReader } from "../item-reader.ts";
import { bytesJson, doubleJson, floatJson } from "../scalars.ts";
import { quote } from "../text.ts";
import { type ProtoType, WIRE } from "./types.ts";

/** Reads a scalar or an enum as JSON. An enum value without a name stays a number. */
export function readScalar(reader: ItemReader, type: Extract<ProtoType, { kind: "scalar" | "enum" }>): string {
  if (type.kind === "enum") {
    const number = low32(reader.varint()) | 0;
    return type.namesAsJson.get(number) ?? String(number);
  }
  switch (type.label) {
    case "int32":
      return String(low32(reader.varint()) | 0);
    case "uint32":
      return String(low32(reader.varint()));
    case "sint32": {
      const zigzag = low32(reader.varint());
      return String((zigzag >>> 1) ^ -(zigzag & 1));
    }
    case "int64":
      return int64Json(reader.varint());
    case "uint64":
      return String(reader.varint());
    case "sint64":
      return String(reader.zigzag());
    case "bool":
      return String(reader.varint() > 0);
    case "fixed32":
      return String(reader.fixed("Uint32", 4));
    case "sfixed32":
      return String(reader.fixed("Int32", 4));
    case "fixed64":
      return String(reader.fixed("BigUint64", 8));
    case "sfixed64":
      return String(reader.fixed("BigInt64", 8));
    case "float":
      return floatJson(reader.fixed("Float32", 4));
    case "double":
      return doubleJson(reader.fixed("Float64", 8));
    case "string":
      return quote(reader.text(reader.varint()));
    case "bytes":
      return bytesJson(reader.raw(reader.varint()));
  }
}

/** Reads a number of unknown type as JSON. A varint is read as an int64. Others can be floats or integers, so they stay hex. */
export function readUnknownNumber(reader: ItemReader, wireType: number): string {
  if (wireType === WIRE.varint) return int64Json(reader.varint());
  const [value, digits] = wireType === WIRE.i32 ? [reader.fixed("Uint32", 4), 8] : [reader.fixed("BigUint64", 8), 16];
  return `"0x${value.toString(16).padStart(digits, "0")}"`;
}

/** Like Google's libraries, a field of 32 bits ignores the higher ones. */
function low32(value: number | bigint): number {
  return typeof value === "number" ? value >>> 0 : Number(BigInt.asUintN(32, value));
}

function int64Json(value: number | bigint): string {
  return String(typeof value === "number" ? value : BigInt.asIntN(64, value));
}
