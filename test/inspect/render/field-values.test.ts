import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { frameSpecimen } from "../../../src/core/protocol/index.ts";
import { renderFieldValues } from "../../../src/inspect/render/index.ts";
import { kwire } from "../../cli/run.ts";
import { METADATA_WITH_LATE_ERROR } from "./late-error.ts";

const catalog = defaultCatalog();
const show = async (line: string): Promise<string> => (await kwire(`show ${line} --fields`.split(" "))).stdout;

test("an array shows the element that has the error, at every level", () => {
  const specimen = frameSpecimen(catalog, catalog.api("Metadata"), "response", 0, METADATA_WITH_LATE_ERROR);
  expect(renderFieldValues(catalog, [specimen]).split("\n").slice(1, -1)).toEqual([
    "  Brokers: array = empty",
    "  Topics: array = 2 elements, showing [1]",
    "    ErrorCode: int16 = 0",
    '    Name: string = "<b>\\n"',
    "    Partitions: array = 2 elements, showing [1]",
    "      ErrorCode: int16 = -1 (UNKNOWN_SERVER_ERROR)",
    "      PartitionIndex: int32 = 7",
    "      LeaderId: int32 = 2",
    "      ReplicaNodes: array of int32 = 4 elements: 1, 2, 3, …",
    "      IsrNodes: array of int32 = 1 element: 2",
  ]);
});

test.each([
  ["Fetch 18 --preset refused", "      ErrorCode: int16 = 1 (OFFSET_OUT_OF_RANGE)\n      HighWatermark: int64 = -1\n"],
  ["Fetch 18 --preset refused", "AbortedTransactions: nullable compact array = null\n      PreferredReadReplica"],
  ["Fetch 18 --preset refused", "Records: nullable compact records = empty\n"],
  ["Fetch 18 --preset refused", "tag 0, DivergingEpoch: struct, not sent\n        tag 1,"],
  ["Fetch 18 --preset refused", "TopicId: uuid = vvJOM3OkS86xIK_EV3k18A\n"],
  ["Produce 13 --preset refused", "tag 0, CurrentLeader: struct\n          LeaderId: int32 = 2\n"],
  ["Produce --preset recorded", "Acks: int16 = -1 (ALL)\n"],
  ["Produce --preset recorded", "Records: nullable compact records = 2 records, 110 bytes\n"],
  ["Fetch 0 --preset recorded", " = 2 records, 109 bytes\n"],
  ["ApiVersions 4 --preset recorded", "= 79 elements, showing [0]\n    ApiKey: int16 = 0 (Produce)\n"],
  ["ConsumerGroupHeartbeat --preset refused", "Assignment: nullable struct = null\n  tagged fields\n"],
])("show %s --fields has %j", async (line, text) => {
  expect(await show(line)).toContain(text);
});

test("bytes only show their size", async () => {
  expect(await show("SaslAuthenticate 2 --preset recorded --request")).toMatch(
    /AuthBytes: compact bytes = \d+ bytes\n/,
  );
});

test("the values come after the story, and fit into 80 columns", async () => {
  const [story, ...lists] = (await show("Fetch 18 --preset refused")).split("\n\n");
  expect(story).toMatch(/^The consumer reads partition 0/);
  expect(lists).toHaveLength(2);
  expect(lists.flatMap((list) => list.split("\n")).filter((line) => line.length > 80)).toEqual([]);
});

test.each(["smallest", "realistic"])("the preset %s has no values", async (preset) => {
  expect(await show(`Fetch 18 --preset ${preset}`)).toBe(await show("Fetch 18"));
});
