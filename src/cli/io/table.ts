/** Returns the length of the longest text. */
export function widest(texts: readonly string[]): number {
  return texts.reduce((width, text) => Math.max(width, text.length), 0);
}

/** Returns rows as text, a column for each property, its name above it. Empty if there are no rows. */
export function table(rows: readonly Record<string, string | number>[]): string {
  if (rows.length === 0) return "";
  const columns = Object.keys(rows[0]!);
  const widths = columns.map((column) => widest([column, ...rows.map((row) => String(row[column]))]));
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => cell.padEnd(widths[i]!))
      .join("  ")
      .trimEnd();
  return `${[line(columns), ...rows.map((row) => line(columns.map((column) => String(row[column]))))].join("\n")}\n`;
}
