import { expect, test } from "vitest";
import { ReplyJudge } from "../../../src/conformance/codec/reply-judge.ts";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

interface Topic {
  name: string;
  topicId: string;
  isInternal: boolean;
  partitions: { partitionIndex: number; replicaNodes: number[] }[];
}

/** Gives the topics of a Metadata response a library's own shape. */
type Shape = (topics: Topic[]) => unknown;

const set = chooseVectorSets(defaultCatalog(), { messages: ["MetadataResponse:10"] })[0]!;

function listFailures(shape: Shape): string[] {
  const judge = new ReplyJudge(set);
  return set.vectors.flatMap((vector) => {
    const sample = vector.makeSample();
    if (!sample.value) return [];
    const value = { ...sample.value, topics: shape(sample.value.topics as unknown as Topic[]) };
    return judge.judge(vector, sample, { value }, false)?.result === "fail" ? vector.id.slice(set.id.length + 1) : [];
  });
}

const eachTopic =
  (shape: (topic: Topic) => object): Shape =>
  (topics) =>
    topics.map(shape);
const copyInto = (partitions: object[], copy: object): object[] =>
  partitions.map((partition) => ({ ...partition, ...copy }));
const asLatin1 = (text: string): string => Buffer.from(text).toString("latin1");

// biome-ignore format: a table
test.each<[string, Shape]>([
  ["a name in each partition", eachTopic(({ name, partitions }) => ({ title: name, partitions: copyInto(partitions, { name }) }))],
  ["a name before its original", eachTopic(({ name, partitions }) => ({ partitions: copyInto(partitions, { owner: name }), title: name }))],
  ["a UUID and a boolean", eachTopic(({ topicId, isInternal, partitions }) => ({ id: topicId, hidden: isInternal, partitions: copyInto(partitions, { topicId, isInternal }) }))],
  ["the key of a map", (topics) => Object.fromEntries(topics.map(({ name, partitions }) => [name, copyInto(partitions, { name })]))],
  ["the first replica", eachTopic(({ partitions }) => ({ partitions: partitions.map(({ replicaNodes }) => ({ preferred: replicaNodes[0] ?? -1, replicas: replicaNodes })) }))],
  ["a name in a flat list", (topics) => ({ rows: topics.flatMap(({ name, partitions }) => copyInto(partitions, { name })), titles: topics.map(({ name }) => name) })],
])("a decoder that repeats %s passes", (_, shape) => {
  expect(listFailures(shape)).toEqual([]);
});

// biome-ignore format: a table
test.each<[string, string, Shape]>([
  ["a wrong original", "utf8/topics.name", eachTopic(({ name, partitions }) => ({ title: asLatin1(name), partitions: copyInto(partitions, { name }) }))],
  ["a wrong original under Kafka's name", "utf8/topics.name", eachTopic(({ name, partitions }) => ({ name: asLatin1(name), partitions: copyInto(partitions, { owner: name }) }))],
  ["a wrong copy", "utf8/topics.name", eachTopic(({ name, partitions }) => ({ title: name, partitions: copyInto(partitions, { name: asLatin1(name) }) }))],
  ["the first topic's name in all partitions", "two/topics", (topics) => topics.map(({ name, partitions }) => ({ title: name, partitions: copyInto(partitions, { name: topics[0]!.name }) }))],
  ["an original that is always wrong", "empty/topics.partitions", eachTopic(({ name, partitions }) => ({ title: "?", partitions: copyInto(partitions, { name }) }))],
  ["swapped originals", "empty/topics.partitions", eachTopic(({ name, topicId, partitions }) => ({ name: topicId, topicId: name, partitions: copyInto(partitions, { name, topicId }) }))],
  ["a lost empty topic next to a list of names", "empty/topics.partitions", (topics) => ({ list: topics.filter(({ partitions }) => partitions.length > 0), titles: topics.map(({ name }) => name) })],
  ["a lost element next to a whole copy", "two/topics", (topics) => ({ list: topics.slice(0, 1).map(({ name }) => ({ name })), titles: topics.map(({ name }) => name) })],
])("a decoder with %s fails %s", (_, id, shape) => {
  expect(listFailures(shape)).toContain(id);
});
