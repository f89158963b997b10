import type { RegionLeaf } from "kafka-wire/internal/render";
import { type FieldReading, readingOf } from "kafka-wire/internal/render";
import { escapeHtml } from "../lib/html.ts";
import { digitsHtml } from "./digits.ts";
import type { Traced } from "./traced.ts";

/** A field of a gloss, with what to say about it instead of its own name and value. */
export interface Glossed {
  leaf: RegionLeaf;
  reading?: FieldReading | undefined;
  /** A sentence that shows while the field is selected, as HTML. */
  say?: string | undefined;
}

/** A short message, or some of its fields, without rows: each field is as wide as it needs. */
export function glossHtml(message: Traced, fields: readonly Glossed[], selected = -1): string {
  const items = fields.map(({ leaf: { node, region }, reading, say }, i) => {
    const [name, value] = reading ?? readingOf(node, message.parents.get(node));
    const bytes = digitsHtml(message.bytes.subarray(node.start, node.end));
    const lit = i === selected ? " lit" : "";
    const words = say === undefined ? "" : `<p class="say">${say}</p>`;
    return `<li class="g ${region}${lit}" data-a="${node.start}" data-e="${node.end}" tabindex="0"><code class="f ${region}">${bytes}</code><span>${escapeHtml(name)}</span> <b>${escapeHtml(value)}</b>${words}</li>`;
  });
  return `<ol class="gloss">${items.join("\n")}</ol>`;
}
