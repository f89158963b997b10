import { expect, test } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { edit, editRequest, offerUpTo, respond, set } from "./faults.ts";
import { ALL, expectStop, listProblems, type PlantedStop, playRow } from "./play-row.ts";

const ROW = "topic-settings";
const CREATING = "Kafka Streams, Kafka Connect, kafka-topics";
const DESCRIBING = "Kafka Connect, kafka-topics, kafka-configs";
const SOURCE_0 = "returns a setting with the source 0, which stops the library";
const NO_POLICY = "DescribeConfigs lacks `cleanup.policy=compact,delete`, which CreateTopics has accepted";

const setInCreated = (fields: Body) => edit("CreateTopics", ({ topics }) => topics[0].configs?.forEach(set(fields)));
/** Changes the described setting that has a value. */
const setInDescribed = (value: string, fields: Body) =>
  edit("DescribeConfigs", ({ results }) =>
    results[0].configs.filter((config: Body) => config.value === value).forEach(set(fields)),
  );

test.each([
  ["a correct broker", []],
  ["a list in another order", [setInDescribed("compact,delete", { value: "delete,compact" })]],
  ["a broker without segments", [setInDescribed("52428800", { name: "other" })]],
  ["a broker with a fixed size of segments", [setInDescribed("52428800", { value: "1024", configSource: 5 })]],
  ["an unlisted timestamp type", [setInDescribed("CreateTime", { name: "other" })]],
  ["a timestamp type that is listed as the default", [setInDescribed("CreateTime", { configSource: 5 })]],
])("%s passes", async (_what, faults) => {
  expect(await playRow(ROW, faults)).toMatchObject({ problems: [], passed: { length: 4 } });
});

// biome-ignore format: a table
test.each<PlantedStop>([
  ["a topic that describing creates", editRequest("Metadata", set({ allowAutoTopicCreation: true })),
    "java", "Metadata lacks UNKNOWN_TOPIC_OR_PARTITION for a topic that nobody has created", "Kafka Streams"],
  ["an old CreateTopics", offerUpTo("CreateTopics", 3),
    "java", "CreateTopics ends at v3, but a client needs v4 to ask for the default replication factor", ""],
  ["a refused setting", edit("CreateTopics", ({ topics }) => topics.forEach(set({ errorCode: errorCodes.INVALID_CONFIG }))),
    ALL, "CreateTopics returns INVALID_CONFIG", CREATING],
  ["a topic that is created twice", edit("CreateTopics", ({ topics }) => topics.forEach(set({ errorCode: 0 }))),
    "java", "CreateTopics lacks TOPIC_ALREADY_EXISTS for a topic that exists", "Kafka Connect"],
  ["the source 0 in CreateTopics", setInCreated({ configSource: 0 }), "java", `CreateTopics ${SOURCE_0}`, CREATING],
  ["the source 0 in DescribeConfigs", setInDescribed("1000", { configSource: 0 }), "java", `DescribeConfigs ${SOURCE_0}`, DESCRIBING],
  ["the source 0 in a synonym", setInDescribed("1000", { synonyms: [{ name: "a", source: 0 }] }), "java", `DescribeConfigs ${SOURCE_0}`, DESCRIBING],
  ["a missing setting", setInDescribed("compact,delete", { name: "other" }), ALL, NO_POLICY, DESCRIBING],
  ["a wrong value", setInDescribed("compact,delete", { value: "delete" }), ALL, NO_POLICY, DESCRIBING],
  ["a missing retention", setInDescribed("-1", { name: "other" }),
    ALL, "DescribeConfigs lacks `retention.ms=-1`, which CreateTopics has accepted", DESCRIBING],
  ["an ignored timestamp type", setInDescribed("CreateTime", { value: "LogAppendTime" }),
    ALL, "DescribeConfigs lacks `message.timestamp.type=CreateTime`, which CreateTopics has accepted", DESCRIBING],
  ["a missing result", edit("DescribeConfigs", set({ results: [] })), ALL, NO_POLICY, DESCRIBING],
  ["a default that isn't stored", setInDescribed("604800000", { configSource: 5 }),
    ALL, "DescribeConfigs lacks the `configSource` 1 for the topic's own setting `retention.ms=604800000`", "kafka-configs"],
])("%s fails its cells", async (...stop) => {
  await expectStop(ROW, stop);
});

test("an ignored change blames the API that each library has sent", async () => {
  const { problems, causes } = await playRow(ROW, setInDescribed("604800000", { value: "-1" }));
  const text = "succeeds, but DescribeConfigs then lacks `retention.ms=604800000`";
  expect(problems).toEqual([
    ...listProblems("java librdkafka", `IncrementalAlterConfigs ${text}`),
    ...listProblems("kafkajs", `AlterConfigs ${text}`),
    ...listProblems("franz-go", `IncrementalAlterConfigs ${text}`),
  ]);
  expect(causes.map(({ applications }) => applications)).toEqual([["kafka-configs"], []]);
});

test.each([
  [{}, true],
  [{ readOnly: true }, false],
  [{ value: null }, false],
])("AlterConfigs repeats a setting with %j: %s", async (fields, isRepeated) => {
  const names: string[] = [];
  const watch = respond("AlterConfigs", ({ resources }) => {
    names.push(...resources[0].configs.map(({ name }: Body) => name));
    return false;
  });
  await playRow(ROW, [setInDescribed("1000", fields), watch]);
  expect([names.includes("segment.bytes"), names.includes("flush.ms")]).toEqual([true, isRepeated]);
});

const nullEligible = respond("DescribeTopicPartitions", ({ topics: [{ name }] }) => {
  const replicas = { leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], lastKnownElr: [] };
  const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, ...replicas, eligibleLeaderReplicas: null }));
  return { topics: [{ name, partitions, topicAuthorizedOperations: 0 }] };
});

// biome-ignore format: a table
const RECORDED_STOPS: [row: string, ...PlantedStop][] = [
  ["topics", "null eligible replicas", [offerUpTo("DescribeTopicPartitions", 0), nullEligible],
    "java", "DescribeTopicPartitions returns a null `eligibleLeaderReplicas`, which stops the library", "Kafka Streams, Flink, kafka-topics"],
  [ROW, "a negative source", setInCreated({ configSource: -1 }),
    "java", "CreateTopics returns a negative `configSource`, which stops the library", CREATING],
];

test.each(RECORDED_STOPS)("in %s, the recorded outcomes stop Java at %s", async (row, ...stop) => {
  await expectStop(row, stop, { hasOutcomes: true });
});
