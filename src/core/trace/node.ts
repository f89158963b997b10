import type { KwireError } from "../error/index.ts";
import type { FieldLayout, MessageLayout, TypeLayout } from "../layout/index.ts";
import { uvarintSize } from "../wire/index.ts";
import type { Finding } from "./finding.ts";
import type { FormatKind, FormatPart, MessagePart, PrefixEncoding } from "./part.ts";

/** The field or part that a node represents. An element of an array has the array's field, and an index. */
export type Part = FieldLayout | MessagePart | FormatPart;

/** Offset and timestamp of a record. */
export interface RecordFacts {
  offset: bigint;
  timestamp: bigint;
}

/**
 * The content of a node: the value of a leaf, the number of elements of an array, the content of a records field, the
 * tag of a tagged field. Null means that the field is null.
 */
export type NodeValue = null | boolean | number | bigint | string | Uint8Array | RecordFacts;

/** Properties that few nodes have. */
export interface Notes {
  findings: Finding[];
  /** The error that stopped decoding here. */
  error: KwireError | undefined;
  /** The name of the value, if no schema has it: `COMMIT` for a control record of type 1. */
  symbol: string | undefined;
  /** The trace of the decompressed bytes. Its offsets start at 0. */
  inner: { bytes: Uint8Array; root: Node } | undefined;
}

/**
 * A half-open range of bytes and what it is. Children are in order, touch, and fill their parent, so every byte of a trace
 * has exactly one leaf. A leaf may be empty (`start === end`) if its value takes no bytes.
 */
export interface Node {
  of: Part;
  /** Position in its array, or -1. */
  index: number;
  start: number;
  end: number;
  /** Undefined if the node has no value, or if reading failed before it. */
  value: NodeValue | undefined;
  /** Leaves share one empty list: assign a new list, don't push. */
  children: readonly Node[];
  notes: Notes | undefined;
}

const NO_CHILDREN: readonly Node[] = Object.freeze([]);

/** Makes a leaf. It is an object literal, because V8 allocates long-lived literals better than instances. */
export function createNode(
  of: Part,
  start: number,
  end: number = start,
  value: NodeValue | undefined = undefined,
  index = -1,
): Node {
  return { of, index, start, end, value, children: NO_CHILDREN, notes: undefined };
}

/** Returns the notes of a node, made when they are first needed. */
export function notesOf(node: Node): Notes {
  node.notes ??= { findings: [], error: undefined, symbol: undefined, inner: undefined };
  return node.notes;
}

/** Adds a finding to a node. */
export function note(node: Node, finding: Finding): void {
  notesOf(node).findings.push(finding);
}

/** Finds a node's finding by its code. */
export function findingOf<Code extends Finding["code"]>(
  { notes }: Node,
  code: Code,
): Extract<Finding, { code: Code }> | undefined {
  return notes?.findings.find((finding): finding is Extract<Finding, { code: Code }> => finding.code === code);
}

/** The kind of a node, whether or not a schema describes it. */
export type NodeKind = FormatKind | MessagePart["kind"];

/** Returns whether a node is a value, an array, a struct, a length and so on. */
export function kindOf(node: Node): NodeKind {
  const { of } = node;
  if (of.kind !== "field") return of.kind;
  const { kind } = typeOfValue(node)!;
  return kind === "array" || kind === "struct" || kind === "records" ? kind : "value";
}

/** Returns the type of a field's or element's value; undefined for all other nodes. */
export function typeOfValue({ of, index }: Node): TypeLayout | undefined {
  if (of.kind !== "field") return undefined;
  return index >= 0 && of.type.kind === "array" ? of.type.element : of.type;
}

/** Returns the layout of a message, header or body; undefined for all other nodes. */
export function layoutOfNode({ of }: Node): MessageLayout | undefined {
  return "layout" in of ? of.layout : undefined;
}

/** Returns what a node adds to a path: `topics`, `[0]`, `tag(7)`; undefined if nothing. */
export function keyOf({ of, index, value }: Node): string | undefined {
  if (index >= 0) return `[${index}]`;
  if ("layout" in of) return undefined;
  return of.kind === "tagged-field" && of.key !== undefined ? `${of.key}(${value})` : of.key;
}

/** The length before a string or bytes: how it is written, the number on the wire, and its size in bytes. */
export interface LengthPrefix {
  encoding: PrefixEncoding;
  value: number;
  size: number;
}

/** Returns the length before a string's or byte string's content. It follows from the type and the range, so it isn't stored. */
export function prefixOf(node: Node): LengthPrefix | undefined {
  const encoding = encodingOf(node);
  if (encoding === undefined || node.value === undefined) return undefined;
  const total = node.end - node.start;
  if (node.value === null) {
    const length = findingOf(node, "odd-null")?.length ?? -1;
    return { encoding, value: encoding === "uvarint" ? (length + 1) | 0 : length, size: total };
  }
  const size = findingOf(node, "overlong-varint")?.size ?? shortestPrefix(encoding, total);
  return { encoding, value: total - size + (encoding === "uvarint" ? 1 : 0), size };
}

/** Returns the type of the length before a string or bytes, even if decoding failed there. */
export function encodingOf(node: Node): PrefixEncoding | undefined {
  const type = typeOfValue(node);
  if (type) return type.kind === "string" || type.kind === "bytes" ? type.length : undefined;
  return "length" in node.of ? node.of.length : undefined;
}

/** Returns how many of `total` bytes the length takes if it is as short as possible. */
function shortestPrefix(encoding: PrefixEncoding, total: number): number {
  if (encoding === "int16") return 2;
  if (encoding === "int32") return 4;
  let size = 1;
  const written = (length: number): number => (encoding === "uvarint" ? length + 1 : 2 * length);
  while (size < 5 && uvarintSize(written(total - size)) > size) size++;
  return size;
}
