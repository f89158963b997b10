import { describe, expect, test } from "vitest";
import { type CodecResult, groupByCause } from "../../../src/conformance/codec/index.ts";
import { ReplyJudge } from "../../../src/conformance/codec/reply-judge.ts";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { encode } from "../../../src/core/codec/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";

/** What a codec makes of each value in a message. It may throw. */
type Habit = (value: unknown, key: string) => unknown;

const catalog = defaultCatalog();
const messages = [
  "Metadata:1",
  "Metadata:12",
  "ListOffsets:1",
  "ListOffsets:7",
  "OffsetFetch:6",
  "Vote:1",
  "ElectLeaders:2",
  "DeleteRecords:2",
  "DeleteTopics:6",
];
const sets = chooseVectorSets(catalog, { messages });
const samples = new Map(sets.flatMap(({ vectors }) => vectors.map((vector) => [vector, vector.makeSample()])));
const isStruct = (value: unknown): value is Record<string, unknown> => value?.constructor === Object;

function apply(habit: Habit, value: unknown, key = ""): unknown {
  if (Array.isArray(value))
    return habit(
      value.map((element) => apply(habit, element, key)),
      key,
    );
  if (!isStruct(value)) return habit(value, key);
  return habit(
    Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, apply(habit, inner, name)])),
    key,
  );
}

/** Returns the result and the first ID of each cause. */
function findCauses(source: "hex" | "value", habit: Habit, chosenSets = sets): string[] {
  const results: CodecResult[] = [];
  for (const set of chosenSets) {
    const judge = new ReplyJudge(set);
    for (const vector of set.vectors) {
      const sample = samples.get(vector) ?? vector.makeSample();
      const reply = () => {
        try {
          if (!sample.value) throw new Error("invalid");
          const value = apply(habit, sample.value) as StructValue;
          return source === "value"
            ? { value }
            : { hex: toHex(encode(catalog.layout(set.schema, set.version), value)) };
        } catch (error) {
          return { error: String(error) };
        }
      };
      const deviation = judge.judge(vector, sample, reply(), false);
      results.push({
        id: vector.id,
        set,
        vector,
        deviation,
        size: sample.bytes.length,
        result: deviation?.result ?? "pass",
      });
      if (vector.change === "plain" && deviation?.result === "fail") break;
    }
  }
  return groupByCause(results, results).map(([{ result, id }]) => `${result} ${id}`);
}

const renameKeys: Habit = (value) =>
  isStruct(value)
    ? Object.fromEntries(Object.entries(value).map(([key, inner]) => [[...key].reverse().join(""), inner]))
    : value;
const reject = (): never => {
  throw new Error("rejected");
};

describe.each(["hex", "value"] as const)("a codec that returns %s", (source) => {
  test.each<[string, Habit]>([
    ["drops unknown tags", (value, key) => (key === "unknownTaggedFields" && Array.isArray(value) ? [] : value)],
    [
      "reorders topics and partitions",
      (value, key) => (Array.isArray(value) && /topics|partitions/.test(key) ? value.toReversed() : value),
    ],
  ])("passes if it %s", (_, habit) => {
    expect(findCauses(source, habit)).toEqual([]);
  });

  test.each<[string, Habit, RegExp]>([
    ["rounds an int64", (value) => (typeof value === "bigint" && value > 2n ** 53n ? value - 1023n : value), /large/],
    [
      "reverses replicas",
      (value, key) => (key === "replicaNodes" && Array.isArray(value) ? value.toReversed() : value),
      /two.*replicaNodes/,
    ],
    ["misreads a UUID", (value, key) => (key === "topicId" ? `A${String(value).slice(1)}` : value), /plain/],
    [
      "loses a sign in one API",
      (value, key) => (/^(controllerId|replicaNodes|isrNodes)$/.test(key) && value === -1 ? 255 : value),
      /negative/,
    ],
    ["loses a sign", (value) => (value === -1n ? 2n ** 32n - 1n : value), /negative/],
    ["reads Latin-1", (value) => (typeof value === "string" ? Buffer.from(value).toString("latin1") : value), /utf8/],
    ["rejects unknown tags", (value, key) => (key === "unknownTaggedFields" ? reject() : value), /unknown-tag/],
    ["rejects unknown errors", (value) => (value === 999 ? reject() : value), /unknown-error/],
    ["reads 32 bits of an int64", (value) => (typeof value === "bigint" ? BigInt.asIntN(32, value) : value), /plain/],
    ["inverts a boolean", (value, key) => (key === "isInternal" ? !value : value), /Metadata.*plain/],
    ["loses one field", (value, key) => (key === "controllerId" ? 0 : value), /Metadata.*plain/],
    [
      "keeps only a first element",
      (value, key) => (key === "brokers" && Array.isArray(value) ? value.slice(0, 1) : value),
      /two\/brokers/,
    ],
    [
      "swaps two fields",
      (value) =>
        isStruct(value) && "isrNodes" in value
          ? { ...value, isrNodes: value.replicaNodes, replicaNodes: value.isrNodes }
          : value,
      /Metadata.*plain/,
    ],
  ])("has one failure if it %s", (_, habit, id) => {
    expect(findCauses(source, habit).filter((cause) => cause.startsWith("fail"))).toEqual([expect.stringMatching(id)]);
  });

  test("has two failures for two bugs", () => {
    const habit: Habit = (value, key) => (value === 999 ? reject() : key === "lowWatermark" ? 7n : value);
    expect(findCauses(source, habit)).toHaveLength(2);
  });

  test("gets a note for an empty string instead of null", () => {
    expect(findCauses(source, (value, key) => (key === "rack" ? (value ?? "") : value))).toEqual([
      expect.stringMatching(/^note .*null\/brokers.rack/),
    ]);
  });
});

test.each<[string, Habit, string]>([
  [
    "can't ask for all partitions",
    (value, key) => (key === "topicPartitions" ? (value ?? []) : value),
    "fail ElectLeaders/v2/request/null/topicPartitions",
  ],
  [
    "sorts replicas",
    (value, key) => (key === "replicaNodes" && Array.isArray(value) ? value.toSorted() : value),
    "fail Metadata/v1/response/two/topics.partitions.replicaNodes",
  ],
  [
    "drops a known tag",
    (value, key) => (key === "nodeEndpoints" && Array.isArray(value) ? [] : value),
    "note Vote/v1/response/empty/nodeEndpoints.host",
  ],
])("a codec that %s is told so", (_, habit, cause) => {
  expect(findCauses("hex", habit)).toEqual([cause]);
});

test("a value can have any names, and maps instead of arrays", () => {
  const toMap: Habit = (value, key) =>
    key === "brokers" && Array.isArray(value)
      ? Object.fromEntries(value.map(({ nodeId, ...rest }) => [nodeId, rest]))
      : value;
  expect(findCauses("value", renameKeys)).toEqual([]);
  expect(findCauses("value", toMap)).toEqual([]);
  expect(findCauses("value", (value, key) => (value === -1n ? 255n : renameKeys(value, key)))).toEqual([
    expect.stringMatching(/^fail .*negative/),
  ]);
});

test("error codes are compared under any name", () => {
  const habit: Habit = (value, key) => (key === "errorCode" && value === -1 ? 65535 : renameKeys(value, key));
  expect(findCauses("value", habit)).toEqual([expect.stringMatching(/^fail .*negative.*errorCode/)]);
});

test.each<[string, Habit, string]>([
  ["ApiVersionsResponse:3", (value) => (value === 0n ? -1n : value), "zero/finalizedFeaturesEpoch"],
  ["FetchResponse:12", (value, key) => (key === "leaderEpoch" ? -1 : value), "currentLeader"],
])("a codec that keeps only some values of a tagged field in %s fails", (message, habit, id) => {
  const causes = findCauses("hex", habit, chooseVectorSets(catalog, { messages: [message] }));
  expect(causes).toEqual([expect.stringMatching(`^fail .*${id}`)]);
});

test("records whose values aren't in the reply don't pass", () => {
  const set = chooseVectorSets(catalog, { messages: ["records:2"] })[0]!;
  const plain = set.vectors[0]!;
  const value = apply((inner, key) => (key === "value" ? "?" : inner), plain.makeSample().value);
  expect(new ReplyJudge(set).judge(plain, plain.makeSample(), { value }, false)?.result).toBe("skipped");
});
