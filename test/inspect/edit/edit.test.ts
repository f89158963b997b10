import { describe, expect, test } from "vitest";
import { type Catalog, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode, encode } from "../../../src/core/codec/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { encodeBatch, encodeMessageSet, RECORD, readBatches } from "../../../src/core/records/index.ts";
import { faultsIn, kindOf, typeOfValue } from "../../../src/core/trace/index.ts";
import { encodeUtf8, fromHex, toHex } from "../../../src/core/wire/index.ts";
import {
  anatomyOf,
  applyEdit,
  atVersion,
  type Doc,
  type Edit,
  editingOf,
  ghostsOf,
  History,
  idOf,
  openDoc,
  PRESETS,
  placeOf,
  placesIn,
  presetDoc,
  presetValue,
  readShare,
  repaired,
  rootOf,
  type Subject,
  shareFragment,
  type View,
} from "../../../src/inspect/edit/index.ts";
import { readVectors, type Vector } from "../../core/vectors/vectors.ts";
import { randomOf, SEED } from "../../random.ts";
import { tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();
const layouts = [...catalog.messages.values()].flatMap((schema) =>
  catalog.versions(schema.name).map((version) => catalog.layout(schema.name, version)),
);

await loadCodecs();

function open(name: string, version: number, bytes: Uint8Array, from: Catalog = catalog): View {
  return openDoc(from, { subject: { kind: "message", name, version, stored: false }, bytes, locks: [] });
}

function edit(view: View, change: Edit): View {
  return applyEdit(catalog, view, change).view;
}

describe("presets", () => {
  test.each(PRESETS)(
    "%s is written and read as the same value, for every version of every message",
    { timeout: 60_000 },
    (preset) => {
      for (const layout of layouts) {
        const value = presetValue(catalog, layout, preset);
        const bytes = encode(layout, value);
        const read = decode(layout, bytes);
        expect(read.error?.message, `${layout.name} v${layout.version}`).toBeUndefined();
        expect(faultsIn(read.root)).toEqual([]);
        expect(toHex(encode(layout, read.value)), `${layout.name} v${layout.version}`).toBe(toHex(bytes));
      }
    },
  );
});

describe("edits make the bytes that Kafka's code writes", () => {
  const vectors = new Map<string, Vector>();
  for (const vector of readVectors()) if (vector.release === undefined) vectors.set(vector.id, vector);

  test("the minimal instance becomes the one with nulls, field by field", { timeout: 120_000 }, () => {
    let done = 0;
    const different: string[] = [];
    for (const [id, minimal] of vectors) {
      if (minimal.case !== "minimal") continue;
      const wanted = vectors.get(id.replace(/minimal$/, "null"))!;
      let view = open(minimal.schema, minimal.version, fromHex(minimal.body)!);
      for (;;) {
        const place = [...placesIn(rootOf(view))].find((place) => {
          const forms = editingOf(catalog, view, place).forms;
          return forms.some(({ form, current }) => form === "null" && !current);
        });
        if (!place) break;
        view = edit(view, { kind: "null", id: idOf(place) });
      }
      if (toHex(view.doc.bytes) === wanted.body) done++;
      else different.push(id);
    }
    expect(done).toBe(751);
    // These have nullable tagged fields. Absent and null are different bytes there.
    expect(different.map((id) => id.split("/")[0])).toEqual([
      "ConsumerGroupCurrentMemberAssignmentValue",
      "ConsumerGroupMemberMetadataValue",
      "StreamsGroupCurrentMemberAssignmentValue",
      "StreamsGroupMetadataValue",
    ]);
  });
});

test.each([
  ["FindCoordinatorRequest", 2, { key: "billing", keyType: 0 }],
  ["ListGroupsResponse", 5, { groups: [{ groupState: "Stable", groupType: "consumer" }] }],
  ["CreateDelegationTokenRequest", 3, { renewers: [{ principalType: "User", principalName: "alice" }] }],
  ["CreateDelegationTokenRequest", 3, { maxLifetimeMs: 604_800_000n }],
  ["AlterClientQuotasRequest", 1, { entries: [{ entity: [{ entityType: "user" }] }] }],
  ["CreateAclsRequest", 3, { creations: [{ resourceType: 2, resourcePatternType: 3, host: "*" }] }],
  ["JoinGroupResponse", 9, { leader: expect.stringMatching(/^consumer-billing-1-/) }],
  ["DescribeClusterResponse", 2, { clusterAuthorizedOperations: 0b111000 }],
])("a realistic %s is what a cluster sends", (name, version, wanted) => {
  const value = presetValue(catalog, catalog.layout(name, version), "realistic");
  expect(value).toMatchObject(wanted);
});

describe("each leaf can be changed, and nothing else changes", () => {
  test("for every version of every message, with everything in it", { timeout: 240_000 }, () => {
    const random = randomOf(SEED);
    let changes = 0;
    for (const layout of layouts) {
      const bytes = encode(layout, presetValue(catalog, layout, "everything"));
      const view = open(layout.name, layout.version, bytes);
      const leaves = [...placesIn(rootOf(view))].filter(
        ({ node }) => node.of.kind === "field" && kindOf(node) === "value" && node.children.length === 0,
      );
      for (let n = 0; n < 3 && leaves.length > 0; n++) {
        const place = leaves[Math.floor(random() * leaves.length)]!;
        const id = idOf(place);
        const value = newValue(typeOfValue(place.node)!.kind, random);
        const { view: after } = applyEdit(catalog, view, { kind: "value", id, value });
        const where = `${layout.name} v${layout.version} ${id} = ${String(value)} (seed ${SEED})`;
        expect(after.error?.message, where).toBeUndefined();
        expect(tilingProblems(after.root), where).toEqual([]);
        expect(String(toText(placeOf(after, id)?.node.value)), where).toBe(toText(value));
        // All else is what it was: setting it back gives the same bytes.
        const back = applyEdit(catalog, after, { kind: "value", id, value: place.node.value as never }).view;
        expect(toHex(back.doc.bytes), where).toBe(toHex(bytes));
        const read = decode(layout, after.doc.bytes);
        expect(toHex(encode(layout, read.value)).length, where).toBeGreaterThan(0);
        changes++;
      }
    }
    expect(changes).toBeGreaterThan(2000);
  });

  function toText(value: unknown): string {
    return value instanceof Uint8Array ? toHex(value) : String(value);
  }

  function newValue(type: string, random: () => number): string | Uint8Array {
    const n = Math.floor(random() * 100);
    if (type === "bool") return n % 2 ? "true" : "false";
    if (type === "uuid") return "c2FtcGxlLXV1aWQtMTIzNA";
    if (type === "string") return "x".repeat(n * 3);
    if (/^[iuf]/.test(type)) return String(n);
    return new Uint8Array(n * 3);
  }
});

describe("structure", () => {
  const subject: Subject = { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true };

  test("elements come and go, and counts and sizes follow", () => {
    const view = openDoc(catalog, presetDoc(catalog, subject, "smallest"));
    const { view: more, changes, select } = applyEdit(catalog, view, { kind: "add-element", id: "brokers" });
    expect(more.error).toBeUndefined();
    expect(placeOf(more, "brokers")!.node.value).toBe(2);
    expect(select).toBe("brokers[1]");
    expect(changes.map(({ why }) => why)).toContain("followed");
    expect(new DataView(more.doc.bytes.buffer).getInt32(0)).toBe(more.doc.bytes.length - 4);
    const less = edit(more, { kind: "remove-element", id: "brokers[1]" });
    expect(toHex(less.doc.bytes)).toBe(toHex(view.doc.bytes));
  });

  test("null, empty and present, with the bytes of each", () => {
    const view = openDoc(catalog, presetDoc(catalog, subject, "smallest"));
    const place = placeOf(view, "clusterId")!;
    expect(editingOf(catalog, view, place).forms).toEqual([
      { form: "null", hex: "00", current: false },
      { form: "empty", hex: "01", current: true },
      { form: "present", hex: "02 78", current: false },
    ]);
    const nulled = edit(view, { kind: "null", id: "clusterId" });
    expect(placeOf(nulled, "clusterId")!.node.value).toBeNull();
  });

  test("tagged fields: ghosts become real, unknown ones are raw, and tags ascend", () => {
    const doc = presetDoc(
      catalog,
      { kind: "frame", api: "Fetch", direction: "response", version: 12, sizePrefix: true },
      "smallest",
    );
    let view = openDoc(catalog, doc);
    const partition = "responses[0].partitions[0]";
    const ghosts = ghostsOf(placeOf(view, partition)!);
    expect(ghosts.map(({ name }) => name)).toEqual(["DivergingEpoch", "CurrentLeader", "SnapshotId"]);
    view = edit(view, { kind: "add-tag", id: partition, tag: 1 });
    view = edit(view, { kind: "add-tag", id: partition, tag: 0 });
    view = edit(view, { kind: "add-tag", id: ":body", tag: 900, data: Uint8Array.of(1, 2, 3) });
    expect(view.error).toBeUndefined();
    expect(view.findings).toEqual([]);
    expect(placeOf(view, "tag(900)")!.node.children.at(-1)!.value).toEqual(Uint8Array.of(1, 2, 3));
    for (;;) {
      const next = [...placesIn(rootOf(view))].find(({ node }) => kindOf(node) === "tagged-field");
      if (!next) break;
      view = edit(view, { kind: "remove-tag", id: idOf(next) });
    }
    expect(toHex(view.doc.bytes)).toBe(toHex(doc.bytes));
  });

  test("a lock keeps a wrong length through later edits", () => {
    const doc = presetDoc(catalog, subject, "realistic");
    let view = openDoc(catalog, doc);
    view = openDoc(catalog, { ...view.doc, locks: ["size"] });
    const before = view.doc.bytes.slice(0, 4);
    view = edit(view, { kind: "value", id: "clusterId", value: "a much longer cluster id than before" });
    expect([...view.doc.bytes.slice(0, 4)]).toEqual([...before]);
    expect(repaired(catalog, view.doc).bytes.length).toBe(view.doc.bytes.length);
    expect(openDoc(catalog, repaired(catalog, view.doc)).error).toBeUndefined();
  });

  test("a byte in the grid selects the field that has it", () => {
    const view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
    for (let start = 0; start < view.doc.bytes.length; start++) {
      const edited = applyEdit(catalog, view, { kind: "bytes", start, end: start + 1, bytes: Uint8Array.of(0x2a) });
      const { node } = placeOf(edited.view, edited.select)!;
      expect([node.start <= start, start < node.end, node === edited.view.root], `byte ${start}`).toEqual([
        true,
        true,
        false,
      ]);
    }
  });

  test("a byte in the grid is raw: nothing follows", () => {
    const view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
    const { view: after, changes } = applyEdit(catalog, view, {
      kind: "bytes",
      start: 3,
      end: 4,
      bytes: Uint8Array.of(0),
    });
    expect(changes).toEqual([{ start: 3, end: 4, why: "edited" }]);
    expect(after.error).toBeDefined();
  });

  test("another version drops what it lacks, and says so", () => {
    const doc = presetDoc(catalog, subject, "everything");
    const { doc: older, dropped } = atVersion(catalog, doc, 1);
    expect(openDoc(catalog, older).error).toBeUndefined();
    expect(dropped.some((path) => /topicId/.test(path))).toBe(true);
  });

  test.each([
    ["voterId", "2147483648", /expected int32 from .*, got 2147483648/],
    ["voterId", "twelve", /voterId: expected an integer, got "twelve"/],
    ["topics[0].partitions[0].preVote", "maybe", /expected true or false/],
    ["topics[0].partitions[0].replicaDirectoryId", "xyz", /expected a UUID/],
    ["topics", "1", /has parts/],
    ["nothing.here", "1", /unknown ID nothing.here/],
  ])("%s = %s is refused", (id, value, reason) => {
    const view = openDoc(
      catalog,
      presetDoc(
        catalog,
        { kind: "frame", api: "Vote", direction: "request", version: 2, sizePrefix: true },
        "smallest",
      ),
    );
    expect(() => edit(view, { kind: "value", id, value })).toThrow(reason);
  });
});

describe("records", () => {
  const record = (n: number) => ({ key: encodeUtf8(`k${n}`), value: encodeUtf8(`value ${n}`) });
  const batches = (["none", "gzip", "snappy", "lz4", "zstd"] as const).map(
    (compression) =>
      [compression, encodeBatch({ baseTimestamp: -1, compression, records: [record(0), record(1)] })] as const,
  );

  function valueIn(view: View, index: number): Uint8Array | null {
    return readBatches(view.doc.bytes).batches[0]!.records![index]!.value;
  }

  test.each(batches)("a value in a batch of %s: lengths, batch_length and crc follow", (_compression, bytes) => {
    let view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    const id = idOf([...placesIn(rootOf(view))].findLast(({ node }) => node.of === RECORD.value)!);
    view = edit(view, { kind: "value", id, value: encodeUtf8("changed to something longer ".repeat(10)) });
    const { batches, error } = readBatches(view.doc.bytes);
    expect(error).toBeUndefined();
    expect(batches[0]!.valid).toBe(true);
    expect(valueIn(view, 1)).toEqual(encodeUtf8("changed to something longer ".repeat(10)));
  });

  test.each(batches)("one more record in a batch of %s", (compression, bytes) => {
    let view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    const id = compression === "none" ? "[0].records" : "[0].records~:array";
    view = edit(view, { kind: "add-element", id });
    const { batches, error } = readBatches(view.doc.bytes);
    expect(error).toBeUndefined();
    expect(batches[0]).toMatchObject({ valid: true, count: 3, lastOffset: 2n });
    expect(batches[0]!.records!.length).toBe(3);
  });

  test("a message inside a wrapper of magic 1", () => {
    const bytes = encodeMessageSet({ magic: 1, compression: "gzip", records: [record(0), record(1)] });
    let view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    const value = encodeUtf8("longer than it was before");
    view = edit(view, { kind: "value", id: "[0].value~[1].value", value });
    const { batches, error } = readBatches(view.doc.bytes);
    expect([error, batches[0]!.valid]).toEqual([undefined, true]);
    expect(batches[0]!.records![1]!.value).toEqual(encodeUtf8("longer than it was before"));
    expect(view.findings).toEqual([]);
  });

  test("everything around an edit in a frame follows", () => {
    const subject: Subject = { kind: "frame", api: "Produce", direction: "request", version: 9, sizePrefix: true };
    let view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
    const id = "topicData[0].partitionData[0].records[0].records[0].value";
    view = edit(view, { kind: "value", id, value: new Uint8Array(3000) });
    expect(view.error).toBeUndefined();
    expect(view.findings).toEqual([]);
  });
});

describe("share links", () => {
  const subject: Subject = {
    kind: "frame",
    api: "SaslAuthenticate",
    direction: "request",
    version: 2,
    sizePrefix: true,
  };

  test("carry the message, its locks and the selection", () => {
    const doc: Doc = { ...presetDoc(catalog, subject, "realistic"), locks: ["authBytes"] };
    expect(readShare(`#${shareFragment({ doc, select: "authBytes" })}`)).toEqual({ doc, select: "authBytes" });
  });

  test.each([
    "m=",
    "m=1",
    "m=2.a.b.c.d",
    "m=1.!!.b.c.d",
    "m=1.cmVjb3Jkcw.AAAA.",
    `m=1.${"a".repeat(99)}.b.c.d`,
    "m=1.cmVjb3Jkcw.____._.___",
  ])("%s is refused or read, never worse", (fragment) => {
    try {
      readShare(fragment);
    } catch (error) {
      expect(error).toBeInstanceOf(KwireError);
    }
  });

  test("hold 256 KiB at most, however small the link is", () => {
    const shared = (size: number) => ({
      doc: { subject: { kind: "records" } as const, bytes: new Uint8Array(size), locks: [] },
      select: undefined,
    });
    expect(readShare(shareFragment(shared(2 ** 18)))).toEqual(shared(2 ** 18));
    expect(() => shareFragment(shared(2 ** 18 + 1))).toThrow("at most 262144 bytes for a link, got 262145");
    const bomb = shareFragment(shared(2 ** 21), 2 ** 21);
    expect(bomb.length).toBeLessThan(3000);
    expect(() => readShare(bomb)).toThrow("expected a message of at most 262144 bytes in the link");
    expect(readShare(bomb, 2 ** 21)).toEqual(shared(2 ** 21));
  });

  test.each([
    {},
    { name: "ApiVersions" },
    { name: "FetchResponse", version: 12 },
    { name: "ApiVersions", version: 4, direction: "response" },
  ] as const)("have what was expected: %o", (expected) => {
    const doc = { subject: { kind: "records" } as const, bytes: Uint8Array.of(1, 2, 3), locks: [] };
    expect(readShare(shareFragment({ doc, select: undefined, expected }))).toEqual({ doc, expected });
  });

  test("other fragments aren't links", () => expect(readShare("#request=0x0014")).toBeUndefined());
});

test("anatomy of varints, uuids, numbers", () => {
  const doc = presetDoc(
    catalog,
    { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true },
    "realistic",
  );
  const view = openDoc(catalog, doc);
  const of = (id: string) => anatomyOf(catalog, placeOf(view, id)!.node, doc.bytes);
  expect(of("clusterId")).toMatchObject({
    kind: "varint",
    value: "22",
    note: expect.stringContaining("Length plus 1"),
  });
  expect(of("topics[0].topicId")).toMatchObject({ kind: "uuid", hex: expect.stringMatching(/^[0-9a-f-]{36}$/) });
  expect(of("brokers[0].port")).toMatchObject({ kind: "number", hex: "0x00002384" });
});

test("undo and redo, quick changes of one node together", () => {
  const history = new History("a", 1);
  history.push("b", 1, "x", 1000);
  history.push("c", 1, "x", 1200);
  history.push("d", 1, "y", 1300);
  expect([history.undo(), history.undo(), history.undo()]).toEqual(["c", "a", "a"]);
  expect([history.redo(), history.redo()]).toEqual(["c", "d"]);
  history.undo();
  history.push("e", 1, "z", 9000);
  expect(history.canRedo).toBe(false);
});

test("random edits of random bytes end in a doc or a KwireError, and every byte keeps its leaf", {
  timeout: 60_000,
}, () => {
  const random = randomOf(SEED);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;
  for (let i = 0; i < 400; i++) {
    const layout = pick(layouts);
    const bytes = encode(layout, presetValue(catalog, layout, pick(PRESETS)));
    for (let n = random() * 3; n > 1; n--) bytes[Math.floor(random() * bytes.length)] = random() * 256;
    let view = open(layout.name, layout.version, bytes);
    for (let n = 0; n < 6; n++) {
      const id = idOf(pick([...placesIn(rootOf(view))]));
      const edits: Edit[] = [
        { kind: "value", id, value: pick(["0", "-1", "7", "true", "text", "00ff"]) },
        { kind: "null", id },
        { kind: "empty", id },
        { kind: "present", id },
        { kind: "add-element", id },
        { kind: "remove-element", id },
        { kind: "add-tag", id, tag: Math.floor(random() * 4), data: new Uint8Array(3) },
        { kind: "remove-tag", id },
        { kind: "bytes", start: 0, end: Math.min(1, view.doc.bytes.length), bytes: Uint8Array.of(random() * 256) },
      ];
      try {
        view = edit(view, pick(edits));
      } catch (error) {
        if (!(error instanceof KwireError))
          throw new Error(`${layout.name} v${layout.version} ${id} (seed ${SEED})`, { cause: error });
      }
      expect(tilingProblems(view.root), `${layout.name} v${layout.version} (seed ${SEED})`).toEqual([]);
    }
  }
});
