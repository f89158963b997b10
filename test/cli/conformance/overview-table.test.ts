import { expect, test } from "vitest";
import type { OverviewEntry, PlacedCheck } from "../../../src/cli/commands/conformance/overview/overview.ts";
import { foldRows, formatOverviewTable } from "../../../src/cli/commands/conformance/overview/overview-table.ts";
import { toPrintable } from "../../../src/cli/io/style.ts";
import type { BasicResult } from "../../../src/conformance/shared/index.ts";

function place(row: string, result: BasicResult["result"], { isKnown = false, isAlone = false } = {}): PlacedCheck {
  return { row, column: "", isAlone, check: { id: row, result, isKnown, isProblem: result === "fail" && !isKnown } };
}

test("a long table keeps the rows that fail, and joins the rest", () => {
  const placed = [..."abcdefghij"].map((row) => place(row, row === "j" ? "fail" : "pass"));
  const entries = [{ example: { id: "j" }, checks: [placed[9]!.check] }] as unknown as OverviewEntry[];
  const lines = toPrintable(formatOverviewTable(foldRows(placed, entries), entries).text, false).split("\n");
  expect(lines.slice(5)).toEqual([
    "f             1 passed",
    "j             1 of 1 failed (1)",
    "3 more areas  3 passed",
  ]);
  expect(foldRows(placed.slice(2), entries)).toEqual(placed.slice(2));
});

test("a long table keeps the row with the most failures", () => {
  const placed = [..."abcdefghijjj"].map((row) => place(row, "fail"));
  expect(foldRows(placed, []).filter(({ row }) => row === "j")).toHaveLength(3);
});

test.each<[string, BasicResult["result"], object?]>([
  ["unclear", "note", { isAlone: true }],
  ["passed", "pass", { isAlone: true }],
  ["known failure", "fail", { isAlone: true, isKnown: true }],
  ["1 of 1 failed (known)", "timeout", { isKnown: true }],
  ["0 passed, 1 note", "note"],
  ["not applicable", "absent"],
])("a cell says %s for %s", (text, result, options = {}) => {
  expect(toPrintable(formatOverviewTable([place("a", result, options), place("b", "skipped")], []).text, false)).toBe(
    `a  ${text}\nb  skipped`,
  );
});

test("the table says which numbers its cells show", () => {
  const placed = [place("a", "fail"), place("b", "fail", { isKnown: true }), place("c", "note", { isAlone: true })];
  const entries = ["c", "a", "b", "a", "a"].map((id) => ({ checks: [{ id }] })) as unknown as OverviewEntry[];
  const { text, numbers } = formatOverviewTable(placed, entries);
  expect([toPrintable(text, false).match(/\(\d.*\)/g), numbers]).toEqual([
    ["(2, 4, …)", "(1)"],
    [1, 2, 4],
  ]);
});
