import { describe, expect, test } from "vitest";
import {
  FailureTimes,
  fateOfRecord,
  joinRetries,
  type RecordTry,
  type TopicHabits,
  type WriteTry,
} from "../../../../src/troubleshoot/ledger/index.ts";
import { range } from "../batches.ts";

const [CLIENT, OTHER_CLIENT, JAVA] = [{ key: "c" }, { key: "d" }, { key: "j", library: "Java" }];
const [FIRST, SECOND] = [{ name: "orders-0" }, { name: "orders-1" }];

/** What differs from a try of a record that is made, sent and confirmed at once. */
type Changes = { [Key in keyof WriteTry]?: unknown } & { content?: number; timestamp?: number; sequence?: number };

/** Makes the try of one record at a time in seconds. */
function at(sentAt: number, { content = 0, timestamp = 1000 * sentAt, sequence, ...changes }: Changes = {}): RecordTry {
  const head = { producerId: sequence === undefined ? -1 : 0, producerEpoch: 0, baseSequence: sequence };
  const place = { client: CLIENT, partition: FIRST, broker: "a", connection: 1, acks: 1 };
  const batch = {
    number: sentAt,
    sentAt,
    endedAt: sentAt,
    heard: "success",
    fate: "stored",
    head,
    ...place,
    ...changes,
  };
  return { batch: batch as WriteTry, index: 0, content, timestamp };
}

/** Gives the times of each record's tries. `=` marks a twin, and `?` a possible retry. */
function joined(tries: RecordTry[], failures: [number, number][] = [], habits: Partial<TopicHabits> = {}): string {
  const times = new FailureTimes();
  for (const [since, until] of failures) times.add(since, until);
  return joinRetries(tries, { habits: { repeated: new Set(), distinctCount: 0, ...habits }, failures: times })
    .map(
      (record) =>
        record.tries.map(({ batch }) => batch.sentAt).join("+") +
        "=".repeat(+record.hasTwins) +
        "?".repeat(+record.mayBeRetry),
    )
    .join(" ");
}

const FAILED = { heard: "error", fate: "not-stored" };
const WAITS = { heard: "waiting", fate: "maybe", endedAt: Number.POSITIVE_INFINITY };
const SAME = { timestamp: 0 };

describe("without a failure elsewhere, equal records", () => {
  const [aborted, next] = [{ isConfirmed: false }, { isConfirmed: true }];

  test.each<[string, RecordTry[], string]>([
    ["are twins if both are confirmed", [at(1), at(2, { content: 1 }), at(3)], "1= 2 3="],
    ["are one with the same sequence number", [at(1, { sequence: 4 }), at(2, { sequence: 4 })], "1+2"],
    ["are twins with different sequence numbers", [at(1, { sequence: 4 }), at(2, { sequence: 5 })], "1= 2="],
    ["are one after an error", [at(1, FAILED), at(2, FAILED), at(3)], "1+2+3"],
    [
      "are retried in their order",
      [at(1, { ...FAILED, ...SAME, endedAt: 3 }), at(2, { ...FAILED, ...SAME, endedAt: 3 }), at(3, SAME), at(4, SAME)],
      "1+3= 2+4=",
    ],
    ["are twins if the one after an error has another timestamp", [at(1), at(2, FAILED), at(3)], "1= 2= 3="],
    [
      "are twins if the one after an error is in another partition",
      [at(1), at(2, { ...FAILED, ...SAME }), at(3, { ...SAME, partition: SECOND })],
      "1= 2= 3=",
    ],
    [
      "are twins if the one after an error is from another client",
      [at(1), at(2, { ...FAILED, ...SAME }), at(3, { ...SAME, client: OTHER_CLIENT })],
      "1= 2= 3=",
    ],
    [
      "can be retried on another connection while they wait",
      [at(1), at(2, { ...WAITS, ...SAME }), at(3, { ...SAME, connection: 2 })],
      "1= 2+3=",
    ],
    [
      "don't take a retry that their sequence number has taken",
      [at(1, { ...FAILED, ...SAME, sequence: 0 }), at(2, { ...SAME, sequence: 0 }), at(3, { ...SAME, sequence: 1 })],
      "1+2= 3=",
    ],
    ["are one after a wait of 0.1 s", [at(0, WAITS), at(0.1)], "0+0.1"],
    ["are twins after a shorter wait", [at(0, WAITS), at(0.09)], "0= 0.09="],
    ["are one after a short wait on another connection", [at(0, WAITS), at(0.09, { connection: 2 })], "0+0.09"],
    ["are twins if the response isn't in the capture", [at(1, { heard: "unknown" }), at(2)], "1= 2="],
    ["are twins if they are sent at once", [at(1, FAILED), at(1, { ...SAME, number: 2 })], "1= 1="],
    [
      "are twins in one transaction",
      [at(1, { ...SAME, transaction: aborted }), at(2, { ...SAME, transaction: aborted })],
      "1= 2=",
    ],
    ["are one across an abort", [at(1, { transaction: aborted }), at(2, { transaction: next })], "1+2"],
    ["are twins in a new topic", [at(1, { ...FAILED, partition: { ...FIRST, isFormer: true } }), at(2)], "1= 2="],
    ["are one on both sides of a proxy", [at(1, { offset: 5, endedAt: 2 }), at(2, { offset: 5, broker: "b" })], "1+2"],
    ["are twins at other offsets", [at(1, { offset: 5, endedAt: 2 }), at(2, { offset: 6, broker: "b" })], "1= 2="],
    [
      "are twins in other partitions",
      [at(1, { offset: 5, endedAt: 2 }), at(2, { offset: 5, broker: "b", partition: SECOND })],
      "1= 2=",
    ],
    ["are twins at one broker", [at(1, { offset: 5, endedAt: 2 }), at(2, { offset: 5 })], "1= 2="],
    ["are twins one after the other", [at(1, { offset: 5 }), at(2, { offset: 5, broker: "b" })], "1= 2="],
    ["are twins without offsets", [at(1, { endedAt: 2 }), at(2, { broker: "b" })], "1= 2="],
  ])("%s", (_, tries, expected) => {
    expect(joined(tries)).toBe(expected);
  });
});

describe("a failure", () => {
  test.each<[string, RecordTry[], [number, number], boolean]>([
    ["explains a repeat if it is between both records", [at(10), at(20)], [15, 15], true],
    ["doesn't explain an earlier repeat", [at(10), at(20)], [21, 21], false],
    ["explains a repeat if it is a second before the first record", [at(10), at(20)], [9, 9], true],
    ["doesn't explain a repeat if it is more than a second before", [at(10), at(20)], [8.5, 8.5], false],
    [
      "reaches 30 s ahead if the first record was still waiting",
      [at(40, { endedAt: 60, client: JAVA }), at(50)],
      [10, 10],
      true,
    ],
    [
      "doesn't reach 30 s ahead if the response had come",
      [at(40, { endedAt: 50, client: JAVA }), at(50)],
      [10, 10],
      false,
    ],
    [
      "doesn't reach 30 s ahead if the repeat came at once",
      [at(40, { endedAt: 60, client: JAVA }), at(40.05)],
      [10, 10],
      false,
    ],
    [
      "doesn't reach ahead to records that were made at once and sent later",
      [at(13, { timestamp: 10_000 }), at(14, { timestamp: 10_050 })],
      [9.5, 9.5],
      false,
    ],
    [
      "explains a repeat if it is between both timestamps",
      [at(13, { timestamp: 10_000 }), at(14, { timestamp: 12_000 })],
      [11, 11],
      true,
    ],
    [
      "is compared with the times of sending if the timestamps are equal",
      [at(13, { timestamp: 10_000 }), at(15, { timestamp: 10_000 })],
      [14, 14],
      true,
    ],
    [
      "is compared with the times of sending if the timestamps are in the future",
      [at(13, { timestamp: 90_000 }), at(15, { timestamp: 91_000 })],
      [14, 14],
      true,
    ],
    [
      "is compared with the times of sending if the timestamps are 10 minutes old",
      [at(600, { timestamp: 0 }), at(602, { timestamp: 1 })],
      [601, 601],
      true,
    ],
    [
      "doesn't explain a repeat with an earlier timestamp",
      [at(13, { timestamp: 12_000 }), at(14, { timestamp: 10_000 })],
      [0, 20],
      false,
    ],
    ["explains a repeat within 10 minutes", [at(10), at(610)], [15, 15], true],
    ["doesn't explain a repeat after more than 10 minutes", [at(10), at(611)], [15, 15], false],
    [
      "doesn't explain the repeat of a record that may be lost with acks=0",
      [at(10, { acks: 0, fate: "maybe" }), at(20)],
      [15, 15],
      false,
    ],
  ])("%s", (_, tries, failure, isReached) => {
    expect(joined(tries, [failure]).at(-1)).toBe(isReached ? "?" : "=");
  });
});

describe("after a failure, the repeat of a confirmed record", () => {
  const ALWAYS: [number, number][] = [[0, 99]];

  test.each<[string, RecordTry[], string]>([
    ["is a retry if its request had another batch that failed", [at(1, { hasFailedSibling: true }), at(2)], "1+2"],
    [
      "may be one if another client sends it",
      [at(1, { hasFailedSibling: true }), at(2, { client: OTHER_CLIENT })],
      "1 2?",
    ],
    ["is one with its timestamp on a new connection", [at(1, SAME), at(2, { ...SAME, connection: 2 })], "1+2"],
    ["may be one with another timestamp", [at(1), at(2, { connection: 2 })], "1 2?"],
    ["may be one in another partition", [at(1, SAME), at(2, { ...SAME, connection: 2, partition: SECOND })], "1 2?"],
    [
      "is one if the client made it again before the response",
      [at(0, { endedAt: 3 }), at(0.1, { partition: SECOND })],
      "0+0.1",
    ],
    ["may be one if that was too soon for a timeout", [at(1, { endedAt: 3 }), at(1.05)], "1 1.05?"],
    [
      "may be one if the library keeps timestamps",
      [at(1, { endedAt: 3, client: JAVA }), at(2, { client: JAVA })],
      "1 2?",
    ],
  ])("%s", (_, tries, expected) => {
    expect(joined(tries, ALWAYS)).toBe(expected);
  });

  test.each<[string, number, Partial<TopicHabits>, boolean]>([
    ["is a retry among 20 different records", 2, { distinctCount: 20 }, true],
    ["needn't be one among 19", 2, { distinctCount: 19 }, false],
    [
      "needn't be a retry if another record is repeated on purpose",
      2,
      { distinctCount: 20, repeated: new Set([9]) },
      false,
    ],
    ["is one with three tries for each of them", 60, { distinctCount: 20 }, true],
    ["needn't be one with more", 61, { distinctCount: 20 }, false],
  ])("%s", (_, count, habits, isOne) => {
    expect(
      joined(
        range(count).map((time) => at(time)),
        ALWAYS,
        habits,
      ).split(" "),
    ).toHaveLength(isOne ? 1 : count);
  });

  test("is a twin if its content was repeated on purpose before", () => {
    const repeated = new Set<number>();
    joined([at(1), at(2)], [], { repeated });
    expect(joined([at(3), at(4)], ALWAYS, { repeated })).toBe("3= 4=");
  });

  test.each([
    [1, "?"],
    [2, "="],
  ])("next to %i records that are repeated on purpose is marked %s", (count, mark) => {
    const others = range(count).flatMap((i) => [1, 2].map((time) => at(10 * i + time, { content: i + 1 })));
    expect(
      joined([...others, at(40, { content: 9 }), at(50), at(60)], [[55, 55]])
        .split(" ")
        .slice(-2),
    ).toEqual(["50", `60${mark}`]);
  });
});

test.each([
  ["stored", "committed", 0, "stored"],
  ["maybe", "committed", 0, "maybe"],
  ["stored", "aborted", 0, "not-stored"],
  ["stored", "open", 0, "not-stored"],
  ["stored", "maybe", 0, "maybe"],
  ["not-stored", "maybe", 0, "not-stored"],
  ["stored", "committed", 1, "maybe"],
])(
  "a batch at 1 s that is %s, in a transaction that is %s with a gap at %i s, is %s",
  (fate, state, lastGap, expected) => {
    expect(fateOfRecord(at(1, { fate, transaction: { state, lastGap } }))).toBe(expected);
  },
);

describe("the times of failures", () => {
  function timesOf(...spans: [number, number][]): FailureTimes {
    const times = new FailureTimes();
    for (const [since, until] of spans) times.add(since, until);
    return times;
  }
  const hits = (times: FailureTimes, ...all: number[]): number[] => all.filter((time) => times.hasBetween(time, time));

  test("include both of their ends", () => {
    expect(hits(timesOf([1, 2], [4, 3], [6, 7]), 0, 1, 2, 3, 4, 5, 6, 7, 8)).toEqual([1, 2, 4, 6, 7]);
  });

  test("are joined across a pause of 50 ms", () => {
    expect(hits(timesOf([1, 2], [2.04, 3], [3.06, 4]), 2.02, 3.03)).toEqual([2.02]);
  });

  test("can cover earlier ones, or be inside them", () => {
    expect(hits(timesOf([2, 3], [5, 9], [1, 6]), 0, 1, 4, 9, 10)).toEqual([1, 4, 9]);
  });

  test("are the last 10,000", () => {
    const times = new FailureTimes();
    for (const time of range(10_001)) times.add(time, time);
    expect(hits(times, 0, 1)).toEqual([1]);
  });
});
