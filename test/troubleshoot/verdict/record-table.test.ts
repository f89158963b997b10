import { describe, expect, test } from "vitest";
import { RecordTable } from "../../../src/troubleshoot/verdict/records/record-table.ts";
import type { WatchedBatch } from "../../../src/troubleshoot/verdict/records/watched-try.ts";
import { range } from "../ledger/batches.ts";

const client = { key: "c" };
const [orders, clicks] = ["orders", "clicks"].map((topic) => ({ topic, name: `${topic}-0` }));
const FAILED = { heard: "error", fate: "not-stored" };

/** Reads a batch of one record, which costs 6. By default, it is confirmed at once. */
function read(
  table: RecordTable,
  sentAt: number,
  value: number,
  changes: object = {},
  watched: object = {},
): RecordTable {
  const facts = { client, partition: orders, head: { count: 1, producerId: -1 }, heard: "success", fate: "stored" };
  const write = { number: sentAt, sentAt, endedAt: sentAt, ...facts, ...changes };
  const batch = { write, sender: { isShared: false }, isSettled: true, ...watched } as unknown as WatchedBatch;
  const unknown = { outcome: undefined, foundAt: undefined, singlesBefore: 0, key: Number.NaN };
  const order = { overtakenAt: Number.POSITIVE_INFINITY, keyOvertakenAt: Number.POSITIVE_INFINITY };
  table.add([
    { batch: batch.write, watched: batch, index: 0, content: value, timestamp: 1000 * sentAt, ...unknown, ...order },
  ]);
  return table;
}

describe("after a sweep, a record", () => {
  /** Sends a record at second 10, another one that causes the sweep, and the first one again. */
  function sentAfter(changes: object, watched: object): number {
    const table = new RecordTable(6);
    read(read(table, 10, 1, { hasFailedSibling: true, ...changes }, watched), 11, 2);
    table.failures.add(50, 50);
    return read(table, 60, 1).tally().sent;
  }

  const aborted = { transaction: { state: "aborted", isConfirmed: false, lastGap: -1 } };
  const open = { transaction: { ...aborted.transaction, state: "open" } };
  const because = (abort: string): object => ({ trouble: { abort, producer: {} } });

  test.each<[string, object, object, boolean]>([
    ["is forgotten if it is confirmed", {}, {}, false],
    ["is kept if it has failed", FAILED, {}, true],
    ["is kept while its result is open", {}, { isSettled: false }, true],
    ["is forgotten after an abort on purpose", aborted, because("chosen"), false],
    ["is kept after a forced one", aborted, because("forced"), true],
    ["is kept until that abort is done", open, because("chosen"), true],
  ])("%s", (_, changes, watched, isKept) => {
    expect(sentAfter(changes, watched)).toBe(isKept ? 2 : 3);
  });
});

test.each([
  [2, false],
  [3, true],
])("%i confirmed records crowd a table for 12: %s", (count, wasCrowded) => {
  const table = new RecordTable(12);
  for (const i of range(count)) read(table, i, i);
  expect([table.wasCrowded, table.isFull, table.tally().stored]).toEqual([wasCrowded, false, count]);
});

test.each([
  [12, false, 12],
  [13, true, 0],
])("%i failed records fill a table for 12: %s", (count, isFull, sent) => {
  const table = new RecordTable(12);
  for (const i of range(count)) read(table, i, i, FAILED);
  expect([table.isFull, table.tally().sent]).toEqual([isFull, sent]);
});

test("harm that was swept out is counted once, however often you ask", () => {
  const table = read(read(new RecordTable(6), 1, 1, { fate: "not-stored", acks: 0 }), 2, 2);
  read(table, 3, 3, { fate: "not-stored", acks: 0 });
  expect([table.tally().countOf("lost"), table.tally().countOf("lost")]).toEqual([2, 2]);
});

test("tries are joined in the order of sending, and only within a topic", () => {
  const table = read(read(read(new RecordTable(), 3, 1), 2, 1, FAILED), 1, 1, { ...FAILED, partition: clicks });
  expect([table.tally().sent, table.tally().countOf("givenUp")]).toEqual([2, 1]);
});
