// The final report compares what was confirmed with the log.
import { beforeAll, describe, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { apiKeys, errorCodes } from "../../../src/core/messages/index.ts";
import { ConnectError } from "../../../src/live/net/index.ts";
import { verdictTitle } from "../../../src/troubleshoot/verdict/index.ts";
import { inTransaction, numbered, resultOf, scene } from "./scene.ts";

beforeAll(() => loadCodecs());

test("a pass says what the log has, and the tap only reads", async () => {
  const { connect, finalReport, broker, startTest } = scene();
  startTest({ expect: ["count orders = 3"] });
  connect()
    .send(["a"], { also: ["b"] })
    .send(["c"], { compression: "gzip" });
  expect(await finalReport()).toMatchObject({
    verdict: "passed",
    basis: "log",
    checked: [
      "Producers sent 3 records to topic `orders`. The log has all of them.",
      '"count orders = 3" is met. The log has 3 records from this run.',
      "No failure has duplicated or reordered a record.",
    ],
  });
  expect([...broker.asked]).toEqual([apiKeys.Metadata, apiKeys.ListOffsets, apiKeys.Fetch]);
});

test("without a record, there is nothing to pass", async () => {
  const { connect, finalReport } = scene();
  expect(await finalReport()).toMatchObject({ verdict: "unknown", reasons: [expect.stringMatching(/^No client/)] });
  connect().metadata();
  expect(await finalReport()).toMatchObject({ verdict: "unknown", reasons: [expect.stringMatching(/^No record/)] });
});

test("a client that looks up a topic may be a producer that an outage has blocked", async () => {
  const { connect, finalReport, watch, clock } = scene(["Metadata delay=1"]);
  connect().metadata();
  watch.addOutage(clock.ms * 1000);
  expect((await finalReport()).verdict).toBe("unknown");
  connect().metadata();
  expect((await finalReport()).verdict).toBe("passed");
});

test.each(["delay=1", "error=5 times=1"])("an admin client passes %s, and no records are checked", async (fault) => {
  const { connect, finalReport } = scene([`Metadata ${fault}`]);
  connect().metadata().metadata();
  const checked = [expect.stringContaining("No records were checked")];
  expect(await finalReport()).toMatchObject({ verdict: "passed", checked });
});

test.each([
  ["a consumer that gets no record", {}, "join", "unknown"],
  ["a producer that never sends", {}, "restart", "unknown"],
  ["a client that never finds its leader", { faults: ["Metadata error=LEADER_NOT_AVAILABLE"] }, "metadata", "unknown"],
  ["a client that still waits for its leader", { faults: ["Metadata delay=9s"] }, "metadata", "unknown"],
  ["a member that still waits", { faults: ["Heartbeat delay=9s"] }, "heartbeat", "unknown"],
  ["a scenario for services", { scenario: "chaos" }, "metadata", "unknown"],
  ["an expectation", { expect: ["count orders <= 1"] }, "metadata", "unknown"],
  ["a rule that never hits", { scenario: "lost-responses" }, "metadata", "failed"],
] as const)("a run without records doesn't pass with %s", async (_, plan, step, verdict) => {
  const { connect, finalReport, startTest } = scene();
  startTest({ faults: ["Metadata delay=1"], trust: ["*"], ...plan });
  connect().metadata()[step]();
  expect((await finalReport()).verdict).toBe(verdict);
});

test("the title of a pass names the problems next to it", () => {
  const findings = [{ severity: "problem" }, { severity: "note" }] as never;
  expect(verdictTitle({ verdict: "passed", basis: "log", findings })).toBe(
    "Verdict: passed, but kwire found 1 other problem",
  );
});

test.each([
  ["the same sequence number", { sequence: 0 }, { verdict: "failed", sent: 2, stored: 1, lost: 1 }],
  ["the next sequence number", { sequence: 1 }, { verdict: "untested", sent: 2, stored: 2 }],
  ["the same number in a new epoch", { sequence: 0, epoch: 1 }, { verdict: "untested", sent: 2, stored: 2 }],
])("without a fault, another record with %s", async (_, sending, result) => {
  const { connect, report, finalReport } = scene();
  connect().send(["a"], { sequence: 0 }).send(["b"], sending);
  expect([report(), await finalReport()].map(resultOf)).toEqual([result, result]);
});

describe("with acks=1", () => {
  function written() {
    const own = scene();
    own.connect("rdkafka").send(["a"], { acks: 1 }).send(["b", "c"], { acks: 1 });
    return own;
  }

  test("a log that ends early has lost records", async () => {
    const { broker, finalReport } = written();
    broker.log().truncate(1);
    const report = await finalReport();
    expect(resultOf(report)).toEqual({ verdict: "failed", sent: 3, stored: 1, lost: 2 });
    expect(report.findings[0]!.details[0]).toBe(
      "The first of them was confirmed at offset 1 of orders-0, but the log ends without it.",
    );
    expect(report.findings[0]!.fix).toBe("Set acks=all in client `rdkafka`.");
  });

  test("a loss that the wire shows too counts once", async () => {
    const { broker, finalReport, connect } = written();
    broker.log().truncate(1);
    connect().send(["d"]);
    const report = await finalReport();
    expect(resultOf(report)).toEqual({ verdict: "failed", sent: 4, stored: 2, lost: 2 });
    expect(report.findings.map(({ id }) => id)).toEqual(["lost-writes"]);
  });

  test("slow followers are no loss", async () => {
    const { broker, finalReport } = written();
    broker.log().behind = 2;
    expect(await finalReport()).toMatchObject({ verdict: "unknown", records: { lost: 0 } });
    broker.onPause = () => broker.log().behind--;
    expect(await finalReport()).toMatchObject({
      verdict: "untested",
      notChecked: expect.arrayContaining([expect.stringContaining("With acks=1")]),
    });
  });

  test("a dead leader gives no pass", async () => {
    const { broker, finalReport } = written();
    broker.failure = new ConnectError("127.0.0.1:9092", "connection refused", {});
    expect(await finalReport()).toMatchObject({ verdict: "unknown", basis: "wire" });
  });

  test("an empty log is only a loss if the topic has kept its ID", async () => {
    const { broker, finalReport, connect } = written();
    broker.log().truncate(0);
    expect(resultOf(await finalReport())).toEqual({ verdict: "unknown", sent: 3, stored: 3 });
    connect().metadata();
    expect(resultOf(await finalReport())).toEqual({ verdict: "failed", sent: 3, lost: 3 });
    broker.topicId = "AAAAAAAAAAAAAAAAAAAAAg";
    expect(await finalReport()).toMatchObject({ verdict: "untested", basis: "wire" });
  });
});

describe("a transaction", () => {
  test.each([
    [false, "1 record was lost."],
    [true, "1 record was committed without a commit from the producer."],
  ])("is torn by a late EndTxn with committed=%s", async (late, reason) => {
    const { connect, broker, finalReport } = scene();
    const shop = connect().send(["a"], inTransaction(0));
    broker.endTransaction(late);
    shop.send(["b"], inTransaction(1)).end(!late);
    expect(await finalReport()).toMatchObject({
      reasons: [reason],
      records: { stored: 1 },
      findings: [{ id: "torn-transaction" }],
    });
  });

  test("gets time for its marker", async () => {
    const { connect, broker, finalReport } = scene();
    connect().send(["a"], inTransaction(0)).end(false).send(["b"], inTransaction(1)).end(true);
    broker.log().behind = 1;
    expect((await finalReport()).verdict).toBe("unknown");
    broker.onPause = () => broker.log().behind--;
    expect(resultOf(await finalReport())).toEqual({ verdict: "untested", sent: 2, stored: 1 });
  });
});

test.each([
  [2, { verdict: "failed", sent: 2, stored: 2, writtenTwice: 1 }],
  [1, { verdict: "untested", sent: 2, stored: 2 }],
])("the log settles a write that timed out at the broker, which kept %i records", async (kept, result) => {
  const { connect, broker, finalReport } = scene();
  const shop = connect().send(["first"]);
  broker.errorCode = errorCodes.REQUEST_TIMED_OUT;
  shop.send(["a"]);
  broker.errorCode = 0;
  broker.log().truncate(kept);
  shop.send(["a"]);
  expect(resultOf(await finalReport())).toEqual(result);
});

test("records with acks=0 are found by their content", async () => {
  const { connect, broker, finalReport } = scene();
  connect().send(["a", "a"], { acks: 0 }).send(["a", "b"], { acks: 0 });
  expect(resultOf(await finalReport())).toEqual({ verdict: "untested", sent: 4, stored: 4 });
  broker.log().truncate(2);
  expect(resultOf(await finalReport())).toEqual({ verdict: "failed", sent: 4, stored: 2, lost: 2 });
});

test.each<[string, (broker: ReturnType<typeof scene>["broker"]) => unknown, string, string]>([
  ["compaction", (broker) => broker.log().batches.shift(), "log", "at offsets that compaction"],
  ["retention", (broker) => broker.log().start++, "log", "at offsets that compaction"],
  ["a deleted topic", (broker) => broker.topics.delete("orders"), "wire", "the topic doesn't exist"],
  ["a missing right", (broker) => Object.assign(broker, { fetchError: 29 }), "wire", "TOPIC_AUTHORIZATION_FAILED"],
  ["an election without end", (broker) => Object.assign(broker, { fetchError: 6 }), "wire", "NOT_LEADER_OR_FOLLOWER"],
])("%s is no loss, and the report names it", async (_, change, basis, text) => {
  const { connect, broker, finalReport } = scene();
  connect().send(["a"]).send(["b"]);
  change(broker);
  const report = await finalReport();
  expect(report).toMatchObject({
    verdict: "untested",
    basis,
    checked: [expect.stringContaining("According to their responses, the brokers have all")],
  });
  expect(report.notChecked[0]).toContain(text);
});

test("retention before the run doesn't hide a loss with acks=0", async () => {
  const { connect, broker, finalReport, startTest } = scene();
  connect().send(numbered(10));
  broker.log().start = 10;
  startTest({});
  connect().send(["a"], { acks: 0 }).send(["b", "c"], { acks: 0 });
  broker.log().truncate(11);
  expect(resultOf(await finalReport())).toEqual({ verdict: "failed", sent: 3, stored: 1, lost: 2 });
});

test("the report waits for a write that its client has left behind", async () => {
  const { connect, broker, finalReport, pass } = scene();
  const shop = connect();
  shop.write(["a"]);
  shop.close("client");
  broker.onPause = () => pass();
  expect(resultOf(await finalReport())).toEqual({ verdict: "untested", sent: 1, stored: 1, unconfirmed: 1 });
});

test("a record that is sent during the read isn't missing", async () => {
  const { connect, broker, finalReport } = scene();
  const shop = connect().send(["a"], { acks: 0, partition: 1 }).send(["b"]);
  broker.onPause = () => shop.send([`c${broker.logs[0]!.length}`]);
  expect(resultOf(await finalReport())).toEqual({ verdict: "untested", sent: 6, stored: 6 });
});

test("a new test forgets the harm and the rules of the last one", async () => {
  const { connect, finalReport, startTest } = scene(["Produce disconnect after times=1"]);
  connect().send(["a"]);
  const shop = connect().send(["a"]);
  expect(() => startTest({ faults: ["Produce delay=1", "nonsense"] })).toThrow("nonsense");
  expect(await finalReport()).toMatchObject({
    verdict: "failed",
    faults: [{ clients: [{ clientId: "shop", hits: 1 }] }],
  });
  startTest({ expect: ["count orders = 2"] });
  shop.send(["a"]).send(["b"]);
  expect(await finalReport()).toMatchObject({ verdict: "passed", records: { sent: 2 }, faults: [], findings: [] });
});
