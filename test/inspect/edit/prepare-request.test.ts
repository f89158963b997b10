import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { valuesEqual } from "../../../src/core/codec/index.ts";
import { presentFields, type Value } from "../../../src/core/layout/index.ts";
import { decodeRequest, frameSpecimen, type MessageParts } from "../../../src/core/protocol/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { canAdd } from "../../../src/inspect/edit/element-edits.ts";
import {
  applyEdit,
  atVersion,
  type Doc,
  type Edit,
  type FrameDraft,
  idOf,
  openDoc,
  type Preset,
  placesIn,
  prepareRequest,
  presetDoc,
  presetValue,
  rootOf,
} from "../../../src/inspect/edit/index.ts";
import { fillDoc, listSampleRequests } from "../../../src/inspect/samples/index.ts";
import { fc } from "../../fast-check.ts";

const catalog = defaultCatalog();
const NOW = 1_900_000_000_000;
const BATCH = "topicData[0].partitionData[0].records[0]";

const prepare = ({ bytes }: { bytes: Uint8Array }, kind: FrameDraft["kind"] = "workbench") =>
  prepareRequest(catalog, { kind, bytes, listSamples: listSampleRequests }, NOW);

function open(api: string, version: number, preset: Preset | "recorded" | "refused" | "reference"): Doc {
  const subject = { kind: "frame", api, version, direction: "request", sizePrefix: true } as const;
  if (preset === "recorded" || preset === "refused") return fillDoc(catalog, subject, preset).doc;
  if (preset !== "reference") return presetDoc(catalog, subject, preset);
  return { subject, bytes: frameSpecimen(catalog, catalog.api(api), "request", version).bytes, locks: [] };
}

const edited = (doc: Doc, edit: Edit): Doc => applyEdit(catalog, openDoc(catalog, doc), edit).view.doc;
const withValues = (doc: Doc, values: Record<string, string | number | null>): Doc =>
  Object.entries(values).reduce((last, [id, value]) => edited(last, { kind: "value", id, value }), doc);

function listBatches({ bytes }: { bytes: Uint8Array }) {
  const topics = decodeRequest(catalog, bytes).body.topicData as { partitionData: { records: Uint8Array }[] }[];
  return topics.flatMap(({ partitionData }) => partitionData.flatMap(({ records }) => readBatches(records).batches));
}

describe("a sample's records", () => {
  const versions = catalog.versions("ProduceRequest").filter((version) => version >= 2);
  const presets = ["recorded", "refused", "realistic", "everything"] as const;

  test.each(presets)("get the current time and no producer ID in each version of %s", (preset) => {
    for (const version of versions) {
      const sample = open("Produce", version, preset);
      const batches = listBatches(prepare(sample));
      const listValues = (all: typeof batches) => all.map(({ records }) => records!.map(({ value }) => value));
      expect(listValues(batches)).toEqual(listValues(listBatches(sample)));
      for (const batch of batches) {
        expect(batch).toMatchObject({ valid: true, transactional: false, producerId: -1n, baseSequence: -1 });
        const times = batch.records!.map(({ timestamp }) => timestamp);
        expect([times[0], batch.maxTimestamp]).toEqual([BigInt(NOW), times.at(-1)]);
      }
    }
  });

  test("are renewed after a conversion, with another header and another topic", () => {
    const converted = atVersion(catalog, open("Produce", 13, "recorded"), 12).doc;
    const own = withValues(converted, { "header.clientId": "mine", "topicData[0].name": "mine" });
    expect(listBatches(prepare(own))).toMatchObject([{ baseTimestamp: BigInt(NOW), producerId: -1n }]);
  });

  test("get the time if you add them to the smallest sample, whose empty batch stays", () => {
    const smallest = open("Produce", 12, "reference");
    expect(prepare(smallest).bytes).toEqual(smallest.bytes);
    const own = withValues(smallest, { "header.clientId": "mine", "header.correlationId": 7 });
    const listPlace = [...placesIn(rootOf(openDoc(catalog, own)))].findLast(
      ({ node }) => canAdd(node) && node.of.kind !== "field",
    );
    const filled = edited(own, { kind: "add-element", id: idOf(listPlace!) });
    expect(listBatches(prepare(filled))).toMatchObject([{ baseTimestamp: BigInt(NOW), maxTimestamp: BigInt(NOW) }]);
  });

  test("keep a time or a producer that you set", () => {
    const sample = open("Produce", 13, "recorded");
    const keys = fc.constantFrom("baseTimestamp", "maxTimestamp", "producerId", "producerEpoch", "baseSequence");
    const property = fc.property(keys, fc.integer({ min: 2, max: 999 }), (key, value) => {
      const [batch] = listBatches(prepare(withValues(sample, { [`${BATCH}.${key}`]: value })));
      expect(Number(batch![key])).toBe(value);
      expect(batch!.producerId === -1n).toBe(key.endsWith("Timestamp"));
      expect(batch!.baseTimestamp === BigInt(NOW)).toBe(key !== "baseTimestamp");
    });
    fc.assert(property, { numRuns: 15 });
  });

  test.each([
    ["the time 0", withValues(open("Produce", 12, "realistic"), { [`${BATCH}.baseTimestamp`]: 0 })],
    ["a wrong CRC", withValues(open("Produce", 12, "realistic"), { [`${BATCH}.crc`]: 7 })],
    ["a missing end", { bytes: open("Produce", 12, "realistic").bytes.slice(0, -1) }],
    ["an unknown API", { bytes: Uint8Array.fromHex("0000000a7fff000000000001ffff") }],
  ])("stay as they are with %s", (_, doc) => {
    expect(prepare(doc).bytes).toEqual(doc.bytes);
  });

  test("stay as they are if you ask for that", () => {
    const sample = open("Produce", 13, "recorded");
    expect(prepare(sample, "unchanged").bytes).toEqual(sample.bytes);
  });

  test("another client's request keeps a producer ID that a sample has too", () => {
    const times = { [`${BATCH}.baseTimestamp`]: 5, [`${BATCH}.maxTimestamp`]: 500 };
    const names = { "header.clientId": "mine", "topicData[0].topicId": "q1Sh-9_ISia_zwGINzRvyQ" };
    const own = withValues(open("Produce", 13, "recorded"), { ...times, ...names });
    expect(prepare(own)).toMatchObject({ bytes: own.bytes, facts: { remaining: [] } });
  });
});

test("only the smallest sample of a reference page gets careful values", () => {
  const smallest = open("Metadata", 12, "reference");
  expect(prepare(smallest, "reference").facts?.changes).toEqual([{ path: "topics", value: null }]);
  expect(prepare(smallest).bytes).toEqual(smallest.bytes);
  const recorded = open("Metadata", 12, "recorded");
  expect(prepare(recorded, "reference").bytes).toEqual(recorded.bytes);
});

test.each([
  ["Metadata", 12, []],
  ["DeleteGroups", 2, ["groupsNames"]],
  ["UnregisterBroker", 0, ["brokerId"]],
  ["RenewDelegationToken", 2, ["hmac", "renewPeriodMs"]],
])("the Send button of %s v%i names the placeholders %j", (api, version, paths) => {
  const { remaining } = prepare(open(api, version, "reference"), "reference").facts!;
  expect(remaining.filter(({ isPlaceholder }) => isPlaceholder).map(({ path }) => path)).toEqual(paths);
});

test("a value that you edit no longer counts as the sample's", () => {
  const own = withValues(open("DeleteRecords", 2, "realistic"), { "topics[0].name": "mine" });
  expect(prepare(own).facts?.remaining).toMatchObject([
    { path: "topics[0].partitions[0].partitionIndex", value: 0 },
    { path: "topics[0].partitions[0].offset", value: 1_204_711n },
  ]);
});

test("renewed records still count as the sample's", () => {
  const { remaining } = prepare(open("Produce", 12, "realistic")).facts!;
  expect(remaining.map(({ path }) => path)).toContain("topicData[0].partitionData[0].records");
});

test("JoinGroup needs metadata in the place of the smallest sample's empty bytes", () => {
  const own = withValues(open("JoinGroup", 9, "smallest"), { "header.clientId": "mine", groupId: "mine" });
  expect(prepare(own).unset).toMatchObject([{ path: "protocols[0].metadata" }]);
  expect(prepare(own, "unchanged").unset).toEqual([]);
  expect(prepare(open("JoinGroup", 9, "realistic")).unset).toEqual([]);
  const emptied = edited(open("JoinGroup", 9, "realistic"), { kind: "empty", id: "protocols[0].metadata" });
  expect(prepare(emptied).unset).toEqual([]);
  const added = edited(open("JoinGroup", 9, "realistic"), { kind: "add-element", id: "protocols" });
  expect(prepare(added).unset).toMatchObject([{ path: expect.stringMatching(/^protocols\[[1-9]\]\.metadata$/) }]);
});

// biome-ignore format: a table
test.each<[string, number, Record<string, string | number | null>, string[]]>([
  ["DeleteRecords", 2, {}, ["topic orders"]],
  ["DeleteGroups", 2, {}, ["group billing", "group shipping"]],
  ["OffsetCommit", 10, {}, ["group billing", "topic ID 5L6g3nShT-eMCtK--X86sw"]],
  ["DeleteShareGroupState", 0, {}, ["group billing", "topic ID 5L6g3nShT-eMCtK--X86sw"]],
  ["InitProducerId", 4, {}, ["transactional ID order-writer-1"]],
  ["AlterConfigs", 2, {}, ["topic orders"]],
  ["AlterConfigs", 2, { "resources[0].resourceType": 32 }, ["group orders"]],
  ["AlterConfigs", 2, { "resources[0].resourceType": 4, "resources[0].resourceName": "" }, ["broker null"]],
  ["CreateAcls", 3, { "creations[0].resourcePatternType": 4 }, ["topic orders…"]],
  ["CreateAcls", 3, { "creations[0].resourceName": "*" }, ["topic null"]],
  ["DeleteAcls", 3, { "filters[0].resourceTypeFilter": 1, "filters[0].resourceNameFilter": null }, ["resource null"]],
  ["Envelope", 0, {}, ["topic orders"]],
])("%s v%i with %j affects %j", (api, version, values, names) => {
  const { affected } = prepare(withValues(open(api, version, "realistic"), values)).facts!;
  expect(affected.map(({ kind, name, isPrefix }) => `${kind} ${name}${isPrefix ? "…" : ""}`)).toEqual(names);
});

test("an election without a list affects every topic", () => {
  const all = edited(open("ElectLeaders", 2, "realistic"), { kind: "null", id: "topicPartitions" });
  expect(prepare(all).facts?.affected).toMatchObject([{ kind: "topic", name: null }]);
});

test("a truncated request is described as far as it can be decoded", () => {
  const { bytes } = open("AlterConfigs", 2, "everything");
  for (let end = 8; end < bytes.length; end += 3)
    expect(prepare({ bytes: bytes.slice(0, end) })).toMatchObject({ isRaw: true, facts: { isDamaged: true } });
});

test("no version leaves out a field that you set in a request's JSON", () => {
  let count = 0;
  for (const { request } of catalog.liveApis)
    for (const version of catalog.versions(request.name))
      for (const field of catalog.layout(request.name, version).struct.absentFields) {
        const other = catalog
          .versions(request.name)
          .map((each) => catalog.layout(request.name, each))
          .find(({ struct }) => presentFields(struct).some(({ key }) => key === field.key));
        if (!other) continue;
        const value = presetValue(catalog, other, "everything")[field.key] as Value;
        if (valuesEqual(value, field.makeDefault())) continue;
        const json = { message: request.name, version, requestHeader: {} };
        const edit = ({ body }: MessageParts): void => void Object.assign(body, { [field.key]: value });
        expect(() => prepareRequest(catalog, { kind: "json", json, edit })).toThrow(field.key);
        count++;
      }
  expect(count).toBeGreaterThan(200);
});
