import { escapeHtml } from "./html.ts";

/** Indented headings of three or more columns, then rows that have a name before their cells. */
const TABLE = /^(?: {2,}\S+(?: \S+)*){3,}\n(?:(?:\S+(?: \S+)*)?(?: {2,}\S+(?: \S+)*){3,}(?:\n|$))+/gm;

/** Escapes what a command printed, and marks the cells of its tables. A phone shows the name of a row above its cells. */
export function outputHtml(text: string): string {
  return escapeHtml(text).replace(TABLE, (table) => {
    const rows = table.split(/(?<=\n)/).map((line) => line.split(/(?<= {2})(?=\S)/));
    const hasNamedRows = rows.at(-1)![0]!.trim() !== "";
    return hasNamedRows && rows.every(({ length }) => length === rows[0]!.length) ? rows.map(rowHtml).join("") : table;
  });
}

function rowHtml([name, ...cells]: string[]): string {
  const cellsHtml = cells.map((cell) => `<span>${cell}</span>`).join("");
  return `<span class="output-row">${name}<span class="output-cells">${cellsHtml}</span></span>`;
}
