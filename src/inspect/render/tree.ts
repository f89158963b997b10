import type { Catalog } from "../../core/catalog/index.ts";
import { isFault, type Node } from "../../core/trace/index.ts";
import { describe, findingText, nameOf, typeOf, valueText } from "./words/index.ts";

/** Options for the text of a tree. */
export interface TreeOptions {
  /** Catalogue with the names of values. Without it, the tree only shows numbers. */
  catalog?: Catalog | undefined;
  /** Whether the message is a sample. The arrays of a sample have one element. */
  isSample?: boolean | undefined;
}

/** The parts of a line about a node, so that a terminal or a page can style each of them. */
export interface NodeWords {
  name: string;
  /** Empty if it has none. */
  type: string;
  value: string | undefined;
  /** Purpose of the node, then any findings. */
  remarks: string;
}

/** A line of a tree. */
export interface TreeLine extends NodeWords {
  node: Node;
  /** The branches at the start of the line: `|   +-- `. */
  branch: string;
  /** Position: `[0x0014, 62B]`. A plus marks decompressed bytes: `[+0x0014, 62B]`. */
  range: string;
}

/** Returns the number of hex digits for the offsets of a message of this size; at least four. */
export function offsetDigits(size: number): number {
  return Math.max(4, Math.max(size - 1, 0).toString(16).length);
}

/** Writes a position as in trees and grids: `0014`. */
export function formatOffset(offset: number, digits = 4): string {
  return offset.toString(16).padStart(digits, "0");
}

/** Returns the text for one node. */
export function wordsOf(node: Node, parent?: Node, { catalog, isSample }: TreeOptions = {}): NodeWords {
  return {
    name: nameOf(node),
    type: typeOf(node),
    value: valueText(node, parent, catalog),
    remarks: remarksOf(node, parent, isSample),
  };
}

function remarksOf(node: Node, parent: Node | undefined, isSample: boolean | undefined): string {
  const words = describe(node, parent, isSample);
  const { notes } = node;
  if (!notes) return words;
  const remarks = notes.findings.filter((finding) => !isFault(finding)).map(findingText);
  const faults = notes.findings.filter(isFault).map((finding) => `(warning: ${findingText(finding)})`);
  const error = notes.error ? [`<-- ${notes.error.reason}`] : [];
  return [[words, ...remarks].filter(Boolean).join("; "), ...faults, ...error].filter(Boolean).join(" ");
}

/** Returns `Name type = value`, as on a line of the tree. */
export function headText({ name, type, value }: NodeWords): string {
  return [name, type, value === undefined ? "" : `= ${value}`].filter(Boolean).join(" ");
}

interface Place {
  branch: string;
  indent: string;
  digits: number;
  /** `+` for offsets in decompressed bytes, otherwise an empty string. */
  plus: string;
}

/** Returns the lines of a trace, parents first. */
export function* linesOf(root: Node, options: TreeOptions): Generator<TreeLine> {
  function* step(node: Node, parent: Node | undefined, { branch, indent, digits, plus }: Place): Generator<TreeLine> {
    const range = `[${plus}0x${formatOffset(node.start, digits)}, ${node.end - node.start}B]`;
    const { name, type, value, remarks } = wordsOf(node, parent, options);
    yield { name, type, value, remarks, node, branch, range };
    const { children, notes } = node;
    const below = `${indent}+-- `;
    for (const [i, child] of children.entries())
      yield* step(child, node, {
        branch: below,
        indent: `${indent}${i === children.length - 1 ? "    " : "|   "}`,
        digits,
        plus,
      });
    if (!notes?.inner) return;
    const { root: inner } = notes.inner;
    yield* step(inner, node, { branch: below, indent: `${indent}    `, digits: offsetDigits(inner.end), plus: "+" });
  }
  yield* step(root, undefined, { branch: "", indent: "", digits: offsetDigits(root.end), plus: "" });
}

/** Visits the lines of a trace, parents first. */
export function eachLine(root: Node, options: TreeOptions, visit: (line: TreeLine) => void): void {
  for (const line of linesOf(root, options)) visit(line);
}

/** Returns the text of a trace line by line, so that a large one needn't fit into memory. */
export function* treeTextLines(root: Node, options: TreeOptions = {}): Generator<string> {
  for (const line of linesOf(root, options)) {
    // Only pages show code in another font.
    const remarks = line.remarks && ` ${line.remarks.replaceAll("`", "")}`;
    yield `${line.branch}${headText(line)} ${line.range}${remarks}\n`;
  }
}

/** Returns a trace as text, one line per node, with a newline at the end. */
export function renderTree(root: Node, options: TreeOptions = {}): string {
  return [...treeTextLines(root, options)].join("");
}
