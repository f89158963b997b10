import { keyOf, kindOf, type Node, type NodeKind, prefixOf } from "../../core/trace/index.ts";
import { isSameBytes } from "../../core/wire/index.ts";
import { align } from "./align.ts";
import type { LayoutDiff } from "./layout-diff.ts";
import { joinValuePath } from "./value-paths.ts";
import { nameOf, typeOf } from "./words/index.ts";

/** A leaf of one of the two traces, with its bytes. */
export interface DiffLeaf {
  node: Node;
  /** The parent node, because the leaf's text can depend on it. */
  parent: Node | undefined;
  bytes: Uint8Array;
  /** Path of the field that the leaf belongs to, for example as its value, length or count: `Topics[0].Name`. */
  path: string;
  /** Name in lists: `Topics[0].Name`, `Topics length`, `request_api_key`. */
  name: string;
}

/** A row with a leaf of the older trace, the newer trace, or both. */
export interface ByteRow {
  /**
   * `same`: both have the same bytes. `changed`: both have the leaf, but its bytes or type differ. `removed` and
   * `added`: only the older or the newer one has it.
   */
  kind: "same" | "changed" | "removed" | "added";
  older: DiffLeaf | undefined;
  newer: DiffLeaf | undefined;
}

/** A trace and its bytes. */
export interface TracedBytes {
  bytes: Uint8Array;
  root: Node;
}

/**
 * Aligns two messages, leaf by leaf. Leaves with the same path share a row. The rows contain every byte of both
 * messages.
 * @param changes differences between the layouts, so that renamed fields share a row
 */
export function diffBytes(older: TracedBytes, newer: TracedBytes, changes: LayoutDiff["fields"] = []): ByteRow[] {
  const renamed = new Map(changes.flatMap((change) => (change.kind === "renamed" ? [[change.path, change.from]] : [])));
  const before = leavesOf(older, (path) => path);
  const after = leavesOf(newer, (path) => (renamed.size > 0 ? formerPath(path, renamed) : path));
  return align(before, after, ({ key }) => key).map(({ older, newer }) => ({
    kind: rowKind(older, newer),
    older,
    newer,
  }));
}

/** What the leaves of one parent share. */
interface Place {
  parent: Node | undefined;
  path: string;
  part: NodeKind;
  /** The bytes of the whole message. */
  bytes: Uint8Array;
  /** Returns the path that a field has in the older message. */
  pathOf: (path: string) => string;
}

/** A message can have millions of leaves, and most are never shown. So a leaf computes its properties on demand. */
class Leaf implements DiffLeaf {
  readonly node: Node;
  readonly #place: Place;

  constructor(node: Node, place: Place) {
    this.node = node;
    this.#place = place;
  }

  get parent(): Node | undefined {
    return this.#place.parent;
  }

  get path(): string {
    return joinValuePath(this.#place.path, this.node);
  }

  get bytes(): Uint8Array {
    return this.#place.bytes.subarray(this.node.start, this.node.end);
  }

  get name(): string {
    return leafName(this.node, this.path, partOf(this.node, this.#place));
  }

  /** Identifies the leaf in its message. */
  get key(): string {
    // Several leaves of a path can have no key of their own, such as the length of an array or the end of a struct.
    const own = keyOf(this.node) === undefined ? nameOf(this.node) : "";
    return `${partOf(this.node, this.#place)} ${this.#place.pathOf(this.path)} ${own}`;
  }
}

/** Part of the frame, because the header and the body can have the same paths. */
const PARTS: readonly NodeKind[] = ["frame", "prefix", "header", "body"];

function partOf(node: Node, place: Place): NodeKind {
  const kind = kindOf(node);
  return PARTS.includes(kind) ? kind : place.part;
}

function leavesOf({ bytes, root }: TracedBytes, pathOf: (path: string) => string): Leaf[] {
  const found: Leaf[] = [];
  const step = (node: Node, place: Place): void => {
    if (node.children.length > 0) {
      const inner = { parent: node, path: joinValuePath(place.path, node), part: partOf(node, place), bytes, pathOf };
      for (const child of node.children) step(child, inner);
    } else if (node.end > node.start) found.push(new Leaf(node, place));
  };
  step(root, { parent: undefined, path: "", part: "body", bytes, pathOf });
  return found;
}

function leafName(node: Node, path: string, part: NodeKind): string {
  const name = nameOf(node);
  const hasKey = keyOf(node) !== undefined;
  if (part === "header") return hasKey ? name : `header ${name}`;
  if (!hasKey && path !== "") return `${path} ${name}`;
  return path || name;
}

/** Returns the path with the older names of renamed fields. */
function formerPath(path: string, renamed: ReadonlyMap<string, string>): string {
  let plain = "";
  return path
    .split(".")
    .map((part) => {
      const [name = "", index = ""] = part.split(/(?=\[)/);
      plain = plain === "" ? name : `${plain}.${name}`;
      return (renamed.get(plain) ?? name) + index;
    })
    .join(".");
}

function rowKind(older: DiffLeaf | undefined, newer: DiffLeaf | undefined): ByteRow["kind"] {
  if (!older) return "added";
  if (!newer) return "removed";
  const sameType =
    typeOf(older.node) === typeOf(newer.node) && prefixOf(older.node)?.encoding === prefixOf(newer.node)?.encoding;
  return sameType && isSameBytes(older.bytes, newer.bytes) ? "same" : "changed";
}

/** Two or more consecutive rows with the same bytes. */
export interface FoldedRows {
  kind: "fold";
  rows: readonly ByteRow[];
}

/** Returns the rows, with each run of identical rows folded into one. */
export function foldRows(rows: readonly ByteRow[]): (ByteRow | FoldedRows)[] {
  const folded: (ByteRow | FoldedRows)[] = [];
  for (let start = 0; start < rows.length;) {
    let end = start;
    while (rows[end]?.kind === "same") end++;
    if (end - start > 1) folded.push({ kind: "fold", rows: rows.slice(start, end) });
    else folded.push(rows[start]!);
    start = Math.max(end, start + 1);
  }
  return folded;
}

/** Describes folded rows: `26 bytes the same, correlation_id to Topics length`. */
export function foldText({ rows }: FoldedRows): string {
  const size = rows.reduce((sum, { newer }) => sum + newer!.node.end - newer!.node.start, 0);
  return `${size} bytes the same, ${rows[0]!.newer!.name} to ${rows.at(-1)!.newer!.name}`;
}
