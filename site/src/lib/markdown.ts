import { escapeHidden } from "../../../src/core/text/index.ts";

/** Code in single backticks, or a character that could start HTML, a link, other code or a block. */
const MARKUP = /((?<!`)`[^`]+`(?!`))|[\\`<]|\](?=[(:])|^[#~>*+-]/g;

/** Writes a text of a schema as one line of Markdown. Only its code in backticks stays markup. */
export function escapeMarkdown(text: string): string {
  const line = text.replace(/\s+/g, " ").trim();
  return escapeHidden(line.replace(MARKUP, (character, code) => code ?? `\\${character}`));
}

/** Writes a block of code that its text can't end. */
export function fence(language: string, text: string): string {
  const longestRun = (text.match(/`+/g) ?? []).reduce((longest, { length }) => Math.max(longest, length), 2);
  const marker = "`".repeat(longestRun + 1);
  const lines = escapeHidden(text.trimEnd().replaceAll("\r\n", "\n"));
  return `${marker}${language}\n${lines}\n${marker}`;
}

/** Writes a table whose cells are Markdown. Columns without a heading get an empty one. */
export function markdownTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const length = rows.reduce((most, row) => Math.max(most, row.length), headings.length);
  const head = Array.from({ length }, (_, column) => headings[column] ?? "");
  return [head, head.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}

/** Joins the paragraphs that aren't empty. */
export function joinParagraphs(...paragraphs: readonly (string | readonly string[] | undefined)[]): string {
  return paragraphs.flat().filter(Boolean).join("\n\n");
}
