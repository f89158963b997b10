import type { Catalog } from "../../../src/core/catalog/index.ts";
import { kindOf, type Node, walk } from "../../../src/core/trace/index.ts";
import { eachLine, type TreeLine, valuePaths } from "../../../src/inspect/render/index.ts";
import { escapeHtml, prose } from "../lib/html.ts";
import { describeNullable } from "./nullable.ts";
import type { Traced } from "./traced.ts";

/** What the rows of a tree show and where they lead. */
export interface TreeOptions {
  catalog: Catalog;
  /** Starts the rows' IDs: `request` gives `request.Topics[0].TopicName`. */
  id: string;
  /** Whether the message is a reference page's sample, whose arrays have one element. */
  isSample?: boolean;
  selected?: Node | undefined;
  /** Writes a description as HTML. By default, it has no links. */
  renderText?: (text: string) => string;
  /** The page that explains a node's value, or undefined. */
  linkOf?: (node: Node) => string | undefined;
  /** The page that explains how a node's type is written, or undefined. */
  typeLinkOf?: (node: Node) => string | undefined;
}

/** A longer array only shows its first elements, until you open the rest. */
const MAX_UNFOLDED_ELEMENTS = 10;
const ELEMENTS_BEFORE_FOLD = 3;

/**
 * A trace as nested lists, a row for each node: name, type, value, range, description. Without its tags, a row is the line of
 * the terminal's tree.
 */
export function treeHtml(message: Traced, options: TreeOptions): string {
  const lines = new Map<Node, TreeLine>();
  eachLine(message.root, { catalog: options.catalog, isSample: options.isSample }, (line) =>
    lines.set(line.node, line),
  );
  const paths = valuePaths(message.root);
  const { renderText = prose } = options;
  const repeated = findRepeatedDescriptions(lines);
  const item = (node: Node): string => {
    const children = [...node.children, ...(node.notes?.inner ? [node.notes.inner.root] : [])];
    const isLongArray = kindOf(node) === "array" && Number(node.value) > MAX_UNFOLDED_ELEMENTS;
    const folded = isLongArray ? children.filter(({ index }) => index >= ELEMENTS_BEFORE_FOLD) : [];
    const below = list(children.filter((child) => !folded.includes(child))) + fold(folded);
    const line = lines.get(node)!;
    const firstRow = node === options.selected ? undefined : repeated.get(node);
    const attributes = rowAttributes(message, line, paths.get(node), firstRow !== undefined, options);
    const words = firstRow === undefined ? renderText(line.remarks) : `<i data-row="${firstRow}"></i>`;
    return `<li><div ${attributes}>${rowHtml(line, words, options)}</div>${below}</li>`;
  };
  const list = (nodes: readonly Node[]): string => (nodes.length > 0 ? `<ol>${nodes.map(item).join("\n")}</ol>` : "");
  const fold = (nodes: readonly Node[]): string =>
    nodes.length > 0 ? `<details><summary>${nodes.length} more elements</summary>${list(nodes)}</details>` : "";
  return `<ol class="tree">${item(message.root)}</ol>`;
}

/** Finds the rows in an array's later elements whose description an earlier row has, each with that row's number. */
function findRepeatedDescriptions(lines: ReadonlyMap<Node, TreeLine>): Map<Node, number> {
  const inLaterElements = new Set<Node>();
  const firstRows = new Map<string, number>();
  const repeated = new Map<Node, number>();
  for (const [row, { node, remarks }] of [...lines.values()].entries()) {
    if (node.index > 0) walk(node, (inner) => inLaterElements.add(inner));
    const firstRow = firstRows.get(remarks);
    if (firstRow === undefined && remarks !== "") firstRows.set(remarks, row);
    if (firstRow !== undefined && inLaterElements.has(node)) repeated.set(node, firstRow);
  }
  return repeated;
}

function rowAttributes(
  message: Traced,
  { node, range }: TreeLine,
  path: string | undefined,
  repeatsDescription: boolean,
  options: TreeOptions,
): string {
  const isInner = range.startsWith("[+");
  const isLeaf = node.children.length === 0;
  const classes = ["n", message.regions.get(node) ?? ""];
  if (node === options.selected) classes.push("lit");
  if (repeatsDescription) classes.push("repeats");
  const id =
    path === undefined
      ? isInner || !isLeaf
        ? ""
        : `${options.id}-${node.start.toString(16)}`
      : `${options.id}.${path}`;
  // The bytes of an array or a struct start with the number that says whether it is null.
  const parent = message.parents.get(node);
  const nullable = describeNullable(parent && ["length", "presence"].includes(kindOf(node)) ? parent : node);
  return [
    `class="${classes.filter(Boolean).join(" ")}"`,
    id === "" || isInner ? "" : `id="${escapeHtml(id)}"`,
    isInner ? "" : `data-a="${node.start}" data-e="${node.end}"`,
    nullable && `data-null="${nullable}"`,
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * What a row says, without the row itself.
 * @param words its description, as HTML
 */
export function rowHtml(
  line: TreeLine,
  words: string,
  { linkOf, typeLinkOf }: Pick<TreeOptions, "linkOf" | "typeLinkOf"> = {},
): string {
  const { node, name, type, range } = line;
  const link = linkOf?.(node);
  const title = link === undefined ? escapeHtml(name) : `<a href="${link}" tabindex="-1">${escapeHtml(name)}</a>`;
  const typeLink = typeLinkOf?.(node);
  const typeText =
    typeLink === undefined ? escapeHtml(type) : `<a href="${typeLink}" tabindex="-1">${escapeHtml(type)}</a>`;
  const typed = type === "" ? "" : ` <i${isRepeated(name, type) ? ' class="sr"' : ""}>${typeText}</i>`;
  const described = words === "" ? "" : ` <span class="d">${words}</span>`;
  return `<span class="k"><b>${title}</b>${typed}</span> ${valueHtml(line)}<span class="p">${range}</span>${described}`;
}

/** Long names of elements would be shown twice: `ReplicaAssignment[0] ReplicaAssignment`. */
function isRepeated(name: string, type: string): boolean {
  return type.length > 15 && name.startsWith(`${type}[`);
}

/** A value and, quieter, how it is written: `"" (int16 len=0)`. */
export function valueHtml({ node, value }: Pick<TreeLine, "node" | "value">): string {
  if (value === undefined) return "";
  // Text can have brackets of its own; only those after it say how it is written.
  const text =
    typeof node.value === "string" || kindOf(node) === "value" ? value.match(/^(.*?)((?: \([^()]*\))*)$/s) : undefined;
  const [head, tail] = text ? [text[1]!, text[2]!] : [value, ""];
  const how = tail === "" ? "" : `<i>${escapeHtml(tail)}</i>`;
  return `<span class="v"><i>= </i><b>${escapeHtml(head)}</b>${how}</span> `;
}
