import { describe, expect, test } from "vitest";
import { listDifferences, type ReadLog } from "../../../../src/conformance/broker/failover/differences.ts";
import { addFindings } from "../../../../src/conformance/broker/failover/findings.ts";
import { ClientHistory, type ToldTransaction } from "../../../../src/conformance/broker/failover/history.ts";

const PARTITION = { topic: "a", index: 0 };
const TELLING = { by: "node 2", time: 5000 };

/** `told` has words such as `r1@0`, an acknowledged record, and `r1>0`, a delivered one. */
function makeHistory(told: string, transactions: Record<string, ToldTransaction> = {}): ClientHistory {
  const history = new ClientHistory();
  for (const [, name, sign, offset] of told.matchAll(/(r\d)([@>])(-?\d)/g))
    history.noteRecord(
      sign === "@" ? "acknowledged" : "delivered",
      { name: name!, partition: PARTITION, offset: Number(offset) },
      TELLING,
    );
  for (const [name, transaction] of Object.entries(transactions)) history.transactions.set(name, transaction);
  return history;
}

/** `stored` has a name for each offset, or `_` for a gap. */
function makeLog(stored: string, isHeldBack = false): ReadLog {
  const names = stored.match(/\S+/g) ?? [];
  const offsets = new Map<string, number[]>();
  for (const [offset, name] of names.entries())
    if (name !== "_") offsets.set(name, [...(offsets.get(name) ?? []), offset]);
  return { offsets, endOffset: names.length, isHeldBack };
}

function compare(history: ClientHistory, log: ReadLog | undefined, committedOffset?: number) {
  const committedOffsets = new Map(committedOffset === undefined ? [] : [[history.commitSeries[0]!, committedOffset]]);
  return listDifferences(history, { logs: new Map(log ? [[PARTITION, log]] : []), committedOffsets });
}

function summarize(...parts: Parameters<typeof compare>): string {
  return compare(...parts)
    .map(({ symptom, subject }) => `${symptom} ${subject}`)
    .join(", ");
}

function makeTransaction(state: ToldTransaction["state"], isOpen = false): ToldTransaction {
  return { name: "t1", state, isOpen, ...(state === "committed" && { committed: TELLING }) };
}

test.each([
  ["r1@0 r2@1", "r1 r2", ""],
  ["r1@0 r3@2", "r1 r2 r3", ""],
  ["r1@0 r2@2", "r1 _ r2", ""],
  ["r1@-1", "_ r1", ""],
  ["r1@-1", "r2", "lost r1"],
  ["r1@0 r2@0", "r2", "lost r1"],
  ["r1>0", "r2", "lost r1"],
  ["r1@0 r1>1", "r1", "moved r1"],
  ["r1@0", "_ r1", "moved r1"],
  ["r1@0", "r1 r1", "duplicated r1"],
])("after %s, the log %s has the differences %j", (told, stored, differences) => {
  expect(summarize(makeHistory(told), makeLog(stored))).toBe(differences);
});

test.each([
  ["r2 r3", "Fetch returns another record at that offset", false],
  ["r2 _ r3", "Fetch doesn't return it", false],
  ["r2", "Fetch returns no record from offset 1 on", true],
])("with the log %s, %s", (stored, found, isBeyondEnd) => {
  const told = { ...TELLING, text: "acknowledged record r1 at offset 1 of a-0" };
  expect(compare(makeHistory("r1@1"), makeLog(stored))).toEqual([
    { symptom: "lost", subject: "r1", place: "a-0", told, found, isBeyondEnd },
  ]);
});

test("a log that can't be read has no differences", () => {
  expect(summarize(makeHistory("r1@0"), undefined)).toBe("");
});

describe("a transaction", () => {
  test.each([
    ["committed", "r1 r2", ""],
    ["committed", "_ r2", "torn t1"],
    ["unknown", "r1 r2", ""],
    ["unknown", "_ _", ""],
    ["unknown", "r1 _", "torn t1"],
    ["aborted", "_ _", ""],
    ["aborted", "_ r2", "leaked t1"],
  ] as const)("that is %s, with the log %s, has the differences %j", (state, stored, differences) => {
    const transaction = makeTransaction(state);
    expect(summarize(makeHistory("r1@0 r2@1", { r1: transaction, r2: transaction }), makeLog(stored))).toBe(
      differences,
    );
  });

  test.each([
    ["unknown", false, "torn t1"],
    ["aborted", false, "leaked t1"],
    ["aborted", true, ""],
  ] as const)(
    "that is %s (open: %s), and that a consumer has read, has the differences %j",
    (state, isOpen, differences) => {
      expect(summarize(makeHistory("r1>0", { r1: makeTransaction(state, isOpen) }), makeLog("_"))).toBe(differences);
    },
  );

  test("that an open one hides isn't torn", () => {
    expect(summarize(makeHistory("r1@1", { r1: makeTransaction("committed") }), makeLog("_", true))).toBe("hidden a-0");
  });

  test.each([
    ["committed", "r1", 1, ""],
    ["committed", "r1", -1, "torn t1"],
    ["unknown", "r1", -1, "torn t1"],
    ["unknown", "_", 1, "torn t1"],
    ["unknown", "_", -1, ""],
    ["aborted", "_", 1, "leaked t1"],
    ["aborted", "_", -1, ""],
  ] as const)(
    "that is %s, with the log %s and the offset %i, has the differences %j",
    (state, stored, offset, differences) => {
      const transaction = makeTransaction(state);
      const history = makeHistory("r1@0", { r1: transaction });
      history.addCommit("g", PARTITION, transaction).acknowledged = TELLING;
      expect(summarize(history, makeLog(stored), offset)).toBe(differences);
    },
  );
});

// The commits have the offsets 1, 2 and 3. Those with a `+` are acknowledged.
test.each([
  ["+++", 3, ""],
  ["+++", 2, "rewound 3"],
  ["+++", -1, "rewound 3"],
  ["++?", 2, ""],
  ["++?", 3, ""],
  ["++?", 1, "rewound 2"],
  ["+?+", 2, ""],
  ["???", -1, ""],
])("after the commits %s, the offset %i has the differences %j", (signs, offset, differences) => {
  const history = new ClientHistory();
  for (const sign of signs) Object.assign(history.addCommit("g", PARTITION), sign === "+" && { acknowledged: TELLING });
  expect(summarize(history, undefined, offset)).toBe(differences);
});

test("the counts only have what was acknowledged", () => {
  const history = makeHistory("r1@0 r1@-1 r2>1 r3@2", {
    r1: makeTransaction("committed"),
    r3: makeTransaction("unknown"),
  });
  history.addCommit("g", PARTITION).acknowledged = TELLING;
  history.addCommit("g", PARTITION);
  expect(history.countAcknowledged()).toEqual({ records: 2, transactions: 1, commits: 1 });
});

test("a symptom is one finding, with the story of its first record", () => {
  const findings = new Map();
  const events = [
    { action: "paused", nodes: [1, 3], time: 4500 },
    { action: "killed", nodes: [2], time: 5500 },
    { action: "resumed", nodes: [1, 3], time: 5600 },
  ] as const;
  const add = (told: string) =>
    addFindings(findings, compare(makeHistory(told), makeLog("r8 r9")), structuredClone(events) as never);
  const story =
    "Node 2 acknowledged record r1 at offset 0 of a-0, 500 ms after kwire paused nodes 1 and 3. Then kwire killed node 2, and resumed nodes 1 and 3. Now Fetch returns another record at that offset.";
  expect(add("r1@0")).toMatchObject([{ symptom: "lost", story, times: new Map([["r1", 5000]]) }]);
  expect(add("r1@0 r2@1")).toEqual([]);
  expect([...findings.get("lost").times.keys()]).toEqual(["r1", "r2"]);
});

test.each([
  ["r1>0 r2>1", 2, undefined, ""],
  ["r1>0 r2@1", 1, undefined, ""],
  ["r1>0 r2@1", 2, undefined, "skipped r2"],
  ["r1>0", 2, undefined, "skipped r2"],
  ["r1>0", 2, "committed", "skipped r2"],
  ["r1>0", 2, "unknown", ""],
] as const)(
  "after %s, a consumer at offset %i (transaction: %s) has the differences %j",
  (told, position, state, differences) => {
    const history = makeHistory(told, state && { r2: makeTransaction(state) });
    history.makeName("r");
    history.makeName("r");
    history.positions.set(PARTITION, position);
    expect(summarize(history, makeLog("r1 r2"))).toBe(differences);
  },
);

test("a record that the load didn't make isn't skipped", () => {
  const history = makeHistory("");
  history.positions.set(PARTITION, 2);
  expect(summarize(history, makeLog("r1 unknown"))).toBe("");
});

test.each([
  ["lost", "a-0", { lost: ["out-of-range"] }],
  ["torn", "a-0", { torn: ["out-of-range"] }],
  ["lost", "a-1", { lost: [], "out-of-range": [] }],
  ["duplicated", "a-0", { duplicated: [], "out-of-range": [] }],
] as const)("%s in %s leaves a refused offset of a-0 the entries %j", (symptom, place, entries) => {
  const differences = [
    { symptom: "out-of-range", subject: "a-0", place: "a-0", found: "x" },
    { symptom, subject: "r1", place, found: "y" },
  ] as const;
  const findings = addFindings(new Map(), differences, []);
  expect(Object.fromEntries(findings.map((found) => [found.symptom, [...found.consequences]]))).toEqual(entries);
});

test("a record of an aborted transaction was wrong before kwire's next step", () => {
  const history = makeHistory("r1>0", { r1: makeTransaction("aborted") });
  const [finding] = addFindings(new Map(), compare(history, undefined), [{ action: "killed", nodes: [2], time: 5500 }]);
  expect(finding!.story).toMatch(/ with read_committed, before the fault\. But its transaction was never committed\.$/);
});
