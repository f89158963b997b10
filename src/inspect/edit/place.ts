import { joinPath, keyOf, kindOf, type Node } from "../../core/trace/index.ts";
import type { View } from "./doc.ts";

/** A node and its position in the doc. */
export interface Place {
  node: Node;
  /** The place that contains it; undefined for the root of a message or of decompressed bytes. */
  parent: Place | undefined;
  /** The compressed leaf that contains it; undefined if it's in the doc's own bytes. */
  inside: Place | undefined;
}

/** Returns the place of a doc's root. */
export function rootOf({ root }: View): Place {
  return { node: root, parent: undefined, inside: undefined };
}

/** Returns the children of a place, or the root of its decompressed bytes. */
export function partsOf(place: Place): Place[] {
  const { node, inside } = place;
  if (node.notes?.inner) return [{ node: node.notes.inner.root, parent: undefined, inside: place }];
  return node.children.map((child) => ({ node: child, parent: place, inside }));
}

/** Iterates over a place and everything in it in byte order, parents first. */
export function* placesIn(place: Place): Generator<Place, void> {
  yield place;
  for (const part of partsOf(place)) yield* placesIn(part);
}

/**
 * Returns the innermost place at a byte of a place; undefined if the byte is outside. Decompressed bytes have their own
 * offsets.
 */
export function placeAt(place: Place, byteOffset: number): Place | undefined {
  const { node, inside } = place;
  const has = ({ start, end }: Node): boolean => byteOffset >= start && byteOffset < end;
  if (!has(node)) return undefined;
  const child = node.children.find(has);
  return child ? placeAt({ node: child, parent: place, inside }, byteOffset) : place;
}

/** Returns the bytes that contain a place: the doc's, or the decompressed bytes of a leaf. */
export function bytesAt(view: View, { inside }: Place): Uint8Array {
  return inside?.node.notes?.inner?.bytes ?? view.doc.bytes;
}

/** Returns the innermost place that passes a test: the place itself, or one that contains it. */
export function around(place: Place, passes: (node: Node) => boolean): Place | undefined {
  let at: Place | undefined = place;
  while (at && !passes(at.node)) at = at.parent;
  return at;
}

/** Returns the path of a place. In decompressed bytes, the path continues after a `~`: `[0].records~[1].value`. */
export function pathAt({ node, parent, inside }: Place): string {
  if (parent) return joinPath(pathAt(parent), sectionOf(node));
  return inside ? `${pathAt(inside)}~` : "";
}

/**
 * Returns the ID of a place for locks, selections and links. It is the path, plus the kind if the place has no key of
 * its own, plus a number if earlier places have the same ID: `topics[0].name`, `topics:length`,
 * `topics[0]:tagged-fields`, `:tag#2`.
 */
export function idOf(place: Place): string {
  const path = pathAt(place);
  const kind = kindIn(place.node);
  let count = 1;
  for (const { node } of placesWith(outermost(place), path)) {
    if (node === place.node) break;
    if (kindIn(node) === kind) count++;
  }
  return count === 1 ? path + kind : `${path}${kind}#${count}`;
}

/** Returns the place with an ID. */
export function placeOf(view: View, id: string): Place | undefined {
  const parts = /^([^:#]*)(:[\w-]+)?(?:#(\d+))?$/.exec(id);
  if (!parts) return undefined;
  const [, path = "", kind = "", count = "1"] = parts;
  let left = Number(count);
  for (const place of placesWith(rootOf(view), path)) if (kindIn(place.node) === kind && --left === 0) return place;
  return undefined;
}

function outermost({ node, parent, inside }: Place): Place {
  const around = parent ?? inside;
  return around ? outermost(around) : { node, parent, inside };
}

/** Returns all places with a path, in byte order. */
function placesWith(root: Place, path: string): Generator<Place, void> {
  return placesAt(root, /^(?:$|[[~])/.test(path) ? path : `.${path}`);
}

/** @param rest part of the path after that of the place */
function* placesAt(place: Place, rest: string): Generator<Place, void> {
  const { node, inside } = place;
  if (rest === "") yield place;
  const { inner } = node.notes ?? {};
  if (inner && rest.startsWith("~"))
    yield* placesAt({ node: inner.root, parent: undefined, inside: place }, rest.slice(1));
  // Arrays can be long, so compare the index before the path.
  const index = Number(/^\[(\d+)\]/.exec(rest)?.[1] ?? Number.NaN);
  for (const child of node.children) {
    if (child.index >= 0 && child.index !== index) continue;
    const key = sectionOf(child);
    const step = key === undefined || key.startsWith("[") ? (key ?? "") : `.${key}`;
    if (rest.startsWith(step)) yield* placesAt({ node: child, parent: place, inside }, rest.slice(step.length));
  }
}

/**
 * Returns a place's part of a path. Headers also have one, because their fields can have the same names as the body's.
 */
function sectionOf(node: Node): string | undefined {
  const kind = kindOf(node);
  return kind === "header" || kind === "prefix" ? kind : keyOf(node);
}

/** Kinds of places in IDs. Links contain these words, so don't change them. */
function kindIn(node: Node): string {
  if (sectionOf(node) !== undefined) return "";
  const kind = kindOf(node);
  return `:${kind === "bytes" ? "message" : kind}`;
}

/** Whether a place has a record batch in it. */
export function hasRecordBatch(root: Place): boolean {
  for (const { node } of placesIn(root)) if (node.of.kind === "record-batch") return true;
  return false;
}
