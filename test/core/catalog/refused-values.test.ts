// A special value that is only there because of an error must not get a meaning that is then false.
import { expect, test } from "vitest";
import { readRecordings } from "../../../scripts/record/exchanges/recordings.ts";
import { decodeScene } from "../../../scripts/record/exchanges/scene.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { FieldLayout, Value } from "../../../src/core/layout/index.ts";
import { type FieldHistory, listFieldHistories } from "../../../src/inspect/render/index.ts";

const catalog = defaultCatalog();
const refusals = readRecordings().filter(({ preset }) => preset === "refused");

/** Returns the values of a field in all recorded refusals of an API. */
function listRefusedValues(api: string, path: string): Value[] {
  const name = path.split(".").at(-1)!;
  const key = name.replace(/^./, (letter) => letter.toLowerCase());
  const scenes = refusals
    .filter((refusal) => refusal.api === api)
    .map(({ request, response }) => decodeScene(Buffer.from(request, "hex"), Buffer.from(response, "hex"), []));
  return [...new Set(scenes.flatMap(({ response }) => response.all<Value>(key)))];
}

function findDescription(message: string, path: string): string {
  const listLayouts = ({ byVersion, fields }: FieldHistory): FieldLayout[] => [
    ...byVersion.values(),
    ...fields.flatMap(listLayouts),
  ];
  const layouts = listFieldHistories(catalog, message).flatMap(listLayouts);
  return layouts.find(({ schemaPath }) => schemaPath === path)!.schema.about;
}

test.each<[api: string, path: string, value: Value]>([
  ["InitProducerId", "ProducerId", -1n],
  ["Produce", "Responses.PartitionResponses.BaseOffset", -1n],
  ["OffsetFetch", "Topics.Partitions.CommittedOffset", -1n],
  ["ListOffsets", "Topics.Partitions.Timestamp", -1n],
  ["ListOffsets", "Topics.Partitions.Offset", -1n],
  ["Fetch", "Responses.Partitions.HighWatermark", -1n],
  ["Fetch", "Responses.Partitions.LastStableOffset", -1n],
])("the meaning of the value that a refused %s has in %s allows for an error", (api, path, value) => {
  const { values } = catalog.namedValues(`${api}Response`, path)!;
  expect(listRefusedValues(api, path)).toEqual([value]);
  expect(values.find((named) => named.value === String(value))!.about).toContain("error");
});

test.each<[api: string, path: string, value: Value, words: string]>([
  ["InitProducerId", "ProducerEpoch", -1, "-1 after an error"],
  ["Produce", "Responses.PartitionResponses.LogAppendTimeMs", -1n, "or if the broker rejected the batch"],
  ["ConsumerGroupHeartbeat", "MemberEpoch", 0, "After an error it's 0"],
  ["ShareGroupHeartbeat", "MemberEpoch", 0, "After an error it's 0"],
  ["StreamsGroupHeartbeat", "MemberEpoch", 0, "After an error it's 0"],
  ["ConsumerGroupHeartbeat", "HeartbeatIntervalMs", 0, "0 after an error"],
  ["OffsetFetch", "Topics.Partitions.CommittedOffset", -1n, "only if there is no error"],
  ["OffsetFetch", "Topics.Partitions.Metadata", "", "or after an error"],
  ["ListOffsets", "Topics.Partitions.Timestamp", -1n, "-1 after an error"],
  ["ListOffsets", "Topics.Partitions.Offset", -1n, "or after an error"],
])("the description of %s's %s says what a refusal has", (api, path, value, words) => {
  expect(listRefusedValues(api, path)).toEqual([value]);
  expect(findDescription(`${api}Response`, path)).toContain(words);
});

test("member epoch 0 only means a join in a request", () => {
  const listNamed = (message: string): string[] =>
    catalog.namedValues(message, "MemberEpoch")!.values.map(({ value }) => value);
  expect(listNamed("ConsumerGroupHeartbeatRequest")).toEqual(["-2", "-1", "0"]);
  for (const type of ["Consumer", "Share", "Streams"])
    expect(listNamed(`${type}GroupHeartbeatResponse`)).toEqual(["-2", "-1"]);
});
