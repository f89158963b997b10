import type { MatrixCell, MatrixRow } from "../../../core/catalog/index.ts";
import { style } from "../../io/style.ts";
import { widest } from "../../io/table.ts";
import { wrap } from "../../io/wrap.ts";

/**
 * Returns the lines of the table. If it is wider than the terminal, it omits the oldest releases and names them.
 * @param width width of the terminal in characters; if undefined, all releases are shown
 */
export function matrixText(
  releases: readonly string[],
  rows: readonly MatrixRow[],
  { ranges, width }: { ranges: boolean; width: number | undefined },
): string {
  if (rows.length === 0) return "None of these releases has this kind of server.\n";
  const texts = rows.map(({ cells }) => cells.map((cell) => cellText(cell, ranges)));
  const widths = releases.map((release, i) => widest([release, ...texts.map((cells) => cells[i]!)]));
  const nameWidth = widest(rows.map(({ name }) => name));
  const first = firstThatFits(widths, width === undefined ? undefined : width - 5 - nameWidth);
  const line = (key: string | number, name: string, cells: readonly string[]): string =>
    [String(key).padStart(3), name.padEnd(nameWidth), ...cells.slice(first)].join("  ").trimEnd();
  const lines = [line("key", "API", pad(releases, widths))];
  for (const [i, { apiKey, name, cells }] of rows.entries())
    lines.push(
      line(
        apiKey,
        name,
        pad(texts[i]!, widths).map((text, j) => paint(text, cells[j]!)),
      ),
    );
  const notes = legend(ranges, releases.slice(0, first)).map((line) => wrap(line, width));
  return `${[...lines, "", ...notes].join("\n")}\n`;
}

function firstThatFits(widths: readonly number[], room: number | undefined): number {
  if (room === undefined) return 0;
  let first = widths.length - 1;
  let left = room - widths[first]! - 2;
  while (first > 0 && left >= widths[first - 1]! + 2) left -= widths[--first]! + 2;
  return first;
}

function cellText({ range, isNew }: MatrixCell, ranges: boolean): string {
  if (!range) return ".";
  return `${isNew ? "*" : ""}${ranges ? range : range.highest}`;
}

function pad(texts: readonly string[], widths: readonly number[]): string[] {
  return texts.map((text, i) => text.padStart(widths[i]!));
}

function paint(text: string, { range, isNew }: MatrixCell): string {
  return isNew ? style("bold", text) : range ? text : style("dim", text);
}

function legend(ranges: boolean, hidden: readonly string[]): string[] {
  const cell = ranges
    ? "Each cell has the lowest and the highest version."
    : "Each cell has the highest version. --ranges adds the lowest.";
  return [
    cell,
    "* means that the versions changed; . means that the API isn't in the release.",
    ...(hidden.length === 0
      ? []
      : [`${hidden[0]} to ${hidden.at(-1)} don't fit on this screen. Choose columns with --from and --to.`]),
  ];
}
