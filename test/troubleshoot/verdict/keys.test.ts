import { describe, expect, test } from "vitest";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { inTransaction, numbered, scene } from "./scene.ts";
import { BY_KEY, ORDERS, play, REPEATING, SAFE, SKIPPING } from "./service.ts";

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
    [{ expect: ["keys invoices = 3"] }, SAFE, "failed", "The log has 2 different keys in 10 records from this run."],
    [{ expect: ["keys invoices >= 3"] }, SAFE, "failed", "2 different keys"],
    [{ expect: ["keys invoices = 1"] }, SAFE, "failed", "2 different keys"],
    [{ expect: ["keys invoices <= 1"] }, SAFE, "failed", "2 different keys"],
    [{ expect: ["keys invoices <= 2"] }, SAFE, "unknown", "nothing says whether that is too few"],
    [{ expect: [BY_KEY], faults }, SAFE, "failed", "5 inputs have no output"],
    [
      { expect: [BY_KEY], faults },
      "start 0-3 commit3 3-4 start 3-10 commit10",
      "unknown",
      "Give each input its own key",
    ],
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
    expect((await reportOf(steps, [KEYS], ORDERS)).expectations[0]!.verdict).toBe("passed");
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
  [
    BY_KEY,
    numbered(10),
    ORDERS,
    "unknown",
    'The input at offset 0 of orders-0 has no key. Leave out "by key" to compare counts.',
  ],
  [BY_KEY, ORDERS, numbered(10), "failed", "The output at offset 0 of invoices-0 has no key."],
  [
    "keys invoices = 10",
    ORDERS,
    numbered(10),
    "unknown",
    'The record at offset 0 of invoices-0 has no key. Use "count", or add keys.',
  ],
])("`%s` names the first record without a key: %#", async (text, orders, results, verdict, detail) => {
  const { expectations } = await play(SAFE, { expect: [text] }, false, orders, results).finalReport();
  expect(expectations).toMatchObject([{ verdict, detail }]);
});

test.each([
  ["größe", "`größe`"],
  ["a\u001b[2J`\u202e", "`a\\x1b[2J\\x60\\u202e`"],
  ["k".repeat(48), `\`${"k".repeat(48)}\``],
  ["k".repeat(49), `\`${"k".repeat(48)}…\``],
])("a missing output is named by its key %j", async (key, shown) => {
  const { reasons } = await play("start 0-1 commit2", { expect: [BY_KEY] }, false, [
    "first:1",
    `${key}:2`,
  ]).finalReport();
  expect(reasons[0]).toContain(`Its key is ${shown}, at offset 1 of orders-0.`);
});

test.each(["count invoices = 10", "each orders -> invoices"])(
  "`%s` doesn't pass a loss that a repeat cancels, if the commit stayed behind the work",
  async (expectation) => {
    const { verdict, reasons } = await play(
      "start 0-3 4-6 commit5 start 5-10 commit10",
      { expect: [expectation] },
      true,
    ).finalReport();
    expect([verdict, reasons]).toEqual(["unknown", [expect.stringMatching(/can hide/)]]);
  },
);

test("`keys` settles a count that repeated work has put in doubt", async () => {
  const verdictWith = async (...expected: string[]) =>
    (await play("start 0-5 start 5-10 commit10", { expect: ["count invoices = 10", ...expected] }, true).finalReport())
      .verdict;
  expect([
    await verdictWith(),
    await verdictWith("keys invoices >= 9"),
    await verdictWith("keys invoices = 10"),
  ]).toEqual(["unknown", "unknown", "passed"]);
});

test.each([
  [false, "unknown"],
  [true, "passed"],
])("a producer's key with two results, and a restart between them: %s, is %s", async (isRestarted, verdict) => {
  const { connect, startTest, watch, finalReport } = scene();
  startTest({ expect: ["keys orders = 1"], allow: ["duplicates"] });
  connect().send(["a:1"]);
  if (isRestarted) watch.addRestart();
  connect().send(["a:2"]);
  expect((await finalReport()).verdict).toBe(verdict);
});

test.each([
  ["a restart", ["a:1"], ["b:2"], "unknown"],
  ["a seek", ["a:1"], ["a:2"], "unknown"],
  ["a seek", ["a:1"], ["b:2"], "passed"],
])("without a group, a count across %s of %j and %j is %s", async (event, before, after, verdict) => {
  const { connect, write, startTest, watch, finalReport } = scene();
  write(["a:0", "b:0"]);
  startTest({ expect: ["count invoices = 2"] });
  const service = connect().fetch(0).send(before, { topic: "invoices" });
  if (event === "a restart") watch.addRestart();
  else service.fetch(0);
  service.send(after, { topic: "invoices" });
  expect((await finalReport()).verdict).toBe(verdict);
});

test("a consumer that reads the output again hasn't made it again", async () => {
  const { connect, startTest, finalReport } = scene();
  startTest({ expect: ["count orders = 2"], trust: ["orders"] });
  connect().send(["a:1"]).fetch(0).fetch(0).send(["a:2"]);
  expect((await finalReport()).verdict).toBe("passed");
});

describe("a producer that starts again", () => {
  test.each([
    [false, "failed"],
    [true, "unknown"],
  ])("may have made a refused record again: %s gives %s", async (isRestarted, verdict) => {
    const { connect, watch, finalReport } = scene(["Produce error=INVALID_RECORD times=1"]);
    connect().send(["a:1"]);
    if (isRestarted) watch.addRestart();
    connect().send(["a:2"]);
    expect((await finalReport()).verdict).toBe(verdict);
  });

  test.each([
    [true, "count orders = 2", "unknown"],
    [false, "count orders = 1", "passed"],
  ])("can only repeat a transaction that it has committed: %s", async (isCommitted, expectation, verdict) => {
    const { connect, startTest, watch, finalReport } = scene();
    startTest({ expect: [expectation] });
    connect().send(["a:1"], inTransaction(0)).end(isCommitted);
    watch.addRestart();
    connect().send(["a:2"], inTransaction(0, 1)).end(true);
    expect((await finalReport()).verdict).toBe(verdict);
  });
});
