import { WireError } from "../error/index.ts";
import { createNode, LENGTH, type Node, note, type Tracer } from "../trace/index.ts";
import type { Reader } from "../wire/index.ts";
import type { RecordPart } from "./format.ts";
import type { ByteSlice } from "./options.ts";

/** The types of fields that hold one number. */
type NumberType = "int8" | "int16" | "int32" | "uint32" | "int64" | "varint" | "varlong";

/** A node whose value is read. */
export type NumberNode<T extends NumberType> = Node & { value: T extends "int64" | "varlong" ? bigint : number };

/** Reads a number into a node. */
export function readNumber<T extends NumberType>(reader: Reader, tracer: Tracer, part: RecordPart<T>): NumberNode<T> {
  const node = tracer.open(part, reader.position);
  node.value = reader[part.typeName as NumberType]();
  if (part.size === undefined) noteOverlong(node, reader);
  tracer.close(reader.position);
  return node as NumberNode<T>;
}

/** Adds a finding if the varint that was just read is longer than necessary. */
export function noteOverlong(node: Node, { bytes, position }: Reader): void {
  const size = position - node.start;
  if (size === 1 || bytes[position - 1] !== 0) return;
  let shortest = size - 1;
  while (shortest > 1 && (bytes[node.start + shortest - 1]! & 0x7f) === 0) shortest--;
  note(node, { code: "overlong-varint", size, shortest });
}

/** Bytes with a length before them, and their node. */
export interface SizedBytes {
  node: Node;
  content: Uint8Array | null;
  slice: ByteSlice | null;
}

/** Reads bytes that start with their length, which is negative for null. */
export function readBytes(reader: Reader, tracer: Tracer, part: RecordPart<"bytes">): SizedBytes {
  const node = tracer.open(part, reader.position);
  const size = readLength(reader, node, part);
  let slice: ByteSlice | null = null;
  let content: Uint8Array | null = null;
  if (size >= 0) {
    if (size > reader.remaining)
      throw malformed(node.start, `${part.name} needs ${size} bytes, ${reader.remaining} left`);
    const start = reader.position;
    content = reader.raw(size);
    slice = { bytes: reader.bytes, start, end: reader.position };
  } else if (size !== -1) note(node, { code: "odd-null", length: size });
  node.value = content;
  tracer.close(reader.position);
  return { node, content, slice };
}

/** Reads the length that a string or bytes start with. */
export function readLength(reader: Reader, node: Node, { length }: RecordPart): number {
  if (length !== "varint") return reader.int32();
  const size = reader.varint();
  noteOverlong(node, reader);
  return size;
}

/** Turns a leaf of sized bytes into a node around its length and what its content is. */
export function openInto({ node, slice }: SizedBytes, content: readonly Node[] | undefined): void {
  if (!content || content.length === 0 || !slice) return;
  const { length } = node.of as RecordPart;
  node.children = [createNode(LENGTH[length!], node.start, slice.start, slice.end - slice.start), ...content];
}

/** Returns the error for bytes that aren't valid in the format. */
export function malformed(byteOffset: number, reason: string): WireError {
  return new WireError(reason, { code: "malformed", byteOffset });
}
