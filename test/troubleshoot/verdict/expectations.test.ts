import { describe, expect, test } from "vitest";
import { KwireError } from "../../../src/core/error/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { inTransaction, resultOf } from "./scene.ts";
import { BOTH, BY_KEY, EACH, FAN_OUT, play, REPEATING, SAFE, SKIPPING } from "./service.ts";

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
      "2 inputs have no output with the same key. The first key is `n3`, at offset 3 of orders-0.",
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
    ["lag billing = 0", SAFE, "passed", "Group `billing` has no lag in topic `orders`."],
    ["lag bill* = 0", "start 0-10 commit9", "failed", "a lag of 1 record"],
    ["lag billing = 0", "start 0-10", "failed", "a lag of 10 records"],
    ["lag biling = 0", SAFE, "failed", "The run used no group `biling`. The nearest name is `billing`."],
  ])("`%s` after %s has %s", async (expectation, steps, verdict, detail) => {
    expect(await play(steps, { expect: [expectation], trust: ["*"] }).finalReport()).toMatchObject({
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
    startTest({ expect: [EACH, "lag billing = 0", "count orders = 1"] });
    connect("test").send(["a"], inTransaction(0)).end(false).send(["b"], inTransaction(1)).end(true);
    connect("service").join().send(["b"], { topic: "invoices" }).commit(13);
    expect(await finalReport()).toMatchObject({
      verdict: "passed",
      expectations: [{ detail: "The log has 1 input and 1 output." }, {}, {}],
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

  test("can't tell equal outputs on both sides of a restart from a repeat", async () => {
    const { finalReport } = play("start 0-5 commit5 start 5-9 0-1 commit10", { expect: [EACH] });
    expect(resultOf(await finalReport())).toEqual({ verdict: "unknown", sent: 20, stored: 20 });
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
