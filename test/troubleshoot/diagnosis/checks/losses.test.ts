// A record only counts as lost if the traffic proves it. A batch's header doesn't tell which records it has.
import { readdirSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { clientLines } from "../../../../src/troubleshoot/advice/index.ts";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { kwire } from "../../../cli/run.ts";
import { copyOf } from "../../../cli/written-copy.ts";
import { beMember } from "../member.ts";
import { batch, type Peer, range, Script, verdictOf, type Write } from "../script.ts";

const DATA = "test/troubleshoot/diagnosis/checks/data";
const REFUSED = { errorCode: errorCodes.NOT_ENOUGH_REPLICAS };

async function describeFindings(input: string | Uint8Array): Promise<string> {
  const { findings } = await diagnose(input);
  return [verdictOf(findings), ...findings.flatMap(({ summary, details, fix }) => [summary, ...details, fix])].join(
    " ",
  );
}

test.each([
  ["restart", /^problem reordered-writes, note broker-outage(?!.*gave up \d)/],
  ["still-down", /^problem broker-unreachable Broker(?!.*gave up)/],
  // The application's log has 100.
  ["timeouts", /gave up 100 records/],
  [
    "same-sequence",
    /^problem lost-writes.* 2 confirmed records .* may be lost .*Await each send\(\)(?!.*asynchronously)/,
  ],
  // The producer's log and the tap both have 443.
  ["given-up", /gave up 443 records/],
  ["reused-gzip", /^problem lost-writes.* 2 confirmed records .* may be lost/],
  ["same-first-record", /^problem lost-writes.* 1 confirmed record .* may be lost/],
  ["restart-then-timeout", /^problem producer-fenced A transaction of client \S+ timed out/],
  ["overlapping-sends", /Set idempotent: true .* Await each send\(\) before the next one/],
  ["transaction", /^problem producer-fenced A transaction of client \S+ timed out/],
  ["deployment", /^note skipped-records Group/],
  ["new-cluster", /^problem producer-fenced A transaction(?!.*__consumer_offsets)/],
  ["unsent", /can't show records that a producer gave up in that time without ever sending them/],
])("the real capture %s gets %s", async (name, text) => {
  const file = readdirSync(DATA).find((own) => own.startsWith(`${name}.`));
  expect(await describeFindings(`${DATA}/${file}`)).toMatch(text);
});

test("the story of a record with a reused sequence number agrees with the diagnosis", async () => {
  const tell = async (key: string) => (await kwire(["capture", `${DATA}/same-sequence.pcap.gz`, "--key", key])).stdout;
  expect(await tell("k126")).toMatch(/Confirmed at offset 33, but it may be lost\..*retry of other records/s);
  expect(await tell("k1")).not.toContain("may");
});

describe("two batches fail, and a later one", () => {
  /** The first has the times 100 to 102, and the second 110 to 112. Each has three records. */
  async function summarize(clientId: string, later: Write[], both: Write = {}): Promise<string | undefined> {
    const script = new Script();
    const app = script.connect(clientId).leaders(0, [1]).produce(0, { content: 1, timestamp: 1 });
    app.produce(1, { content: 2, timestamp: 100, spanMs: 2, keys: [..."abc"], ...REFUSED, ...both });
    app.produce(1.01, { content: 3, timestamp: 110, spanMs: 2, keys: [..."def"], ...REFUSED, ...both });
    for (const [i, write] of later.entries()) app.produce(1.2 + i / 10, write);
    app.produce(5, { content: 9, timestamp: 5000 });
    const text = JSON.stringify((await script.report()).findings);
    return /(?:gave|may have given) up (?:at least )?\d+/.exec(text)?.[0];
  }
  const merged = { content: 2, timestamp: 100, spanMs: 12, keys: [..."abcdef"] };
  const compressed = { isCompressed: true };

  test.each<[string, string, Write[], string | undefined, Write?]>([
    ["has newer records", "rdkafka", [], "gave up 6"],
    ["has both", "rdkafka", [merged], undefined],
    ["has both, with compression", "rdkafka", [{ ...merged, ...compressed }], undefined, compressed],
    ["has both, and only it is compressed", "rdkafka", [{ ...merged, ...compressed }], undefined],
    ["has both, and fails too", "rdkafka", [{ ...merged, ...REFUSED }], "gave up 6"],
    ["has both, and gets no response", "rdkafka", [{ ...merged, latency: null }], undefined],
    ["only repeats the first", "rdkafka", [{ ...merged, spanMs: 2, keys: [..."abc"] }], "gave up 3"],
    ["begins inside the second", "rdkafka", [{ content: 4, timestamp: 110, keys: [..."efgh"] }], "gave up 4"],
    [
      "has half of each",
      "kgo",
      [
        { ...merged, keys: [..."cd"] },
        { ...merged, keys: [..."abef"] },
      ],
      undefined,
    ],
    [
      "has other records of the same times",
      "rdkafka",
      [{ content: 4, keys: [..."uvwxyz"], timestamp: 90, spanMs: 30 }],
      "gave up 6",
    ],
    ["has a part of the second", "rdkafka", [{ ...merged, keys: [..."abcd"] }], "gave up 2"],
    [
      "begins with a record that only joined a retry",
      "rdkafka",
      [
        { ...merged, spanMs: 5, keys: [..."abcx"], ...REFUSED },
        { ...merged, spanMs: 2, keys: [..."abc"] },
        { content: 5, timestamp: 105, spanMs: 7, keys: [..."xdef"] },
      ],
      undefined,
    ],
    ["has new times and more records", "sarama", [{ ...merged, timestamp: 200 }], undefined],
    ["has new times, in another partition", "sarama", [{ ...merged, timestamp: 200, partition: 1 }], undefined],
    [
      "has a record that is repeated on purpose",
      "sarama",
      [{ ...merged, timestamp: 200, keys: [..."aa"] }],
      "gave up at least 5",
    ],
    ["can't be opened", "rdkafka", [{ ...merged, spoil: (bytes) => bytes.fill(0xff, 61) }], "may have given up 6"],
  ])("%s: %s", async (_, clientId, later, expected, both) => {
    expect(await summarize(clientId, later, both)).toBe(expected);
  });
});

test.each([
  ["never refuses", [], 0, true],
  ["still refuses", [3], 0, false],
  ["only refuses much later", [25], 0, true],
  ["refused until 9 s ago", [3, 21], 22, false],
  ["refused until 11 s ago", [3, 19], 22, true],
])("a silent producer gave up its batch if the broker %s: %4$s", async (_, refusals, backAt, hasGivenUp) => {
  const script = new Script();
  script
    .connect("kgo")
    .leaders(0, [1])
    .produce(0)
    .produce(1, { sequence: 1, timestamp: 2, ...REFUSED });
  for (const at of refusals) script.refuse(at, 1);
  if (backAt) script.connect("other", { at: backAt }).leaders(backAt, [1]);
  expect(JSON.stringify(await script.until(30).report()).includes("gave up 1 record")).toBe(hasGivenUp);
});

test("a silent producer hasn't given up a batch that got no response", async () => {
  const script = new Script();
  const app = script.connect("kgo").leaders(0, [1]).produce(0);
  app.produce(1, { sequence: 1, timestamp: 2, latency: null }).close(2);
  expect(JSON.stringify(await script.until(30).report())).not.toMatch(/(?:gave|given) up/);
});

test("two equal batches on their way don't hide the one that failed before", async () => {
  const script = new Script();
  const app = script.connect("rdkafka").leaders(0, [1]).produce(0, { content: 1, timestamp: 1 });
  app.produce(1, { content: 2, timestamp: 100, ...REFUSED });
  for (const at of [2, 2.01]) app.produce(at, { content: 3, timestamp: 200, latency: 0.1 });
  app.produce(5, { content: 9, timestamp: 5000 });
  expect(JSON.stringify(await script.report())).toContain("gave up 1 record");
});

test.each([
  ["PRODUCER_FENCED", true],
  ["INVALID_TXN_STATE", false],
] as const)("without an overdue transaction, %s shows a fenced producer: %s", async (error, isFenced) => {
  const script = new Script();
  const app = script.connect("app");
  for (const at of range(5)) app.ask(4 * at, "EndTxn", { transactionalId: "t" }, { errorCode: errorCodes[error] });
  expect((await script.verdict()).includes("producer-fenced")).toBe(isFenced);
});

describe("a sequence number comes again", () => {
  async function isLost(first: Write, second: Write, more?: (app: Peer) => unknown): Promise<boolean> {
    const script = new Script();
    const old = script.connect("app").produce(1, { keys: ["a"], latency: null, ...first });
    old.close(1.5);
    const app = script.connect("app", { at: 2 }).produce(2, { keys: ["b"], timestamp: 9, offset: 0, ...second });
    more?.(app);
    return (await script.verdict()).includes("problem lost-writes");
  }

  test.each<[string, Write, Write, boolean]>([
    ["with another record", {}, {}, true],
    ["with another record, after a confirmation", { latency: 0 }, {}, true],
    ["with the same record and a new time", {}, { keys: ["a"] }, false],
    ["with more records, which a broker takes for no retry", {}, { keys: ["b", "c"] }, false],
    ["in another epoch", {}, { epoch: 1 }, false],
    ["from another producer", {}, { producerId: 8 }, false],
    ["after the first was rejected", { latency: 0, ...REFUSED }, {}, false],
    ["and is rejected", {}, REFUSED, false],
    ["and gets a new offset", { latency: 0 }, { offset: 1 }, false],
    ["with compression", { isCompressed: true }, { isCompressed: true }, true],
    ["with the same record, now compressed", {}, { keys: ["a"], isCompressed: true }, false],
    ["with the same first record", { keys: [..."ha"] }, { keys: [..."hb"] }, true],
    ["with the same records in another order", { keys: [..."ab"] }, { keys: [..."ba"] }, false],
  ])("%s", async (_, first, second, expected) => {
    expect(await isLost(first, second)).toBe(expected);
  });

  test.each([
    ["a", true],
    ["b", false],
  ])("and a consumer gets the record %s", async (key, expected) => {
    const fetch = (app: Peer) => app.fetch(3, { offset: 0, end: 1, records: batch({ keys: [key] }) });
    expect(await isLost({}, {}, fetch)).toBe(expected);
  });

  test("and the record is stored under the next one", async () => {
    expect(await isLost({}, {}, (app) => app.produce(3, { keys: ["b"], sequence: 1, offset: 1 }))).toBe(false);
  });

  test.each<Write>([{ latency: null }, {}])("after 40 MB for another partition: %j", async (first) => {
    const script = new Script();
    const app = script.connect("app").produce(1, { keys: ["a"], ...first });
    const other = script.connect("other");
    for (const i of range(800)) other.produce(2, { partition: 1, size: 50_000, producerId: 8, sequence: i });
    app.close(3);
    script.connect("app", { at: 4 }).produce(4, { keys: ["b"], offset: 0 });
    expect(await script.verdict()).toContain("problem lost-writes");
  });

  test("in another cluster", async () => {
    const script = new Script();
    for (const broker of [1, 2]) script.connect("app", { broker }).produce(broker, { keys: [`${broker}`], offset: 0 });
    expect(await script.verdict()).not.toContain("problem");
  });

  test("with the records of one request in other partitions", async () => {
    const script = new Script();
    const toRequest = (keys: string[]) => ({
      acks: -1,
      topicData: [
        { name: "orders", partitionData: keys.map((key, index) => ({ index, records: batch({ keys: [key] }) })) },
      ],
    });
    const response = { responses: [{ name: "orders", partitionResponses: [{ index: 0 }, { index: 1 }] }] };
    script
      .connect("app")
      .ask(1, "Produce", toRequest(["a", "b"]), null)
      .close(1.5);
    script.connect("app", { at: 2 }).ask(2, "Produce", toRequest(["b", "a"]), response);
    expect(await script.verdict()).not.toContain("lost-writes");
  });

  test("in a copy whose values are overwritten", async () => {
    const copy = await copyOf(gunzipSync(readFileSync(`${DATA}/same-sequence.pcap.gz`)));
    expect(await describeFindings(copy)).toMatch(/^problem lost-writes.* 2 confirmed records/);
  });
});

test.each([
  ["kafkajs", ["Await each send() before the next one: kafkajs can't retry overlapping sends safely."]],
  ["platformatic", []],
] as const)("the setting for idempotence in %s has its condition", (library, remarks) => {
  expect(clientLines({ library }, "enable.idempotence", {})[0]!.remarks).toEqual(remarks);
});

test.each([
  ["each record's own offset", 0, true],
  ["the next offset, one record late", 1, false],
])("a member that commits %s, and only pauses at its restarts", async (_, firstCommit, isTooLow) => {
  const script = new Script();
  for (const run of range(3)) {
    const app = beMember(script.connect("app", { at: 10 * run }), { from: 10 * run, until: 10 * run + 5 });
    for (const i of range(6)) {
      const offset = 5 * run + i;
      app.read(10 * run + i, offset, 1);
      if (i >= firstCommit * 2) app.commit(10 * run + i + 0.1, offset);
    }
  }
  expect((await script.verdict()).includes("wrong-commits")).toBe(isTooLow);
});

test.each([true, false])(
  "a commit is one too low if the member idles before it restarts, in a session: %s",
  async (hasSession) => {
    const script = new Script();
    for (const run of range(3)) {
      const start = 10 * run;
      const app = beMember(script.connect("app", { at: start }), { from: start, until: start + (run < 2 ? 8 : 1) });
      app.read(start + 1, 4 * run, 5).commit(start + 1.1, 4 * run + 4);
      for (const i of range(run < 2 ? 5 : 0))
        if (hasSession) app.ask(start + 2 + i, "Fetch", { sessionId: 1, sessionEpoch: i + 1 }, { sessionId: 1 });
        else app.fetch(start + 2 + i, { offset: 4 * run + 5, end: 4 * run + 5 });
    }
    expect(await script.verdict()).toContain("problem wrong-commits");
  },
);
