import { describe, expect, test } from "vitest";
import { addStopRemarks } from "../../../src/cli/commands/tap/stop-remarks.ts";
import { responses } from "../../../src/core/messages/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { numbered, resultOf, scene } from "./scene.ts";
import { BY_KEY, EACH, FAILED_COMMIT, play, REPEATING, SAFE } from "./service.ts";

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
    ["a service that skips what it has done", "start 0-5 start 5-10 commit10", true, "passed"],
    ["records that it finishes after the rebalance", "start 0-3 commit3 start 3-5 3-10 commit10", false, "unknown"],
    ["a seek on purpose", "start 0-10 seek0 0-10 commit10", false, "passed"],
  ])("with %s", async (_, steps, hasIds, verdict) => {
    expect((await play(steps, {}, hasIds).finalReport()).verdict).toBe(verdict);
  });

  test("hasn't repeated work if it's a filter that had saved its work", async () => {
    const filter = play("start 0-1 commit5 start 5-6 commit10", { expect: ["count invoices >= 2"] }, true);
    expect((await filter.finalReport()).verdict).toBe("passed");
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

  test.each([
    ["before", "failed"],
    ["after", "passed"],
  ])("whose last fetch fails %s it leaves has the verdict %s", async (when, verdict) => {
    const { connect, pass, broker, finalReport } = scene(["Fetch delay=1s skip=1 times=1"]);
    connect("test").send(numbered(10));
    const coordinator = connect("reader");
    const reader = connect("reader").join().commit(3);
    // FETCH_SESSION_ID_NOT_FOUND, as after the client has closed its session.
    const respond = broker.respond.bind(broker);
    broker.respond = (frame) =>
      frame.readInt16BE(4) === 1
        ? responses.Fetch(12).encodeFrame({ correlationId: frame.readInt32BE(8) }, { errorCode: 70 })
        : respond(frame);
    reader.fetch(10);
    pass(when === "before" ? 1500 : 0);
    coordinator.leave();
    pass(1500);
    expect((await finalReport()).verdict).toBe(verdict);
  });

  test.each<[string, TestPlan, string, string]>([
    ["without a fault", { expect: ["count invoices >= 3"] }, "start 0-3 commit3", "passed"],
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

describe("the verdict on a group's results", () => {
  const KILL = "OffsetCommit kill after times=1";
  const RESTARTED = "start 0-5 commit5 start 5-10 commit10";

  test("is unknown if a group has fewer outputs than inputs", async () => {
    expect(await play("start 0-9 commit10").finalReport()).toMatchObject({
      verdict: "unknown",
      reasons: [
        "Group `billing` may have skipped work. The group fetched 10 records, and topic `invoices` got 9. Add an expectation such as --expect 'each orders -> invoices'. If it filters records, say how many must remain: --expect 'count invoices = N'.",
      ],
    });
  });

  test("is unknown after a crash, even if the counts match", async () => {
    expect(await play(RESTARTED, { faults: [KILL] }).finalReport()).toMatchObject({
      verdict: "unknown",
      reasons: [expect.stringMatching(/^A rule ended the program, .* --expect 'each orders -> invoices'\.$/)],
    });
  });

  test("is unknown after a crash of a group that writes nothing, until a check has a result", async () => {
    const { finalReport, watch } = play("start commit5 start commit10", { faults: [KILL] });
    expect(await finalReport()).toMatchObject({
      verdict: "unknown",
      reasons: [expect.stringContaining("add --check")],
    });
    watch.run.hasCheckResult = true;
    expect((await finalReport()).verdict).toBe("passed");
  });

  test.each<[TestPlan, string, string]>([
    [{}, RESTARTED, "passed"],
    [{}, "start commit10", "passed"],
    [{ faults: [`${KILL} skip=9 optional`, FAILED_COMMIT] }, SAFE, "passed"],
    [{ faults: [KILL], expect: [EACH] }, RESTARTED, "passed"],
    [{ faults: [KILL], expect: ["lag billing = 0"] }, "start commit5 start commit10", "unknown"],
    [{ faults: [KILL], expect: ["lag billing = 0"] }, RESTARTED, "unknown"],
    [{ expect: ["count invoices <= 10"] }, "start 0-9 commit10", "unknown"],
    [{ expect: ["lag billing = 0"] }, SAFE, "passed"],
    [{ expect: ["count inv* >= 1"] }, "start 0-9 commit10", "passed"],
    [{ expect: ["keys invoices = 9"] }, "start 0-9 commit10", "passed"],
    [{ expect: ["lag bill* = 0"] }, "start 0-9 commit10", "unknown"],
    [{ expect: ["count orders = 10"] }, "start 0-9 commit10", "unknown"],
    [{ onlyTopics: ["invoices"] }, "start 0-9 commit10", "unknown"],
    [{}, "start 0-6 dlq6-10 commit10", "passed"],
  ])("with %j and %s is %s", async (plan, steps, verdict) => {
    expect((await play(steps, plan).finalReport()).verdict).toBe(verdict);
  });

  test("ignores a group whose topics are left out", async () => {
    const { finalReport } = play("start commit5 start commit10", { faults: [KILL], onlyTopics: ["dlq"] });
    expect((await finalReport()).reasons.join()).not.toContain("billing");
  });

  test.each([
    ["start 0-6 dlq6-9 commit10", "each orders -> invoices,dlq"],
    ["start 0-10 dlq0-10 commit10", "each orders -> invoices"],
  ])("after %s, gets the advice %s", async (steps, expectation) => {
    const { reasons, notChecked } = await play(steps).finalReport();
    expect([...reasons, ...notChecked][0]).toContain(`--expect '${expectation}'.`);
  });
});

test("a tester who counts keys isn't advised an expectation that a filter fails", async () => {
  const { notChecked } = await play("start 0-8 commit10", { expect: ["keys invoices = 8"] }).finalReport();
  expect(notChecked[0]).toContain("add an expectation such as --expect 'count invoices = N', or --allow duplicates.");
});

test("a count of another kind doesn't change the advice", async () => {
  const { notChecked } = await play("start 0-8 commit10", { expect: ["count invoices >= 8"] }).finalReport();
  expect(notChecked[0]).toContain("Add an expectation such as --expect 'each orders -> invoices'.");
});

test("a sink's pass says that its results weren't checked", async () => {
  const { notChecked } = await play("start commit4 start commit10", { expect: ["lag billing = 0"] }).finalReport();
  expect(notChecked[0]).toMatch(/wrote nothing through the tap, and fetched \d+ records again/);
  expect(notChecked.join()).not.toMatch(/capture|Record /);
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
  const { watch, finalReport } = play(steps, { scenario, expect: ["lag billing <= 10"] });
  watch.run.hasCheckResult = true;
  expect((await finalReport()).verdict).toBe(verdict);
});

test("a test that exceeds its time limit fails", () => {
  const { watch, report } = play(SAFE, { timeLimitMs: 120_000 });
  watch.run.start -= 121;
  expect(report().reasons).toEqual(["The test didn't finish within its time limit of 120 s."]);
});

test("a test that has exceeded its time limit before the tap stops its program still fails", () => {
  const { watch, report } = play(SAFE, { timeLimitMs: 120_000 });
  watch.run.start -= 121;
  watch.stopClock();
  expect(report().verdict).toBe("failed");
});
