import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { compile, encode } from "../../../src/core/codec/index.ts";
import { type StructLayout, type StructValue, structOf } from "../../../src/core/layout/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";

const catalog = defaultCatalog();
const ID = "AAAAAAAAAAEAAAAAAAAAAg";

test.each<[string, number, object, string]>([
  ["FetchRequest", 13, { topics: [{ topic: "orders" }] }, "topics[0].topic: this version has topicId instead"],
  ["FetchRequest", 12, { topics: [{ topicId: ID }] }, "topics[0].topicId: this version has topic instead"],
  ["ProduceRequest", 13, { topicData: [{ name: "orders" }] }, "topicData[0].name: this version has topicId instead"],
  ["MetadataRequest", 9, { topics: [{ topicId: ID }] }, "topics[0].topicId: this version has name instead"],
  ["DeleteTopicsRequest", 6, { topicNames: ["orders"] }, "topicNames: this version has topics instead"],
])("%s v%i refuses %o, which would lose the topic", (name, version, value, message) => {
  const layout = catalog.layout(name, version);
  const expected = `${name} v${version}, ${message}`;
  expect(() => encode(layout, value as StructValue)).toThrow(expected);
  expect(() => compile(layout).encode(value as StructValue)).toThrow(expected);
});

test("a value for several versions names the thing in each", () => {
  const topics = [{ topic: "orders", topicId: ID, partitions: [] }];
  for (const version of [12, 13]) {
    const layout = catalog.layout("FetchRequest", version);
    const { topic, topicId } = topics[0]!;
    const own = encode(layout, { topics: [version === 12 ? { topic } : { topicId }] });
    expect(toHex(encode(layout, { topics }))).toBe(toHex(own));
    expect(toHex(compile(layout).encode({ topics }))).toBe(toHex(own));
  }
});

/** Fields with another that identifies the same thing, as Kafka's schemas of all releases give them. */
const COUNTERPARTS = `
AlterPartitionRequest Topics.TopicId TopicName 0-1
AlterPartitionResponse Topics.TopicId TopicName 0-1
DeleteTopicsRequest TopicNames Topics 6
DeleteTopicsResponse Responses.TopicId Name 0-5
FetchRequest ForgottenTopicsData.Topic TopicId 13-18
FetchRequest ForgottenTopicsData.TopicId Topic 7-12
FetchRequest Topics.Topic TopicId 13-18
FetchRequest Topics.TopicId Topic 0-12
FetchResponse Responses.Topic TopicId 13-18
FetchResponse Responses.TopicId Topic 0-12
MetadataRequest Topics.TopicId Name 0-9
OffsetCommitRequest Topics.Name TopicId 10
OffsetCommitRequest Topics.TopicId Name 2-9
OffsetCommitResponse Topics.Name TopicId 10
OffsetCommitResponse Topics.TopicId Name 2-9
OffsetFetchRequest Groups.Topics.Name TopicId 10
OffsetFetchRequest Groups.Topics.TopicId Name 8-9
OffsetFetchResponse Groups.Topics.Name TopicId 10
OffsetFetchResponse Groups.Topics.TopicId Name 8-9
ProduceRequest TopicData.Name TopicId 13
ProduceRequest TopicData.TopicId Name 3-12
ProduceResponse Responses.Name TopicId 13
ProduceResponse Responses.TopicId Name 3-12
TxnOffsetCommitRequest Topics.Name TopicId 6
TxnOffsetCommitRequest Topics.TopicId Name 0-5
TxnOffsetCommitResponse Topics.Name TopicId 6
TxnOffsetCommitResponse Topics.TopicId Name 0-5
`;

test("the fields that identify the same thing follow from the schemas", () => {
  const found = new Map<string, number[]>();
  const visit = (message: string, version: number, struct: StructLayout): void => {
    for (const { schemaPath, counterpart } of struct.absentFields) {
      if (!counterpart) continue;
      const key = `${message} ${schemaPath} ${counterpart.name}`;
      found.set(key, [...(found.get(key) ?? []), version]);
    }
    for (const { type } of struct.fields) if (structOf(type)) visit(message, version, structOf(type)!);
  };
  for (const name of [...catalog.messages.keys(), ...catalog.pastMessages.map(({ name }) => name)])
    for (const version of catalog.versions(name)) visit(name, version, catalog.layout(name, version).struct);
  const lines = Array.from(found, ([key, [first, ...others]]) =>
    [key, [first, ...others.slice(-1)].join("-")].join(" "),
  );
  expect(lines.sort().join("\n")).toBe(COUNTERPARTS.trim());
});
