import { expect, test } from "vitest";
import { describeSurvival } from "../../../src/cli/commands/conformance/broker/process-text.ts";
import { type BrokerReport, IGNORES_SIGTERM } from "../../../src/conformance/broker/index.ts";

const PASS = { result: "pass" };
const failAfter = (...signals: string[]) => ({ result: "fail", story: { signals } });

function describeResults(results: Record<string, object>, command = ["./broker"]): string | undefined {
  const checks = Object.entries(results).map(([id, outcome]) => ({ id: `durability/${id}`, ...outcome }));
  return describeSurvival({ checks, options: { command } } as unknown as BrokerReport);
}

test.each<[string, Record<string, object>]>([
  ["SIGTERM and SIGKILL: records survived.", { "term/records": PASS, "kill/records": PASS }],
  [
    "SIGTERM: records survived. SIGKILL: no kind of data survived whole.",
    { "term/records": PASS, "kill/records": PASS, "kill/batches": failAfter("SIGKILL") },
  ],
  ["SIGKILL: only records survived whole.", { "kill/records": PASS, "kill/retry": failAfter("SIGKILL") }],
  [
    "SIGKILL: records survived.",
    { "kill/records": PASS, "kill/retry": { result: "absent" }, "kill/commits": { result: "skipped" } },
  ],
  ["SIGTERM: no kind of data survived whole.", { "kill/after-term/records": failAfter("SIGTERM") }],
  ["SIGKILL: no kind of data survived whole.", { "kill/after-term/records": failAfter("SIGTERM", "SIGKILL") }],
])("the line on what survived can be '%s'", (text, results) => {
  expect(describeResults(results)).toBe(`${text} This tests neither fsync nor replication.`);
});

test("the line only says that all survived if all kinds of data were judged", () => {
  const some = { "kill/records": PASS, "kill/topic": PASS, "kill/retry": failAfter("SIGKILL") };
  const describeWith = (rest: object) =>
    describeResults({ ...some, "kill/commits": rest, "kill/deleted-topic": rest, "kill/open-transaction": rest });
  expect(describeWith(PASS)).toContain("SIGKILL: all survived, apart from producers.");
  expect(describeWith({ result: "skipped" })).not.toContain("all survived");
});

test.each<[string, Record<string, object>]>([
  ["no check has a restart", { "running/segments": PASS }],
  ["all checks are skipped", { "kill/records": { result: "skipped" } }],
  [
    "the broker only ignores SIGTERM",
    { "term/records": { result: "fail", story: { signals: ["SIGTERM"], key: IGNORES_SIGTERM } } },
  ],
  ["a check fails before its first restart", { "kill/records": failAfter() }],
])("there is no line if %s", (_, results) => {
  expect(describeResults(results)).toBeUndefined();
});

test("without a command, the line says how to add one", () => {
  expect(describeResults({ "kill/records": { result: "absent" } }, [])).toContain("add -- and the command");
});
