import type { FieldLayout } from "../../../src/core/layout/index.ts";
import { type Node, typeOfValue } from "../../../src/core/trace/index.ts";
import {
  type ByteRow,
  type DiffLeaf,
  foldRows,
  type MessageDiff,
  type Region,
  readingOf,
  valuePaths,
} from "../../../src/inspect/render/index.ts";
import { digitsHtml } from "../message/digits.ts";
import { tracedBytes } from "../message/traced.ts";
import { ARROW, escapeHtml } from "./html.ts";

const MAX_VALUE = 60;

/**
 * The bytes of two versions as a list, each field's above each other. Equal bytes are folded.
 * @param id starts the addresses of the fields: `request`
 */
export function diffListHtml({ older, newer, bytes }: MessageDiff, id: string): string {
  const regions = new Map<Node, Region>();
  for (const { bytes, root, direction } of [older, newer])
    for (const [node, region] of tracedBytes(bytes, root, direction ?? "body").regions) regions.set(node, region);
  const context: Context = {
    regions,
    paths: new Map([...valuePaths(older.root), ...valuePaths(newer.root)]),
    id,
    versions: [older.layout.version, newer.layout.version],
  };
  const rows = foldRows(bytes).map((row) => {
    if (row.kind === "fold") return foldHtml(row.rows, context);
    return row.kind === "same" ? foldHtml([row], context) : row;
  });
  const items: string[] = [];
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i]!;
    const next = rows[i + 1];
    if (typeof row === "string") items.push(row);
    else if (row.kind === "removed" && typeof next === "object" && next.kind === "added" && isReplaced(row, next)) {
      items.push(itemHtml("changed", row.older, next.newer, context));
      i++;
    } else items.push(itemHtml(row.kind, row.older, row.newer, context));
  }
  return `<ol class="diff">${items.join("\n")}</ol>`;
}

interface Context {
  regions: ReadonlyMap<Node, Region>;
  paths: ReadonlyMap<Node, string>;
  id: string;
  versions: readonly [older: number, newer: number];
}

/** Whether a new field is the counterpart of a removed one, as `TopicId` is for `Topic`. */
function isReplaced({ older }: ByteRow, { newer }: ByteRow): boolean {
  const isCounterpart = (absent: DiffLeaf, { node, parent }: DiffLeaf): boolean => {
    const struct = parent && typeOfValue(parent);
    if (struct?.kind !== "struct") return false;
    const isAbsent = ({ schemaPath }: FieldLayout): boolean =>
      absent.node.of.kind === "field" && absent.node.of.schemaPath === schemaPath;
    return struct.struct.absentFields.find(isAbsent)?.counterpart === node.of;
  };
  // Only ignorable fields know their counterpart, so either version can have the link.
  return isCounterpart(older!, newer!) || isCounterpart(newer!, older!);
}

const WORDS: Readonly<Record<ByteRow["kind"], string>> = {
  same: "",
  changed: "",
  removed: "removed",
  added: "new",
};

function itemHtml(
  kind: ByteRow["kind"],
  older: DiffLeaf | undefined,
  newer: DiffLeaf | undefined,
  context: Context,
): string {
  const leaf = (newer ?? older)!;
  const isRenamed = older && newer && older.name !== newer.name;
  const before = isRenamed ? `<b class="name">${escapeHtml(older.name)}</b> ${ARROW} ` : "";
  const name = isRenamed ? newer.name.slice(newer.name.lastIndexOf(".") + 1) : leaf.name;
  // The smallest sample has one element in each array.
  const path = context.paths.get(leaf.node)?.replace(/\[\d+\]/g, "[0]");
  const version = context.versions[newer ? 1 : 0];
  const linked =
    kind === "same" || path === undefined
      ? escapeHtml(name)
      : `<a href="../../v${version}/#${context.id}.${escapeHtml(path)}">${escapeHtml(name)}</a>`;
  const words = WORDS[kind] && ` <i>${WORDS[kind]}</i>`;
  const bytes =
    takeHtml(older, context.versions[0], context) +
    (kind === "same" ? "" : takeHtml(newer, context.versions[1], context));
  return `<li class="${kind}"><div>${before}<b class="name">${linked}</b>${words}</div><div>${bytes}</div></li>`;
}

function takeHtml(leaf: DiffLeaf | undefined, version: number, { regions }: Context): string {
  if (!leaf) return "";
  const [, value] = readingOf(leaf.node, leaf.parent);
  const digits = digitsHtml(leaf.bytes);
  return `<p class="take"><small>v${version}</small><span><code class="f ${regions.get(leaf.node) ?? "frame"}">${digits}</code><i>${escapeHtml(value.length > MAX_VALUE ? `${value.slice(0, MAX_VALUE)}…` : value)}</i></span></p>`;
}

function foldHtml(rows: readonly ByteRow[], context: Context): string {
  const size = rows.reduce((sum, { newer }) => sum + newer!.bytes.length, 0);
  const [first, last] = [rows[0]!.newer!.name, rows.at(-1)!.newer!.name];
  const names = first === last ? first : `${first} to ${last}`;
  const inner = rows.map(({ older, newer }) => itemHtml("same", older, newer, context)).join("\n");
  return `<li><details class="same"><summary><span>${size} ${size === 1 ? "byte" : "bytes"} the same</span> <small>${escapeHtml(names)}</small></summary><ol>${inner}</ol></details></li>`;
}
