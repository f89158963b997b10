import { beforeAll, expect, test } from "vitest";
import { describeRecords } from "../../../src/conformance/broker/census/record-shapes.ts";
import { CENSUS, listSenders } from "../../../src/conformance/broker/census/senders.ts";
import { listShapes } from "../../../src/conformance/broker/census/shapes.ts";
import WRITTEN from "../../../src/conformance/broker/checks/client-batches.json" with { type: "json" };
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { outgoingOf } from "../../../src/live/client/index.ts";
import { listSentShapes } from "./sent-shapes.ts";

/** Why no check sends a shape. A broker may ignore validateOnly, so that doesn't make a request safe. */
const UNSENT = {
  "AlterClientQuotas entries.ops.remove is false": "would set a quota",
  "AlterClientQuotas entries.ops.value is positive": "would set a quota",
  "AlterClientQuotas validateOnly is false": "would change quotas",
  "ElectLeaders topicPartitions is null": "would move the leaders of other topics",
  "IncrementalAlterConfigs resources.resourceName is empty": "would change the cluster's defaults",
  "IncrementalAlterConfigs resources.resourceType is 4": "would change a broker's setting",
};

/** Why an array never has several entries. */
const NEVER_SEVERAL = {
  "AddPartitionsToTxn transactions": "only brokers send it",
  "AddPartitionsToTxn transactions.topics": "only brokers send it",
  "AddPartitionsToTxn transactions.topics.partitions": "only brokers send it",
  "AlterPartitionReassignments topics.partitions.replicas": "needs a second broker",
  "CreatePartitions topics.assignments.brokerIds": "needs a second broker",
  "CreateTopics topics.assignments.brokerIds": "needs a second broker",
  "Produce records.batches": "only an invalid request has several",
};

let sent: Set<string>;
beforeAll(async () => {
  await loadCodecs();
  sent = listSentShapes();
});

test("the checks send each shape of the census, unless it would change something that isn't theirs", () => {
  expect(Object.keys(CENSUS.shapes).filter((shape) => !sent.has(shape))).toEqual(Object.keys(UNSENT));
});

test("in the APIs of the census, each array has several entries in some check", () => {
  const arrays = new Set([...sent].flatMap((shape) => /^(.+) has (?:no entries|one entry)$/.exec(shape)?.[1] ?? []));
  const lacking = [...arrays].filter((array) => !sent.has(`${array} has several entries`));
  const inCensus = lacking.filter((array) => array.split(" ")[0]! in CENSUS.shapes);
  expect(inCensus.sort()).toEqual(Object.keys(NEVER_SEVERAL));
});

test.each(["Fetch topics has several entries", "Produce records.partitionLeaderEpoch is 0"])(
  "the checks send a shape that brokers have failed on: %s",
  (shape) => {
    expect(sent).toContain(shape);
  },
);

function listShapesOf(api: ApiName, version: number, body: Body): string[] {
  return listShapes(outgoingOf(requestFrame(api, version, {}, body)).frame!);
}

test("a request has each shape once, and none of a field that its version lacks", () => {
  const partitions = [-2, -99, 5, 6].map((timestamp) => ({ timestamp }));
  expect(
    listShapesOf("ListOffsets", 2, { replicaId: 0, isolationLevel: 1, topics: [{ name: "", partitions }] }),
  ).toEqual([
    "ListOffsets",
    "ListOffsets replicaId is 0 or more",
    "ListOffsets isolationLevel is 1",
    "ListOffsets topics has one entry",
    "ListOffsets topics.name is empty",
    "ListOffsets topics.partitions has several entries",
    "ListOffsets topics.partitions.partitionIndex is 0",
    "ListOffsets topics.partitions.timestamp is -2",
    "ListOffsets topics.partitions.timestamp is negative",
    "ListOffsets topics.partitions.timestamp is positive",
  ]);
  expect(listShapesOf("Metadata", 1, { topics: null })).toEqual(["Metadata", "Metadata topics is null"]);
});

test.each([
  ["compression is raw snappy", WRITTEN.snappy, ["franz-go", "librdkafka"]],
  ["compression is lz4 with blocks of 4096 KiB", WRITTEN.lz4, ["franz-go"]],
  ["compression is zstd with a content checksum", WRITTEN.zstd, ["franz-go", "sarama"]],
  ["partitionLeaderEpoch is 0", WRITTEN.none, ["kafkajs", "librdkafka", "sarama"]],
  ["producerEpoch is 0 without a producer ID", WRITTEN.none, ["kafkajs"]],
])("the census and the libraries' batches agree on whose %s", (kind, batches, libraries) => {
  const shape = `Produce records.${kind}`;
  const writers = Object.entries(batches).flatMap(([library, base64]) => {
    const topicData = [{ partitionData: [{ records: Buffer.from(base64, "base64") }] }];
    return listShapesOf("Produce", 7, { topicData }).includes(shape) ? library : [];
  });
  expect(writers.sort()).toEqual(libraries);
  expect(listSenders(shape).sort()).toEqual(libraries);
});

test("records have their size, their number and the kinds of their values as shapes", () => {
  const listOwn = (count: number, size: number): string[] => {
    const record = { key: null, value: new Uint8Array(size), timestamp: 1, headers: [{ key: "a", value: null }] };
    return [...new Set(describeRecords(encodeBatch({ records: Array(count).fill(record) })))];
  };
  const usual = listOwn(64, 0);
  expect(usual.join("\n")).toMatchInlineSnapshot(`
    "records.batches has one entry
    records.magic is 2
    records.baseOffset is 0
    records.partitionLeaderEpoch is -1
    records.maxTimestamp is positive
    records.producerId is -1
    records.producerEpoch is -1 without a producer ID
    records.baseSequence is -1 without a producer ID
    records.transactional is false
    records.timestampType is CreateTime
    records.compression is none
    records has several entries
    records.key is null
    records.value is empty
    records.timestamp is positive
    records.headers has one entry
    records.headers.value is null"
  `);
  expect(listOwn(65, 300).filter((shape) => !usual.includes(shape))).toEqual([
    "records is over 16 KiB",
    "records has over 64 entries",
    "records.value is not empty",
  ]);
});

test("a shape outside the census has no senders", () => {
  expect(["Vote", "constructor"].flatMap(listSenders)).toEqual([]);
});
