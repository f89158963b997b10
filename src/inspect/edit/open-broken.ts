import type { Catalog } from "../../core/catalog/index.ts";
import { WireError } from "../../core/error/index.ts";
import type { PayloadOptions } from "../../core/protocol/index.ts";
import { createNode, formatPart, type Node, type Part } from "../../core/trace/index.ts";
import { type ByteEdit, joinBytes, Reader } from "../../core/wire/index.ts";
import { type Doc, openDoc, type View } from "./doc.ts";
import { writtenAs } from "./fields.ts";
import { rangeOf } from "./typed-value.ts";

/** Bytes that don't belong in a message. */
const EXTRA: Part = formatPart("undecoded", "extra", "");

/** A leaf that an edit corrects: extra bytes, a wrong value, or a field that is missing and so has no bytes. */
interface TouchedLeaf {
  node: Node;
  edit: ByteEdit;
}

/** An edit, with the range of its inserted bytes in the corrected message. */
interface AppliedEdit {
  edit: ByteEdit;
  start: number;
  end: number;
}

/**
 * Opens a doc whose mistakes are known. It decodes the corrected bytes and puts their trace onto the doc's own bytes, so that a
 * byte too many or too few doesn't hide what comes after it.
 * @param edits correct the doc's bytes. They don't overlap, and the one at the last position comes first.
 * @returns the view, and the leaves that the edits touch, in the order of the bytes
 */
export function openBroken(
  catalog: Catalog,
  doc: Doc,
  edits: readonly ByteEdit[],
  options: PayloadOptions = {},
): { view: View; touched: TouchedLeaf[] } {
  const { bytes, applied } = applyInOnePass(doc.bytes, edits.toReversed());
  const view = openDoc(catalog, { ...doc, bytes }, options);
  const touched = moveBack(view.root, applied, doc.bytes.length - bytes.length);
  for (const { node } of touched) node.value = integerAt(doc.bytes, node) ?? node.value;
  return { view: { ...view, doc }, touched };
}

function applyInOnePass(bytes: Uint8Array, edits: readonly ByteEdit[]): { bytes: Uint8Array; applied: AppliedEdit[] } {
  const pieces: Uint8Array[] = [];
  const applied: AppliedEdit[] = [];
  let [position, growth] = [0, 0];
  for (const edit of edits) {
    const { at, remove, insert } = edit;
    pieces.push(bytes.subarray(position, at), insert);
    applied.push({ edit, start: at + growth, end: at + growth + insert.length });
    position = at + remove;
    growth += insert.length - remove;
  }
  pieces.push(bytes.subarray(position));
  return { bytes: joinBytes(pieces), applied };
}

/**
 * Moves the nodes of a trace to their positions before the edits, and adds leaves for the removed bytes.
 * @param surplus how many more bytes there were before the edits
 */
function moveBack(root: Node, applied: readonly AppliedEdit[], surplus: number): TouchedLeaf[] {
  const touched: TouchedLeaf[] = [];
  const touch = (node: Node, from: number, to: number): void => {
    for (const { edit } of applied.slice(from, to)) touched.push({ node, edit });
  };
  const createExtra = (start: number, end: number): Node[] => {
    if (end <= start) return [];
    const extra = createNode(EXTRA, start, end);
    const first = countWhile(applied, ({ edit }) => edit.at + edit.remove <= start);
    const last = countWhile(applied, ({ edit }) => edit.at < end);
    touch(extra, first, last);
    return [extra];
  };
  const move = (node: Node, start: number, end: number): void => {
    if (node.children.length === 0) {
      const first = countWhile(applied, (edit) => edit.end <= node.start);
      const last = countWhile(applied, (edit) => edit.start < node.end);
      touch(node, first, last);
    } else {
      const children: Node[] = [];
      let position = start;
      for (const child of node.children) {
        // Bytes that were removed between two nodes belong to neither.
        const from = Math.min(positionBefore(applied, child.start, child.start), end);
        const to = Math.min(positionBefore(applied, child.end, child.end - 1), end);
        for (const part of [...createExtra(position, from), child]) children.push(part);
        position = Math.max(from, to);
        move(child, from, position);
      }
      node.children = children.concat(createExtra(position, end));
    }
    node.start = start;
    node.end = end;
  };
  move(root, root.start, root.end + surplus);
  return touched;
}

/** Returns where a position of the corrected bytes was, before the edits that start at `lastStart` or earlier. */
function positionBefore(applied: readonly AppliedEdit[], position: number, lastStart: number): number {
  const count = countWhile(applied, ({ start }) => start <= lastStart);
  if (count === 0) return position;
  const { edit, start, end } = applied[count - 1]!;
  return edit.at + (position >= end ? edit.remove + position - end : Math.min(position - start, edit.remove));
}

/** Counts the edits that pass a test, by a binary search. They must all come before those that fail it. */
function countWhile(applied: readonly AppliedEdit[], passes: (edit: AppliedEdit) => boolean): number {
  let [low, high] = [0, applied.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(applied[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the integer in a node's bytes; undefined unless they are exactly one integer of its type. */
function integerAt(bytes: Uint8Array, node: Node): number | bigint | undefined {
  const type = writtenAs(node);
  if (!rangeOf(type)) return undefined;
  const reader = new Reader(bytes, node.start, node.end);
  try {
    const value = reader[type === "uvarint" ? "unsignedVarint" : (type as "int32" | "varlong")]();
    return reader.remaining === 0 ? value : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
