import { expect, test } from "vitest";
import { align } from "../../../src/inspect/render/align.ts";
import { fc } from "../../fast-check.ts";

const shown = (older: readonly string[], newer: readonly string[]): string =>
  align(older, newer, (key) => key)
    .map((row) => (row.older === row.newer ? row.older : row.older ? `-${row.older}` : `+${row.newer}`))
    .join(" ");

test.each([
  ["a b c", "a b c", "a b c"],
  ["a b c", "a c", "a -b c"],
  ["a c", "a b c", "a +b c"],
  ["a b z", "a c z", "a -b +c z"],
  ["a b c", "b c a", "-a b c +a"],
  ["a b", "b a", "-a b +a"],
  ["a a b", "a b", "a -a b"],
  ["", "a", "+a"],
])("%j and %j are aligned as %j", (older, newer, rows) => {
  const list = (text: string): string[] => text.split(" ").filter(Boolean);
  expect(shown(list(older), list(newer))).toBe(rows);
});

/** The length of the longest common subsequence, after its definition. */
function common([a, ...older]: string[], newer: string[]): number {
  if (a === undefined || newer.length === 0) return 0;
  const at = newer.indexOf(a);
  const without = common(older, newer);
  return at < 0 ? without : Math.max(without, 1 + common(older, newer.slice(at + 1)));
}

test("as many rows as possible have both, and each side keeps its order", async () => {
  const keys = fc.uniqueArray(fc.constantFrom(..."abcdefgh"), { maxLength: 8 });
  await fc.assert(
    fc.property(keys, keys, (older, newer) => {
      const rows = align(older, newer, (key) => key);
      expect(rows.flatMap((row) => row.older ?? [])).toEqual(older);
      expect(rows.flatMap((row) => row.newer ?? [])).toEqual(newer);
      expect(rows.filter((row) => row.older && row.newer)).toHaveLength(common(older, newer));
    }),
  );
});

test("lists of 300,000 items are aligned, also where nothing is in the same place", { timeout: 60_000 }, () => {
  const older = Array.from({ length: 300_000 }, (_, i) => String(i));
  const newer = [...older.slice(1000), ...older.slice(0, 1000)];
  const rows = align(older, newer, (key) => key);
  expect(rows.filter((row) => row.older && row.newer)).toHaveLength(299_000);
  expect(align(older, older.toReversed(), (key) => key)).toHaveLength(599_999);
});
