// Services that read topic `orders` as group `billing`, and write topic `invoices`.
import { describe, expect, test } from "vitest";
import { addStopRemarks } from "../../../src/cli/commands/tap/stop-remarks.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { inTransaction, numbered, resultOf, scene } from "./scene.ts";

const FAILED_COMMIT = "OffsetCommit error=REBALANCE_IN_PROGRESS skip=1 times=1";
const EACH = "each orders -> invoices";
const BY_KEY = `${EACH} by key`;
const FAN_OUT = "each orders -> 2 invoices by key";
const ORDERS = numbered(10).map((key) => `${key}:order`);

/**
 * Fills the input, and plays steps such as `start 0-5 commit5`. A range writes an output for those inputs.
 * @param hasIds whether each output has a new ID
 * @param results the output for each of the orders
 */
function play(steps: string, plan: TestPlan = {}, hasIds = false, orders = ORDERS, results = orders) {
  const own = scene();
  own.startTest(plan);
  own.connect("test").send(orders);
  let service = own.connect("service");
  for (const step of steps.split(" ")) {
    const [from = 0, to] = step.match(/\d+/g)?.map(Number) ?? [];
    const outputs = results.slice(from, to).map((order) => (hasIds ? `${order} ${own.clock.ms}` : order));
    if (step === "start") {
      service.close("client");
      service = own.connect("service").join();
    } else if (step.startsWith("commit")) service.commit(from);
    else if (step.startsWith("seek")) service.fetch(from);
    else if (step === "heartbeat") service.heartbeat();
    else if (step === "idle") own.pass(10_000);
    else if (step === "outage") own.watch.addOutage(own.clock.ms * 1000);
    else service.send(outputs, { topic: step.startsWith("dlq") ? "dlq" : "invoices" });
  }
  return own;
}

const SAFE = "start 0-5 commit5 5-10 commit10";
const REPEATING = "start 0-3 commit3 3-5 start 3-10 commit10";
const SKIPPING = "start commit5 0-3 start 5-10 commit10";
const BOTH = "start 0-2 start commit5 0-3 start 5-10 commit10";

describe("a group that reads again", () => {
  test("makes its equal outputs duplicates, also without a fault", async () => {
    const report = await play(REPEATING).finalReport();
    expect(resultOf(report)).toEqual({ verdict: "failed", sent: 20, stored: 20, writtenTwice: 2 });
    expect(report.findings[0]!.details[0]).toMatch(/^Group `billing` read its input again/);
  });

  test("also makes duplicates of the records that it finishes after a rebalance", async () => {
    const { connect, finalReport } = scene();
    const [invoices, values] = [{ topic: "invoices" }, numbered(30)];
    connect("test").send(values);
    connect("service").join().close("client");
    connect("service").join().send(["n0"], invoices).send(values.slice(1), invoices).send(["n0"], invoices).commit(30);
    expect((await finalReport()).records.writtenTwice).toBe(1);
  });

  test.each([
    ["outputs that differ", REPEATING, true, "unknown"],
    ["all work done twice, with outputs that differ", "start 0-10 start 0-10 commit10", true, "unknown"],
    ["records that it had only fetched ahead", "start 0-5 commit5 start 5-10 commit10", true, "passed"],
    ["a filter that had saved its work", "start 0-1 commit5 start 5-6 commit10", true, "passed"],
    ["a service that skips what it has done", "start 0-5 start 5-10 commit10", true, "passed"],
    ["records that it finishes after the rebalance", "start 0-3 commit3 start 3-5 3-10 commit10", false, "unknown"],
    ["a seek on purpose", "start 0-10 seek0 0-10 commit10", false, "passed"],
  ])("with %s", async (_, steps, hasIds, verdict) => {
    expect((await play(steps, {}, hasIds).finalReport()).verdict).toBe(verdict);
  });
});

describe("a group with input left", () => {
  const REBALANCE = "Heartbeat error=REBALANCE_IN_PROGRESS skip=1 times=1";

  test.each([
    [
      [FAILED_COMMIT],
      "start 0-3 commit3 3-6 commit6",
      "4 offsets of topic `orders` left, after OffsetCommit got REBALANCE_IN_PROGRESS",
    ],
    [
      [REBALANCE],
      "start 0-3 commit3 heartbeat",
      "7 offsets of topic `orders` left, after Heartbeat got REBALANCE_IN_PROGRESS",
    ],
    [[], "start 0-3 commit3 outage", "7 offsets of topic `orders` left, when a broker went down"],
    [
      [],
      "start 0-3 commit3 start start start",
      "7 offsets of topic `orders` left, after it had gone back 3 times to offset 3 of orders-0",
    ],
  ])("fails after %j and %s", async (faults, steps, reason) => {
    expect(await play(steps, { faults }).finalReport()).toMatchObject({
      verdict: "failed",
      reasons: [`Group \`billing\` stopped with ${reason}.`],
    });
  });

  test.each<[string, TestPlan, string, string]>([
    ["without a fault", {}, "start 0-3 commit3", "passed"],
    ["after more work", { faults: [FAILED_COMMIT] }, "start 0-1 commit1 1-2 commit2 2-3 commit3", "unknown"],
    ["as a reader that repeats its commit", { faults: [FAILED_COMMIT] }, "start commit3 commit6 commit6", "passed"],
    ["long before the fault", { faults: [REBALANCE] }, "start commit3 idle heartbeat", "passed"],
    ["as a service that was idle at the fault", { faults: [REBALANCE] }, "start 0-3 commit3 idle heartbeat", "unknown"],
    [
      "after outputs that it never commits",
      { faults: [REBALANCE] },
      "start 0-3 commit3 heartbeat heartbeat 3-5",
      "unknown",
    ],
    ["before its first commit", { faults: [REBALANCE] }, "start 0-3 heartbeat", "failed"],
    ["without commits, with all work done", { faults: [REBALANCE] }, "start 0-10 heartbeat", "passed"],
    [
      "with all outputs, as expected",
      { faults: [REBALANCE], expect: [EACH] },
      "start 0-5 commit5 5-10 heartbeat",
      "passed",
    ],
    ["before its first record", { faults: ["Fetch error=NOT_LEADER_OR_FOLLOWER"] }, "start", "unknown"],
    ["at its last commit, with all work done", { faults: [FAILED_COMMIT] }, SAFE, "passed"],
    [
      "with an expected lag",
      { faults: [FAILED_COMMIT], expect: ["lag billing <= 7"] },
      "start commit3 commit6",
      "passed",
    ],
    ["while its heartbeats go on", { faults: [REBALANCE] }, "start 0-3 commit3 heartbeat heartbeat", "unknown"],
  ])("that stops %s", async (_, plan, steps, verdict) => {
    expect((await play(steps, plan).finalReport()).verdict).toBe(verdict);
  });
});

test("without an expectation, a pass says that missing outputs aren't covered", async () => {
  expect((await play("start 0-8 commit10").finalReport()).notChecked[0]).toBe(
    'Whether each input of group `billing` has its output. The group fetched 10 records, and topic `invoices` got 8. Add an expectation such as "each orders -> invoices".',
  );
});

test("a sink's pass says that its results weren't checked", async () => {
  const { notChecked } = await play("start commit4 start commit10", { expect: ["lag billing = 0"] }).finalReport();
  expect(notChecked[0]).toMatch(/wrote nothing to Kafka, and fetched \d+ records again/);
  expect(notChecked.join()).not.toMatch(/capture|Record /);
});

test("an unexplained surplus names the expectation that settles it", async () => {
  const plan: TestPlan = { expect: [BY_KEY], allow: ["duplicates"] };
  expect((await play("start start 0-10 0-10 commit10", plan, true).finalReport()).reasons[0]).toContain(FAN_OUT);
});

describe("an expectation", () => {
  test.each([
    [EACH, SAFE, "passed", "The log has 10 inputs and 10 outputs."],
    ["each *ders->inv* by key", SAFE, "passed", "The log has 10 inputs and 10 outputs."],
    [`${EACH}, dlq`, SAFE, "passed", "The log has 10 inputs and 10 outputs."],
    [`${EACH},dlq by key`, "start 0-9 dlq9-10 commit10", "passed", "The log has 10 inputs and 10 outputs."],
    [EACH, SKIPPING, "failed", "2 outputs are missing. The log has 10 inputs and 8 outputs."],
    [EACH, "start commit10", "failed", "10 outputs are missing."],
    [
      BY_KEY,
      SKIPPING,
      "failed",
      "2 inputs have no output with the same key. The input at offset 3 of orders-0 has such a key.",
    ],
    [
      EACH,
      REPEATING,
      "failed",
      "There are 2 outputs too many. The log has 10 inputs and 12 outputs (2 of them extra copies).",
    ],
    ["each orders -> *", SAFE, "failed", "Topic `orders` can't be both input and output."],
    ["each orders -> invoice", SAFE, "failed", "The run used no topic `invoice`. The nearest name is `invoices`."],
    ["count invoices = 10", SAFE, "passed", "The log has 10 records from this run."],
    ["count invoices>=9", SKIPPING, "failed", "The log has 8 records"],
    ["count invoices <= 9", SAFE, "failed", "The log has 10 records"],
    ["count dlq = 0", SAFE, "passed", "No record was stored there"],
    ["count dql = 0", SAFE, "failed", "The run used no topic `dql`."],
    ["lag billing = 0", SAFE, "passed", "Group `billing` has a lag of 0 records in topic `orders`."],
    ["lag bill* = 0", "start 0-10 commit9", "failed", "a lag of 1 record"],
    ["lag billing = 0", "start 0-10", "failed", "a lag of 10 records"],
    ["lag biling = 0", SAFE, "failed", "The run used no group `biling`. The nearest name is `billing`."],
  ])("`%s` after %s has %s", async (expectation, steps, verdict, detail) => {
    expect(await play(steps, { expect: [expectation] }).finalReport()).toMatchObject({
      verdict,
      expectations: [{ expectation, verdict, detail: expect.stringContaining(detail) }],
    });
  });

  test.each([
    [EACH, REPEATING, false, "passed"],
    [EACH, REPEATING, true, "unknown"],
    [BY_KEY, REPEATING, true, "passed"],
    ["count invoices = 10", REPEATING, false, "passed"],
    [EACH, BOTH, false, "failed"],
    ["count invoices = 10", BOTH, false, "failed"],
    [BY_KEY, BOTH, true, "failed"],
    [EACH, BOTH, true, "unknown"],
    [BY_KEY, "start 0-10 0-10 commit10", true, "failed"],
    ["count invoices = 10", REPEATING, true, "unknown"],
    ["count invoices = 10", BOTH, true, "unknown"],
    ["count invoices >= 10", BOTH, true, "unknown"],
    ["count invoices >= 10", REPEATING, true, "passed"],
    ["keys invoices = 10", REPEATING, true, "passed"],
    ["keys invoices = 10", BOTH, true, "failed"],
    ["keys invoices <= 9", SAFE, true, "failed"],
    [BY_KEY, "start 0-5 0-4 commit5 start 5-10 5-10 commit10", true, "unknown"],
    [BY_KEY, "start start 0-10 0-9 commit10", true, "unknown"],
    [BY_KEY, "start 0-10 start 0-10 commit10", true, "passed"],
    [BY_KEY, "start 0-3 commit3 start 3-5 3-10 commit10", true, "passed"],
    ["each orders -> 2 invoices", "start 0-10 0-10 commit10", true, "passed"],
    ["each orders -> 2 invoices", "start 0-10 0-9 commit10", true, "failed"],
    [FAN_OUT, "start 0-5 start 0-10 0-10 commit10", true, "passed"],
    [FAN_OUT, "start 0-5 0-4 commit5 start 5-10 5-10 commit10", true, "failed"],
    [FAN_OUT, "start 0-1 start 0-10 1-10 commit10", true, "unknown"],
    [FAN_OUT, "start 0-10 0-10 0-1 commit10", true, "failed"],
  ])("`%s` with duplicates allowed, after %s with new IDs: %s", async (expectation, steps, hasIds, verdict) => {
    const report = await play(steps, { expect: [expectation], allow: ["duplicates"] }, hasIds).finalReport();
    expect(report.verdict).toBe(verdict);
  });

  test.each([EACH, "count invoices >= 10"])("`%s` doesn't take a retry for proof of equal outputs", async (text) => {
    const { connect, book, clock, finalReport } = play(
      "start 0-2 start commit5 0-3 start 5-9",
      { expect: [text], allow: ["duplicates"] },
      true,
    );
    const sending = { topic: "invoices", timestamp: clock.ms };
    book.add("Produce disconnect after times=1");
    connect("service").send(["n9:last"], sending);
    connect("service").send(["n9:last"], sending).commit(10);
    expect(await finalReport()).toMatchObject({ records: { writtenTwice: 1 }, expectations: [{ verdict: "unknown" }] });
  });

  test("counts the input in a partition that nobody has used", async () => {
    const { broker, finalReport } = play(SAFE, { expect: [EACH, "lag billing = 0"] });
    broker.log("orders", 1).append(broker.log().batches[0]!.bytes);
    expect((await finalReport()).expectations.map(({ verdict }) => verdict)).toEqual(["failed", "failed"]);
  });

  test("counts neither the records of an earlier test, nor aborted ones, nor markers", async () => {
    const { connect, startTest, finalReport } = play(SAFE);
    startTest({ expect: [EACH, "lag billing = 0"] });
    connect("test").send(["a"], inTransaction(0)).end(false).send(["b"], inTransaction(1)).end(true);
    connect("service").join().send(["b"], { topic: "invoices" }).commit(13);
    expect(await finalReport()).toMatchObject({
      verdict: "passed",
      expectations: [{ detail: "The log has 1 input and 1 output." }, {}],
    });
  });

  test("with a * leaves out the groups of earlier tests", async () => {
    const { connect, startTest, finalReport } = play("start commit3");
    startTest({ expect: ["lag * = 0", "lag billing = 8"] });
    connect("test").send(["a"]);
    expect((await finalReport()).expectations[1]!.verdict).toBe("passed");
    startTest({ expect: ["lag * = 0"] });
    expect((await finalReport()).verdict).toBe("unknown");
    connect("test").send(["b"]);
    expect((await finalReport()).expectations[0]!.detail).toBe("The run used no group `*`.");
  });

  test("is met by equal outputs of different inputs, on both sides of a restart", async () => {
    const { finalReport } = play("start 0-5 commit5 start 5-9 0-1 commit10", { expect: [EACH] });
    expect(resultOf(await finalReport())).toEqual({ verdict: "passed", sent: 20, stored: 20 });
  });

  test.each([
    [`${EACH},dlq`, "unknown"],
    ["each orders -> invoice", "failed"],
  ])("`%s` without a broker to ask is %s", async (expectation, verdict) => {
    const { broker, finalReport } = play(SAFE, { expect: [expectation] });
    broker.failure = new KwireError("login failed", { code: "invalid-value" });
    expect((await finalReport()).verdict).toBe(verdict);
  });

  test("is met after a crash right after a commit", async () => {
    const plan = { faults: ["OffsetCommit disconnect after times=1"], expect: [EACH] };
    expect((await play("start 0-5 commit5 start 5-10 commit10", plan, true).finalReport()).verdict).toBe("passed");
  });

  test("is unknown without the log", async () => {
    const { broker, report, finalReport } = play(SAFE, { expect: [EACH] });
    broker.fetchError = 29;
    expect([report().verdict, (await finalReport()).verdict]).toEqual(["unknown", "unknown"]);
  });

  test("shows that a record which was given up has been made again", async () => {
    const faults = ["Produce topic=invoices error=INVALID_RECORD times=1"];
    const verdictWith = async (own: string[]) =>
      (await play("start 0-3 start 0-10 commit10", { faults, expect: own }, true).finalReport()).verdict;
    expect([await verdictWith([]), await verdictWith([BY_KEY])]).toEqual(["failed", "passed"]);
  });
});

describe("with shared keys", () => {
  const SHARED = numbered(10).map((order, i) => `k${i % 2}:${order}`);
  const KEYS = "keys invoices = 2";
  const COUNT = "count invoices = 10";
  const faults = ["Produce topic=invoices error=INVALID_RECORD skip=1 times=1"];

  test.each<[TestPlan, string, string, string]>([
    [{ expect: [KEYS] }, SKIPPING, "unknown", 'Add "count invoices = N"'],
    [{ expect: [KEYS], faults }, SAFE, "unknown", "5 records were given up"],
    [{ expect: [KEYS, COUNT] }, SKIPPING, "failed", "The log has 8 records"],
    [{ expect: [KEYS, COUNT] }, SAFE, "passed", "2 different keys"],
    [{ expect: [KEYS, "count invoices >= 2"] }, SAFE, "passed", "2 different keys"],
    [{ expect: [KEYS, "count invoices >= 2"], faults }, SAFE, "unknown", "5 records were given up"],
    [{ expect: ["keys invoices <= 2"] }, SAFE, "passed", "2 different keys"],
    [{ expect: [BY_KEY], faults }, SAFE, "failed", "5 inputs have no output"],
    [{ expect: [BY_KEY], faults }, "start 0-3 commit3 3-4 start 3-10 commit10", "passed", "each input has its output"],
    [{ expect: [BY_KEY], faults }, "start 0-3 3-4 start 0-10 commit10", "unknown", "Give each input its own key"],
    [{ expect: [BY_KEY] }, "start 0-5 commit3 start 3-8 commit10", "unknown", "can hide a missing one"],
    [{ expect: [BY_KEY] }, "start 0-3 start 0-5 commit5 5-10 outage", "unknown", "can hide a missing one"],
  ])("%j after %s is %s", async (plan, steps, verdict, text) => {
    const report = await play(steps, { ...plan, allow: ["duplicates"] }, true, SHARED).finalReport();
    expect([report.verdict, [...report.reasons, ...report.checked].join()]).toEqual([
      verdict,
      expect.stringContaining(text),
    ]);
  });

  test("a refusal that the tap has injected is no problem of a correct service", async () => {
    const { findings } = await play("start 0-3 commit3 3-4 start 3-10 commit10", { faults }).finalReport();
    expect(findings.map(({ id, severity }) => [id, severity])).toEqual([["persistent-error", "note"]]);
  });

  test("in the output alone, `keys` doesn't pass a loss", async () => {
    const { verdict, reasons } = await play(SKIPPING, { expect: [KEYS] }, true, ORDERS, SHARED).finalReport();
    expect([verdict, reasons[0]]).toEqual([
      "unknown",
      expect.stringMatching(/Several results have the key.*each result its own key/),
    ]);
  });

  test("a filter's outputs don't show a loss, so `keys` needs a count or inputs with their own keys", async () => {
    const reportOf = (steps: string, expected: string[], orders = SHARED) =>
      play(steps, { expect: expected }, false, orders).finalReport();
    // These steps are right for a filter of two results, and a loss for a filter of four.
    const steps = "start 6-8 commit10";
    const { verdict, reasons } = await reportOf(steps, [KEYS]);
    expect([verdict, reasons[0]]).toEqual(["unknown", expect.stringContaining("give each input its own key")]);
    expect((await reportOf(steps, [KEYS, "count invoices = 2"])).verdict).toBe("passed");
    expect((await reportOf(steps, [KEYS, "count invoices = 4"])).verdict).toBe("failed");
    expect((await reportOf(steps, [KEYS], ORDERS)).verdict).toBe("passed");
  });

  test("in the input alone, `keys` passes repeated work", async () => {
    const plan: TestPlan = { expect: ["keys invoices = 10"], allow: ["duplicates"] };
    expect((await play(REPEATING, plan, true, SHARED, ORDERS).finalReport()).verdict).toBe("passed");
  });
});

test.each([BY_KEY, "keys invoices = 10"])("without keys, too few outputs fail `%s`", async (text) => {
  expect((await play(SKIPPING, { expect: [text] }, true, numbered(10)).finalReport()).verdict).toBe("failed");
});

test.each([
  ["start 0-3 commit5", "excuse", "failed"],
  ["start 0-3 commit5", "gap", "failed"],
  ["start 0-3 commit5", "survivor", "unknown"],
  ["start 0-5 commit5", "excuse", "unknown"],
  ["start 0-3 dlq3-5 commit5", "excuse", "unknown"],
] as const)("after %s, an early stop with a remark of kind %s is %s", async (steps, kind, verdict) => {
  for (const text of [EACH, BY_KEY]) {
    const { watch, broker } = play(steps, { expect: [text] });
    const judgement = await watch.conclude({ rules: [], seed: 1, nodeIds: [1] }, broker.access);
    expect(addStopRemarks(judgement, [[kind, "Stopped."]], false).verdict).toBe(verdict);
  }
});

test.each<[TestPlan, string]>([
  [{ allow: ["duplicates"] }, "passed"],
  [{ allow: ["reordering"] }, "failed"],
  [{ onlyTopics: ["orders"] }, "passed"],
  [{ onlyTopics: ["inv*"] }, "failed"],
  [{ onlyTopics: ["order"] }, "failed"],
])("with %j, duplicates in the output have %s", async (plan, verdict) => {
  expect((await play(REPEATING, plan).finalReport()).verdict).toBe(verdict);
});

test("a scenario that only hits the test's own client gives no pass", async () => {
  const { reasons } = await play(SAFE, { faults: ["Produce delay=1 times=1 optional"] }).finalReport();
  expect(reasons).toEqual([expect.stringMatching(/^Group `billing` met no fault/)]);
});

test.each([
  ["crash-before-delivery", "start 0-10 idle", "unknown"],
  ["crash-before-delivery", "start commit5 start commit10", "passed"],
  ["unknown-producer", SAFE, "unknown"],
])("if a rule of %s doesn't hit in %s, the verdict is %s", async (scenario, steps, verdict) => {
  expect((await play(steps, { scenario }).finalReport()).verdict).toBe(verdict);
});

test("a test that exceeds its time limit fails", () => {
  const { watch, report } = play(SAFE, { timeLimitMs: 120_000 });
  watch.run.start -= 121;
  expect(report().reasons).toEqual(["The test didn't finish within its time limit of 120 s."]);
});
