// `symptom.test.ts` has the missing records, and the changed keys and values.
import { expect, test } from "vitest";
import type { Rows } from "../../../src/conformance/broker/model/check.ts";
import type { CheckFailure } from "../../../src/conformance/broker/results/judge.ts";
import { showsLoss } from "../../../src/conformance/broker/results/lost-data.ts";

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
