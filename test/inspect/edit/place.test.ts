import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch, encodeMessageSet } from "../../../src/core/records/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import {
  type Doc,
  idOf,
  openDoc,
  partsOf,
  placeAt,
  placeOf,
  placesIn,
  presetDoc,
  rootOf,
  type Subject,
} from "../../../src/inspect/edit/index.ts";

const catalog = defaultCatalog();
await loadCodecs();

function idsOf(doc: Doc): string[] {
  return [...placesIn(rootOf(openDoc(catalog, doc)))].map(idOf);
}

/** IDs are in links that people have shared: these are the ones that the first release wrote. */
describe("IDs stay what they are in old links", () => {
  test("of a frame with compressed records and unknown tagged fields", () => {
    const record = { key: null, value: encodeUtf8("v"), headers: [{ key: "a", value: null }] };
    const records = encodeBatch({ baseTimestamp: -1, compression: "gzip", records: [record] });
    const unknownTaggedFields = [9, 10].map((tag) => ({ tag, data: Uint8Array.of(1) }));
    const body = { topicData: [{ name: "t", partitionData: [{ index: 0, records }] }], unknownTaggedFields };
    const api = catalog.api("Produce");
    const bytes = encodeFrame(catalog, { api, direction: "request", version: 9, header: {}, body });
    const subject: Subject = { kind: "frame", api: "Produce", direction: "request", version: 9, sizePrefix: true };
    const partition = "topicData[0].partitionData[0]";
    const batch = `${partition}.records[0]`;
    const first = `${batch}.records~[0]`;
    expect(idsOf({ subject, bytes, locks: [] })).toEqual([
      ...[":message", ":frame", "size", "header", "header.requestApiKey", "header.requestApiVersion"],
      ...["header.correlationId", "header.clientId", "header:tagged-fields"],
      ...[":body", "transactionalId", "acks", "timeoutMs", "topicData", "topicData:length", "topicData[0]"],
      ...["topicData[0].name", "topicData[0].partitionData", "topicData[0].partitionData:length"],
      ...[partition, `${partition}.index`, `${partition}.records`, `${partition}.records:length`],
      ...[batch, `${batch}.baseOffset`, `${batch}.batchLength`, `${batch}.partitionLeaderEpoch`, `${batch}.magic`],
      ...[`${batch}.crc`, `${batch}.attributes`, `${batch}.lastOffsetDelta`, `${batch}.baseTimestamp`],
      ...[`${batch}.maxTimestamp`, `${batch}.producerId`, `${batch}.producerEpoch`, `${batch}.baseSequence`],
      ...[`${batch}.recordsCount`, `${batch}.records`, `${batch}.records~:message`, `${batch}.records~:array`],
      ...[first, `${first}.length`, `${first}.attributes`, `${first}.timestampDelta`, `${first}.offsetDelta`],
      ...[`${first}.key`, `${first}.value`, `${first}.headers`, `${first}.headers:length`],
      ...[`${first}.headers[0]`, `${first}.headers[0].key`, `${first}.headers[0].value`],
      ...[`${partition}:tagged-fields`, "topicData[0]:tagged-fields", ":tagged-fields", ":length"],
      ...["tag(9)", "tag(9):tag", "tag(9):size", "tag(9):value"],
      ...["tag(10)", "tag(10):tag", "tag(10):size", "tag(10):value"],
    ]);
  });

  test("of messages that another wraps", () => {
    const bytes = encodeMessageSet({ magic: 1, compression: "gzip", records: [{ key: null, value: encodeUtf8("v") }] });
    const fields = ["offset", "messageSize", "crc", "magic", "attributes", "timestamp", "key", "value"];
    expect(idsOf({ subject: { kind: "records" }, bytes, locks: [] })).toEqual([
      ...[":message", "[0]", ...fields.map((name) => `[0].${name}`), "[0].value~:message", "[0].value~:array"],
      ...["[0].value~[0]", ...fields.map((name) => `[0].value~[0].${name}`)],
    ]);
  });

  test("of a message in a log", () => {
    const subject: Subject = { kind: "message", name: "NoOpRecord", version: 0, stored: true };
    const ids = [":message", "prefix", "prefix:value", "prefix:value#2", "prefix:value#3", ":body", ":tagged-fields"];
    expect(idsOf(presetDoc(catalog, subject, "smallest"))).toEqual(ids);
  });

  test("of known tagged fields, which have no part of their own in a path", () => {
    const subject: Subject = { kind: "message", name: "FetchResponse", version: 12, stored: false };
    const view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
    const partition = "responses[1].partitions[1]";
    const list = placeOf(view, `${partition}:tagged-fields`)!;
    expect(partsOf(list).map(idOf)).toEqual([
      `${partition}:length`,
      `${partition}:tagged-field`,
      `${partition}:tagged-field#2`,
      `${partition}:tagged-field#3`,
    ]);
    expect(partsOf(partsOf(list)[3]!).map(idOf)).toEqual([
      `${partition}:tag#3`,
      `${partition}:size#3`,
      `${partition}.snapshotId`,
    ]);
  });
});

test("each node is found by its ID, and the innermost one by its bytes", () => {
  const subject: Subject = { kind: "frame", api: "Fetch", direction: "response", version: 12, sizePrefix: true };
  const view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
  for (const place of placesIn(rootOf(view))) {
    expect(placeOf(view, idOf(place))?.node, idOf(place)).toBe(place.node);
    if (place.node.children.length > 0 || place.node.start === place.node.end) continue;
    expect(placeAt(rootOf(view), place.node.end - 1)?.node, idOf(place)).toBe(place.node);
  }
});

test.each(["", "topic", "[0]", "clusterId#2", "clusterId:value", ":body#0", "a:b:c", "#", "brokers[99].host"])(
  "no place has the ID %j",
  (id) => {
    const subject: Subject = { kind: "message", name: "MetadataResponse", version: 2, stored: false };
    const view = openDoc(catalog, presetDoc(catalog, subject, "defaults"));
    expect(placeOf(view, id)).toBeUndefined();
  },
);
