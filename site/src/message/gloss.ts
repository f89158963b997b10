import { type RegionLeaf, readingOf } from "../../../src/inspect/render/index.ts";
import { escapeHtml } from "../lib/html.ts";
import { digitsHtml } from "./digits.ts";
import type { Traced } from "./traced.ts";

/** A field of a gloss. */
export interface Glossed {
  leaf: RegionLeaf;
  /** Replaces the field's own name. */
  name?: string | undefined;
  /** Replaces its bytes, as HTML. */
  digits?: string | undefined;
  /** A sentence that shows while the field is selected, as HTML. */
  say?: string | undefined;
}

/** A short message, or some of its fields, without rows: each field is as wide as it needs. */
export function glossHtml(message: Traced, fields: readonly Glossed[]): string {
  const items = fields.map(({ leaf: { node, region }, name, digits, say }) => {
    const [fieldName, value] = readingOf(node, message.parents.get(node));
    const bytes = digits ?? digitsHtml(message.bytes.subarray(node.start, node.end));
    const words = say === undefined ? "" : `<p class="say">${say}</p>`;
    return `<li class="g ${region}" data-a="${node.start}" data-e="${node.end}" tabindex="0"><code class="f ${region}">${bytes}</code><span>${escapeHtml(name ?? fieldName)}</span> <b>${escapeHtml(value)}</b>${words}</li>`;
  });
  return `<ol class="gloss">${items.join("\n")}</ol>`;
}
