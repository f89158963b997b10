import { escapeHtml } from "./html.ts";

/** Indented headings of three or more columns, then rows that have a name before their cells. */
const TABLE = /^(?: {2,}\S+(?: \S+)*){3,}\n(?:(?:\S+(?: \S+)*)?(?: {2,}\S+(?: \S+)*)+(?:\n|$))+/gm;

/** Escapes what a command printed, and marks the cells of its tables. A phone shows the name of a row above its cells. */
export function outputHtml(text: string): string {
  return escapeHtml(text).replace(TABLE, (table) => {
    const rows = table.split(/(?<=\n)/).map((line) => line.split(/(?<= {2})(?=\S)/));
    const headings = rows[0]!;
    const hasNamedRows = rows.at(-1)![0]!.trim() !== "";
    if (!hasNamedRows || !rows.every((row) => fitsHeadings(row, headings))) return table;
    return rows.map((row) => rowHtml(headings.map((_, index) => row[index] ?? ""))).join("");
  });
}

/** Only the last cells of a row may be blank. */
function fitsHeadings(row: string[], headings: string[]): boolean {
  const isAligned = row.slice(0, -1).every((cell, index) => cell.length === headings[index]?.length);
  return row.length === headings.length || (row.length < headings.length && isAligned);
}

function rowHtml([name, ...cells]: string[]): string {
  const cellsHtml = cells.map((cell) => `<span>${cell}</span>`).join("");
  return `<span class="output-row">${name}<span class="output-cells">${cellsHtml}</span></span>`;
}
