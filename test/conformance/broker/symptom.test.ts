import { expect, test } from "vitest";
import { type CheckResult, OUTCOME, RESPONDED } from "../../../src/conformance/broker/results/judge.ts";
import { findSymptom } from "../../../src/conformance/broker/results/symptom.ts";

// Each row has Kafka's value and the broker's. The first row is the one that failed.
test.each<[string, Record<string, [number, number]>, boolean]>([
  ["Fetch", { "p.records.length": [3, 2], "p.highWatermark": [8, 7] }, true],
  ["Fetch", { "p.records.length": [3, 2], "p.highWatermark": [8, 8] }, false],
  ["Fetch", { "p.records.length": [3, 4], "p.highWatermark": [3, 4] }, false],
  ["Fetch", { "p.records[0].key": [1, 2] }, true],
  ["Fetch", { "p.records[0].value": [1, 2] }, true],
  ["Fetch", { "p.records[0].headers": [1, 2] }, true],
  ["Fetch", { "p.records[0].value": [1, 2], "p.records[0].offset": [1, 2] }, false],
  ["OffsetFetch", { "p.committedOffset": [5, -1] }, true],
  ["OffsetFetch", { "p.committedOffset": [5, 6] }, false],
  ["OffsetFetch", { "p.committedLeaderEpoch": [5, -1] }, false],
  ["DescribeConfigs", { "configs[0].value": [1, 2] }, false],
])("%s with %j loses data: %s", (api, values, losesData) => {
  const names = Object.keys(values);
  const readRows = (side: number) => ({
    [OUTCOME]: RESPONDED,
    ...Object.fromEntries(names.map((name) => [name, `${values[name]![side]}`])),
  });
  const kafka = { rows: readRows(0) };
  const failure = {
    earlierSteps: [],
    row: names[0],
    differingRows: names,
    rows: readRows(1),
    kafka,
    step: { api, rule: "made-up" },
  };
  expect(findSymptom({ api, failure } as unknown as CheckResult).losesData).toBe(losesData);
});
