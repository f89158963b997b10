import { describe, expect, test } from "vitest";
import {
  LogModel,
  type ModelCommit,
  type ModelRecord,
  type ModelTransaction,
} from "../../../../src/conformance/broker/durability/model.ts";
import { DurabilityFault } from "../../../../src/conformance/broker/results/durability-fault.ts";

type State = ModelTransaction["state"];

function makeRecord(log: LogModel, state?: State): ModelRecord {
  const content = { key: Buffer.of(), value: null, timestamp: 10 * log.endOffset, headers: [] };
  return {
    content,
    log,
    life: 0,
    transaction: state && { state, startLife: 0, ...(state !== "open" && { endLife: 0 }) },
  };
}

/** Returns a log after a restart. It has acknowledged two records, and the first may be in a transaction. */
function makeLog(state?: State) {
  const log = new LogModel("", 0);
  const first = makeRecord(log, state);
  log.judgeWrite([first], 0, 0);
  const second = makeRecord(log);
  log.judgeWrite([second], 1, 1);
  log.noteRestart(false);
  return { log, first, second };
}

/** Returns the title of the fault, or "ok". */
function judge(action: () => void): string {
  try {
    action();
    return "ok";
  } catch (error) {
    if (error instanceof DurabilityFault) return error.facts.title;
    throw error;
  }
}

/** @param returned the record at each offset, or null where a consumer gets none */
function fetchAll(
  log: LogModel,
  returned: (ModelRecord | null)[],
  { isCommitted = false, highWatermark = returned.length, changedField = undefined as string | undefined } = {},
): string {
  const records = returned.flatMap((record, offset) => (record ? { offset, record, changedField } : []));
  const fetched = { records, nextOffset: returned.length, highWatermark, lastStableOffset: returned.length };
  return judge(() => log.judgeFetch(0, isCommitted, log.listOwed(0, isCommitted), fetched));
}

describe("records", () => {
  test("a response may end early, but it must not be empty or skip a record", () => {
    const { log, first, second } = makeLog();
    expect(fetchAll(log, [first], { highWatermark: 2 })).toBe("ok");
    expect(fetchAll(log, [])).toBe("acknowledged records are gone");
    expect(fetchAll(log, [null, second])).toBe("Fetch misses records below the high watermark");
  });

  test("a record keeps its offset and its value, and is there once", () => {
    const { log, first, second } = makeLog();
    expect(fetchAll(log, [first, second])).toBe("ok");
    expect(fetchAll(log, [second, first])).toBe("a record has another offset than it was given");
    expect(fetchAll(log, [first, second], { changedField: "value" })).toBe("records don't keep their value");
    expect(fetchAll(log, [first, second, second])).toBe("a record is in the log twice");
    second.wasRetried = true;
    expect(fetchAll(log, [first, second, second])).toBe("a retry is stored twice");
  });

  test("a write without a response may be there or not, until a reader has seen it", () => {
    const { log, first, second } = makeLog();
    expect(fetchAll(log, [first, second, null])).toBe("ok");
    expect(fetchAll(log, [first, second, makeRecord(log)])).toBe("ok");
    expect(fetchAll(log, [first, second, null])).toBe("Fetch misses records below the high watermark");
  });

  test("no record replaces an acknowledged one, or comes from another log", () => {
    const [{ log }, other] = [makeLog(), makeLog()];
    expect(fetchAll(log, [makeRecord(log)])).toBe("acknowledged records are gone");
    expect(fetchAll(log, [other.first])).toBe("a partition has a record that wasn't written there");
    other.log.isDeleted = true;
    expect(fetchAll(log, [other.first])).toBe("a partition has a record of the deleted topic");
  });
});

describe("offsets", () => {
  test.each([
    [2, "ok"],
    [9, "ok"],
    [1, "two records get the same offset"],
  ])("a third record gets offset %i: %s", (offset, verdict) => {
    const { log } = makeLog();
    expect(judge(() => log.judgeWrite([makeRecord(log)], offset, 2))).toBe(verdict);
  });

  test.each([
    [1, 2, "SIGTERM", "ok"],
    [1, 3, "SIGTERM", "ok"],
    [0, 2, "SIGKILL", "ok"],
    [0, 2, "SIGTERM", "a log starts before its deleted records again"],
    [2, 2, "SIGKILL", "ListOffsets returns the wrong earliest offset"],
    [1, 1, "SIGKILL", "ListOffsets returns a latest offset that is too low"],
  ])("a log from 1 to 2 is from %i to %i after %s: %s", (earliest, latest, signal, verdict) => {
    const { log } = makeLog();
    log.startOffset = 1;
    log.noteRestart(signal === "SIGKILL");
    expect(judge(() => log.judgeOffsets(earliest, latest))).toBe(verdict);
  });

  test.each([
    [4, "ok"],
    [3, "ListOffsets returns a latest offset that is too high"],
    [2, "ListOffsets returns a latest offset that is too high"],
    [1, "two records get the same offset"],
  ])("after the latest offset 4, a third record gets offset %i: %s", (offset, verdict) => {
    const { log } = makeLog();
    log.judgeOffsets(0, 4);
    expect(judge(() => log.judgeWrite([makeRecord(log)], offset, 2))).toBe(verdict);
  });

  test.each([
    [1, "ok"],
    [-1, "ok"],
    [2, "a retry gets the wrong offset"],
  ])("the retry of offset 1 gets offset %i: %s", (offset, verdict) => {
    const { log, second } = makeLog();
    second.wasRetried = true;
    log.judgeWrite([second], offset, 1);
    expect(judge(() => log.judgeRetries())).toBe(verdict);
  });

  test("if the retry of a write without a response counts as a duplicate, a reader must find it", () => {
    const { log, first, second } = makeLog();
    const retried = { ...makeRecord(log), wasRetried: true };
    log.judgeWrite([retried], -1, 2);
    expect(judge(() => log.judgeRetries())).toBe("a retry counts as stored, although the log lacks its batch");
    fetchAll(log, [first, second, retried]);
    expect(judge(() => log.judgeRetries())).toBe("ok");
  });

  test("the retry of a write without a response may be below the latest offset", () => {
    const { log } = makeLog();
    log.judgeOffsets(0, 3);
    log.judgeWrite([{ ...makeRecord(log), wasRetried: true }], 2, 2);
    expect(log.endOffset).toBe(3);
  });

  test("a lookup by time returns the record, or a gap before it", () => {
    const { log } = makeLog();
    log.judgeWrite([makeRecord(log)], 3, 2);
    expect([-1, 0, 1, 2, 3, 4].filter((offset) => judge(() => log.judgeTimeLookup(20, offset)) === "ok")).toEqual([
      2, 3,
    ]);
  });
});

describe("read_committed", () => {
  const OPTIONS = { isCommitted: true, highWatermark: 2 };

  test.each([
    ["committed", "delivered", "ok"],
    ["committed", "skipped", "consumers miss committed records"],
    ["committed", "held back", "get no further"],
    ["aborted", "skipped", "ok"],
    ["aborted", "delivered", "aborted records of a transaction that had ended"],
    ["aborted", "held back", "get no further"],
    ["open", "held back", "ok"],
    ["open", "delivered", "uncommitted records of a transaction that was open"],
  ] as const)("a transaction is %s, and its record is %s: %s", (state, treatment, verdict) => {
    const { log, first, second } = makeLog(state);
    const returned = { delivered: [first, second], skipped: [null, second], "held back": [] }[treatment];
    expect(fetchAll(log, returned, OPTIONS)).toContain(verdict);
  });

  test.each([true, false])("a commit without a response has the result that a reader first sees (%s)", (isVisible) => {
    const { log, first, second } = makeLog("unknown");
    expect(fetchAll(log, [isVisible ? first : null, second], OPTIONS)).toBe("ok");
    expect(fetchAll(log, [isVisible ? null : first, second], OPTIONS)).toContain(
      isVisible ? "miss committed" : "get aborted",
    );
  });
});

describe("commits", () => {
  const makeCommit = (offset: number, kind: State | "acknowledged" | "unanswered"): ModelCommit => ({
    groupId: "g",
    life: 0,
    offset,
    metadata: "m",
    isAcknowledged: kind !== "unanswered",
    transaction: kind === "acknowledged" || kind === "unanswered" ? undefined : { state: kind, startLife: 0 },
  });

  test.each([
    ["acknowledged", [3]],
    ["unanswered", [3, 5]],
    ["committed", [3]],
    ["unknown", [3, 5]],
    ["open", [5]],
    ["aborted", [5]],
  ] as const)("if the commit of 3 after 5 is %s, the group may have %j", (kind, allowed) => {
    const { log } = makeLog();
    log.commits.push(makeCommit(5, "acknowledged"), makeCommit(3, kind));
    expect([-1, 3, 4, 5].filter((offset) => judge(() => log.judgeCommit("g", offset, "m")) === "ok")).toEqual(allowed);
  });

  test("a group doesn't have the offset of another", () => {
    const { log } = makeLog();
    log.commits.push(makeCommit(5, "acknowledged"), { ...makeCommit(3, "acknowledged"), groupId: "other" });
    expect(judge(() => log.judgeCommit("g", 5, "m"))).toBe("ok");
    expect(judge(() => log.judgeCommit("g", 3, "m"))).toContain("an offset that it didn't commit");
  });

  test("a group begins without an offset, and a commit keeps its metadata", () => {
    const { log } = makeLog();
    expect(judge(() => log.judgeCommit("g", -1, ""))).toBe("ok");
    log.commits.push(makeCommit(5, "acknowledged"));
    expect(judge(() => log.judgeCommit("g", 5, ""))).toBe("a commit loses its metadata");
  });
});
