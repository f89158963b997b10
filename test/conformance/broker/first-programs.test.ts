// What the first programs on a broker need, on the scripted cluster.
// `test/e2e/kafka/first-programs.test.ts` has the same on Kafka.
import { expect, test } from "vitest";
import { listHints } from "../../../src/cli/commands/conformance/broker/cause-text.ts";
import { describeDeclining } from "../../../src/cli/commands/conformance/broker/declining.ts";
import { describeSettings } from "../../../src/cli/commands/conformance/broker/finish-line.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { ValueSightings } from "../../../src/conformance/broker/relations/sightings.ts";
import { edit, editPartitions, hide, offerUpTo, respond } from "./applications/faults.ts";
import { editBatches } from "./editing-proxy.ts";
import { type RoughFault, testRoughBroker } from "./rough-broker.ts";

async function run(ids: string, faults: RoughFault[] = [], traits = {}) {
  const result = await testRoughBroker(ids, faults, { hasAdminApis: true, ...traits });
  const toFix = result.causes.filter((cause) => cause.class === "must-fix");
  return {
    ...result,
    toFix: toFix.map(({ title }) => title),
    advice: toFix.map((cause) => describeDeclining(cause, result.checks, { subject: "broker", testWords: [] })),
    sentences: describeSettings(result as never, result.causes),
  };
}

function reportSettings(settings: Record<string, string>, errorCode = 0): RoughFault {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  return respond("DescribeConfigs", ({ resources }) => ({ results: [{ ...resources[0], errorCode, configs }] }));
}

test("a broker that creates no topic for Metadata gets one entry, which can be declined", async () => {
  expect((await run("auto-creation")).passed).toHaveLength(3);
  expect(await run("auto-creation", [], { createsTopics: false })).toMatchObject({
    toFix: ["Metadata shows that a missing topic doesn't get created."],
    failed: ["auto-creation/before-v4", "auto-creation/create"],
    advice: ["To do without it, add --skip 'behaviour/auto-creation'"],
    sentences: [],
  });
});

const denyTopics = edit("Metadata", ({ topics }) => Object.assign(topics[0] ?? {}, { errorCode: 29 }));

test.each([
  ["the broker has `auto.create.topics.enable=false`", reportSettings({ "auto.create.topics.enable": "false" })],
  ["you may not read `auto.create.topics.enable` (CLUSTER_AUTHORIZATION_FAILED)", reportSettings({}, 31)],
  ["you may not create topics (TOPIC_AUTHORIZATION_FAILED)", denyTopics],
])("auto-creation doesn't apply if %s", async (reason, fault) => {
  const { checks, sentences } = await run("auto-creation", [fault], { createsTopics: false });
  expect(checks.map(({ result }) => result)).toEqual(["absent", "absent", "absent"]);
  expect(sentences).toEqual([`kwire didn't check that Metadata creates a missing topic, because ${reason}.`]);
});

test("each missing API of a tool gets an entry, which can be declined", async () => {
  expect(
    await run("common-apis/*Partitions common-apis/DeleteGroups", [
      offerUpTo("DeleteGroups", 2),
      hide("CreatePartitions"),
    ]),
  ).toMatchObject({
    toFix: ["ApiVersions doesn't list CreatePartitions."],
    advice: ["To do without it, add --skip 'behaviour/common-apis/CreatePartitions'"],
  });
});

test("no advice replaces an entry with that of a missing API", async () => {
  const close: RoughFault = { intercept: ({ api }) => api.name === "DeleteRecords" && "closed" };
  const { causes, checks, advice } = await run("common-apis/DeleteRecords bytes/DeleteRecords", [
    offerUpTo("DeleteRecords", 2),
    close,
  ]);
  expect(advice).toEqual(["Kafka handles this request. To do without it, add --skip 'bytes/DeleteRecords'"]);
  const wrongValue = { ...causes[0]!, brokenRule: { ...causes[0]!.brokenRule!, isUnserved: false } };
  expect(describeDeclining(wrongValue, checks, { subject: "broker", testWords: [] })).toBe(
    "To do without it, stop advertising DeleteRecords, and add --skip 'behaviour/common-apis/DeleteRecords'",
  );
});

test.each(["auto-creation", "usual-topic-name"])(
  "%s waits for a leader that doesn't know the topic yet",
  async (id) => {
    let writeCount = 0;
    const partitionResponses = [{ index: 0, errorCode: 3, baseOffset: -1n }];
    const lag = respond(
      "Produce",
      ({ topicData }) => ++writeCount < 3 && { responses: [{ name: topicData[0].name, partitionResponses }] },
    );
    expect(await run(id, [lag])).toMatchObject({ failed: [], skipped: [] });
  },
);

test("writes with acks=0 wait until the leader is ready", async () => {
  let lookupCount = 0;
  let earlyWriteCount = 0;
  const lag = editPartitions(
    "ListOffsets",
    (partition) => ++lookupCount < 3 && Object.assign(partition, { errorCode: 6 }),
  );
  const countEarlyWrites = respond("Produce", () => {
    if (lookupCount < 3) earlyWriteCount++;
    return false;
  });
  await run("many-acks-0", [lag, countEarlyWrites]);
  expect([earlyWriteCount, lookupCount >= 3]).toEqual([0, true]);
});

test("a group ID that only Heartbeat refuses gets an entry", async () => {
  const refuse = edit("Heartbeat", (body) => Object.assign(body, { errorCode: 24 }));
  expect((await run("odd-group-id", [refuse])).toFix).toEqual(["Heartbeat returns INVALID_GROUP_ID."]);
});

test("a wrong lookup names its compression types", async () => {
  let lookupCount = 0;
  const roundThird = editPartitions("ListOffsets", (partition) => {
    if (++lookupCount === 3) partition.offset = 0n;
  });
  const { causes } = await run("lookup-*", [roundThird]);
  expect(causes.map(listHints)).toEqual([
    ["That happens with snappy, but not with uncompressed batches, gzip, lz4 or zstd."],
  ]);
});

test("the generation of a refused join is no reason for a failure", async () => {
  const refuseRestart = (generationId?: number): RoughFault => {
    let staticJoinCount = 0;
    return edit("JoinGroup", (body, { groupInstanceId, memberId }) => {
      if (groupInstanceId && !memberId && ++staticJoinCount > 1)
        Object.assign(body, { errorCode: 79, generationId: generationId ?? body.generationId });
    });
  };
  const findResult = async (fault: RoughFault) => (await run("static-restart", [fault])).checks.at(-1)!.result;
  expect([await findResult(refuseRestart(0)), await findResult(refuseRestart())]).toEqual(["skipped", "pass"]);
});

const recompress = (compression: string): RoughFault =>
  editPartitions("Fetch", (partition) =>
    editBatches(partition, (batch: Body) => Object.assign(batch, { compression })),
  );

test.each([
  ["gzip", []],
  ["lz4", ["Fetch returns the wrong `compression`."]],
  ["producer", ["Fetch returns the wrong `compression`."]],
])("with compression.type=%s, a batch in gzip leaves %j to fix", async (setting, toFix) => {
  const faults = [reportSettings({ "compression.type": setting }), recompress("gzip")];
  expect(await run("records/fetch-all", faults)).toMatchObject({
    failed: ["records/fetch-all"],
    toFix,
    sentences:
      toFix.length > 0
        ? []
        : [expect.stringContaining("`compression.type=gzip` keeps kwire from judging 1 check."), expect.any(String)],
  });
});

test.each([
  ["zstd", 76, []],
  ["zstd", 1, ["Fetch returns null for `records`."]],
  ["gzip", 76, ["Fetch returns null for `records`."]],
])(
  "with compression.type=%s, null records with error %i in Fetch v4 leave %j to fix",
  async (setting, errorCode, toFix) => {
    const refuse = editPartitions("Fetch", (partition) => Object.assign(partition, { errorCode, records: null }));
    const faults = [reportSettings({ "compression.type": setting }), refuse];
    expect(await run("bytes/Fetch/v4", faults)).toMatchObject({ failed: ["bytes/Fetch/v4"], toFix });
  },
);

/** Gives every batch the same append time. One API may get it wrong. */
function appendAt(time: number, wrongApi = ""): RoughFault[] {
  const timeIn = (api: string): bigint => BigInt(time + Number(api === wrongApi));
  return [
    reportSettings({ "log.message.timestamp.type": "LogAppendTime" }),
    edit("Produce", ({ responses }) => {
      responses[0].partitionResponses[0].logAppendTimeMs = timeIn("Produce");
    }),
    editPartitions("Fetch", (partition) =>
      editBatches(partition, (batch: Body) =>
        Object.assign(batch, { timestampType: "LogAppendTime", maxTimestamp: timeIn("Fetch") }),
      ),
    ),
    editPartitions("ListOffsets", (partition, { timestamp }) => {
      if (timestamp >= 0n)
        Object.assign(partition, { offset: wrongApi === "ListOffsets" ? 4n : 0n, timestamp: BigInt(time) });
    }),
  ];
}

test.each([
  ["", []],
  ["Fetch", ["Fetch returns the wrong `timestamp`."]],
  ["ListOffsets", ["ListOffsets returns the wrong `offset`."]],
])("with LogAppendTime, a wrong value in %j keeps its own entry", async (wrongApi, titles) => {
  const result = await run("records/fetch-all records/offset-at-time", appendAt(Date.now(), wrongApi));
  expect(result.failed).toEqual(["records/fetch-all", "records/offset-at-time"]);
  expect(result.titles.filter((title) => !title.includes("responds as Kafka does")).slice(0, 1)).toEqual(titles);
});

test("with LogAppendTime, a topic that has a deleted one's name gets its own times", async () => {
  let time = Date.now();
  const faults = [
    reportSettings({ "log.message.timestamp.type": "LogAppendTime" }),
    edit("Produce", ({ responses }) => {
      responses[0].partitionResponses[0].logAppendTimeMs = BigInt(++time);
    }),
    editPartitions("Fetch", (partition) =>
      editBatches(partition, (batch: Body) =>
        Object.assign(batch, { timestampType: "LogAppendTime", maxTimestamp: time }),
      ),
    ),
  ];
  expect((await run("reused-topic-name", faults)).titles).toEqual([expect.stringContaining("responds as Kafka does")]);
});

test.each([
  [4, []],
  [11, ["ApiVersions doesn't list Produce v3 or Fetch v4."]],
])("a broker whose Fetch begins at v%i has %j to fix", async (minVersion, toFix) => {
  const raise = edit("ApiVersions", ({ apiKeys }) => {
    apiKeys.find(({ apiKey }: Body) => apiKey === 1).minVersion = minVersion;
  });
  expect((await run("batch-versions", [raise])).toFix).toEqual(toFix);
});

test("deleting a topic only forgets that topic's records", () => {
  const seen = new ValueSightings();
  const partitions = ["orders-0", "orders-12", "orders-1-0", "old-orders-0"];
  const listSubjects = (name: string) => [seen.nextOffset(name), seen.record(name, 0n, "value")];
  for (const subject of partitions.flatMap(listSubjects)) subject.add({ value: 2, text: "2", place: "" });
  seen.forgetLogs("orders");
  const counts = partitions.map((name) => listSubjects(name).filter((subject) => subject.has("2")).length);
  expect(counts).toEqual([0, 0, 2, 2]);
});
