import type { Catalog } from "../../../src/core/catalog/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import {
  formatOffset,
  offsetDigits,
  type Region,
  regionInside,
  regionOf,
  summaryOf,
  wordsOf,
} from "../../../src/inspect/render/index.ts";
import { escapeHtml, prose } from "../lib/html.ts";
import { rowHtml } from "./tree.ts";

/** What a tree shows that a script opens, closes and edits. */
export interface LiveTreeOptions {
  catalog: Catalog;
  /** The region of the message's own fields. */
  body: "request" | "response" | "body";
  /** Whether a row shows its parts. A closed row's parts aren't drawn. */
  isOpen(row: TreeRow): boolean;
  /** The key of the selected row. */
  selected: string;
  /** Why a node is wrong, or undefined. */
  wrong(node: Node): string | undefined;
}

/** A row that has parts. */
export interface TreeRow {
  /** Where it is, by the position in each list: `0.2.1`. A group of elements has a range at the end, `0.2.1.100-200`. */
  key: string;
  /** Whether it's open unless the reader closes it. Elements are closed if there are others, to show the list as a whole. */
  isOpenAtFirst: boolean;
  /** Whether the selected row is in it. */
  hasSelected: boolean;
}

/** The key of decompressed content in the key of the leaf that has it. */
export const INNER = "~";
/** Longer arrays are shown in groups. */
const GROUP = 100;
/** All rows of a smaller message are open. */
const FEW = 24;

interface Around {
  level: number;
  region: Region;
  digits: number;
  /** `+` for offsets in decompressed bytes. */
  plus: string;
}

/** A trace as a tree for screen readers, of which only open parts are drawn. Each row is one of {@link treeHtml}. */
export function liveTreeHtml(root: Node, options: LiveTreeOptions): string {
  const { catalog, isOpen, selected, wrong } = options;
  const isSmall = countUpTo(root, FEW) < FEW;

  const item = (node: Node, parent: Node | undefined, key: string, siblings: number, around: Around): string => {
    const { level, region, digits, plus } = around;
    const inner = node.notes?.inner?.root;
    const hasParts = node.children.length > 0 || inner !== undefined;
    const isShown =
      hasParts &&
      isOpen({
        key,
        isOpenAtFirst: siblings < 2 || isSmall,
        hasSelected: selected.startsWith(`${key}.`),
      });
    const words = wordsOf(node, parent, { catalog });
    const range = `[${plus}0x${formatOffset(node.start, digits)}, ${node.end - node.start}B]`;
    const why = wrong(node);
    const classes = ["n"];
    if (why !== undefined) classes.push("bad");
    else if (!hasParts) classes.push(regionOf(node, regionInside(node, region)));
    const summary = hasParts && !isShown ? summaryOf(node) : "";
    if (summary !== "") classes.push("sums");
    const line = { ...words, node, branch: "", range };
    const html = rowHtml(line, why === undefined ? escapeHtml(summary) || prose(words.remarks) : escapeHtml(why));
    const row = rowOf(key, selected, level, hasParts ? isShown : undefined, classes, html);
    if (!isShown) return `<li role="none">${row}</li>`;
    const below = { level: level + 1, region: regionInside(node, region), digits, plus };
    const own = partsHtml(node, key, 0, node.children.length, below);
    const inflated = { level: level + 1, region, digits: offsetDigits(inner?.end ?? 0), plus: "+" };
    const content = inner ? item(inner, node, `${key}.${INNER}`, 0, inflated) : "";
    return `<li role="none">${row}<ol role="group">${own}${content}</ol></li>`;
  };

  const partsHtml = (parent: Node, key: string, from: number, to: number, around: Around): string => {
    const { children } = parent;
    let size = 1;
    if (to - from > GROUP + 20) for (size = GROUP; (to - from) / size > GROUP;) size *= GROUP;
    let html = "";
    for (let i = from; i < to;) {
      const node = children[i]!;
      // What isn't an element, such as the length before the first one, isn't in a group.
      const isElement = node.index >= 0;
      const end = isElement ? Math.min(i + size, to) : i + 1;
      html +=
        end - i === 1
          ? item(node, parent, `${key}.${i}`, isElement ? children.length - 1 : 0, around)
          : groupHtml(parent, key, i, end, around);
      i = end;
    }
    return html;
  };

  const groupHtml = (parent: Node, above: string, from: number, to: number, around: Around): string => {
    const [first, last] = [parent.children[from]!, parent.children[to - 1]!];
    const key = `${above}.${from}-${to}`;
    const at = selected.startsWith(`${above}.`) ? Number.parseInt(selected.slice(above.length + 1), 10) : -1;
    const isShown = isOpen({ key, isOpenAtFirst: first.index === 0, hasSelected: at >= from && at < to });
    const range = `[${around.plus}0x${formatOffset(first.start, around.digits)}, ${last.end - first.start}B]`;
    const name = `${wordsOf(first, parent).name} to [${last.index}]`;
    const html = `<span class="k"><b>${escapeHtml(name)}</b></span> <span class="p">${range}</span>`;
    const row = rowOf(key, "", around.level, isShown, ["n"], html);
    const below = { ...around, level: around.level + 1 };
    const parts = isShown ? `<ol role="group">${partsHtml(parent, above, from, to, below)}</ol>` : "";
    return `<li role="none">${row}${parts}</li>`;
  };

  const whole: Around = { level: 1, region: options.body, digits: offsetDigits(root.end), plus: "" };
  return `<ol class="tree" role="tree" aria-label="Object tree">${item(root, undefined, "0", 0, whole)}</ol>`;
}

function rowOf(
  key: string,
  selected: string,
  level: number,
  isOpen: boolean | undefined,
  classes: readonly string[],
  html: string,
): string {
  const isSelected = key === selected;
  const state = `${isOpen === undefined ? "" : ` aria-expanded="${isOpen}"`} aria-selected="${isSelected}"`;
  const names = [...classes, ...(isSelected ? ["lit"] : [])].join(" ");
  return `<div class="${names}" role="treeitem" aria-level="${level}"${state} tabindex="${isSelected ? 0 : -1}" data-k="${key}">${html}</div>`;
}

/** Counts the nodes of a trace, but no further than to a limit. */
function countUpTo(node: Node, limit: number): number {
  let count = 1;
  for (const child of node.children) {
    if (count >= limit) break;
    count += countUpTo(child, limit - count);
  }
  return node.notes?.inner ? limit : count;
}
