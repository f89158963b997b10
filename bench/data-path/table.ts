// Statistics, and their output as a Markdown table.

/** Takes the higher of two middle numbers. */
export function median(numbers: number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;
}

/** The mean for ratios. */
export function geometricMean(numbers: number[]): number {
  return numbers.reduce((product, number) => product * number) ** (1 / numbers.length);
}

/** Returns "median (lowest-highest)". */
export function formatRange(numbers: number[]): string {
  return `${median(numbers).toFixed(2)} (${Math.min(...numbers).toFixed(2)}-${Math.max(...numbers).toFixed(2)})`;
}

/** Starts a table. */
export function printTitles(titles: string[]): void {
  printCells(titles);
  printCells(titles.map(() => "---"));
}

/** Prints a row. */
export function printCells(cells: string[]): void {
  console.log(`| ${cells.map((cell, i) => cell.padEnd(i === 0 ? 32 : 16)).join(" | ")} |`);
}
