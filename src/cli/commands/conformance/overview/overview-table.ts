import { hasFailed } from "../../../../conformance/shared/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { oneLine, style } from "../../../io/style.ts";
import { widest } from "../../../io/table.ts";
import type { OverviewEntry, PlacedCheck } from "./overview.ts";

const GAP = "  ";
const SHOWN_NUMBERS = 2;
const MAX_ROWS = 8;

/** One cell of a table of results. */
export interface OverviewCell {
  text: string;
  colour?: Parameters<typeof style>[0];
  /** The numbers of the entries that its text points to. */
  numbers?: readonly number[];
}

/** Makes a long table fit. It keeps the row of the first thing to fix and the rows with the most failures, and joins the others. */
export function foldRows(placed: readonly PlacedCheck[], entries: readonly OverviewEntry[]): readonly PlacedCheck[] {
  const rowsById = new Map(placed.map(({ check, row }) => [check.id, row]));
  const { size: rowCount } = new Set(rowsById.values());
  if (rowCount <= MAX_ROWS || placed[0]!.isAlone) return placed;
  const failing = [...entries.map(({ example }) => example), ...entries.flatMap(({ checks }) => checks)];
  const [first, ...rest] = new Set([...failing.flatMap(({ id }) => rowsById.get(id) ?? []), ...rowsById.values()]);
  const countFailures = (name: string): number =>
    placed.filter(({ row, check }) => row === name && check.isProblem).length;
  const kept = [first, ...rest.sort((a, b) => countFailures(b) - countFailures(a))].slice(0, MAX_ROWS - 1);
  const others = placed
    .filter(({ row }) => !kept.includes(row))
    .map((place) => ({ ...place, row: `${rowCount - kept.length} more areas` }));
  return [...placed.filter(({ row }) => kept.includes(row)), ...others];
}

/** Returns the table of results, with the numbers of the entries that it points to. A table with one cell is empty. */
export function formatOverviewTable(
  placed: readonly PlacedCheck[],
  entries: readonly OverviewEntry[],
): { text: string; numbers: number[] } {
  const rows = [...new Set(placed.map(({ row }) => row))];
  const columns = [...groupsByKey(placed, ({ column }) => column)];
  if (rows.length * columns.length < 2) return { text: "", numbers: [] };
  const idsOfEntries = entries.map(({ checks }) => new Set(checks.map(({ id }) => id)));
  const resultColumns = columns.map(([name, ofColumn]): OverviewCell[] => {
    const cells = groupsByKey(ofColumn, ({ row }) => row);
    return [{ text: name, colour: "bold" }, ...rows.map((row) => describeCell(cells.get(row) ?? [], idsOfEntries))];
  });
  const padded = [["", ...rows].map((row) => ({ text: oneLine(row) })), ...resultColumns].map(padCells);
  const lines = padded[0]!.map((_, line) =>
    padded
      .map((column) => column[line])
      .join(GAP)
      .trimEnd(),
  );
  const shownNumbers = new Set(resultColumns.flat().flatMap(({ numbers = [] }) => numbers));
  return { text: lines.filter(Boolean).join("\n"), numbers: [...shownNumbers].sort((a, b) => a - b) };
}

/** Gives the cells of a column their colours and one width. */
export function padCells(cells: readonly OverviewCell[]): string[] {
  const width = widest(cells.map(({ text }) => text));
  return cells.map(
    ({ text, colour }) => (colour && text ? style(colour, text) : text) + " ".repeat(width - text.length),
  );
}

function describeCell(placed: readonly PlacedCheck[], idsOfEntries: readonly ReadonlySet<string>[]): OverviewCell {
  if (placed.length === 0) return { text: "" };
  const checks = placed.map(({ check }) => check);
  const { isAlone } = placed[0]!;
  const judged = checks.filter(({ result }) => result !== "skipped" && result !== "absent");
  if (judged.length === 0)
    return { text: checks.some(({ result }) => result === "skipped") ? "skipped" : "not applicable", colour: "gray" };
  const allNumbers = idsOfEntries.flatMap((ids, index) => (judged.some(({ id }) => ids.has(id)) ? index + 1 : []));
  const numbers = allNumbers.slice(0, SHOWN_NUMBERS);
  const more = allNumbers.length > SHOWN_NUMBERS ? ", …" : "";
  const pointer = numbers.length > 0 ? ` (${numbers.join(", ")}${more})` : "";
  const failed = judged.filter((check) => hasFailed(check) || check.isProblem);
  if (failed.length > 0) {
    const text = isAlone ? "failed" : `${failed.length} of ${judged.length} failed`;
    return failed.every(({ isKnown }) => isKnown)
      ? { text: isAlone ? "known failure" : `${text} (known)`, colour: "yellow" }
      : { text: text + pointer, colour: "red", numbers };
  }
  const noteCount = judged.filter(({ result }) => result === "note").length;
  if (isAlone)
    return noteCount > 0
      ? { text: `unclear${pointer}`, colour: "yellow", numbers }
      : { text: "passed", colour: "green" };
  return {
    text: `${judged.length - noteCount} passed${noteCount > 0 ? `, ${counted(noteCount, "note")}` : ""}`,
    colour: "green",
  };
}
