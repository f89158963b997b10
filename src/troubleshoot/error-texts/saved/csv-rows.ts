import { type LogLine, MAX_LINE, type Unwrap } from "./log-line.ts";

const DELIMITERS = [",", ";", "\t"];
const COLUMN_NAME = /^(?:[\p{L}@_#][\p{L}\p{N}_ .@/()[\]-]{0,60})?$/u;
/** This many rows must have the same number of cells. */
const SAMPLE_ROWS = 20;

interface Table {
  delimiter: string;
  columns: string[];
}

/** Turns the rows of a CSV export into JSON records. Lines that aren't such rows pass as they are. */
export function csvRows(): Unwrap {
  let table: Table | undefined;
  let isFirst = true;
  let held: LogLine[] = [];
  return (block, isLast) => {
    if (isFirst) table = DELIMITERS.map((delimiter) => tableOf(block, delimiter)).find(Boolean);
    isFirst = false;
    if (!table) return block;
    const { delimiter, columns } = table;
    const rows = rowsOf(held.concat(block));
    held = !isLast && rows.length > 0 && isOpen(rows.at(-1)!) ? rows.pop()! : [];
    return rows.flatMap((lines) => {
      const cells = cellsOf(lines, delimiter);
      if (cells?.length !== columns.length) return lines;
      const fields = cells.map((cell, i) => `${JSON.stringify(columns[i])}:${JSON.stringify(cell)}`);
      return { ...lines[0]!, text: `{${fields.join(",")}}` };
    });
  };
}

/** Recognizes a table. Plain logs have commas too, so it takes a header or a cell in quotes. */
function tableOf(lines: readonly LogLine[], delimiter: string): Table | undefined {
  const rows = rowsOf(lines).slice(0, SAMPLE_ROWS);
  if (rows.length > 2 && isOpen(rows.at(-1)!)) rows.pop();
  const [first, ...more] = rows.map((row) => cellsOf(row, delimiter));
  if (!first || more.length === 0 || more.some((cells) => cells?.length !== first.length)) return undefined;
  const hasHeader = first.every((cell) => COLUMN_NAME.test(cell)) && first.some(Boolean);
  const hasQuotes = rows.some(([line]) => line!.text.startsWith('"') || line!.text.includes(`${delimiter}"`));
  if (!hasQuotes && !(hasHeader && first.length > 1)) return undefined;
  // Any text is a table of one column, unless its first line is only a name.
  if (first.length === 1 && !/^"?[@_]?[A-Za-z][a-z]{1,20}"?$/.test(rows[0]![0]!.text)) return undefined;
  return { delimiter, columns: hasHeader ? first : first.map(() => "cell") };
}

/** Groups lines into rows: a cell in quotes can have line breaks. */
function rowsOf(lines: readonly LogLine[]): LogLine[][] {
  const rows: LogLine[][] = [];
  let openLength = 0;
  for (const line of lines) {
    if (openLength > 0) rows.at(-1)!.push(line);
    else rows.push([line]);
    const staysOpen = openLength > 0 !== hasOddQuotes(line.text) && openLength < MAX_LINE;
    openLength = staysOpen ? openLength + line.text.length + 1 : 0;
  }
  return rows;
}

function isOpen(row: readonly LogLine[]): boolean {
  return row.filter(({ text }) => hasOddQuotes(text)).length % 2 === 1 && textOf(row).length < MAX_LINE;
}

function hasOddQuotes(text: string): boolean {
  return text.split('"').length % 2 === 0;
}

function textOf(row: readonly LogLine[]): string {
  return row.map(({ text }) => text).join("\n");
}

/** Splits a row as RFC 4180 says. Returns undefined if it doesn't follow that. */
function cellsOf(row: readonly LogLine[], delimiter: string): string[] | undefined {
  const cells = [""];
  // Every second part is in quotes. An empty part between two of those is a doubled quote.
  const parts = textOf(row).split('"');
  if (parts.length % 2 === 0) return undefined;
  for (const [i, part] of parts.entries()) {
    const [isFirst, isLast] = [i === 0, i === parts.length - 1];
    if (i % 2 === 1) cells[cells.length - 1] += part;
    else if (part === "" && !isFirst && !isLast) cells[cells.length - 1] += '"';
    else {
      const [start, ...more] = part.split(delimiter);
      if ((!isFirst && start !== "") || (!isLast && (more.at(-1) ?? start) !== "")) return undefined;
      cells[cells.length - 1] += start!;
      for (const cell of more) cells.push(cell);
    }
  }
  return cells;
}
