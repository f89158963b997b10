import type { Catalog } from "../../core/catalog/index.ts";
import { spacedHex } from "../../core/wire/index.ts";
import { type ByteRow, type DiffLeaf, foldRows, foldText } from "./byte-diff.ts";
import { type ChangeLine, changeLines, type DiffMark } from "./diff-words.ts";
import type { LayoutDiff } from "./layout-diff.ts";
import { formatOffset, headText, offsetDigits, wordsOf } from "./tree.ts";

/** Colours a line by its mark. The mark is a space if both sides have the line. */
export type PaintDiff = (text: string, mark: DiffMark | " ") => string;

const PLAIN: PaintDiff = (text) => text;

/** Lists the differences between two layouts, one per line: `+ Topics.TopicId  uuid`. */
export function renderChanges(changes: LayoutDiff, paint: PaintDiff = PLAIN): string {
  const lines = changeLines(changes);
  if (lines.length === 0) return "  the same fields\n";
  const name = ({ path, depth }: ChangeLine): string => "  ".repeat(depth) + path;
  const width = longest(lines.filter(({ path }) => path !== "").map((line) => name(line).length));
  return lines
    .map((line) => {
      const words = line.path === "" ? line.text : `${name(line).padEnd(width)}  ${line.text}`;
      return `  ${paint(`${line.mark} ${words}`, line.mark)}\n`;
    })
    .join("");
}

/** Maximum number of bytes on a line. The rest is omitted. */
const MAX_BYTES = 16;

/**
 * Lists the bytes of two messages, one leaf per line: offsets in both, bytes and meaning. Lines that only the older one
 * has start with `-`, only the newer one with `+`. If the bytes of a leaf differ, it has two lines. Identical lines are
 * folded.
 * @param labels titles of the offset columns: `v12`, `v13`
 */
export function renderByteDiff(
  rows: readonly ByteRow[],
  labels: readonly [older: string, newer: string],
  catalog: Catalog,
  paint: PaintDiff = PLAIN,
): string {
  return [...byteDiffLines(rows, labels, catalog, paint)].join("");
}

/** Returns the text of {@link renderByteDiff} line by line, so that a large one needn't fit into memory. */
export function* byteDiffLines(
  rows: readonly ByteRow[],
  labels: readonly [older: string, newer: string],
  catalog: Catalog,
  paint: PaintDiff,
): Generator<string> {
  const digits = offsetDigits(longest(rows.map((row) => Math.max(row.older?.node.end ?? 0, row.newer?.node.end ?? 0))));
  const width = Math.max(digits, labels[0].length, labels[1].length);
  const folded = foldRows(rows);
  const shown = folded.flatMap((row) => (row.kind === "fold" ? [] : [row.older, row.newer])).filter((leaf) => !!leaf);
  const hexWidth = longest(shown.map((leaf) => hexOf(leaf).length));
  const offset = (leaf: DiffLeaf | undefined): string =>
    (leaf ? formatOffset(leaf.node.start, digits) : "").padEnd(width);
  const line = (mark: DiffMark | " ", older: DiffLeaf | undefined, newer: DiffLeaf | undefined): string => {
    const leaf = (older ?? newer)!;
    const what = headText({ ...wordsOf(leaf.node, leaf.parent, { catalog }), name: leaf.name });
    return `  ${paint(`${mark} ${offset(older)}  ${offset(newer)}  ${hexOf(leaf).padEnd(hexWidth)}  ${what}`, mark)}\n`;
  };
  const heads = `  ${labels.map((label) => label.padEnd(width)).join("  ")}`.trimEnd();
  yield `  ${heads}\n`;
  for (const row of folded) {
    const { older, newer } = row.kind === "fold" ? row.rows[0]! : row;
    if (row.kind === "fold") yield `  ${paint(`  ${offset(older)}  ${offset(newer)}  … ${foldText(row)}`, " ")}\n`;
    else if (row.kind === "same") yield line(" ", older, newer);
    else yield (older ? line("-", older, undefined) : "") + (newer ? line("+", undefined, newer) : "");
  }
}

/** A message can have more leaves than a function call can have arguments. */
function longest(lengths: readonly number[]): number {
  return lengths.reduce((most, length) => Math.max(most, length), 0);
}

function hexOf({ bytes }: DiffLeaf): string {
  return spacedHex(bytes.subarray(0, MAX_BYTES)) + (bytes.length > MAX_BYTES ? " …" : "");
}
