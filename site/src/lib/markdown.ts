/** Writes a block of code. */
export function fence(language: string, text: string): string {
  return `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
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
