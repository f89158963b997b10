// The tap only passes what a test asserts.
import { describe, expect, test } from "vitest";
import { verdictJunit } from "../../../src/cli/commands/tap/verdict-junit.ts";
import { requests } from "../../../src/core/messages/index.ts";
import type { Remark, TapReport, TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { numbered, scene } from "./scene.ts";
import { BY_KEY, EACH, FAILED_COMMIT, ORDERS, REPEATING, SAFE, SKIPPING, serve } from "./service.ts";

const DELAY = "OffsetCommit delay=1";
const PASSED_CHECK: Remark = ["checked", "Your check passed."];
const FAILED_CHECK: Remark = ["failure", "Your check ended with exit code 1."];

/** Plays a service whose input was written straight to the broker. */
function play(steps: string, plan: TestPlan) {
  const own = scene();
  own.write(ORDERS);
  own.startTest(plan);
  serve(own, steps);
  return own;
}

/** `passed: invoices passed, orders passed, billing passed` */
function summarize({ verdict, rows }: TapReport): string {
  return `${verdict}: ${rows.map((row) => `${row.name} ${row.verdict}`).join(", ")}`;
}

// biome-ignore format: a case is a line
test.each<[TestPlan, string, string]>([
  [{}, SAFE, "unknown: invoices unknown, orders unknown, billing passed"],
  [{ expect: [EACH] }, SAFE, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: ["each o* -> i*"] }, SAFE, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: [BY_KEY] }, SKIPPING, "failed: invoices failed, orders failed, billing passed"],
  [{ expect: [EACH] }, `${SAFE} dlq0-1`, "unknown: dlq unknown, invoices passed, orders passed, billing passed"],
  [{ expect: [EACH], trust: ["dl*"] }, `${SAFE} dlq0-1`, "passed: dlq passed, invoices passed, orders passed, billing passed"],
  [{ expect: [EACH], onlyTopics: ["orders"] }, `${SAFE} dlq0-1`, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: [EACH, "count dlq = 0"] }, SAFE, "passed: dlq passed, invoices passed, orders passed, billing passed"],
  [{ trust: ["*"] }, REPEATING, "failed: invoices failed, orders passed, billing passed"],
  [{ trust: ["invoices"] }, SAFE, "unknown: invoices passed, orders unknown, billing passed"],
  // An output needs a minimum and a maximum. If it has one, it also covers the only input.
  [{ expect: ["count invoices = 10"] }, SAFE, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: ["count invoices >= 10"] }, SAFE, "unknown: invoices unknown, orders passed, billing passed"],
  [{ expect: ["count invoices <= 10"], allow: ["duplicates"] }, SAFE, "unknown: invoices unknown, orders unknown, billing passed"],
  [{ expect: ["keys invoices = 10"] }, SAFE, "unknown: invoices unknown, orders passed, billing passed"],
  [{ expect: ["count invoices >= 10"], allow: ["duplicates"] }, SAFE, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: ["keys invoices = 10"], allow: ["duplicates"] }, SAFE, "passed: invoices passed, orders passed, billing passed"],
  [{ expect: ["keys invoices = 0"] }, "start commit10", "unknown: invoices passed, orders unknown, billing passed"],
  // A sink that commits too early has no lag either.
  [{ expect: ["lag billing = 0"] }, "start commit10", "unknown: orders unknown, billing passed"],
  [{ expect: [EACH] }, "start 0-10 commit9", "unknown: invoices passed, orders passed, billing unknown"],
  [{ expect: [EACH, "lag bill* = 1"] }, "start 0-10 commit9", "passed: invoices passed, orders passed, billing passed"],
  [{ expect: [EACH, "lag billing = 0"] }, "start 0-10 commit9", "failed: invoices passed, orders passed, billing failed"],
  [{ expect: [EACH], trust: ["billing"] }, "start 0-10 commit9", "passed: invoices passed, orders passed, billing passed"],
])("%j after %s gives %s", async (plan, steps, summary) => {
  expect(summarize(await play(steps, { faults: [DELAY], ...plan }).finalReport())).toBe(summary);
});

test.each([
  [PASSED_CHECK, "start commit10", "passed: orders passed, billing passed"],
  [FAILED_CHECK, "start commit10", "failed: orders failed, billing passed"],
  [PASSED_CHECK, SAFE, "unknown: invoices unknown, orders passed, billing passed"],
])("the check %j only covers inputs: %s gives %s", async (check, steps, summary) => {
  expect(summarize(await play(steps, {}).finalReport({ check }))).toBe(summary);
});

test.each([
  [SAFE, "invoices", "Add --expect 'each orders -> invoices', or --trust invoices."],
  ["start 0-9 commit10", "invoices", "Add --expect 'count invoices = N', or --trust invoices."],
  [SAFE, "orders", "Add --expect 'each orders -> invoices', or --check COMMAND, or --trust orders."],
  [
    "start 0-5 commit10",
    "orders",
    "Add --expect 'each orders -> invoices', or for a filter --expect 'count invoices = N', or --check COMMAND, or --trust orders.",
  ],
  ["start 0-10 0-10 commit10", "invoices", "Add --expect 'count invoices = N', or --trust invoices."],
  ["start 0-10 0-2 commit10", "invoices", "Add --expect 'each orders -> invoices', or --trust invoices."],
  ["start commit10", "orders", "Add --expect 'each orders -> TOPIC', or --check COMMAND, or --trust orders."],
  ["start 0-10 commit9", "billing", "Add --expect 'lag billing = N', or --trust billing."],
])("after %s, the row of %s says: %s", async (steps, name, detail) => {
  const { rows, reasons } = await play(steps, { faults: [DELAY] }).finalReport();
  expect(rows.find((row) => row.name === name)!.detail).toBe(detail);
  expect(reasons).toContainEqual(expect.stringContaining(detail));
});

test("a plan of keys gets advice in keys, without --check", async () => {
  const own = scene();
  own.write(ORDERS);
  own.watch.startTest(own.book, { faults: [DELAY] });
  serve(own, "start commit10");
  expect((await own.finalReport()).rows[0]!.detail).toBe(
    'Add "expect": ["each orders -> TOPIC"], or "trust": ["orders"].',
  );
});

describe("an input", () => {
  test("that the test writes through the tap needs a count too", async () => {
    const summaryWith = async (...expected: string[]) => {
      const own = scene();
      own.startTest({ expect: expected });
      own.connect("test").send(ORDERS);
      serve(own, SAFE);
      return summarize(await own.finalReport());
    };
    expect(await summaryWith(EACH)).toBe("unknown: invoices passed, orders unknown, billing passed");
    expect(await summaryWith(EACH, "count orders = 10")).toMatch(/^passed/);
    expect(await summaryWith("count orders = 10", "count dlq = 0")).toContain("orders unknown");
  });

  test("isn't covered by a count if there is a second one", async () => {
    const own = play(SAFE, { expect: ["count invoices = 10"], trust: ["dlq"] });
    own.write(["a"], "dlq");
    own.connect("other").ask(requests.Fetch(12), { topics: [{ topic: "dlq", partitions: [{}] }] });
    expect(summarize(await own.finalReport())).toBe(
      "unknown: dlq passed, invoices passed, orders unknown, billing passed",
    );
  });

  test("isn't covered by records that were written before it was read", async () => {
    const own = play("0-10 start commit10", { expect: ["count invoices = 10"] });
    expect(summarize(await own.finalReport())).toContain("orders unknown");
  });

  test("has a row even if its consumer started after all records", async () => {
    const own = play("0-10", { expect: ["count invoices = 10"] });
    own.connect("late").fetch(10);
    expect(summarize(await own.finalReport())).toBe("unknown: invoices passed, orders unknown");
  });
});

test("a topic that is only looked up has a row, because its records may have expired", async () => {
  const summaryWith = async (...expected: string[]) => {
    const own = scene();
    own.startTest({ faults: ["Metadata delay=1"], expect: expected });
    own.connect().metadata();
    return summarize(await own.finalReport());
  };
  expect([await summaryWith(), await summaryWith("count orders = 0")]).toEqual([
    "unknown: orders unknown",
    "passed: orders passed",
  ]);
});

test("a producer that names no topic is a doubt, until something is said about its output", async () => {
  const reasonsWith = async (plan: TestPlan, check?: Remark) => {
    const own = play("start commit10", { faults: [DELAY], ...plan });
    own.connect("service").restart();
    return (await own.finalReport({ check })).reasons.join();
  };
  expect(await reasonsWith({})).toContain("A producer started, and wrote nothing.");
  expect(await reasonsWith({ expect: ["count dlq = 0"] })).not.toContain("A producer");
  expect([await reasonsWith({ trust: ["orders"] }), await reasonsWith({}, PASSED_CHECK)]).toEqual(["", ""]);
});

test("the internal topics of Kafka Streams only get a row for harm", async () => {
  const { connect, finalReport, broker, book } = play(SAFE, { expect: [EACH] });
  const changelog = { topic: "billing-totals-changelog" };
  broker.topics.set(changelog.topic, broker.topics.get("dlq")!);
  broker.topics.delete("dlq");
  connect("service").send(numbered(3), changelog);
  expect(summarize(await finalReport())).toBe("passed: invoices passed, orders passed, billing passed");
  book.add("Produce error=INVALID_RECORD");
  connect("service").send(["a"], changelog);
  expect(summarize(await finalReport())).toMatch(/^failed: billing-totals-changelog failed/);
});

describe("a group with input left", () => {
  // biome-ignore format: a case is a line
  test.each([
    [FAILED_COMMIT, "start 0-5 commit5 5-10 commit10", "group `billing` was OffsetCommit, with REBALANCE_IN_PROGRESS"],
    ["Heartbeat error=REBALANCE_IN_PROGRESS skip=1", "start 0-10 commit5 heartbeat", "group `billing` was Heartbeat, with REBALANCE_IN_PROGRESS"],
    ["Fetch error=NOT_LEADER_OR_FOLLOWER skip=1", "start 0-10 commit5 seek10", "topic `orders` was Fetch, with NOT_LEADER_OR_FOLLOWER"],
  ])("after `%s` is unknown, and its last refused request is named", async (fault, steps, refusal) => {
    const { verdict, reasons, rows } = await play(steps, { faults: [fault], expect: [EACH] }).finalReport();
    expect([verdict, reasons]).toEqual([
      "unknown",
      [
        "Group `billing` has a lag of 5 records in topic `orders`. Add --expect 'lag billing = N', or --trust billing.",
        `The last refused request for ${refusal}.`,
      ],
    ]);
    expect(rows.map(({ detail }) => detail.endsWith(`Last refused: ${refusal.split(" was ")[1]}.`))).toEqual([false, false, true]);
  });

  test("isn't blamed for a later outage", async () => {
    const { verdict, reasons } = await play("start 0-10 commit5 idle outage", { expect: [EACH] }).finalReport();
    expect([verdict, reasons]).toEqual(["unknown", [expect.stringContaining("has a lag of 5 records")]]);
  });

  test("has a row before its first record", async () => {
    const own = play("0-10", {
      faults: ["FindCoordinator error=COORDINATOR_NOT_AVAILABLE"],
      expect: ["count invoices = 10"],
    });
    own.connect("service").ask(requests.FindCoordinator(3), { key: "billing" });
    expect((await own.finalReport()).rows[1]).toEqual({
      kind: "group",
      name: "billing",
      verdict: "unknown",
      detail:
        "Group `billing` never asked for its offsets, and committed none. Add --trust billing. Last refused: FindCoordinator, with COORDINATOR_NOT_AVAILABLE.",
    });
  });

  test("makes the tap read no long log", async () => {
    const own = play("start commit5", { faults: [DELAY], trust: ["orders"] });
    own.write(numbered(20_000));
    expect((await own.finalReport()).reasons[0]).toContain("has a lag of 20,005 records");
    expect(own.broker.asked).not.toContain(1);
  });
});

test("the idle consumer of an earlier test gives no row", async () => {
  const own = play(SAFE, { expect: [EACH] });
  own.startTest({ expect: ["count dlq = 1"] });
  own.connect("service").fetch(10).send(["a"], { topic: "dlq" });
  expect(summarize(await own.finalReport())).toBe("passed: dlq passed");
});

test("no row passes or fails if the tap has missed a request", async () => {
  const own = play(SKIPPING, { expect: [EACH] });
  own.connect("service").sendNewer(0);
  expect(summarize(await own.finalReport())).toBe("unknown: invoices unknown, orders unknown, billing unknown");
  expect((await own.finalReport({ check: FAILED_CHECK })).verdict).toBe("failed");
});

describe("a run without a fault, an expectation or a check", () => {
  test.each<TestPlan>([{}, { allow: ["duplicates"], trust: ["*"], onlyTopics: ["orders"] }])(
    "is untested with %j",
    async (plan) => {
      const report = await play("start 0-3 commit5", plan).finalReport();
      expect(report).toMatchObject({ verdict: "untested", reasons: ["No harm seen. Nothing was asserted."], rows: [] });
      expect(verdictJunit(report, "shop")).toMatch(
        /tests="1" failures="0" errors="0" skipped="1".*<skipped message="Verdict: untested/s,
      );
    },
  );

  test("still fails for harm, in its row", async () => {
    expect(summarize(await play(REPEATING, {}).finalReport())).toBe("failed: invoices failed");
  });

  test("is a test if a broker went down", async () => {
    const own = play(SAFE, {});
    own.refuse();
    expect(summarize(await own.finalReport())).toBe("unknown: invoices unknown, orders unknown, billing passed");
  });
});

test("JUnit XML has a case for each row", async () => {
  const xml = verdictJunit(await play("start 0-9 commit9", { expect: [EACH] }).finalReport(), "shop");
  const cases = Array.from(
    xml.matchAll(/<testcase classname="shop" name="(.*?)"><([\w-]+)/g),
    ([, name, tag]) => `${name}: ${tag}`,
  );
  expect(cases.slice(2)).toEqual(["topic invoices: failure", "topic orders: failure", "group billing: error"]);
});

test("a removed rule stays in the report until the next test, and needn't hit", async () => {
  const own = play(SAFE, { faults: [DELAY, "Heartbeat delay=1 skip=9"], expect: [EACH] });
  own.book.reset();
  expect(() => own.startTest({ faults: ["Fetch delay=1", "nonsense"] })).toThrow("nonsense");
  expect(await own.finalReport()).toMatchObject({
    verdict: "passed",
    faults: [
      { rule: DELAY, hits: 2, removed: true },
      { hits: 0, removed: true },
    ],
  });
  own.startTest({});
  expect((await own.finalReport()).faults).toEqual([]);
});

test.each([
  [DELAY, "unknown"],
  ["Heartbeat delay=1 skip=9", "untested"],
])("without an expectation, the removed rule `%s` gives %s", async (rule, verdict) => {
  const own = play(SAFE, { faults: [rule] });
  own.book.reset();
  expect((await own.finalReport()).verdict).toBe(verdict);
});

test("a `lag` with a pattern doesn't pass a group that never found its coordinator", async () => {
  const own = play(SAFE, { faults: ["FindCoordinator error=COORDINATOR_NOT_AVAILABLE"], expect: [EACH, "lag * = 0"] });
  own.connect("audit").ask(requests.FindCoordinator(3), { key: "audit" });
  expect(summarize(await own.finalReport())).toMatch(/^unknown: .* audit unknown/);
});

test.each([
  ["service", "passed: dlq passed"],
  ["producer", "unknown: dlq passed, orders unknown"],
])("if client `%s` looks up the input of an earlier test, the result is %s", async (client, summary) => {
  const own = play(SAFE, { expect: [EACH] });
  own.startTest({ expect: ["count dlq = 1"] });
  own.connect(client).metadata().send(["a"], { topic: "dlq" });
  expect(summarize(await own.finalReport())).toBe(summary);
});

test("a topic that was looked up, and doesn't exist, is empty", async () => {
  const own = play(SAFE, { expect: [EACH, "count retries = 0"] });
  expect((await own.finalReport()).verdict).toBe("failed");
  own.connect("service").ask(requests.Metadata(12), { topics: [{ name: "retries" }] });
  expect((await own.finalReport()).verdict).toBe("passed");
});

test("an input that the program wrote before its restart can be counted", async () => {
  const own = scene();
  own.startTest({ expect: [BY_KEY, "count orders = 10"] });
  own.connect("test").send(ORDERS);
  own.watch.addRestart();
  serve(own, SAFE);
  expect((await own.finalReport()).verdict).toBe("passed");
});

test("a pass says if an input only rests on a count", async () => {
  const limitsWith = async (expectation: string) =>
    (await play(SAFE, { expect: [expectation] }).finalReport()).notChecked.join();
  expect(await limitsWith("count invoices = 10")).toContain("Results of topic `orders` outside Kafka.");
  expect(await limitsWith(EACH)).not.toContain("outside Kafka");
});

test("a report from the wire doesn't advise trusting a group", () => {
  expect(
    play(SAFE, { expect: [EACH] })
      .report()
      .rows.at(-1)!.detail,
  ).toBe("Only the final report reads the offsets of group `billing`.");
});

test("a count of the only input itself doesn't say what became of it", async () => {
  const own = play("start", { expect: ["count orders = 1"] });
  own.connect("test").send(["late"]).commit(11);
  expect(summarize(await own.finalReport())).toBe("unknown: orders unknown, billing passed");
});

test.each([
  [{}, SAFE, true],
  [{ expect: [EACH] }, SAFE, true],
  [{ expect: [EACH] }, REPEATING, true],
  [{ expect: [EACH] }, SKIPPING, false],
])("with %j after %s, a longer wait is useless: %s", async (plan, steps, isSettled) => {
  const { watch, broker } = play(steps, plan);
  const trial = { rules: [], removedRules: [], seed: 1, nodeIds: [1] };
  expect((await watch.conclude(trial, broker.access)).isSettled).toBe(isSettled);
});
