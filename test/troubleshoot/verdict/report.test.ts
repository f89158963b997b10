// What a report says: its findings, its reasons and its limits.

import { describe, expect, test } from "vitest";
import type { DiagnosisReport } from "../../../src/troubleshoot/diagnosis/index.ts";
import type { Judgement, TapReport } from "../../../src/troubleshoot/verdict/index.ts";
import { judge } from "../../../src/troubleshoot/verdict/judge.ts";
import { inTransaction, numbered, scene } from "./scene.ts";

type Scene = ReturnType<typeof scene>;

function reportOf(rules: string[], play: (scene: Scene) => unknown): TapReport {
  const own = scene(rules);
  play(own);
  return own.report();
}

const injected = (rule: string): string => `kwire tap injected a fault here: ${rule}`;

const BATCH_COUNT = 500;
const LOST_RESPONSE = "Produce disconnect after times=1";
const WIRE_ALONE = "The log: this verdict rests on the wire alone. The final report reads the log.";
const REFUSAL = "Produce error=NOT_ENOUGH_REPLICAS times=1";
const AWAIT_SENDS = "Await each send() before the next one: kafkajs can't retry overlapping sends safely.";
const IDEMPOTENCE = "Turn idempotence on in client `shop`, if its library has it. It needs acks=all.";
const RESEND = expect.stringMatching(/^Wait for the producer's own result/);

describe("the finding", () => {
  const twice =
    (clientId: string, first: object = {}, second: object = {}) =>
    ({ connect }: Scene) =>
      [first, second].map((sending) => connect(clientId).send(["a"], sending));
  const swallowed =
    (clientId: string) =>
    ({ connect }: Scene) =>
      ["a", "b"].map((value) => connect(clientId).send([value], { sequence: 0 }));

  test.each<[string, string[], (scene: Scene) => unknown, object]>([
    [
      "for a duplicate has its offsets",
      [LOST_RESPONSE],
      twice("shop"),
      {
        id: "duplicates",
        severity: "problem",
        subjects: ["orders", "shop"],
        details: [
          "The broker had stored it, but the client got no response and sent it again.",
          "The record is at the offsets 0 and 1 of orders-0.",
          injected(LOST_RESPONSE),
        ],
        fix: IDEMPOTENCE,
        evidence: [1, 2],
      },
    ],
    [
      "for kafkajs also asks for one send at a time",
      [LOST_RESPONSE],
      twice("kafkajs"),
      { fix: expect.stringMatching(/idempotent.* Await each send/) },
    ],
    [
      "for kafkajs with idempotence only asks for that",
      [LOST_RESPONSE],
      twice("kafkajs", { sequence: 0 }, { sequence: 1 }),
      {
        fix: `${AWAIT_SENDS} If a send has several partitions, kafkajs can still resend the batch of a partition that didn't fail.`,
      },
    ],
    [
      "for a new epoch says what idempotence covers",
      [LOST_RESPONSE],
      twice("shop", { sequence: 0 }, { sequence: 0, epoch: 1 }),
      { fix: expect.stringMatching(/^Idempotence only covers .* Give client `shop` more time/) },
    ],
    [
      "for confirmed records that come again blames the application",
      ["TxnOffsetCommit disconnect"],
      ({ connect }) => [connect().send(numbered(20)).commitOffsets(), connect().send(["n1", "n2"])],
      {
        details: [
          expect.stringMatching(/^The broker had confirmed them, but the same key and value came again/),
          "The first of them is at the offsets 1 and 20 of orders-0.",
        ],
        fix: RESEND,
      },
    ],
    [
      "blames the library if they keep their timestamps",
      ["TxnOffsetCommit disconnect"],
      ({ connect }) => [
        connect().send(["a"], { timestamp: 1 }).commitOffsets(),
        connect().send(["a"], { timestamp: 1 }),
      ],
      { fix: IDEMPOTENCE },
    ],
    [
      "blames the application if an idempotent producer repeats a confirmed record",
      ["TxnOffsetCommit disconnect"],
      ({ connect }) => [
        connect().send(["a"], { timestamp: 1, sequence: 0 }).commitOffsets(),
        connect().send(["a"], { timestamp: 1, sequence: 1 }),
      ],
      { fix: RESEND },
    ],
    [
      "blames the library if it repeats a whole request",
      ["Produce partition=0 error=NOT_LEADER_OR_FOLLOWER times=1"],
      ({ connect }) =>
        connect()
          .send(["a"], { also: ["b"] })
          .send(["a"], { also: ["b"] }),
      { fix: IDEMPOTENCE },
    ],
    [
      "blames a library that times out and makes the record again",
      ["Produce delay=2s after times=1"],
      ({ connect, pass }) => [connect().send(["a"]), pass(1000), connect().send(["a"]), pass(2000)],
      { fix: IDEMPOTENCE },
    ],
    [
      "blames the application if its library wouldn't",
      ["Produce delay=2s after times=1"],
      ({ connect, pass }) => [
        connect("rdkafka").send(numbered(20)),
        pass(1000),
        connect("rdkafka").send(["n0"]),
        pass(2000),
      ],
      { fix: RESEND },
    ],
    [
      "for a commit without a response says so",
      ["EndTxn disconnect after times=1"],
      ({ connect }) => connect().send(["a"], inTransaction(0)).end(true),
      {
        id: "unconfirmed-writes",
        details: [
          "The last try got no confirmation of the commit, so your application may think that the write failed.",
        ],
      },
    ],
    [
      "for stored records without a confirmation is a note",
      [LOST_RESPONSE],
      ({ connect }) => connect().send(["a", "b"]),
      {
        id: "unconfirmed-writes",
        severity: "note",
        summary: "Topic `orders` stored 2 records, but client `shop` got no confirmation",
        fix: "Let client `shop` retry with idempotence. If your application sends them again itself, you get duplicates.",
      },
    ],
    [
      "for records that are given up has the last error, and five exchanges",
      ["Produce error=NOT_ENOUGH_REPLICAS times=5", "Produce error=INVALID_RECORD"],
      ({ connect }) => numbered(6).reduce((shop) => shop.send(["a"]), connect()),
      {
        id: "dropped-writes",
        summary: "Client `shop` gave up 1 record for topic `orders`",
        details: [
          "The last try got the error INVALID_RECORD. The broker didn't store it, and the client didn't send it again.",
          injected("Produce error=NOT_ENOUGH_REPLICAS times=5"),
        ],
        fix: expect.stringMatching(/^A retry doesn't help with this error\. Remove its cause/),
        evidence: [1, 2, 3, 4, 5],
      },
    ],
    [
      "for an open transaction asks for a new one",
      [],
      ({ connect }) => connect().send(["a"], inTransaction(0)),
      {
        details: ["The transaction wasn't committed, and no later transaction had it."],
        fix: expect.stringMatching(/^After you abort a transaction/),
      },
    ],
    [
      "for a change of order has both offsets",
      [REFUSAL],
      ({ connect }) => connect().send(["a"]).send(["b", "c"]).send(["a"]),
      {
        id: "reordered-writes",
        details: [
          "The first try got the error NOT_ENOUGH_REPLICAS, and later records were stored first.",
          "The record is at offset 2 of orders-0, after a later record at offset 0.",
          injected(REFUSAL),
        ],
        fix: IDEMPOTENCE,
      },
    ],
    [
      "for a loss with acks=0 asks for other acks",
      ["Produce disconnect"],
      ({ connect }) => connect("rdkafka").send(["a"], { acks: 0 }),
      {
        id: "lost-writes",
        details: [
          "With acks=0, a producer counts a record as written when it's sent. The broker didn't get it.",
          injected("Produce disconnect"),
        ],
        fix: "Set acks=all in client `rdkafka`, so that it notices a failure.",
      },
    ],
  ])("%s", (_, rules, play, finding) => {
    expect(reportOf(rules, play).findings[0]).toMatchObject(finding);
  });

  test.each([
    ["shop", "After a send has failed, close the producer and create a new one.", []],
    [
      "kafkajs",
      expect.stringMatching(/^Await each send\(\) .* If the known problem is the cause: .* connect a new producer/),
      [expect.stringMatching(/^This matches a known problem/)],
    ],
  ])("for a sequence number that `%s` uses again has its fix", (clientId, fix, moreDetails) => {
    const finding = reportOf([LOST_RESPONSE], swallowed(clientId)).findings.find(({ id }) => id === "lost-writes");
    expect(finding).toMatchObject({
      details: [expect.stringMatching(/^The producer reused the sequence numbers of an earlier batch/), ...moreDetails],
      fix,
    });
  });

  test("is one for each client, and 20 at most", () => {
    const { findings, records } = reportOf(["Produce error=INVALID_RECORD"], ({ connect }) =>
      numbered(21).map((id) => connect(id).send([id])),
    );
    const clients = findings.filter(({ id }) => id === "dropped-writes").map(({ subjects }) => subjects[1]);
    expect([clients, records.givenUp]).toEqual([numbered(20), 21]);
  });

  test.each([
    ["injected", ["Produce error=NETWORK_EXCEPTION times=20"], 0, []],
    ["the broker's own", [], 13, ["note"]],
  ])("for an error that passes and is %s", (_, rules, errorCode, severities) => {
    const { findings } = reportOf(rules, ({ connect, broker, pass }) => {
      const shop = connect();
      for (let i = 0; i <= 20; i++, pass(1000)) {
        broker.errorCode = i < 20 ? errorCode : 0;
        shop.send(["a"], { sequence: 0 });
      }
    });
    expect(findings.filter(({ id }) => id === "persistent-error").map(({ severity }) => severity)).toEqual(severities);
  });
});

describe("if a broker gives out offsets again", () => {
  function truncated({ connect, broker }: Scene, length: number): void {
    connect().send(["a"]).send(["b", "c"]).close("broker");
    broker.logs[0]!.length = length;
    connect().send(["d"]);
  }

  test("the records that had them are lost", () => {
    expect(reportOf([], (own) => truncated(own, 1))).toMatchObject({
      verdict: "failed",
      reasons: ["2 records were lost."],
      records: { sent: 4, stored: 2, lost: 2 },
    });
  });

  test("the verdict is unknown if the topic may be new", () => {
    expect(reportOf([], (own) => truncated(own, 0))).toMatchObject({
      verdict: "unknown",
      reasons: ["A broker reused the offsets of confirmed records. Those records may be lost."],
      records: { lost: 0 },
    });
  });
});

describe("a report", () => {
  const starting = (...texts: string[]): unknown[] => texts.map((text) => expect.stringContaining(text));
  const limitsOf = (rules: string[], play: (scene: Scene) => unknown): string[] => {
    const own = scene(rules);
    play(own);
    return own.watch
      .judge({ rules: own.book.list(), removedRules: [], seed: 1, nodeIds: [1] })
      .limits.filter((limit) => limit !== WIRE_ALONE);
  };
  const TRUSTED = "Topic `orders`, which you trust";

  test.each<[string, string[], (scene: Scene) => unknown, string[]]>([
    ["healthy traffic", [], ({ connect }) => connect().send(["a"]), []],
    [
      "a rule that another client has used up",
      ["Produce delay=1 times=1"],
      ({ connect }) => [connect("test").send(["a"]), connect().send(["b"])],
      [TRUSTED, "What client `shop` would do after a fault"],
    ],
    ["a fault", ["Produce delay=1"], ({ connect }) => connect().send(["a"]), [TRUSTED]],
    [
      "a fault without records",
      ["TxnOffsetCommit delay=1"],
      ({ connect }) => connect().commitOffsets(),
      ["Group `billing`, which you trust"],
    ],
    [
      "a client that leaves with an open write",
      [],
      ({ connect, pass }) => {
        const shop = connect();
        shop.write(["a"]);
        shop.close("client");
        pass();
      },
      [],
    ],
    ["a client that leaves afterwards", [], ({ connect }) => connect().send(["a"]).close("client"), []],
    [
      "acks=0",
      [],
      ({ connect }) => connect().send(["a"], { acks: 0 }).send(["b"]),
      ["Whether a broker stored the records sent with acks=0"],
    ],
    [
      "equal records",
      ["Produce delay=1"],
      ({ connect }) => connect().send(["a", "a"]),
      ["again itself: 2 records with equal keys", TRUSTED],
    ],
    [
      `${BATCH_COUNT} batches before a fault`,
      [`Produce delay=1 skip=${BATCH_COUNT}`],
      ({ connect }) => numbered(BATCH_COUNT + 1).reduce((shop, value) => shop.send([value]), connect()),
      [TRUSTED],
    ],
    [
      "more than 4 MiB before a fault",
      ["Produce delay=1 skip=2"],
      ({ connect }) =>
        connect()
          .send(["a".repeat(2 << 20)])
          .send(["b".repeat(2 << 20)])
          .send(["c"]),
      [TRUSTED],
    ],
    [
      "harm and a doubt",
      ["Produce error=INVALID_RECORD times=1", "Produce delay=9s"],
      ({ connect }) => connect().send(["a"]).send(["b", "c"]),
      ["No broker has said whether it stored 2 records", TRUSTED],
    ],
  ])("has its limits after %s", (_, rules, play, limits) => {
    expect(limitsOf(rules, play)).toEqual(starting(...limits));
  });

  test("has its rules with their hits, its seed, its flows and a summary", () => {
    const report = reportOf(["Produce delay=1"], ({ connect }) => connect().send(["a"]).send(["b"]));
    expect(report).toMatchObject({
      faults: [{ id: 1, rule: "Produce delay=1", hits: 2 }],
      seed: 1,
      basis: "wire",
      notChecked: expect.arrayContaining([WIRE_ALONE]),
      flows: [{ topic: "orders", written: 2 }],
      summary: { exchanges: 2 },
    });
  });

  test.each([
    ["broker=3 down", [1, 2], "the cluster only has the node IDs 1 and 2."],
    ["Fetch broker=1 broker=3 error=1", [1, 2], "no request matched it."],
    ["Fetch broker=3 error=1", [], "no request matched it."],
  ])("says why `%s` never hit in the cluster %j", (rule, nodeIds, cause) => {
    const { connect, watch, book } = scene([rule]);
    connect().send(["a"]);
    expect(watch.report({ rules: book.list(), removedRules: [], seed: 1, nodeIds }).reasons).toEqual([
      `The rule \`${rule}\` never hit: ${cause}`,
    ]);
  });

  test("says that a rule can't hit without a client", () => {
    expect(reportOf(["Produce disconnect"], () => {}).reasons).toEqual([
      "The rule `Produce disconnect` never hit: no client used the tap.",
    ]);
  });

  test.each<[string, (batch: Buffer) => Buffer]>([
    ["an old format", (batch) => batch.fill(1, 16, 17)],
    ["a damaged record", (batch) => batch.fill(0xff, 61)],
  ])("is unknown for records with %s, even if there is harm", (_, change) => {
    const report = reportOf(["Produce error=INVALID_RECORD"], ({ connect }) =>
      connect().send(["a"]).send(["b"], { change }),
    );
    expect(report).toMatchObject({
      verdict: "unknown",
      reasons: starting("Some records can't be read", "1 record was given up", "The last refused"),
    });
  });
});

test("a batch with fewer records than it says can't be read", () => {
  const change = (batch: Buffer) => batch.fill(2, 60, 61);
  const { reasons } = reportOf(["Produce error=INVALID_RECORD"], ({ connect }) => connect().send(["a"], { change }));
  expect(reasons[0]).toMatch(/^Some records can't be read/);
});

test("the log knows whether clients are there, and how many writes they have left behind", () => {
  const { connect, pass, watch } = scene();
  const stateOf = (): unknown[] => [watch.writes.hasClients, watch.writes.leftBehindCount];
  const [shop, till] = [connect(), connect("till")];
  for (const [connection, value] of [
    [shop, "a"],
    [shop, "b"],
    [till, "c"],
  ] as const)
    connection.write([value]);
  shop.close("client");
  expect(stateOf()).toEqual([true, 2]);
  till.close("client");
  expect(stateOf()).toEqual([false, 3]);
  pass(1);
  expect(stateOf()).toEqual([false, 0]);
});

describe("a finding of the diagnosis", () => {
  /** Judges with a made-up finding. The tap has changed exchange 1, but not exchange 2. */
  function judgeWith(id: string, severity: string, evidence: number[]): Judgement {
    const { connect, watch, book } = scene(["Produce delay=1 times=1"]);
    connect().send(["a"]).send(["b"]);
    const findings = [{ id, severity, evidence, summary: "It happened" }];
    const diagnosis = { findings, notChecked: [], flows: [] } as unknown as DiagnosisReport;
    return judge(
      watch.run,
      diagnosis,
      { rules: book.list(), removedRules: [], seed: 1, nodeIds: [] },
      { elapsedMs: 0 },
    );
  }

  test.each([
    ["skipped-records", "problem", [1, 2], ["It happened."]],
    ["offset-reset", "problem", [1], ["It happened."]],
    ["offset-reset", "problem", [2], []],
    ["offset-reset", "note", [1], []],
    ["slow-broker", "problem", [1], []],
  ])("only fails the verdict if a fault made a consumer skip: %s, a %s in %j", (id, severity, evidence, reasons) => {
    expect(judgeWith(id, severity, evidence).reasons).toEqual(reasons);
  });

  test("that blames a follower for the tap's delay is only a note", () => {
    const severityOf = (evidence: number[]) => judgeWith("slow-replica", "problem", evidence).findings[0]!.severity;
    expect([severityOf([1, 2]), severityOf([2])]).toEqual(["note", "problem"]);
  });

  test.each([
    ["persistent-error", "note", [1], 0],
    ["persistent-error", "note", [1, 2], 1],
    ["persistent-error", "problem", [1], 1],
    ["slow-broker", "note", [1], 1],
  ])("is only left out if it is a passing error that the tap made: %s, a %s in %j", (id, severity, evidence, count) => {
    expect(judgeWith(id, severity, evidence).findings).toHaveLength(count);
  });
});

test("the verdict is unknown if the ledger or the table of records is full", () => {
  const { connect, report, watch } = scene();
  connect().send(["a"]);
  watch.ledger.clients.all.isFull = true;
  watch.run.history.table.isFull = true;
  expect(report()).toMatchObject({
    verdict: "unknown",
    reasons: [
      "There were too many clients to follow them all. Run a smaller test.",
      expect.stringContaining("drop events"),
    ],
  });
});

test("an abort after a commit that failed gives the records up", () => {
  const { records } = reportOf(["EndTxn error=INVALID_TXN_STATE times=1"], ({ connect }) =>
    connect().send(["a"], inTransaction(0)).end(true).end(false),
  );
  expect(records).toMatchObject({ stored: 0, givenUp: 1 });
});

test("a commit isn't confirmed if the tap has replaced its response", () => {
  const { records } = reportOf(["EndTxn error=REQUEST_TIMED_OUT after"], ({ connect }) =>
    connect().send(["a"], inTransaction(0)).end(true),
  );
  expect(records).toMatchObject({ stored: 1, unconfirmed: 1 });
});

test("a rule for one partition keeps only that batch from the broker", () => {
  const { records } = reportOf(["Produce partition=0 error=INVALID_RECORD"], ({ connect }) =>
    connect().send(["a"], { also: ["b", "c"] }),
  );
  expect(records).toMatchObject({ sent: 3, stored: 2, givenUp: 1 });
});

test("a write that still waits counts as sent", () => {
  expect(reportOf([], ({ connect }) => connect().write(["a"]))).toMatchObject({
    verdict: "unknown",
    records: { sent: 1, stored: 0 },
  });
});

test("another client's record doesn't overtake one that failed", () => {
  const { records } = reportOf([REFUSAL], ({ connect }) => {
    const shop = connect().send(["a"]);
    connect("till").send(["b"]);
    shop.send(["a"]);
  });
  expect(records).toMatchObject({ stored: 2, reordered: 0 });
});

test("a duplicate leaves no doubt if a third try has no result", () => {
  const { records, notChecked } = reportOf(["Produce disconnect after times=2", "Produce delay=9s"], ({ connect }) =>
    numbered(3).map(() => connect().send(["a"])),
  );
  expect(records).toMatchObject({ sent: 1, writtenTwice: 1 });
  expect(notChecked).not.toContainEqual(expect.stringContaining("No broker has said"));
});

test("a committed record that the broker dropped is lost, even if its producer commits offsets", () => {
  const { records } = reportOf([LOST_RESPONSE], ({ connect }) => {
    connect().send(["a"], inTransaction(0));
    connect().send(["b"], inTransaction(0)).commitOffsets().end(true);
  });
  expect(records).toMatchObject({ sent: 2, stored: 1, lost: 1 });
});

test("a commit that waits for its response may have stored the records", () => {
  const { connect, report, broker } = scene();
  const shop = connect().send(["a"], inTransaction(0));
  broker.respond = () => undefined;
  shop.end(true);
  expect(report()).toMatchObject({ verdict: "unknown", records: { stored: 0, givenUp: 0 } });
});

test("a batch is lost if the tap confirms it in the broker's place", () => {
  const { findings } = reportOf(["Produce error=DUPLICATE_SEQUENCE_NUMBER"], ({ connect }) =>
    connect().send(["a"], { sequence: 0 }),
  );
  expect(findings[0]).toMatchObject({ id: "lost-writes", fix: expect.stringMatching(/^Don't inject this error/) });
  expect(findings[0]!.details[0]).toBe(
    "The client got a response that it takes for a success, but the broker didn't store it.",
  );
});

test("a retry in another partition has no order in the first one", () => {
  const { records } = reportOf([REFUSAL], ({ connect }) =>
    connect().send(["a"]).send(["b"]).send(["c", "a"], { partition: 1 }),
  );
  expect(records).toMatchObject({ sent: 3, stored: 3, reordered: 0 });
});

test("a doubt that is the reason for `unknown` isn't listed again", () => {
  const { reasons, notChecked } = reportOf([], ({ connect }) => connect().write(["a"]));
  expect([reasons.length, notChecked.includes(reasons[0]!)]).toEqual([1, false]);
});

test("with acks=0, a rule for one partition lets the other one through", () => {
  const { records } = reportOf(["Produce partition=0 error=INVALID_RECORD"], ({ connect }) =>
    connect().send(["a"], { acks: 0, also: ["b", "c"] }),
  );
  expect(records).toMatchObject({ sent: 3, stored: 2, lost: 1 });
});
