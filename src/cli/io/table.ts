/** Returns the length of the longest text. */
export function widest(texts: readonly string[]): number {
  return texts.reduce((width, text) => Math.max(width, text.length), 0);
}

/**
 * Returns rows as text, a column for each property, its name above it. Empty if there are no rows.
 * @param room the width of the terminal. To fit it, the widest column shrinks by up to a third, and a row continues on
 * the next line after a cell that is too long. If that isn't enough, each cell gets its name instead of a column
 */
export function table(
  rows: readonly Record<string, string | number>[],
  room: number = Number.POSITIVE_INFINITY,
): string {
  if (rows.length === 0) return "";
  const columns = Object.keys(rows[0]!);
  const widths = columns.map((column) => widest([column, ...rows.map((row) => String(row[column]))]));
  const findStart = (column: number): number => widths.slice(0, column).reduce((sum, width) => sum + width + 2, 0);
  const excess = findStart(columns.length) - 2 - room;
  const largest = widths.reduce((most, width) => Math.max(most, width));
  if (excess > largest / 3) return rows.map(stackRow).join("");
  if (excess > 0) widths[widths.indexOf(largest)] = largest - excess;
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, i) =>
        cell.length > widths[i]! + 1 ? `${cell}\n${" ".repeat(findStart(i + 1))}` : cell.padEnd(widths[i]! + 2),
      )
      .join("")
      .trimEnd();
  return `${[line(columns), ...rows.map((row) => line(columns.map((column) => String(row[column]))))].join("\n")}\n`;
}

function stackRow(row: Record<string, string | number>): string {
  const named = Object.entries(row)
    .slice(2)
    .flatMap(([column, cell]) => (cell === "" ? [] : `${column} ${cell}`));
  return `${Object.values(row).slice(0, 2).join(" ")}\n  ${named.join(", ")}\n`;
}
