import { beforeAll, describe, expect, test, vi } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { errorCodes, responses } from "../../../src/core/messages/index.ts";
import { inTransaction, numbered, resultOf, scene } from "./scene.ts";

beforeAll(() => loadCodecs());

test("healthy traffic has no harm, also with equal records", () => {
  const { connect, report } = scene();
  connect().send(["a", "a"]).send(["a"]);
  expect(resultOf(report())).toEqual({ verdict: "untested", sent: 3, stored: 3 });
});

test("an error that the client handles is no problem", () => {
  const { connect, report } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=2"]);
  connect().send(["a", "b"]).send(["a", "b"]).send(["a"]).send(["b", "c"]);
  expect(resultOf(report())).toEqual({ verdict: "passed", sent: 3, stored: 3 });
});

describe("after a failure that the client can't tell apart", () => {
  test.each([
    ["disconnect before", 0],
    ["truncate before", 0],
    ["silence before", 0],
    ["error=REQUEST_TIMED_OUT before", 0],
    ["disconnect after", 2],
    ["truncate after", 2],
    ["silence after", 2],
    ["error=REQUEST_TIMED_OUT after", 2],
  ])("a retry after `%s` writes %i records twice", (rule, count) => {
    const { connect, report, broker } = scene([`Produce ${rule} times=1`]);
    connect().send(["a", "b"], { compression: "gzip" }).close("client");
    connect().send(["a", "b", "c"], { compression: "gzip" });
    expect([broker.logs[0]!.length - 3, report().records.writtenTwice]).toEqual([count, count]);
    expect(report().verdict).toBe(count ? "failed" : "passed");
    expect(report().findings.filter(({ id }) => id === "duplicates")).toHaveLength(count ? 1 : 0);
  });

  test("a retry in another partition is a duplicate too", () => {
    const { connect, report } = scene(["Produce disconnect after times=1"]);
    connect().send(["a"]);
    connect().send(["a"], { partition: 1 });
    expect(report().findings[0]).toMatchObject({
      summary: "Client `shop` wrote 1 record to topic `orders` more than once",
      details: expect.arrayContaining(["The record is at offset 0 of orders-0 and offset 0 of orders-1."]),
      evidence: [1, 2],
    });
  });

  test("an idempotent retry is stored once", () => {
    const { connect, report } = scene(["Produce disconnect after times=1"]);
    connect().send(["a", "b"], { sequence: 0 });
    connect().send(["a", "b"], { sequence: 0 });
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 2, stored: 2 });
  });

  test("idempotence doesn't cover a record that the application sends again", () => {
    const { connect, report } = scene(["Produce disconnect after times=1"]);
    connect().send(["a"], { sequence: 0 });
    connect().send(["a"], { sequence: 0, epoch: 1 });
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
  });

  test("other records with the same sequence number are lost", () => {
    const { connect, report, broker } = scene(["Produce disconnect after times=1"]);
    connect().send(["a"], { sequence: 0 });
    connect().send(["b"], { sequence: 0 });
    expect(broker.logs[0]).toEqual(["a"]);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, stored: 1, lost: 1, unconfirmed: 1 });
  });

  test.each([
    ["before", { verdict: "failed", sent: 2, stored: 1, givenUp: 1 }],
    ["after", { verdict: "passed", sent: 2, stored: 2, unconfirmed: 1 }],
  ])("without a retry, `disconnect %s` decides whether the record is given up", (when, result) => {
    const { connect, report } = scene([`Produce disconnect ${when} times=1`]);
    connect().send(["a"]);
    connect().send(["b"]);
    expect(resultOf(report())).toEqual(result);
  });
});

test("a record that is given up is known at once, and a later retry takes that back", () => {
  const { connect, report } = scene(["Produce error=NOT_ENOUGH_REPLICAS times=1"]);
  const shop = connect().send(["a"]);
  expect(report().reasons).toEqual([
    "1 record was given up.",
    "The last refused request for topic `orders` was Produce, with NOT_ENOUGH_REPLICAS.",
  ]);
  shop.send(["a"]);
  expect(report().reasons).toEqual([]);
});

test("records that were given up for different reasons get their own causes", () => {
  const errors = ["TOPIC_AUTHORIZATION_FAILED times=1", "MESSAGE_TOO_LARGE times=2"];
  const { connect, report } = scene(errors.map((error) => `Produce error=${error}`));
  connect().send(["a"]).send(["b"]).send(["c"]);
  const texts = report()
    .findings.flatMap(({ summary, details }) => [summary, ...details])
    .join(" ");
  expect(report().reasons).toEqual(["3 records were given up.", expect.stringMatching(/with MESSAGE_TOO_LARGE/)]);
  expect(texts).toMatch(/gave up 1 record for topic `orders`\.? The last try got the error TOPIC_AUTHORIZATION_FAILED/);
  expect(texts).toMatch(/gave up 2 records for topic `orders`\.? The last try got the error MESSAGE_TOO_LARGE/);
});

test("a client that sends a whole request again writes its stored part twice", () => {
  const { connect, report } = scene(["Produce partition=0 error=NOT_LEADER_OR_FOLLOWER times=1"]);
  connect()
    .send(["a"], { also: ["b"] })
    .send(["a"], { also: ["b"] });
  expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, stored: 2, writtenTwice: 1 });
});

test("a client that times out and keeps its connection writes twice", () => {
  const { connect, report, pass } = scene(["Produce delay=2s after times=1"]);
  const shop = connect().send(["a"]);
  pass(1000);
  shop.send(["a"]);
  pass(2000);
  expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
});

test("the broker's response counts after the client is gone", () => {
  const { connect, report, pass } = scene();
  const first = connect();
  first.write(["a"]);
  first.close("client");
  pass();
  connect().send(["a"]);
  expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
});

test.each(["before", "after"])("a retry is found in busy traffic while its first try is held %s", (when) => {
  const { connect, report, pass } = scene([`Produce delay=20s ${when} times=1`]);
  const slow = connect().send(["a"]);
  pass(1000);
  const shop = connect().send(["a"]);
  for (let i = 0; i < 600; i++) shop.send([`${i}`]);
  pass(20_000);
  expect([slow.results.size, report().records.writtenTwice]).toEqual([1, 1]);
});

describe("order", () => {
  const RULE = "Produce error=NOT_ENOUGH_REPLICAS times=1";

  test("a retry after a later batch is out of order", () => {
    const { connect, report } = scene([RULE]);
    connect().send(["a", "b"]).send(["c"]).send(["a", "b"]);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 3, stored: 3, reordered: 2 });
  });

  test("a producer keeps its order over several connections", () => {
    const { connect, report } = scene(["Produce disconnect times=1"]);
    connect().send(["a"]);
    connect().send(["b"]).close("client");
    connect().send(["a"]);
    expect(report().records.reordered).toBe(1);
  });

  test("other partitions and other producers have their own", () => {
    const { connect, report } = scene([`${RULE} skip=1`]);
    const [shop, twin] = [connect(), connect()];
    twin.send(["w"]);
    shop.send(["a"]).send(["p"], { partition: 1 });
    twin.send(["b"]);
    connect("till").send(["c"]);
    shop.send(["a"]);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 5, stored: 5 });
  });
});

describe("with acks=0", () => {
  test("a dropped record is lost", () => {
    const { connect, report } = scene(["Produce disconnect skip=1 times=1"]);
    connect().send(["a"], { acks: 0 }).send(["b"], { acks: 0 });
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, stored: 1, lost: 1 });
  });

  test("a closed connection can hide a loss", () => {
    const { connect, report } = scene();
    const shop = connect().send(["a"], { acks: 0 });
    expect(report().verdict).toBe("untested");
    shop.close("broker");
    expect(report()).toMatchObject({ verdict: "unknown", reasons: [expect.stringContaining("acks=0")] });
  });
});

describe("transactions", () => {
  test("records that are sent again after an abort are stored once", () => {
    const { connect, report } = scene(["Produce error=INVALID_RECORD skip=1 times=1"]);
    const shop = connect().send(["a"], inTransaction(0)).send(["b"], inTransaction(1)).end(false);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, givenUp: 2 });
    shop.send(["a", "b"], inTransaction(0, 1)).end(true);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 2, stored: 2 });
  });

  test("an abort without trouble is the application's choice", () => {
    const { connect, report } = scene();
    connect().send(["a"], inTransaction(0)).end(false).send(["b"], inTransaction(1)).end(true);
    expect(resultOf(report())).toEqual({ verdict: "untested", sent: 2, stored: 1 });
  });

  test("an empty commit doesn't confirm an earlier transaction", () => {
    const { connect, report } = scene(["Produce error=INVALID_RECORD skip=1"]);
    connect().send(["a"], inTransaction(0)).send(["b"], inTransaction(1)).end(false).end(true);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, givenUp: 2 });
  });

  test("an abort after a timeout gives up, and so does a restart", () => {
    const late = scene(["Produce delay=5s"]);
    late.connect().send(["a"], inTransaction(0));
    late.connect().end(false);
    late.pass(6000);
    const crashed = scene();
    crashed.connect().send(["a"], inTransaction(0)).close("client");
    crashed.connect().restart();
    for (const { report } of [late, crashed])
      expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, givenUp: 1 });
  });

  test("an abort after an error that the client handled is still its choice, and so is the new order", () => {
    const { connect, report } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"]);
    const shop = connect().send(["a", "x"], inTransaction(0)).send(["a", "x"], inTransaction(0)).end(false);
    shop.send(["b"], inTransaction(2)).end(true).send(["a"], inTransaction(3)).end(true);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 3, stored: 2 });
  });

  test("an abort after a late response may be a timeout", () => {
    const { connect, report, pass } = scene(["Produce delay=5s after"]);
    const shop = connect().send(["a"], inTransaction(0));
    pass(5000);
    shop.end(false);
    expect(report().verdict).toBe("unknown");
  });

  test("a record that failed is given up, also if the next one takes its sequence number", () => {
    const { connect, report } = scene(["Produce error=INVALID_RECORD times=1"]);
    connect().send(["a"], inTransaction(0)).send(["b"], inTransaction(0)).end(false);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 2, givenUp: 1 });
  });

  test("an abort after an outage may be either", () => {
    const { connect, report } = scene();
    connect().send(["a"], inTransaction(0)).close("broker");
    connect().end(false);
    expect(report()).toMatchObject({ verdict: "unknown", reasons: [expect.stringContaining("on purpose")] });
  });

  test("a producer that commits offsets can make other records from the same input", () => {
    const { connect, report } = scene(["Produce error=INVALID_RECORD times=1"]);
    connect()
      .send(["count=3"], inTransaction(0))
      .end(false)
      .send(["count=7"], inTransaction(0, 1))
      .commitOffsets()
      .end(true);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 2, stored: 1 });
  });

  test("a commit whose response is lost has happened", () => {
    const { connect, report } = scene(["EndTxn disconnect after times=1"]);
    connect().send(["a"], inTransaction(0)).end(true);
    connect().send(["a"], inTransaction(0, 1)).end(true);
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
  });
});

describe("equal records", () => {
  test("aren't duplicates of each other", () => {
    const { connect, report, clock } = scene(["Produce disconnect before skip=1 times=1"]);
    const timestamp = clock.ms;
    connect("rdkafka").send(["a", "a"], { timestamp }).send(["a", "a"], { timestamp });
    connect("rdkafka").send(["a", "a"], { timestamp }).send(["a"], { timestamp });
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 5, stored: 5 });
  });

  test("with their own sequence numbers aren't the retry of a batch that comes again", () => {
    const { connect, report } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"]);
    const shop = connect();
    for (const sequence of [0, 1, 0, 1]) shop.send(["sum=3"], { ...inTransaction(sequence), timestamp: 1 });
    shop.commitOffsets().end(true);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 2, stored: 2 });
  });

  test("give no pass if a retry has other timestamps", () => {
    const { connect, report } = scene(["Produce disconnect after times=1"]);
    connect().send(["a", "a"]);
    connect().send(["a", "a"]);
    expect(report()).toMatchObject({
      verdict: "unknown",
      reasons: [expect.stringContaining("make each record unique")],
    });
  });

  test.each([
    ["a short delay", "Produce delay=1 times=1", 20, { verdict: "passed", sent: 21, stored: 21 }],
    ["a failure, among few records", "Produce delay=2s times=1", 5, { verdict: "unknown", sent: 6, stored: 6 }],
    ["a failure", "Produce delay=2s times=1", 20, { verdict: "failed", sent: 20, stored: 20, writtenTwice: 1 }],
    ["a failed commit", "TxnOffsetCommit disconnect", 20, { verdict: "failed", sent: 20, stored: 20, writtenTwice: 1 }],
  ])("that another client sends after %s", (_, rule, count, result) => {
    const { connect, report, pass } = scene([rule]);
    connect().send(numbered(count)).commitOffsets();
    pass(20_000);
    connect("till").send(["n0"]);
    expect(resultOf(report())).toEqual(result);
  });

  test("are duplicates if the application made them while its producer couldn't send", () => {
    const { connect, report, pass, clock, watch } = scene();
    connect().send(numbered(20));
    const start = clock.ms;
    for (; clock.ms < start + 4000; pass(20)) watch.addOutage(clock.ms * 1000);
    const shop = connect();
    for (const [sequence, ms] of [100, 1600, 3100].entries()) shop.send(["a"], { sequence, timestamp: start + ms });
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 21, stored: 21, writtenTwice: 1 });
    expect(report().findings[0]!.fix).toContain("Wait for the producer's own result");
  });

  test("aren't duplicates if a program picks its values from a list", () => {
    const { connect, report, pass, clock } = scene(["Produce error=NOT_ENOUGH_REPLICAS chance=10%"]);
    const shop = connect("rdkafka");
    for (let i = 0; i < 200; i++, pass(50)) {
      const [values, timestamp] = [[`${(i * i + 7 * i) % 101}`], clock.ms];
      for (let id = 0; shop.results.get(id)?.[0] !== 0; pass()) id = shop.write(values, { timestamp });
    }
    expect(report().records).toMatchObject({ writtenTwice: 0, givenUp: 0, reordered: 0 });
  });

  test.each([-1, 0])("are duplicates if a consumer repeats what it did long after its fault, with acks=%i", (acks) => {
    const { connect, report, pass } = scene(["TxnOffsetCommit disconnect"]);
    connect().commitOffsets();
    pass(5000);
    connect().send(numbered(20), { acks });
    pass(200_000);
    connect("till").send(numbered(20), { acks });
    expect(report().records.writtenTwice).toBe(20);
  });

  test("get the same verdict after an early report", () => {
    const { connect, report, pass } = scene(["TxnOffsetCommit delay=10s"]);
    connect().send(numbered(20)).commitOffsets();
    connect("till").send(numbered(20));
    report();
    pass(11_000);
    expect(report().records.writtenTwice).toBe(20);
  });

  test("aren't duplicates if they go to all partitions at once", () => {
    const { connect, report, clock } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"]);
    const shop = connect().send(["a"]).send(["a"]);
    const timestamp = clock.ms;
    shop.send(["EOF"], { timestamp });
    connect().send(["EOF"], { timestamp, partition: 1 });
    expect(report().records.writtenTwice).toBe(0);
  });

  test("are duplicates if the first came long before the fault", () => {
    const { connect, report } = scene(["TxnOffsetCommit disconnect"]);
    const shop = connect();
    for (let i = 0; i <= 600; i++) shop.send([`${i}`]);
    shop.commitOffsets();
    connect("till").send(["0"]);
    expect(report().records.writtenTwice).toBe(1);
  });

  test.each([
    [["mark"], 20, 0],
    [["mark"], 19, 1],
    [["a", "b"], 20, 2],
  ])(
    "%j, which needed a retry and come again after %i new records, are %i duplicates",
    (values, count, writtenTwice) => {
      const { connect, report, clock } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"]);
      const timestamp = clock.ms;
      connect().send(values, { timestamp }).send(values, { timestamp }).send(numbered(count)).send(values);
      expect(report()).toMatchObject({ verdict: writtenTwice ? "failed" : "passed", records: { writtenTwice } });
    },
  );

  test("aren't duplicates if each was committed with the offsets of its input", () => {
    const { connect, report } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER skip=1 times=1"]);
    const shop = connect()
      .commitOffsets()
      .send(["sum=3"], { ...inTransaction(0), timestamp: 1 })
      .end(true);
    shop.send(["x"], inTransaction(1)).send(["x"], inTransaction(1));
    connect()
      .send(["sum=3"], { ...inTransaction(2), timestamp: 1 })
      .commitOffsets()
      .end(true);
    expect(resultOf(report())).toEqual({ verdict: "passed", sent: 3, stored: 3 });
  });

  test("are duplicates if a client has closed its connection without reading the response", () => {
    const { connect, report, clock } = scene();
    const timestamp = clock.ms - 5;
    connect().send(["a"], { timestamp }).close("client");
    connect().send(["a"], { timestamp });
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
  });

  test("are duplicates if a producer sends a confirmed batch again in a new epoch", () => {
    const { connect, report, clock } = scene();
    const sending = { sequence: 0, timestamp: clock.ms };
    connect("rdkafka")
      .send(["a"], { ...sending, epoch: 1 })
      .send(["a"], { ...sending, epoch: 3 });
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 1, stored: 1, writtenTwice: 1 });
    expect(report().findings[0]!.details[0]).toMatch(/^The producer raised its epoch/);
  });

  test.each([
    [0, /^The producer sent it again with the same producer ID, epoch and sequence, but the broker stored both/],
    [1, /^The broker had stored it, but the client got the error REQUEST_TIMED_OUT/],
  ])("are the broker's fault only if the retry has the same sequence: it is %i", async (sequence, cause) => {
    const { connect, finalReport, clock, broker } = scene(["Produce error=REQUEST_TIMED_OUT after times=1"]);
    const timestamp = clock.ms;
    broker.isIdempotent = false;
    connect().send(["a"], { timestamp, sequence: 0 }).send(["a"], { timestamp, sequence });
    const report = await finalReport();
    expect(resultOf(report)).toMatchObject({ verdict: "failed", writtenTwice: 1 });
    expect(report.findings[0]!.details[0]).toMatch(cause);
  });

  test("are one record after trouble, if all others are unique", () => {
    const { connect, report } = scene(["Produce partition=1 error=NOT_LEADER_OR_FOLLOWER times=1"]);
    const sendAll = () => connect().send(numbered(20)).send(["b"], { partition: 1 });
    sendAll();
    sendAll();
    expect(resultOf(report())).toEqual({ verdict: "failed", sent: 21, stored: 21, writtenTwice: 20 });
  });
});

test.each([
  ["rdkafka", 0],
  ["shop", 1],
])("after a timeout, the next confirmation leaves `%s` with %i unconfirmed records", (clientId, count) => {
  const { connect, report } = scene(["Produce error=REQUEST_TIMED_OUT times=1"]);
  connect(clientId).send(["a"], { sequence: 0 }).send(["b"], { sequence: 1 });
  expect(report().records.unconfirmed).toBe(count);
});

describe("the verdict is unknown", () => {
  test("if the broker itself doesn't say what it stored, unless the retry is idempotent", () => {
    const verdicts = [-1, 0].map((sequence) => {
      const { connect, report, broker } = scene();
      broker.errorCode = 7;
      const shop = connect().send(["a"], { sequence });
      broker.errorCode = 0;
      shop.send(["a"], { sequence });
      return report().verdict;
    });
    expect(verdicts).toEqual(["unknown", "untested"]);
  });

  test("if a leader has lost its partition after the append", () => {
    const { connect, report, broker } = scene();
    Object.assign(broker, { errorCode: 6, tellsOffset: true });
    const shop = connect().send(["a"]);
    broker.errorCode = 0;
    shop.send(["a"]);
    expect(report().verdict).toBe("unknown");
  });

  test("if none of its optional rules has hit", () => {
    const { connect, report } = scene(["EndTxn delay=1 optional"]);
    connect().send(["a"]);
    expect(report()).toMatchObject({ verdict: "unknown", reasons: [expect.stringMatching(/^No fault happened/)] });
  });

  test("if a rule still holds a record", () => {
    const { connect, report } = scene(["Produce delay=9s"]);
    connect().send(["a"], { acks: 0 });
    expect(resultOf(report())).toEqual({ verdict: "unknown", sent: 1 });
  });

  test("if too many records are given up to keep them all", () => {
    const { connect, report } = scene(["Produce error=NOT_ENOUGH_REPLICAS times=40"]);
    const shop = connect();
    for (let i = 0; i < 40; i++) shop.send(numbered(10_000, `${i}-`));
    expect(report()).toMatchObject({
      verdict: "unknown",
      reasons: expect.arrayContaining([expect.stringContaining("drop events")]),
    });
  });
});

test("harm is still counted after the tap has forgotten its records", () => {
  const { connect, report } = scene(["Produce error=NOT_ENOUGH_REPLICAS times=1"]);
  const shop = connect().send(["a"]);
  for (let i = 0; i < 50; i++) shop.send(numbered(i === 20 ? 0 : 10_000, `${i}-`).concat(i === 20 ? "a" : []));
  expect(resultOf(report())).toEqual({ verdict: "failed", sent: 490_001, stored: 490_001, reordered: 1 });
});

test.each([
  ["Fetch error=1", "no request matched it."],
  ["Produce disconnect skip=5", "only 1 request matched it."],
  ["broker=2 down", "the cluster only has the node ID 1."],
  ["broker=1 down since=+9s", "no client used the broker at that time. Let your program run for longer."],
])("the rule `%s` fails the verdict without a hit", (rule, cause) => {
  const { connect, report } = scene([rule]);
  connect().send(["a"]);
  expect(report()).toMatchObject({ verdict: "failed", reasons: [`The rule \`${rule}\` never hit: ${cause}`] });
});

test.each([
  ["damaged-batch", (batch: Buffer) => batch.fill(0, 17, 21)],
  ["dropped-writes", (batch: Buffer) => batch],
])("a write that the broker refuses as corrupt fails the test with the one finding %s", (id, change) => {
  const { connect, report, broker } = scene();
  vi.spyOn(broker, "respond").mockImplementation((frame) => {
    const partitionResponses = [{ index: 0, errorCode: errorCodes.CORRUPT_MESSAGE, baseOffset: -1n }];
    const body = { responses: [{ name: "orders", partitionResponses }] };
    return responses.Produce(9).encodeFrame({ correlationId: frame.readInt32BE(8) }, body);
  });
  connect().send(["a"], { change });
  const { verdict, findings } = report();
  expect([verdict, findings.filter(({ severity }) => severity === "problem")]).toMatchObject(["failed", [{ id }]]);
});
