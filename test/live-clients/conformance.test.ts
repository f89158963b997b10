import { expect, test, vi } from "vitest";
import { kwire } from "../cli/run.ts";
import { LIBRARIES } from "./libraries.ts";

vi.setConfig({ testTimeout: 15 * 60_000 });

async function runAllChecks(library: string): Promise<{ id: string; result: string; ruleId: string }[]> {
  const adapter = await LIBRARIES.find(({ name }) => name === library)!.prepare();
  const report = JSON.parse(
    (await kwire(["conformance", "--client", "--suite", "latest", "--json", "--", ...adapter])).stdout,
  );
  expect(report.error).toBeNull();
  return report.checks;
}

const isProblem = ({ result }: { result: string }) => !["pass", "note", "absent"].includes(result);

test("Java passes every check", async () => {
  expect((await runAllChecks("java")).filter(({ result }) => result !== "pass")).toEqual([]);
});

test("librdkafka fails no check", async () => {
  expect((await runAllChecks("librdkafka")).filter(isProblem)).toEqual([]);
});

test("kafkajs fails the checks of its known bugs, and no others", async () => {
  const problems = (await runAllChecks("kafkajs")).filter(isProblem);
  expect(problems.map(({ result, id, ruleId }) => `${result} ${id}: ${ruleId}`)).toEqual([
    "fail producer/routing/leaders-merge: confirm-only-stored",
    "fail producer/routing/other-partition-offline: partition-without-leader",
    "fail producer/idempotence/one-partition-rejected: sequence-not-reused",
    "fail producer/idempotence/duplicate-sequence: sequence-not-reused",
    "fail producer/transactions/one-partition-rejected: sequence-not-reused",
    "fail consumer/compaction/only-an-empty-batch: next-offset",
    "fail consumer/transactions/aborted-overlap: aborted-in-any-order",
    "fail consumer/mixed-group/other-topic: assign-to-subscribers",
  ]);
});
