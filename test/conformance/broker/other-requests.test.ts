import { expect, test } from "vitest";
import type { CheckStep, SeriesState } from "../../../src/conformance/broker/model/check.ts";
import type { CheckOutcome } from "../../../src/conformance/broker/results/judge.ts";
import { MissingIds } from "../../../src/conformance/broker/series/other-requests.ts";

const WRITE = { api: "Produce", keep: () => ({}) } as unknown as CheckStep;
const LOOKUP = { body: ({ appendTime }: SeriesState) => ({ timestamp: appendTime }) } as unknown as CheckStep;
const failIn = (row: string) => ({ result: "fail", failure: { canGoOn: true, differingRows: [row] } });

// A lookup of the time -1 would ask for the latest offset.
test.each<[string, string | undefined, object[]]>([
  ["no append time", "write", [failIn("(has an append time)")]],
  ["another wrong field", undefined, [failIn("logStartOffset")]],
  ["an append time at the second try", undefined, [failIn("(has an append time)"), { result: "pass" }]],
  ["a skipped second try", "write", [failIn("(has an append time)"), { result: "skipped" }]],
])("after %s, a lookup by time is blocked by %s", (_what, origin, outcomes) => {
  const missingIds = new MissingIds();
  for (const outcome of outcomes) missingIds.note("write", WRITE, outcome as CheckOutcome);
  expect(missingIds.findOrigin(LOOKUP, { appendTime: -1 } as SeriesState)).toBe(origin);
});
