import type { Specimen } from "../../../src/core/protocol/index.ts";
import { fieldsOf, schemaLines } from "../../../src/inspect/render/index.ts";
import { escapeHtml } from "./html.ts";

/** A key with a value that is no list or object, a string of a list, or a comment. */
const TOKEN = /("(\w+)"\s*:\s*)("(?:[^"\\]|\\.)*"?|[\w.+-]+)|"(?:[^"\\]|\\.)*"?|\/\/.*/g;

/** The element for the value of each key. The stylesheet gives each its colour. */
const VALUE_ELEMENTS: ReadonlyMap<string, string> = new Map([
  ["name", "b"],
  ["type", "var"],
  ["tag", "em"],
  ["taggedVersions", "em"],
]);
const DEEPEST_INDENT = 8;

/** Most versions of a message share their schema. */
const linesBySchema = new WeakMap<object, { depth: number; html: string; schemaPath: string | undefined }[]>();

/**
 * A message's schema, an element for each line. The lines of a field have the class `has` if the version has that field,
 * and `past` if it doesn't. Then its name is struck through.
 */
export function schemaHtml({ layout: { schema, struct } }: Specimen): string {
  const presentPaths = new Set([...fieldsOf(struct).values()].map((field) => field.schemaPath));
  const lines =
    linesBySchema.get(schema) ??
    schemaLines(schema).map(({ text, schemaPath }) => ({
      depth: Math.min(Math.floor(text.search(/[^ ]|$/) / 2), DEEPEST_INDENT),
      html: colourLine(text.trim()),
      schemaPath,
    }));
  linesBySchema.set(schema, lines);
  const renderLine = ({ depth, html, schemaPath }: (typeof lines)[number]): string => {
    const line = "  ".repeat(depth) + html;
    if (schemaPath === undefined) return `<span class="i${depth}">${line}\n</span>`;
    if (presentPaths.has(schemaPath)) return `<span class="i${depth} has">${line}\n</span>`;
    return `<span class="i${depth} past">${line.replace(/(?<=<\/?)b>/g, "s>")}\n</span>`;
  };
  return lines.map(renderLine).join("");
}

function colourLine(line: string): string {
  let html = "";
  let position = 0;
  for (const { 0: token, 1: keyText, 2: key, 3: value, index } of line.matchAll(TOKEN)) {
    if (key === undefined || key === "about") continue;
    const element = VALUE_ELEMENTS.get(key) ?? (/^versions$|Versions$/.test(key) ? "samp" : "i");
    html += `${escapeHtml(line.slice(position, index) + keyText)}<${element}>${escapeHtml(value!)}</${element}>`;
    position = index + token.length;
  }
  return html + escapeHtml(line.slice(position));
}
