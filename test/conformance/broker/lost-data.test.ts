// `symptom.test.ts` has the missing records, and the changed keys and values.
import { expect, test } from "vitest";
import type { Rows } from "../../../src/conformance/broker/model/check.ts";
import type { CheckFailure } from "../../../src/conformance/broker/results/judge.ts";
import { showsLoss } from "../../../src/conformance/broker/results/lost-data.ts";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";

function compare(expected: Rows, rows: Rows): CheckFailure {
  const differingRows = Object.keys({ ...expected, ...rows }).filter((key) => expected[key] !== rows[key]);
  return { row: differingRows[0], differingRows, rows, kafka: { rows: expected } } as unknown as CheckFailure;
}

/** Describes a partition with a record at offset 5, and aborted transactions that begin at these offsets. */
function withAborts(...starts: number[]): Rows {
  return {
    "p.abortedTransactions.length": `${starts.length}`,
    ...Object.fromEntries(starts.map((start, index) => [`p.abortedTransactions[${index}].firstOffset`, `${start}`])),
    "p.records.length": "1",
    "p.records[0].offset": "5",
  };
}

// biome-ignore format: a table
test.each<[string, boolean, Rows, Rows, number?]>([
  ["a missing abort", true, withAborts(5), withAborts()],
  ["an old abort", true, withAborts(), withAborts(0)],
  ["an abort after the records", false, withAborts(), withAborts(6)],
  ["a missing abort for a reader of uncommitted records", false, withAborts(5), withAborts(), 0],
  ["a missing abort and more records", false, withAborts(5), { ...withAborts(), "p.records.length": "2" }],
  ["a missing abort and other offsets", false, withAborts(5), { ...withAborts(), "p.records[0].offset": "7" }],
  ["a changed timestamp of the producer", true, { "p.records[0].timestamp": "<start + 1>" }, { "p.records[0].timestamp": "0" }],
  ["the producer's timestamp instead of the broker's", false, { "p.records[0].timestamp": "<now>" }, { "p.records[0].timestamp": "<start>" }],
  ["another start of the log", false, { "p.logStartOffset": "0" }, { "p.logStartOffset": "-1" }],
])("a Fetch response with %s shows a loss: %s", (_what, isLoss, expected, got, isolationLevel = 1) => {
  expect(showsLoss("Fetch", compare(expected, got), { isolationLevel })).toBe(isLoss);
});

/** Describes a partition with a record for each letter, from offset 0 on. */
function withValues(letters: string, highWatermark: number): Rows {
  const records = [...letters].flatMap((letter, offset) => [
    [`p.records[${offset}].offset`, `${offset}`],
    [`p.records[${offset}].value`, letter],
  ]);
  return {
    "p.records.length": `${letters.length}`,
    ...Object.fromEntries(records),
    "p.highWatermark": `${highWatermark}`,
  };
}

test.each([
  ["", 3, true],
  ["a", 3, false],
  ["b", 3, true],
  ["abc", 3, false],
  ["aba", 3, false],
  ["abca", 4, true],
  ["abcd", 4, false],
  ["", 2, false],
])("instead of the first two of three records, %j in a log of %i show a loss: %s", (letters, end, isLoss) => {
  expect(showsLoss("Fetch", compare(withValues("ab", 3), withValues(letters, end)), {})).toBe(isLoss);
});

test("a broker may leave out aborted records", () => {
  const aborted = { ...withValues("a", 2), "p.abortedTransactions[0].firstOffset": "0" };
  expect(showsLoss("Fetch", compare(aborted, withValues("", 2)), {})).toBe(false);
});

function makeExchange(producerId: bigint, timestampType: "CreateTime" | "LogAppendTime") {
  const records = encodeBatch({
    producerId,
    producerEpoch: 0,
    baseSequence: 0,
    timestampType,
    records: [{ value: null, timestamp: 1 }],
  });
  const partitions = [{ records, abortedTransactions: [{ producerId: 7n, firstOffset: 0n }] }];
  return {
    request: requests.Fetch(4).encodeFrame({ correlationId: 1 }, {}),
    response: responses.Fetch(4).encodeFrame({ correlationId: 1 }, { responses: [{ topic: "t", partitions }] }),
  };
}

test.each([
  [7n, true],
  [8n, false],
])("an old abort of producer 7 loses records of producer %s: %s", (producerId, isLoss) => {
  const failure = { ...compare(withAborts(), withAborts(0)), ...makeExchange(producerId, "CreateTime") };
  expect(showsLoss("Fetch", failure, { isolationLevel: 1 })).toBe(isLoss);
});

test.each([
  ["CreateTime", true],
  ["LogAppendTime", false],
] as const)("another timestamp in a batch with %s is a loss: %s", (type, isLoss) => {
  const failure = compare({ "p.records[0].timestamp": "<start>" }, { "p.records[0].timestamp": "<now>" });
  expect(showsLoss("Fetch", { ...failure, ...makeExchange(7n, type) }, {})).toBe(isLoss);
});
