import { counted, grouped } from "../../text/index.ts";
import type { ItemReader } from "../item-reader.ts";
import { MAX_DECIMAL_DIGITS } from "../limits.ts";
import { bytesJson, doubleJson, floatJson } from "../scalars.ts";
import { quote } from "../text.ts";
import type { AvroType } from "./types.ts";

type Container = Extract<AvroType, { kind: "record" | "array" | "map" }>;
type Scalar = Exclude<AvroType, Container | { kind: "union" }>;

/**
 * Reads a value in Avro's binary encoding. A union gives the value of its branch.
 * @source Avro 1.12, "Binary Encoding"
 */
export function readAvro(reader: ItemReader, type: AvroType): void {
  readValue(reader, type, undefined, reader.position);
}

/**
 * Reads a value that names its schema. If that is only `bytes`, they have no length.
 * @source Confluent's `AbstractKafkaAvroSerializer`
 */
export function readRegisteredAvro(reader: ItemReader, type: AvroType): void {
  const size = reader.limit - reader.position;
  readAvro(reader, type.kind === "bytes" ? { ...type, kind: "fixed", fullName: "", size } : type);
}

/** @param start in a map, the start of the entry's key */
function readValue(reader: ItemReader, declared: AvroType, name: string | undefined, start: number): void {
  const keyEnd = reader.position;
  const branch = declared.kind === "union" ? readBranch(reader, declared.branches, name, start) : undefined;
  const type = (declared.kind === "union" ? declared.branches[branch!] : declared) as Container | Scalar;
  if (!isContainer(type)) {
    reader.open("scalar", name, type.label, start);
    reader.close(readScalar(reader, type));
    return;
  }
  reader.open(type.kind === "array" ? "array" : "object", name, type.label, start);
  if (start < keyEnd) reader.mark("key", "string", start, keyEnd, quote(name!));
  if (branch !== undefined) reader.mark("union_index", "long", keyEnd, reader.position, String(branch));
  if (type.kind === "record")
    for (const field of type.fields) readValue(reader, field.type, field.name, reader.position);
  else while (readBlock(reader, type.kind, type.element));
  reader.close();
}

function isContainer(type: AvroType): type is Container {
  return type.kind === "record" || type.kind === "array" || type.kind === "map";
}

function readBranch(
  reader: ItemReader,
  branches: readonly AvroType[],
  name: string | undefined,
  start: number,
): number {
  // The item only gives an error its path. The branch decides which item stays.
  reader.open("scalar", name, "union", start);
  const index = readIndex(reader, "a union", branches.length);
  reader.discard();
  return index;
}

function readIndex(reader: ItemReader, of: string, count: number): number {
  const start = reader.position;
  const index = reader.zigzag();
  if (index < 0 || index >= count) reader.fail(`expected ${of} index from 0 to ${count - 1}, got ${index}`, start);
  return Number(index);
}

/** Reads a block of an array or a map. Returns false for the empty one at the end. A negative count comes with a size. */
function readBlock(reader: ItemReader, kind: "array" | "map", element: AvroType): boolean {
  const count = Number(readMark(reader, "count"));
  const sizeStart = reader.position;
  const size = count < 0 ? readMark(reader, "size") : undefined;
  const contentStart = reader.position;
  for (let left = Math.abs(count); left > 0; left--) {
    const start = reader.position;
    readValue(reader, element, kind === "map" ? reader.text(readLength(reader)) : undefined, start);
  }
  const actual = reader.position - contentStart;
  if (size !== undefined && Number(size) !== actual)
    reader.fail(`expected a block size of ${actual}, got ${size}`, sizeStart);
  return count !== 0;
}

function readMark(reader: ItemReader, name: string): number | bigint {
  reader.open("mark", name, "long", reader.position);
  const value = reader.zigzag();
  reader.close(String(value));
  return value;
}

/** Reads the length of a string or of bytes. */
export function readLength(reader: ItemReader): number | bigint {
  const start = reader.position;
  const length = reader.zigzag();
  if (length < 0) reader.fail(`expected a length of 0 or more, got ${length}`, start);
  return length;
}

function readScalar(reader: ItemReader, type: Scalar): string {
  const start = reader.position;
  switch (type.kind) {
    case "null":
      return "null";
    case "boolean": {
      const byte = reader.bytes[reader.skip(1)]!;
      return byte > 1 ? reader.fail(`expected 0 or 1 for a boolean, got ${byte}`, start) : String(byte === 1);
    }
    case "int":
    case "long": {
      const value = reader.zigzag();
      if (type.kind === "int" && (value < -(2 ** 31) || value >= 2 ** 31))
        reader.fail(`expected an int of 32 bits, got ${value}`, start);
      return type.format?.(value) ?? String(value);
    }
    case "float":
      return floatJson(reader.fixed("Float32", 4));
    case "double":
      return doubleJson(reader.fixed("Float64", 8));
    case "string":
      return quote(reader.text(readLength(reader)));
    case "enum":
      return type.symbolsAsJson[readIndex(reader, "an enum", type.symbolsAsJson.length)]!;
    case "bytes":
    case "fixed": {
      const bytes = reader.raw(type.kind === "fixed" ? type.size : readLength(reader));
      const json = type.format ? type.format(bytes) : bytesJson(bytes);
      if (json !== undefined) return json;
      const expected = `a valid ${type.label} of at most ${grouped(MAX_DECIMAL_DIGITS)} digits`;
      return reader.fail(`expected ${expected}, got ${counted(bytes.length, "other byte")}`, start);
    }
  }
}
