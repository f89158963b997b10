import { expect, test } from "vitest";
import { Leaders } from "../../../../src/troubleshoot/ledger/partitions/leaders.ts";
import type { StoredRange } from "../../../../src/troubleshoot/ledger/partitions/stored-ranges.ts";
import { range } from "../batches.ts";

/** A batch of 10 records. */
type Batch = [broker: string, start: number, sentAt: number, connection?: number];

const rangeOf = ([broker, start, sentAt, connection = 1]: Batch): StoredRange =>
  ({ broker, start, end: start + 10, sentAt, connection }) as StoredRange;

function leadersOf(...batches: Batch[]): Leaders {
  const leaders = new Leaders();
  for (const batch of batches) leaders.add(rangeOf(batch));
  return leaders;
}

test("the current leader is the last broker that began to store batches", () => {
  expect(leadersOf().since).toBeUndefined();
  expect(leadersOf(["a", 0, 1], ["a", 10, 2]).since).toBe(1);
  expect(leadersOf(["a", 0, 1], ["b", 10, 2], ["a", 20, 2]).since).toBe(2);
  expect(leadersOf(["a", 0, 1], ["b", 10, 5], ["a", 20, 6]).since).toBe(6);
});

test("a late response of the old leader doesn't make it lead again", () => {
  const leaders = leadersOf(["a", 0, 1], ["b", 20, 5]);
  expect([leaders.add(rangeOf(["a", 10, 2])), leaders.since]).toEqual([false, 5]);
});

// Broker a has offsets 0 to 19. Then b has 20 to 39 after a clean change, or 10 to 39 after a truncation.
const CLEAN: Batch[] = [
  ["a", 0, 1],
  ["a", 10, 2],
  ["b", 20, 3],
  ["b", 30, 4],
];
const TRUNCATED: Batch[] = [
  ["a", 0, 1],
  ["a", 10, 2],
  ["b", 10, 3],
  ["b", 30, 4],
];

test.each<[string, Batch[], Batch, boolean]>([
  ["it goes on with its own log", CLEAN, ["a", 20, 5], true],
  ["it goes on 60 s later", CLEAN, ["a", 20, 62], true],
  ["it goes on after more than that", CLEAN, ["a", 20, 63], false],
  ["it goes on with the other's log", CLEAN, ["a", 40, 5], false],
  ["it has restarted", CLEAN, ["a", 20, 5, 2], false],
  ["it uses the newest of its old connections", [["a", 0, 1, 2], ...CLEAN.slice(1)], ["a", 20, 5, 2], true],
  ["its own log is shorter", CLEAN, ["a", 10, 5], false],
  ["it has restarted with offsets that the other gave out again", TRUNCATED, ["a", 20, 5, 2], true],
  ["it has restarted with a part of the other's log", TRUNCATED, ["a", 25, 5, 2], false],
  ["it has such offsets and unseen ones", TRUNCATED, ["a", 50, 5], true],
  ["it has dropped such offsets for the other's log", TRUNCATED, ["a", 40, 5], false],
  ["its last batch was overtaken", [["a", 10, 2], ["a", 0, 1], ...CLEAN.slice(2)], ["a", 10, 5], false],
  ["it is a third broker", CLEAN, ["c", 20, 5], false],
  ["it is the eighth broker", [...range(7).map((i): Batch => [`${i}`, 0, 0]), ...CLEAN], ["a", 20, 5], true],
  [
    "it is the ninth, which isn't followed",
    [...range(8).map((i): Batch => [`${i}`, 0, 0]), ...CLEAN],
    ["a", 20, 5],
    false,
  ],
])("whether a broker is a second leader is known if %s", (_, before, batch, isFork) => {
  expect(leadersOf(...before).add(rangeOf(batch))).toBe(isFork);
});

test("a broker that has resigned isn't a second leader", () => {
  const leaders = leadersOf(...CLEAN);
  for (const broker of ["a", "unknown"]) leaders.resign(broker);
  expect(leaders.add(rangeOf(["a", 20, 5]))).toBe(false);
});

test.each<[broker: string, times: number[], next: string, mayBeBetween: boolean]>([
  ["a", [100], "a", true],
  ["a", [99], "a", false],
  ["a", [100, 1], "a", true],
  ["a", [101], "b", false],
  ["b", [40], "b", true],
  ["b", [39], "b", false],
  ["c", [101], "b", true],
])("a batch without an offset at broker %s at %j, between a at 100 s and %s: %s", (broker, times, next, expected) => {
  const leaders = new Leaders();
  for (const time of times) leaders.addUnplaced(broker, 3, time);
  expect(leaders.hasUnplacedBetween(rangeOf(["a", 0, 100]), rangeOf([next, 0, 200]))).toBe(expected);
  expect(leaders.unplaced).toBe(3 * times.length);
});

test.each([
  ["0", true],
  ["ninth", false],
])("such batches are followed for eight brokers: %s", (broker, expected) => {
  const leaders = new Leaders();
  for (const i of range(8)) leaders.addUnplaced(`${i}`, 1, 0);
  leaders.addUnplaced(broker, 1, 100);
  expect(leaders.hasUnplacedBetween(rangeOf(["a", 0, 100]), rangeOf(["b", 0, 200]))).toBe(expected);
});
