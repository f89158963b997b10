// A finding only points to a known problem if the client names its library, and its requests have the conditions.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { diagnose } from "../../../src/public/traffic.ts";
import { getProblemAdvice } from "../../../src/troubleshoot/known-problems/index.ts";
import { Script } from "../diagnosis/script.ts";
import { inTransaction, scene } from "../verdict/scene.ts";

type Finding = ReturnType<Scene["report"]>["findings"][number];
type Scene = ReturnType<typeof scene>;

const JAVA = "connector-producer-orders";
const LOST_RESPONSE = "Produce disconnect after times=1";

function listMatches({ report }: Scene): string[] {
  return report().findings.flatMap(({ knownProblem }) => knownProblem ?? []);
}

/** Sends a batch that the broker refuses. */
function sendRefused(run: Scene, send: () => void, error = "MESSAGE_TOO_LARGE"): void {
  run.book.add(`Produce error=${error} times=1`);
  send();
}

describe("a record with the sequence number of a stored batch", () => {
  function play(clientId: string, { error = "MESSAGE_TOO_LARGE", partition = 0, aborts = true } = {}): Scene {
    const run = scene([LOST_RESPONSE]);
    run.connect(clientId).send(["a"], inTransaction(0));
    const producer = run.connect(clientId);
    if (error) sendRefused(run, () => producer.send(["a"], { ...inTransaction(0), partition }), error);
    if (aborts) producer.end(false);
    producer.send(["b"], inTransaction(0)).end(true);
    return run;
  }

  test.each([
    [JAVA, "java-retry-rejected"],
    ["kgo", "franz-go-retry-rejected"],
    ["kafkajs", "kafkajs-retry-rejected"],
    ["rdkafka", "librdkafka-abort-during-retry"],
  ] as const)("of %s matches %s, and changes no verdict", (clientId, id) => {
    const report = play(clientId).report();
    const { library, title, remedy } = getProblemAdvice(id);
    expect(report.findings.find(({ knownProblem }) => knownProblem)).toMatchObject({
      id: "lost-writes",
      knownProblem: id,
      details: expect.arrayContaining([
        `This matches a known problem of its library: "${title}". See kwire show ${library}.`,
      ]),
      fix: expect.stringMatching(/close the producer and create a new one\. If the known problem is the cause: /),
    });
    expect(report.findings.find(({ knownProblem }) => knownProblem)!.fix).toContain(remedy);
    expect([report.verdict, report.records]).toEqual(["failed", play("shop").report().records]);
  });

  test.each([
    ["shop", {}],
    ["sarama", {}],
    [JAVA, { error: "" }],
    [JAVA, { error: "NOT_ENOUGH_REPLICAS" }],
    [JAVA, { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }],
    ["kgo", { partition: 1 }],
    ["rdkafka", { aborts: false }],
  ])("of %s matches nothing with %j", (clientId, options) => {
    const run = play(clientId, options);
    expect([run.report().records.lost, listMatches(run)]).toEqual([1, []]);
  });
});

test.each([
  ["kafkajs", "NOT_ENOUGH_REPLICAS"],
  [JAVA, "MESSAGE_TOO_LARGE"],
  ["rdkafka", "MESSAGE_TOO_LARGE"],
])("a reused sequence number of %s doesn't match because of an earlier %s for another batch", (clientId, error) => {
  const run = scene();
  const producer = run.connect(clientId);
  sendRefused(run, () => producer.send(["old"], inTransaction(0)), error);
  producer.end(false).send(["old"], inTransaction(0, 1)).send(["a"], inTransaction(1, 1)).end(true);
  producer.send(["b"], inTransaction(1, 1)).end(true);
  expect([run.report().records.lost, listMatches(run)]).toEqual([1, []]);
});

test("without a match, kafkajs is told both to await its sends and to replace a failed producer", () => {
  const run = scene();
  run.connect("kafkajs").send(["a"], { sequence: 0 }).send(["b"], { sequence: 0 });
  expect(run.report().findings[0]!.fix).toMatch(/^Await each send\(\) .* close the producer and create a new one\.$/);
});

test("a send of kafkajs can also fail without an error response", () => {
  const run = scene([LOST_RESPONSE]);
  run.connect("kafkajs").send(["a"], { sequence: 0 });
  run.connect("kafkajs").send(["b"], { sequence: 0 });
  expect(listMatches(run)).toEqual(["kafkajs-retry-rejected"]);
});

describe("a retry in a new epoch", () => {
  function play(clientId: string, rejectedPartition: number | undefined, error?: string): Scene {
    const run = scene([LOST_RESPONSE]);
    const timestamp = run.clock.ms;
    run.connect(clientId).send(["a"], { sequence: 0, timestamp });
    const producer = run.connect(clientId);
    if (rejectedPartition !== undefined)
      sendRefused(run, () => producer.send(["large"], { sequence: 1, partition: rejectedPartition }), error);
    producer.send(["a"], { sequence: 0, epoch: 1, timestamp });
    return run;
  }

  test.each([
    [JAVA, 0, ["java-later-batch-rejected"]],
    [JAVA, 1, []],
    ["rdkafka", 1, ["librdkafka-other-partition-rejected"]],
    ["rdkafka", undefined, []],
    ["kgo", 0, []],
  ])("of %s, after a rejection in partition %s, matches %j", (clientId, partition, ids) => {
    const run = play(clientId, partition);
    expect([run.report().records.writtenTwice, listMatches(run)]).toEqual([1, ids]);
  });

  test.each([
    ["MESSAGE_TOO_LARGE", /^Use transactions.*message\.max\.bytes/],
    ["INVALID_RECORD", /^Use transactions[^:]*$/],
  ])("after %s gets the fix %s", (error, fix) => {
    const { findings } = play("rdkafka", 1, error).report();
    expect(findings.find(({ knownProblem }) => knownProblem)?.fix).toMatch(fix);
  });

  test("doesn't match because of a rejection before its first try", () => {
    const run = scene();
    sendRefused(run, () => run.connect("rdkafka").send(["large"], { sequence: 0, partition: 1 }));
    run.book.add(LOST_RESPONSE);
    const timestamp = run.clock.ms;
    run.connect("rdkafka").send(["a"], { sequence: 0, epoch: 1, timestamp });
    run.connect("rdkafka").send(["a"], { sequence: 0, epoch: 2, timestamp });
    expect([run.report().records.writtenTwice, listMatches(run)]).toEqual([1, []]);
  });
});

test.each([
  ["MESSAGE_TOO_LARGE", ["kafka-python-retry-split"]],
  ["NOT_ENOUGH_REPLICAS", []],
])("half of a stored batch that comes again after %s matches %j", (error, ids) => {
  const run = scene([LOST_RESPONSE]);
  const sending = { sequence: 0, timestamp: run.clock.ms };
  run.connect("kafka-python-producer-1").send(["a", "b"], sending);
  const producer = run.connect("kafka-python-producer-1");
  sendRefused(run, () => producer.send(["a", "b"], sending), error);
  producer.send(["b"], { ...sending, epoch: 1 });
  expect([run.report().records.writtenTwice, listMatches(run)]).toEqual([1, ids]);
});

describe("a refused batch that isn't sent again", () => {
  test.each([
    ["rdkafka", "NOT_ENOUGH_REPLICAS", 0, 0, ["librdkafka-first-batch-overtaken"]],
    ["shop", "NOT_ENOUGH_REPLICAS", 0, 0, []],
    ["rdkafka", "MESSAGE_TOO_LARGE", 0, 0, []],
    ["rdkafka", "NOT_ENOUGH_REPLICAS", 5, 0, []],
    ["rdkafka", "NOT_ENOUGH_REPLICAS", 0, 1, []],
  ])("of %s, with %s at sequence %i before epoch %i, matches %j", (clientId, error, sequence, epoch, ids) => {
    const run = scene();
    run.broker.errorCode = errorCodes[error as keyof typeof errorCodes];
    const producer = run.connect(clientId).send(["a"], { sequence });
    run.broker.errorCode = 0;
    producer.send(["b"], { sequence: sequence + 1, epoch });
    expect([run.report().records.givenUp, listMatches(run)]).toEqual([1, ids]);
  });

  test("in a capture matches too", async () => {
    const script = new Script();
    const producer = script.connect("rdkafka").produce(0, { errorCode: errorCodes.NOT_ENOUGH_REPLICAS });
    producer.produce(1, { sequence: 1, timestamp: 2 }).produce(5, { sequence: 2, timestamp: 5 });
    const { findings } = await diagnose(script.bytes());
    expect(findings).toContainEqual(
      expect.objectContaining({ id: "dropped-writes", knownProblem: "librdkafka-first-batch-overtaken" }),
    );
  });

  /** Partition 0 moves from broker 1 while the client writes both partitions. */
  async function moveLeader(clientId: string, newLeader: number, otherWriteAt: number): Promise<unknown[]> {
    const script = new Script();
    const speaks = { ApiVersions: 2, Metadata: 6, Produce: 7 };
    const first = script.connect(clientId).speaks(speaks).ask(0, "ApiVersions", {}, {}).leaders(0, [1, 2], [1, 2, 3]);
    first.produce(0.5, { content: 1 }).produce(5, { content: 2, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
    script
      .connect(clientId, { broker: 2 })
      .speaks(speaks)
      .produce(0.7, { content: 5, partition: 1 })
      .produce(otherWriteAt, { content: 3, partition: 1 })
      .produce(8.5, { content: 6, partition: 1 });
    first.leaders(5.1, [newLeader, 2], [1, 2, 3]);
    script.connect(clientId, { broker: newLeader }).speaks(speaks).produce(9, { content: 4 });
    const { findings } = await diagnose(script.bytes());
    return findings.filter(({ id }) => id === "dropped-writes").map(({ knownProblem }) => knownProblem);
  }

  test.each([
    ["kafkajs", 2, 5, "kafkajs-leaders-merge"],
    ["kafkajs", 3, 5, undefined],
    ["kafkajs", 2, 1, undefined],
    ["kafkajs", 2, 8, undefined],
    // Its versions are those of kafkajs, but that is a guess.
    ["shop", 2, 5, undefined],
  ])("of %s, after a move to broker %i and a write at second %i, matches %s", async (clientId, leader, at, id) => {
    expect(await moveLeader(clientId, leader, at)).toEqual([id]);
  });
});

describe("a record that is given up after a broken connection", () => {
  /** Partition 1 stores `stored`, and the write of `failed` breaks. After a pause, partition 0 gets `next`. */
  function play(clientId: string, failed: string, stored: string, next: string, pauseMs = 300): Finding {
    const run = scene(["Produce skip=1 times=1 disconnect"]);
    run.connect(clientId).send([stored], { partition: 1 });
    run.connect(clientId).send([failed]);
    run.pass(pauseMs);
    run.connect(clientId).send([next]);
    return run.report().findings.find(({ id }) => id === "dropped-writes")!;
  }

  test("matches if kafkajs repeats another record without a key, and isn't told to retry", () => {
    const { knownProblem, details, fix } = play("kafkajs", "a", "b", "b");
    expect(knownProblem).toBe("kafkajs-keyless-retry");
    expect(details).toContain("The client sent other records again after a failure.");
    expect(fix).toMatch(/^Flush client `kafkajs` .* handle the error .* If the known problem is the cause: Give each/);
  });

  test.each([
    ["shop", "a", "b", "b", 300],
    ["kafkajs", "key:a", "b", "b", 300],
    ["kafkajs", "a", "key:b", "key:b", 300],
    ["kafkajs", "a", "b", "c", 300],
    ["kafkajs", "a", "b", "b", 50_000],
  ])(
    "matches nothing for %s, if %s fails, %s is stored, and %s follows after %i ms",
    (clientId, failed, stored, next, pauseMs) => {
      expect(play(clientId, failed, stored, next, pauseMs).knownProblem).toBeUndefined();
    },
  );

  test.each(["kafkajs", "shop"])("an equal record of %s in the same partition is no retry", (clientId) => {
    const run = scene(["Produce skip=1 times=1 disconnect"]);
    for (const value of ["ping", "order", "ping"]) run.connect(clientId).send([value]);
    const { knownProblem, fix } = run.report().findings.find(({ id }) => id === "dropped-writes")!;
    expect([knownProblem, fix]).toEqual([undefined, expect.stringMatching(/^Let client .* retry/)]);
  });

  test("isn't told to retry if another record had a retry", () => {
    const run = scene(["Produce error=NOT_ENOUGH_REPLICAS times=2"]);
    const timestamp = run.clock.ms;
    run.connect().send(["a"]).send(["b"], { timestamp }).send(["b"], { timestamp });
    expect(run.report().findings.find(({ id }) => id === "dropped-writes")!.fix).toMatch(/^Flush client `shop`/);
  });

  test("another client's repeat is no retry", () => {
    const run = scene(["Produce skip=2 times=1 disconnect"]);
    run.connect("kafkajs").send(["b"], { partition: 1 });
    const other = run.connect("shop").send(["c"]);
    run.connect("kafkajs").send(["a"]);
    other.send(["c"]);
    expect(listMatches(run)).toEqual([]);
  });

  test("is only told to retry if the traffic has no retry", () => {
    expect(play("kafkajs", "a", "b", "c").fix).toMatch(/^Let client `kafkajs` retry/);
  });
});

test.each([
  ["NOT_ENOUGH_REPLICAS", 1, /^Let client `shop` retry/],
  ["NOT_ENOUGH_REPLICAS", 2, /^Give the retries of client `shop` more time/],
  ["MESSAGE_TOO_LARGE", 1, /^A retry doesn't help/],
])("a record that gets %s in %i tries has the fix %s", (error, times, fix) => {
  const run = scene([`Produce error=${error} times=${times}`]);
  const producer = run.connect();
  const timestamp = run.clock.ms;
  for (let i = 0; i < times; i++) producer.send(["a"], { timestamp });
  expect(run.report().findings.find(({ id }) => id === "dropped-writes")!.fix).toMatch(fix);
});

test("a record that was retried, and stored without a confirmation, isn't told to retry", () => {
  const run = scene(["Produce error=NOT_ENOUGH_REPLICAS times=1", LOST_RESPONSE]);
  const timestamp = run.clock.ms;
  run.connect().send(["a"], { timestamp }).send(["a"], { timestamp });
  expect(run.report().findings.find(({ id }) => id === "unconfirmed-writes")!.fix).toMatch(
    /^Give client `shop` more time/,
  );
});

test("a match in a capture keeps the ordinary fix, because the cause may be another", async () => {
  const { findings } = await diagnose(readFileSync(new URL("data/no-retry.pcapng.gz", import.meta.url)));
  expect(findings[0]).toMatchObject({
    knownProblem: "kafkajs-leaders-merge",
    fix: expect.stringMatching(
      /^Let client `kafkajs` retry.* handle the error .* If the known problem is the cause: Give all/,
    ),
  });
});

describe("a loss that the traffic can't show", () => {
  const listLines = (notChecked: readonly string[]): string[] =>
    notChecked.filter((line) => line.includes("known problem"));
  const readLines = async (name: string): Promise<string[]> =>
    listLines((await diagnose(readFileSync(new URL(`data/${name}.pcapng.gz`, import.meta.url)))).notChecked);

  test("gets one line for the recorded programs, and none with the remedy", async () => {
    expect(await readLines("librdkafka-close-skips")).toEqual([
      expect.stringMatching(
        /^Whether client `rdkafka` skipped records .* topic `close-skips-.* the end of a transaction.*kwire show librdkafka\.$/,
      ),
    ]);
    expect(await readLines("platformatic-close-skips")).toEqual([expect.stringContaining("kwire show platformatic")]);
    expect(await readLines("librdkafka-close-skips-remedy")).toEqual([]);
  });

  /** Two records and a marker have the offsets 0 to 2. */
  function close(clientId: string, { isTransactional = true, commit = 3, pauseMs = 0, leaves = true } = {}): Scene {
    const run = scene();
    const producer = run.connect("writer");
    if (isTransactional) producer.send(["a", "b"], inTransaction(0)).end(true);
    else producer.send(["a", "b", "c"]);
    const consumer = run.connect(clientId).join().commit(commit);
    run.pass(pauseMs);
    if (leaves) consumer.leave();
    return run;
  }

  test("leaves the tap's verdict as it is, and belongs to its own test", () => {
    const run = close("rdkafka");
    expect([run.report().verdict, listLines(run.report().notChecked).length]).toEqual(["untested", 1]);
    run.startTest({});
    expect(listLines(run.report().notChecked)).toEqual([]);
  });

  test.each([
    ["shop", {}],
    ["kgo", {}],
    ["rdkafka", { isTransactional: false }],
    ["rdkafka", { commit: 1 }],
    ["rdkafka", { commit: 2 }],
    ["rdkafka", { pauseMs: 3000 }],
    ["rdkafka", { leaves: false }],
  ])("gets no line for %s with %j", (clientId, options) => {
    expect(listLines(close(clientId, options).report().notChecked)).toEqual([]);
  });

  test("gets a line if a record without a transaction follows the marker", () => {
    const run = close("writer", { commit: 0, leaves: false });
    run.connect("writer").send(["c"]);
    run.connect("rdkafka").fetch(0).commit(3).leave();
    expect(listLines(run.report().notChecked)).toHaveLength(1);
  });

  test.each([
    [30, 1],
    [90, 0],
  ])(
    "of a library that commits what it fetches, %i seconds before it closes, gets %i lines",
    async (seconds, count) => {
      const script = new Script();
      const software = { clientSoftwareName: "platformatic-kafka", clientSoftwareVersion: "2.15.0" };
      const consumer = script.connect("shop").speaks({ ApiVersions: 3 }).ask(0, "ApiVersions", software, {});
      consumer
        .join(0, "m", 1)
        .read(1, 0, 10)
        .commit(1, 10)
        .leave(1 + seconds, "m");
      expect(listLines((await diagnose(script.bytes())).notChecked)).toHaveLength(count);
    },
  );

  test("gets a line if the client closes its connection without leaving a group", () => {
    const run = close("writer", { commit: 0, leaves: false });
    run.connect("rdkafka").fetch(0).commit(3).close("client");
    expect(listLines(run.report().notChecked)).toHaveLength(1);
  });

  test("gets no line if the client only closes another connection", () => {
    const run = close("rdkafka", { leaves: false });
    run.connect("rdkafka").metadata().close("client");
    expect(listLines(run.report().notChecked)).toEqual([]);
  });

  test("gets no line if an earlier commit had all the records", () => {
    const run = close("rdkafka", { commit: 2, pauseMs: 3000, leaves: false });
    run.connect("rdkafka").commit(3).leave();
    expect(listLines(run.report().notChecked)).toEqual([]);
  });
});
