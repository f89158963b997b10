import type { Catalog } from "../../../src/core/catalog/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import { wordsOf } from "../../../src/inspect/render/index.ts";
import { escapeHtml, prose } from "../lib/html.ts";
import { gaugeText } from "./gauge-text.ts";
import { describeNullable } from "./nullable.ts";
import type { Traced } from "./traced.ts";
import { valueHtml } from "./tree.ts";

/** The selected field: its bytes with a measuring line, then what they are. The page's script updates it. */
export function gaugeHtml(message: Traced, node: Node, catalog: Catalog, isSample: boolean): string {
  const { name, type, value, remarks } = wordsOf(node, message.parents.get(node), { catalog, isSample });
  const bytes = Array.from(message.bytes.subarray(node.start, node.end), (byte) => byte.toString(16).padStart(2, "0"));
  const { digits, className, place } = gaugeText(bytes, node.start);
  return `<div class="gauge" aria-live="polite"><div class="measure"><span><code${className && ` class="${className}"`}>${digits}</code><span class="line"></span></span><i>${place}</i></div>
<div class="says"><p><b class="name">${escapeHtml(name)}</b> <i>${escapeHtml(type)}</i> ${valueHtml({ node, value })} <small class="nullable">${describeNullable(node)}</small></p><p class="d">${prose(remarks)}</p></div></div>`;
}
