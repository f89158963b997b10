import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode, formatJson, type JsonValue, parseJson, toJson } from "../../../src/core/codec/index.ts";
import { decodeRecords } from "../../../src/core/protocol/index.ts";
import { BATCH, RECORD, readAttributes } from "../../../src/core/records/index.ts";
import { layoutOfNode, type Node } from "../../../src/core/trace/index.ts";
import { leavesOf, nodesOf, tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();

function read(file: string): Buffer {
  return gunzipSync(readFileSync(new URL(`data/logs/${file}.gz`, import.meta.url)));
}

/** What Kafka's own tool prints for a record: the data of its key and of its payload. */
function dumped(file: string): { key: JsonValue | undefined; payload: JsonValue | undefined }[] {
  const lines = read(`${file}.dump.txt`).toString("utf8").split("\n");
  return lines
    .filter((line) => line.startsWith("| offset:") && / payload: /.test(line))
    .map((line) => {
      const [, key, payload] = /headerKeys: \[\] (?:key: (.*?) )?payload: (.*)$/.exec(line)!;
      const data = (text: string | undefined): JsonValue | undefined =>
        text === undefined || !text.startsWith("{") ? undefined : (parseJson(text) as { data: JsonValue }).data;
      return { key: data(key), payload: data(payload) };
    });
}

/** A message that was opened, as JSON. */
function jsonOf(bytes: Uint8Array, field: Node): JsonValue | undefined {
  const body = field.children.find(({ of }) => of.kind === "body");
  if (!body) return undefined;
  const layout = layoutOfNode(body)!;
  return toJson(layout, decode(layout, bytes, { start: body.start, end: body.end }).value).json;
}

/** The dump prints names for some numbers, and opens what members agree on. */
function comparable(json: JsonValue | undefined): string {
  const members = (json as { members?: JsonValue[] } | undefined)?.members;
  const closed = members
    ? {
        ...(json as object),
        members: members.map((member) => ({ ...(member as object), subscription: "", assignment: "" })),
      }
    : json;
  return formatJson((closed ?? null) as never).replace(/"(transactionStatus|state)":("\w+"|\d+)/g, '"$1":""');
}

describe.each([
  ["__consumer_offsets-0", "__consumer_offsets"],
  ["__consumer_offsets-1", "__consumer_offsets"],
  ["__transaction_state-1", "__transaction_state"],
  ["__share_group_state-0", "__share_group_state"],
  ["__cluster_metadata-0", "__cluster_metadata"],
  ["__cluster_metadata-snapshot", "__cluster_metadata"],
])("the log of %s", (file, topic) => {
  const bytes = new Uint8Array(read(`${file}.log`));
  test.each([
    ["where the topic is known", topic],
    ["where it is not", undefined],
  ])("opens keys and values as Kafka's own tool prints them, %s", (_title, topic) => {
    const { nodes, error } = decodeRecords(catalog, bytes, 0, bytes.length, {}, topic);
    expect(error).toBeUndefined();
    const found: { key: JsonValue | undefined; payload: JsonValue | undefined }[] = [];
    for (const batch of nodes) {
      expect(tilingProblems(batch)).toEqual([]);
      const attributes = batch.children.find(({ of }) => of === BATCH.attributes)!;
      if (readAttributes(Number(attributes.value), 2).control) continue;
      for (const record of nodesOf(batch, ({ of }) => of.kind === "record")) {
        const [key, value] = [RECORD.key, RECORD.value].map((part) => record.children.find(({ of }) => of === part)!);
        found.push({ key: jsonOf(bytes, key!), payload: jsonOf(bytes, value!) });
      }
    }
    const wanted = dumped(file);
    expect(found.length).toBe(wanted.length);
    expect(found.length).toBeGreaterThan(2);
    for (const [i, { key, payload }] of wanted.entries()) {
      expect(comparable(found[i]!.key)).toBe(comparable(key));
      expect(comparable(found[i]!.payload)).toBe(comparable(payload));
    }
    expect(nodes.flatMap(leavesOf).length).toBeGreaterThan(found.length);
  });
});
