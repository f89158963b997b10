import { expect, test } from "vitest";
import { listCauses } from "../../../../src/conformance/broker/causes/causes.ts";
import type { StopSignal } from "../../../../src/conformance/broker/process/managed-broker.ts";
import { type DurabilityStory, LOST } from "../../../../src/conformance/broker/results/durability-fault.ts";
import type { CheckResult } from "../../../../src/conformance/broker/results/judge.ts";

function failAfter(signal: StopSignal, id: string, facts: Partial<DurabilityStory> & { title: string }): CheckResult {
  const story = { ...facts, found: "", expected: "", steps: [], signals: [signal], topics: {}, client: "Java" };
  return { id: `durability/${id}`, kind: "durability", result: "fail", story };
}

const listTitles = (...checks: CheckResult[]) => listCauses(checks, checks).map(({ title }) => title);
const LOSS = failAfter("SIGKILL", "kill/records", { title: "lost", key: LOST, hasPlainWrites: true });

test("lost records only explain a lost marker after the same signal", () => {
  const facts = { title: "visible", needsMarker: true };
  expect(listTitles(LOSS, failAfter("SIGKILL", "kill/two-topics", facts))).toEqual(["After SIGKILL, lost."]);
  expect(listTitles(LOSS, failAfter("SIGTERM", "term/two-topics", facts))).toEqual([
    "After SIGKILL, lost.",
    "After SIGTERM, visible.",
  ]);
});

test("lost data comes before a refused request", () => {
  const refusal = failAfter("SIGTERM", "term/commits", { title: "refused", isRefusal: true });
  expect(listTitles(refusal, LOSS)).toEqual(["After SIGKILL, lost.", "After SIGTERM, refused."]);
});
