import type { Catalog } from "../../core/catalog/index.ts";
import type { Node } from "../../core/trace/index.ts";
import * as today from "../../inspect/render/index.ts";
import { describedSpan } from "./described-span.ts";
import { leafOf, nodeOf, type Span, spanOf } from "./span.ts";

/** @deprecated Use `walk` or `renderTree` of `kafka-wire`. */
export type TreeLine = { span: Span; branch: string; head: string; range: string; description: string };

/** Renders a tree as text, a line for each node. With a catalogue, error codes and other values get their names. */
export function renderTree(root: Node | Span, options?: today.TreeOptions): string {
  if ("of" in root) return today.renderTree(root, options);
  const textOf = (line: TreeLine): string =>
    `${line.branch}${line.head} ${line.range}${line.description && ` ${line.description}`}\n`;
  return Array.from(treeLines(root), textOf).join("");
}

/** Returns the value of a node as the tree shows it; undefined if it has none. */
export function valueText(node: Node | Span, parent?: Node, catalog?: Catalog): string | undefined {
  return "of" in node ? today.valueText(node, parent, catalog) : today.valueText(leafOf(node));
}

/** @deprecated Use `nameOf`, `typeOf` and `valueText` of `kafka-wire`. */
export function spanHead(span: Span, name: string = span.name): string {
  return today.headText({ name, type: span.type, value: valueText(span), remarks: "" });
}

/** @deprecated Use `walk` or `renderTree` of `kafka-wire`. */
export function* treeLines(root: Span): Generator<TreeLine> {
  const lines: TreeLine[] = [];
  const top = nodeOf(root);
  describedSpan(top);
  today.eachLine(top, {}, ({ node, branch, range }) => {
    const span = spanOf(node);
    const warnings = span.warnings?.map((text) => `(warning: ${text})`) ?? [];
    const description = [span.description, ...warnings, span.error && `<-- ${span.error}`].filter(Boolean).join(" ");
    lines.push({ span, branch, head: spanHead(span), range, description });
  });
  yield* lines;
}
