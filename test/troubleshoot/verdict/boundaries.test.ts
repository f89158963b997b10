// Each reason for `failed`, next to the most similar run that passes.
import { expect, test } from "vitest";
import type { DiagnosisReport } from "../../../src/troubleshoot/diagnosis/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { judge } from "../../../src/troubleshoot/verdict/judge.ts";
import { scene } from "./scene.ts";
import { BY_KEY, EACH, FAN_OUT, play, REPEATING, SAFE } from "./service.ts";

type Scene = ReturnType<typeof scene>;

const ONE_MISSING = "start 0-9 commit10";
const ONE_EXTRA = "start 0-10 9-10 commit10";
const ONE_LEFT = "start 0-10 commit9";
const NO_RULES = { rules: [], removedRules: [], seed: 1, nodeIds: [] };

const makeDiagnosis = (findings: object[]) => ({ findings, notChecked: [], flows: [] }) as unknown as DiagnosisReport;

async function checkExpectation(text: string, steps: string, plan: TestPlan = {}): Promise<string> {
  const { expectations } = await play(steps, { ...plan, expect: [text] }).finalReport();
  return `${expectations[0]!.verdict}: ${expectations[0]!.detail}`;
}

// biome-ignore format: a case is a line
test.each([
  [EACH, SAFE, ONE_MISSING, "1 output is missing."],
  [EACH, SAFE, ONE_EXTRA, "There is 1 output too many."],
  [BY_KEY, SAFE, ONE_MISSING, "1 input has no output with the same key. Its key is `n9`, at offset 9 of orders-0."],
  [BY_KEY, SAFE, ONE_EXTRA, "There is 1 output too many. The key `n9`, first at offset 9 of invoices-0, has more outputs than inputs."],
  [FAN_OUT, "start 0-10 0-10", "start 0-10 0-9", "1 input has fewer than 2 outputs with the same key."],
  [FAN_OUT, "start 0-10 0-10", "start 0-10 0-10 0-1", "There is 1 output too many. The key `n0`, first at offset 0 of invoices-0, has more outputs than expected."],
  ["count invoices >= 10", SAFE, ONE_MISSING, "The log has 9 records from this run."],
  ["count invoices <= 11", ONE_EXTRA, REPEATING, "The log has 12 records (2 of them extra copies) from this run."],
  ["lag billing = 1", ONE_LEFT, SAFE, "Group `billing` has no lag in topic `orders`."],
  ["lag billing <= 1", ONE_LEFT, "start 0-10 commit8", "Group `billing` has a lag of 2 records in topic `orders`."],
])("`%s` is met after %s, but not after %s", async (text, rightSteps, wrongSteps, detail) => {
  expect(await checkExpectation(text, rightSteps)).toMatch(/^passed: /);
  expect(await checkExpectation(text, wrongSteps)).toContain(`failed: ${detail}`);
});

test("with duplicates allowed, `count` accepts copies, but no extra record without a cause", async () => {
  const check = (steps: string) => checkExpectation("count invoices <= 10", steps, { allow: ["duplicates"] });
  expect(await check(REPEATING)).toMatch(/^passed: /);
  expect(await check(ONE_EXTRA)).toBe("failed: The log has 11 records from this run.");
});

// biome-ignore format: a case is a line
test.each([
  [EACH, "each dlq -> invoices", "The run used no topic `dlq`. The nearest name is `orders`."],
  [`${EACH},dlq`, `${EACH},invoice`, "The run used no topic `invoice`. The nearest name is `invoices`. If the topic may stay empty, create it before the run."],
  ["each orders -> *voices", "each orders -> *s", "Topic `orders` can't be both input and output."],
])("`%s` names the right topics, unlike `%s`", async (rightText, wrongText, detail) => {
  expect(await checkExpectation(rightText, SAFE)).toMatch(/^passed: /);
  expect(await checkExpectation(wrongText, SAFE)).toBe(`failed: ${detail}`);
});

// biome-ignore format: a case is a line
test.each<[string, string, (own: Scene) => unknown, NonNullable<TestPlan["allow"]>]>([
  ["1 record was written twice.", "Produce disconnect after times=1", ({ connect }) => [connect().send(["a"]), connect().send(["a"])], ["duplicates"]],
  ["1 record was reordered.", "Produce error=NOT_ENOUGH_REPLICAS times=1", ({ connect }) => connect().send(["a"]).send(["b"]).send(["a"]), ["reordering"]],
  ["1 record was given up.", "Produce error=INVALID_RECORD times=1", ({ connect }) => connect().send(["a"]).send(["b"]), ["given-up"]],
])("%j fails a test, unless you allow it", (reason, fault, act, allow) => {
  const reportWith = (plan: TestPlan) => {
    const own = scene();
    own.startTest({ faults: [fault], trust: ["orders"], ...plan });
    act(own);
    return own.report();
  };
  const { verdict, reasons, rows } = reportWith({});
  expect([verdict, reasons[0], rows]).toMatchObject(["failed", reason, [{ name: "orders", verdict: "failed" }]]);
  expect(reportWith({ allow }).verdict).toBe("passed");
});

// biome-ignore format: a case is a line
test.each<[TestPlan, string[]]>([
  [{ onlyTopics: ["orders"], faults: ["Produce delay=1"] }, []],
  [{ onlyTopics: ["order"] }, ["The run used no topic `order`. The nearest name is `orders`."]],
  [{ faults: ["Produce delay=1 skip=1"] }, []],
  [{ faults: ["Produce delay=1 skip=2"] }, ["The rule `Produce delay=1 skip=2` never hit: only 2 requests matched it."]],
  [{ faults: ["Produce delay=1 times=1", "Produce delay=1 skip=2 optional"] }, []],
  [{ faults: ["broker=1 down since=+9s"] }, ["The rule `broker=1 down since=+9s` never hit: no client used the broker at that time. Let your program run for longer."]],
])("two writes with the plan %j have the reasons %j", (plan, reasons) => {
  const { connect, startTest, report } = scene();
  startTest({ ...plan, trust: ["orders"] });
  connect().send(["a"]).send(["b"]);
  expect(report()).toMatchObject({ verdict: reasons.length > 0 ? "failed" : "passed", reasons });
});

test.each([
  [119_999, "untested"],
  [120_000, "failed"],
])("after %i ms, a run with a limit of 120 s is %s", (elapsedMs, verdict) => {
  const { connect, startTest, watch } = scene();
  startTest({ timeLimitMs: 120_000 });
  connect().send(["a"]);
  expect(judge(watch.run, makeDiagnosis([]), NO_RULES, { elapsedMs }).verdict).toBe(verdict);
});

test.each([
  ["this test", ["Produce delay=1"], "failed"],
  ["an earlier test", [], "untested"],
])("a consumer that skips records after a fault of %s", (_, faults, verdict) => {
  const { connect, startTest, watch } = scene(["Produce delay=1"]);
  const shop = connect().send(["a"]);
  startTest({ faults });
  shop.send(["b"]);
  const skip = { id: "skipped-records", severity: "problem", evidence: [1, 2], summary: "It happened" };
  expect(judge(watch.run, makeDiagnosis([skip]), NO_RULES, { elapsedMs: 0 }).verdict).toBe(verdict);
});
