import { beforeAll, describe, expect, test } from "vitest";
import { wrap } from "../../../src/cli/io/wrap.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { loadPayloadReaders, PayloadSchemas, type RecordContent } from "../../../src/core/payload/index.ts";
import { decodeRequest, encodeFrame, traceRecords } from "../../../src/core/protocol/index.ts";
import { encodeMessageSet } from "../../../src/core/records/index.ts";
import { type Node, payloadFactsOf } from "../../../src/core/trace/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import {
  applyEdit,
  blankSecrets,
  editingOf,
  idOf,
  openDoc,
  placeOf,
  placesIn,
  rootOf,
} from "../../../src/inspect/edit/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { nodesOf, tilingProblems } from "../../trace.ts";
import { batchOf, hex, recordOf } from "./helpers.ts";
import { SAMPLES, sampleSchemas } from "./samples.ts";

const catalog = defaultCatalog();
const payloads = sampleSchemas();
const sample = (topic: string): RecordContent => SAMPLES.find((one) => one.topic === topic)!.record;
const records = [
  ...SAMPLES.map(({ record }) => record),
  { ...recordOf('{"a:b#~": [1], "": 2, "": 3}'), key: encodeUtf8("long text ".repeat(9)) },
];

beforeAll(() => Promise.all([loadPayloadReaders(), loadCodecs(["gzip"])]));

/** Returns the lines of the nodes inside keys and values, without their branches. */
function payloadText(root: Node): string[] {
  return nodesOf(root, (node) => payloadFactsOf(node) !== undefined).map((node) =>
    renderTree({ ...node, children: [] }).trim(),
  );
}

const linesOf = (record: RecordContent, schemas = payloads): string[] =>
  payloadText(traceRecords(catalog, batchOf([record]), { payloads: schemas }).root);

function produceOf(batch: Uint8Array): Uint8Array {
  const body = { acks: 1, topicData: [{ name: "orders", partitionData: [{ index: 0, records: batch }] }] };
  return encodeFrame(catalog, { api: catalog.api("Produce"), direction: "request", version: 9, header: {}, body });
}

describe("a tree", () => {
  test("names the prefix, the message indexes and each field", () => {
    expect(linesOf(sample("orders-proto-nested"))).toEqual([
      "magic int8 = 0 [0x0043, 1B]",
      "schema_id int32 = 4 [0x0044, 4B]",
      "message_indexes = [1, 0] [0x0048, 3B]",
      "protobuf Line [0x004b, 12B]",
      "delta sint32 = -4071 [0x004b, 3B] field 1",
      'city string = "Zürich" [0x004e, 9B] field 3',
    ]);
  });

  test("names the GUID in a header, and marks a guess", () => {
    const text = linesOf(sample("orders-proto-header"), new PayloadSchemas()).join("\n");
    expect(text).toMatch(/^protobuf .* a guess/);
    expect(text).toMatch(
      /schema_guid uuid = 0cbe1b86-cdec-49e3-afb4-59d6936f61ba .* this schema isn't available\nmessage_indexes = \[1\]/,
    );
  });

  test("shows where a value doesn't fit, which is no fault of the message", () => {
    const bytes = produceOf(batchOf([recordOf(sample("orders-avro").value!.subarray(0, 18))]));
    const { root, error, findings } = decodeRequest(catalog, bytes, { payloads });
    expect(payloadText(root).at(-1)).toContain("<-- byte 15, city: expected 7 bytes, got 3");
    expect([error, findings, tilingProblems(root)]).toEqual([undefined, [], []]);
  });

  test("has no payloads unless you ask for them", () => {
    expect(payloadText(decodeRequest(catalog, produceOf(batchOf(records))).root)).toEqual([]);
  });

  test("leaves the records of Kafka's own topics as they are", () => {
    const offsetCommitKey = hex("0001 0001 67 0001 74 00000000");
    const bytes = batchOf([{ key: offsetCommitKey, value: null, headers: [] }]);
    const plain = renderTree(traceRecords(catalog, bytes).root);
    expect(plain).toContain("OffsetCommitKey");
    expect(renderTree(traceRecords(catalog, bytes, { payloads }).root)).toBe(plain);
  });

  test.each(["none", "gzip"] as const)("opens the values of a message set with compression %s", (compression) => {
    const bytes = encodeMessageSet({
      magic: 1,
      compression,
      records: [{ timestamp: 1n, key: null, value: encodeUtf8('{"a":1}') }],
    });
    expect(renderTree(traceRecords(catalog, bytes, { payloads }).root)).toContain("+-- a = 1 [");
  });

  test("shows all of a JSON value of 210 bytes in 80 columns", () => {
    const note = "Leave the parcel with the neighbour on the second floor, and please ring twice";
    const order = {
      orderId: "ord-000123",
      customer: { name: "Ada Lovelace", city: "London" },
      items: [{ sku: "A-1", count: 2 }],
      total: 19.5,
      note,
    };
    const value = JSON.stringify(order);
    expect(value.length).toBeGreaterThanOrEqual(210);
    const text = wrap(
      renderTree(decodeRequest(catalog, produceOf(batchOf([recordOf(value)], "gzip")), { payloads }).root),
      80,
    );
    const lines = text.slice(text.indexOf("+-- json")).split("\n");
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    const joined = lines.join(" ").replace(/[ |]+/g, " ");
    for (const shown of ['orderId = "ord-000123"', 'name = "Ada Lovelace"', "count = 2", "total = 19.5", note])
      expect(joined).toContain(shown);
  });
});

describe.each(["none", "gzip"] as const)("in the editor, with compression %s", (compression) => {
  const docOf = () => ({ subject: { kind: "records" } as const, bytes: batchOf(records, compression), locks: [] });
  const valueId = `[0].records${compression === "none" ? "" : "~"}[0].value`;

  test("each node of a payload has an ID, and can't be edited", () => {
    const view = openDoc(catalog, docOf(), { payloads });
    const places = [...placesIn(rootOf(view))].filter(({ node }) => payloadFactsOf(node));
    expect(places.map(idOf)).toContain(`${valueId}.parts[0].labels.tone`);
    for (const place of places) {
      const id = idOf(place);
      expect(placeOf(view, id)?.node, id).toBe(place.node);
      expect(editingOf(catalog, view, place)).toMatchObject({
        input: undefined,
        forms: [],
        canAdd: false,
        canRemove: undefined,
      });
      expect(() => applyEdit(catalog, view, { kind: "value", id, value: "1" })).toThrow("as a whole");
    }
  });

  test("a value is edited as a whole, and stays open", () => {
    const edit = { kind: "value", id: valueId, value: encodeUtf8(`{"b":"${"x".repeat(200)}"}`) } as const;
    const before = openDoc(catalog, docOf(), { payloads });
    expect(editingOf(catalog, before, placeOf(before, valueId)!).input).toBe("bytes");
    const { view } = applyEdit(catalog, before, edit);
    expect(view.doc).toEqual(applyEdit(catalog, openDoc(catalog, docOf()), edit).view.doc);
    expect([view.findings, view.payloads]).toEqual([[], payloads]);
    expect(placeOf(view, `${valueId}.b`)).toBeDefined();
  });

  test("keys, values and header values are blanked whole", () => {
    expect(blankSecrets(catalog, openDoc(catalog, docOf(), { payloads }))).toEqual(
      blankSecrets(catalog, openDoc(catalog, docOf())),
    );
  });
});

describe("explain", () => {
  test("opens the values in its tree", () => {
    const [best] = explain(catalog, produceOf(batchOf(records)), { payloads }).verdicts;
    expect(payloadText(best!.decoded!.root).join("\n")).toContain('amount decimal = "-1234.56"');
  });

  test("puts a value first if it fits its schema", () => {
    const [best] = explain(catalog, sample("orders-avro").value!, { payloads }).verdicts;
    expect(best).toMatchObject({ title: "Schema Registry value with schema ID 1", certainty: "certain" });
    expect(best!.why[0]).toContain('in Avro: {"serial":9007199254740993,');
  });

  test("doesn't take the size of a frame for a schema's ID", () => {
    const schemas = new PayloadSchemas({ find: () => expect.unreachable() });
    expect(
      explain(catalog, hex("0000000e 0012 0000 00000001 0004 64656d6f"), { payloads: schemas }).verdicts[0]!.kind,
    ).toBe("request");
  });
});
