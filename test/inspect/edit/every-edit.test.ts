import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { encode, TAG_COUNT, TAGGED_FIELDS } from "../../../src/core/codec/index.ts";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { FRAME_SIZE } from "../../../src/core/protocol/index.ts";
import {
  BATCH,
  encodeBatch,
  encodeMessageSet,
  INFLATED_MESSAGES,
  INFLATED_RECORDS,
  MESSAGE,
  MESSAGE_BATCH,
  RECORD,
  readBatches,
} from "../../../src/core/records/index.ts";
import { kindOf, type Node, type Part, typeOfValue } from "../../../src/core/trace/index.ts";
import { encodeUtf8, toHex } from "../../../src/core/wire/index.ts";
import {
  applyEdit,
  bytesAt,
  type Doc,
  type Edit,
  type Editing,
  editingOf,
  ghostsOf,
  History,
  idOf,
  openDoc,
  type Place,
  partsOf,
  placeOf,
  placesIn,
  presetDoc,
  presetValue,
  repaired,
  rootOf,
  type Subject,
  type View,
} from "../../../src/inspect/edit/index.ts";
import { sampleSize } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();
await loadCodecs();

/** How many places of each message are edited: more finds more, and takes longer. */
const PLACES = Number(process.env.KWIRE_EDIT_PLACES ?? sampleSize({ slow: 4, long: 10 }));

/** A leaf, or a node whose number says what is in it. */
interface Leaf {
  place: Place;
  hex: string;
}

/** What an edit may touch: what it adds or removes, and the list of records whose offsets may move. */
interface Touched {
  before: string | undefined;
  after: string | undefined;
  records: Node | undefined;
}

/** Every leaf that isn't below a place, also in decompressed content. An opened field is one leaf, unless the edit is in it. */
function leavesOf(view: View, without: string | undefined, edited: ReadonlySet<string>): Leaf[] {
  const gone = without === undefined ? undefined : placeOf(view, without)?.node;
  const found: Leaf[] = [];
  const visit = (place: Place): void => {
    const { node } = place;
    if (node === gone) return;
    const isOpened = kindOf(node) === "value" && node.children.length > 0 && !edited.has(idOf(place));
    // A list without elements, or one of records that has no count of its own.
    const isNothing = kindOf(node) === "array" && node.start === node.end;
    if ((node.children.length === 0 || isOpened) && !isNothing)
      found.push({ place, hex: toHex(bytesAt(view, place).subarray(node.start, node.end)) });
    if (!isOpened) for (const part of partsOf(place)) visit(part);
  };
  visit(rootOf(view));
  return found;
}

/** A place and all that it is in, also around compressed content. */
function chainOf(place: Place | undefined): Place[] {
  return place ? [place, ...chainOf(place.parent ?? place.inside)] : [];
}

const OF_A_BATCH: readonly Part[] = [BATCH.recordsCount, BATCH.lastOffsetDelta];

function isDerived({ of }: Node): boolean {
  return "derived" in of && of.derived;
}

/** Whether a leaf may have other bytes after an edit. */
function mayFollow({ place }: Leaf, edited: ReadonlySet<Node>, records: Node | undefined): boolean {
  const { node, parent } = place;
  if (node.notes?.inner && edited.has(node)) return true;
  if (node.of === FRAME_SIZE) return true;
  if (node.of === TAGGED_FIELDS || (isDerived(node) && !OF_A_BATCH.includes(node.of)))
    if ([node, parent?.node, parent?.parent?.node].some((at) => at && edited.has(at))) return true;
  // A wrapper has the offset of the last message that it wraps.
  if (node.of === MESSAGE.offset && parent?.node.of === MESSAGE_BATCH && records?.of === INFLATED_MESSAGES) return true;
  if (!records) return false;
  if (OF_A_BATCH.includes(node.of) && parent && edited.has(parent.node)) return true;
  const isMoved = node.of === RECORD.offsetDelta || node.of === RECORD.length;
  return isMoved && chainOf(place).some((at) => at.node === records);
}

/** What changed that should not have. */
function problems(before: View, after: View, place: Place, { before: out, after: into, records }: Touched): string[] {
  const found: string[] = [];
  if (after.error && !before.error) found.push(`error: ${after.error.message}`);
  // A new offset can differ from what the header says, which is worth a warning.
  const isOffset = place.node.of === RECORD.offsetDelta;
  const findings = after.findings.filter(({ finding }) => !isOffset || finding.code !== "wrong-last-offset-delta");
  if (findings.length > before.findings.length) found.push(`findings: ${JSON.stringify(findings)}`);
  found.push(...tilingProblems(after.root));
  if (found.length > 0) return found;
  const edited = chainOf(place);
  const ids = new Set(edited.map(idOf));
  const nodes = new Set(edited.map(({ node }) => node));
  const [old, now] = [leavesOf(before, out, ids), leavesOf(after, into, ids)];
  // The count of a list of tags is a leaf of its own if there are tags, and otherwise the list is.
  const isCount = ({ place: { node } }: Leaf): boolean => node.of === TAGGED_FIELDS || node.of === TAG_COUNT;
  if (old.length !== now.length) found.push(`${now.length} leaves, not ${old.length}`);
  for (const [i, leaf] of old.entries()) {
    const other = now[i];
    if (!other) break;
    const same = leaf.place.node.of === other.place.node.of || (isCount(leaf) && isCount(other));
    if (!same) return [...found, `${idOf(other.place)} is where ${idOf(leaf.place)} was`];
    if (leaf.hex !== other.hex && !mayFollow(leaf, nodes, records))
      found.push(`${idOf(leaf.place)}: ${leaf.hex.slice(0, 80)} became ${other.hex.slice(0, 80)}`);
  }
  return found;
}

/** The edits that a place says it takes, and what each may touch. */
function editsOf(view: View, place: Place, random: () => number): { edit: Edit; touched: Touched }[] {
  const { node } = place;
  const id = idOf(place);
  const editing = editingOf(catalog, view, place);
  const self = { before: id, after: id, records: undefined };
  const found: { edit: Edit; touched: Touched }[] = [];
  if (editing.input !== undefined && !editing.derived && kindOf(node) === "value" && !decidesForm(place))
    found.push({ edit: { kind: "value", id, value: newValue(node, editing, random) }, touched: self });
  for (const { form } of editing.forms) found.push({ edit: { kind: form, id }, touched: self });
  if (editing.canAdd && kindOf(node) === "record-batch") {
    const touched = { before: undefined, after: `${id}.records`, records: node };
    found.push({ edit: { kind: "add-element", id }, touched });
  } else if (editing.canAdd) {
    const elements = node.children.filter(({ index }) => index >= 0).length;
    const records = LISTS.includes(node.of) ? node : undefined;
    const path = id.replace(/:array$/, "");
    for (const at of new Set([0, Math.floor(elements / 2), elements]))
      found.push({
        edit: { kind: "add-element", id, at },
        touched: { before: undefined, after: `${path}[${at}]`, records },
      });
  }
  const list = partsOf(place).find((part) => part.node.of === TAGGED_FIELDS);
  if (list) {
    const inserted = { before: undefined, records: undefined, after: `${idOf(list)}+` };
    for (const { tag } of ghostsOf(place)) found.push({ edit: { kind: "add-tag", id, tag }, touched: inserted });
    found.push({ edit: { kind: "add-tag", id, tag: 900, data: new Uint8Array(200) }, touched: inserted });
  }
  if (editing.canRemove === "element") {
    const list = place.parent!.node;
    const touched = { before: id, after: undefined, records: LISTS.includes(list.of) ? list : undefined };
    found.push({ edit: { kind: "remove-element", id }, touched });
  }
  if (editing.canRemove === "tag")
    found.push({ edit: { kind: "remove-tag", id }, touched: { before: id, after: undefined, records: undefined } });
  return found;
}

const LISTS: readonly Part[] = [BATCH.records, INFLATED_RECORDS, INFLATED_MESSAGES];
const FORM_FIELDS: readonly Part[] = [BATCH.magic, BATCH.attributes, MESSAGE.magic, MESSAGE.attributes];

/** Whether a value says how the bytes after it are read. */
function decidesForm(place: Place): boolean {
  const { of } = place.node;
  if (/(?:metadata|subscription|assignment)\.version$/i.test(idOf(place))) return true;
  return FORM_FIELDS.includes(of) || (of.kind === "field" && /^RequestApi(?:Key|Version)$/.test(of.name));
}

function newValue(node: Node, { input, range }: Editing, random: () => number): string | Uint8Array {
  const n = Math.floor(random() * 120);
  if (typeOfValue(node)?.kind === "uuid") return "c2FtcGxlLXV1aWQtMTIzNA";
  switch (input) {
    case "bool":
      return n % 2 ? "true" : "false";
    case "text":
      return "y".repeat(n * 3);
    case "bytes":
      return new Uint8Array(n * 3 + 1).fill(7);
    default:
      return range?.highest === "9223372036854775807" ? String(n * 1_000_003) : String(n);
  }
}

/** The ID of what an edit put in; a tagged field is found by its tag. */
function afterOf(view: View, edit: Edit, id: string | undefined): string | undefined {
  if (edit.kind !== "add-tag" || id === undefined) return id;
  const list = placeOf(view, id.slice(0, -1));
  const field = list && partsOf(list).find(({ node }) => kindOf(node) === "tagged-field" && node.value === edit.tag);
  return field ? idOf(field) : id;
}

/** Makes edits of a doc at random places. Returns what went wrong, and how many edits were made. */
function tryEdits(doc: Doc, where: string, random: () => number, count: number): { made: number; wrong: string[] } {
  const view = openDoc(catalog, doc);
  const bytes = toHex(doc.bytes);
  const wrong: string[] = [];
  let made = 0;
  const places = [...placesIn(rootOf(view))];
  for (let n = 0; n < Math.min(count, places.length); n++) {
    const place = count >= places.length ? places[n]! : places[Math.floor(random() * places.length)]!;
    for (const { edit, touched } of editsOf(view, place, random)) {
      const told = `${where} ${JSON.stringify(edit, (_, value) => (value instanceof Uint8Array ? `${value.length} bytes` : value))}`;
      try {
        const { view: after } = applyEdit(catalog, view, edit);
        made++;
        const put = afterOf(after, edit, touched.after);
        if (put !== undefined && !placeOf(after, put)) wrong.push(`${told}: ${put} is not there`);
        else
          for (const problem of problems(view, after, place, { ...touched, after: put }))
            wrong.push(`${told}: ${problem}`);
      } catch (error) {
        if (!(error instanceof KwireError)) throw new Error(told, { cause: error });
        wrong.push(`${told}: refused: ${error.message}`);
      }
      if (toHex(view.doc.bytes) !== bytes) throw new Error(`${told}: the doc that was edited has other bytes`);
    }
  }
  return { made, wrong };
}

const record = (n: number) => ({
  key: encodeUtf8(`k${n}`),
  value: encodeUtf8(`value ${n}`),
  timestamp: 1_700_000_000_000n + BigInt(n),
});
const withHeaders = (n: number) => ({ ...record(n), headers: [{ key: "a", value: encodeUtf8("b") }] });
const hundred = Array.from({ length: 66 }, (_, i) => record(i));

/** Batches of every kind. */
const batches: (readonly [name: string, bytes: Uint8Array])[] = [
  ...COMPRESSION_TYPES.flatMap((compression) => [
    [
      `batch of ${compression}`,
      encodeBatch({ compression, records: [withHeaders(0), withHeaders(1), record(2)] }),
    ] as const,
    [`long batch of ${compression}`, encodeBatch({ compression, records: hundred })] as const,
    [
      `batch of ${compression} with gaps`,
      encodeBatch({
        compression,
        lastOffset: 99n,
        records: [3n, 7n, 64n].map((offset, i) => ({ ...record(i), offset })),
      }),
    ] as const,
    [
      `control batch of ${compression}`,
      encodeBatch({
        baseTimestamp: -1,
        compression,
        control: true,
        transactional: true,
        producerId: 1n,
        producerEpoch: 1,
        records: [{ key: Uint8Array.of(0, 0, 0, 1), value: Uint8Array.of(0, 0, 0, 0, 0, 7) }],
      }),
    ] as const,
  ]),
  ["batch without records", encodeBatch({ records: [] })],
  ...([0, 1] as const).flatMap((magic) => [
    ...(["none", "gzip", "snappy", "lz4"] as const).map(
      (compression) =>
        [
          `messages of magic ${magic}, ${compression}`,
          encodeMessageSet({ magic, compression, records: [0, 1, 2].map(record), baseOffset: 70n }),
        ] as const,
    ),
  ]),
];

describe("an edit changes what it says and what has to follow, and nothing else", () => {
  test.each(["realistic", "everything"] as const)(
    "every version of every message, %s",
    { timeout: 600_000 },
    (preset) => {
      const random = randomOf(SEED);
      const wrong: string[] = [];
      let made = 0;
      for (const { name } of catalog.messages.values()) {
        for (const version of catalog.versions(name)) {
          const layout = catalog.layout(name, version);
          const subject: Subject = { kind: "message", name, version, stored: false };
          const doc = { subject, bytes: encode(layout, presetValue(catalog, layout, preset)), locks: [] };
          const result = tryEdits(doc, `${name} v${version}`, random, PLACES);
          made += result.made;
          wrong.push(...result.wrong);
        }
      }
      expect(wrong.slice(0, 20), `seed ${SEED}, ${wrong.length} of ${made}`).toEqual([]);
      expect(made).toBeGreaterThan(1000);
    },
  );

  test("frames of every API", { timeout: 600_000 }, () => {
    const random = randomOf(SEED);
    const wrong: string[] = [];
    for (const api of catalog.apis)
      for (const direction of ["request", "response"] as const) {
        const version = catalog.versions(api[direction].name).at(-1);
        if (version === undefined) continue;
        const subject: Subject = { kind: "frame", api: api.name, direction, version, sizePrefix: true };
        const doc = presetDoc(catalog, subject, "everything");
        wrong.push(...tryEdits(doc, `${api.name} ${direction} v${version}`, random, PLACES * 4).wrong);
      }
    expect(wrong.slice(0, 20), `seed ${SEED}, ${wrong.length}`).toEqual([]);
  });

  test.each(batches)("%s", { timeout: 60_000 }, (name, bytes) => {
    const doc: Doc = { subject: { kind: "records" }, bytes, locks: [] };
    const { made, wrong } = tryEdits(doc, name, randomOf(SEED), 90);
    expect(wrong.slice(0, 20), `${wrong.length} of ${made}`).toEqual([]);
    expect(made).toBeGreaterThan(5);
  });
});

describe("locks", () => {
  test.each(batches)("what is locked in a %s keeps its bytes", (name, bytes) => {
    const random = randomOf(SEED);
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    let kept = 0;
    for (const place of [...placesIn(rootOf(view))].slice(0, 60)) {
      for (const { edit } of editsOf(view, place, random)) {
        const lock = chainOf(place)
          .flatMap(partsOf)
          .find(({ node }) => STEADY.includes(node.of) && node !== place.node);
        if (!lock) continue;
        const id = idOf(lock);
        if (edit.kind === "remove-element" && id.startsWith(edit.id)) continue;
        const locked = openDoc(catalog, { ...view.doc, locks: [id] });
        const { view: after } = applyEdit(catalog, locked, edit);
        const own = placeOf(after, id);
        if (!own) continue;
        expect(own.node.value, `${name} ${JSON.stringify(edit)} with ${id} locked`).toEqual(lock.node.value);
        kept++;
      }
    }
    expect(kept).toBeGreaterThan(0);
  });

  test("a lock goes with its element", () => {
    const bytes = encodeBatch({ compression: "gzip", records: [record(0), record(1), record(2)] });
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: ["[0].records~[1].length"] });
    const { view: more } = applyEdit(catalog, view, { kind: "add-element", id: "[0].records~:array", at: 0 });
    expect(more.doc.locks).toEqual(["[0].records~[2].length"]);
    const { view: less } = applyEdit(catalog, more, { kind: "remove-element", id: "[0].records~[1]" });
    expect(less.doc.locks).toEqual(["[0].records~[1].length"]);
    const { view: gone } = applyEdit(catalog, less, { kind: "remove-element", id: "[0].records~[1]" });
    expect(gone.doc.locks).toEqual([]);
  });

  test.each(batches)("undoing gives back the locks and bytes of a %s", (_, bytes) => {
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: ["[0].crc"] });
    const history = new History(view.doc, bytes.length);
    const removed = [...placesIn(rootOf(view))].findLast(
      (place) => editingOf(catalog, view, place).canRemove === "element",
    );
    const offset = placeOf(view, "[0].baseOffset") ? "[0].baseOffset" : "[0].offset";
    const edit: Edit = removed
      ? { kind: "remove-element", id: idOf(removed) }
      : { kind: "value", id: offset, value: "99" };
    history.push(applyEdit(catalog, view, edit).view.doc, 1, "", 0);
    expect(toHex(history.state.bytes)).not.toBe(toHex(bytes));
    expect(history.undo()).toEqual({ subject: { kind: "records" }, bytes, locks: ["[0].crc"] });
  });

  /** Derived numbers that always take the same bytes. */
  const STEADY: readonly Part[] = [
    BATCH.batchLength,
    BATCH.crc,
    BATCH.lastOffsetDelta,
    BATCH.recordsCount,
    MESSAGE.crc,
  ];
});

describe("values that don't fit are refused", () => {
  test("numbers out of range, with the path of their field and its range", () => {
    let refused = 0;
    for (const { name } of catalog.messages.values()) {
      const version = catalog.versions(name).at(-1)!;
      const layout = catalog.layout(name, version);
      const subject: Subject = { kind: "message", name, version, stored: false };
      const doc = { subject, bytes: encode(layout, presetValue(catalog, layout, "realistic")), locks: [] };
      const view = openDoc(catalog, doc);
      for (const place of placesIn(rootOf(view))) {
        const { range } = editingOf(catalog, view, place);
        if (!range || kindOf(place.node) !== "value") continue;
        const id = idOf(place);
        for (const value of [BigInt(range.lowest) - 1n, BigInt(range.highest) + 1n]) {
          const reason = refusal(view, { kind: "value", id, value });
          expect(reason, name).toContain(`${id}: expected`);
          expect(reason).toContain(`${range.lowest} to ${range.highest}, got ${value}`);
          refused++;
        }
      }
    }
    expect(refused).toBeGreaterThan(500);
  });

  test("a text that is too long for its length", () => {
    const subject: Subject = { kind: "frame", api: "Metadata", direction: "response", version: 5, sizePrefix: true };
    const view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
    const reason = refusal(view, { kind: "value", id: "clusterId", value: "x".repeat(0x8000) });
    expect(reason).toContain("clusterId");
    expect(reason).toContain("32767");
  });

  test("null for a field that isn't nullable, and half a surrogate pair", () => {
    const subject: Subject = { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true };
    const view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
    expect(refusal(view, { kind: "value", id: "brokers[0].host", value: null })).toContain("brokers[0].host");
    expect(refusal(view, { kind: "null", id: "brokers[0].host" })).toContain("brokers[0].host");
    expect(refusal(view, { kind: "value", id: "clusterId", value: "\ud800" })).toContain("clusterId");
  });

  test("a record after the last offset that a batch can have", () => {
    const bytes = encodeBatch({ records: [record(0), { ...record(1), offset: 0x7fffffffn }] });
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    expect(refusal(view, { kind: "add-element", id: "[0].records" })).toMatch(/offset delta of at most 2147483647/);
    const { view: between } = applyEdit(catalog, view, { kind: "add-element", id: "[0].records", at: 1 });
    expect(between.findings).toEqual([]);
  });

  test("the only message that another wraps, and what is compressed", () => {
    const bytes = encodeMessageSet({ magic: 1, compression: "gzip", records: [record(0)] });
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    expect(refusal(view, { kind: "remove-element", id: "[0].value~[0]" })).toContain("must contain at least one other");
    expect(refusal(view, { kind: "value", id: "[0].value", value: "00" })).toContain("has parts");
    expect(refusal(view, { kind: "null", id: "[0].value" })).toContain("has parts");
  });

  test("hex with half a byte", () => {
    const bytes = encodeBatch({ records: [record(0)] });
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    expect(refusal(view, { kind: "value", id: "[0].records[0].value", value: "abc" })).toContain("two hex digits");
  });

  function refusal(view: View, edit: Edit): string {
    const before = toHex(view.doc.bytes);
    try {
      applyEdit(catalog, view, edit);
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      expect(error.code).toBe("invalid-value");
      expect(toHex(view.doc.bytes)).toBe(before);
      return error.message;
    }
    throw new Error(`${JSON.stringify(edit.kind)} is not refused`);
  }
});

describe("another compression type", () => {
  test.each(COMPRESSION_TYPES.flatMap((from) => COMPRESSION_TYPES.map((to) => [from, to] as const)))(
    "of a batch: %s to %s and back",
    (from, to) => {
      const bytes = encodeBatch({ compression: from, records: [withHeaders(0), record(1)] });
      const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
      const value = COMPRESSION_TYPES.indexOf(to);
      const { view: after } = applyEdit(catalog, view, { kind: "value", id: "[0].attributes", value });
      expect([after.error, after.findings]).toEqual([undefined, []]);
      const [batch] = readBatches(after.doc.bytes).batches;
      expect(batch).toMatchObject({ compression: to, valid: true });
      expect(batch!.records).toEqual(readBatches(bytes).batches[0]!.records);
    },
  );

  test.each(["snappy", "lz4"] as const)("of messages that are wrapped: gzip to %s", (to) => {
    for (const magic of [0, 1] as const) {
      const bytes = encodeMessageSet({ magic, compression: "gzip", records: [record(0), record(1)] });
      const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
      const value = COMPRESSION_TYPES.indexOf(to);
      const { view: after } = applyEdit(catalog, view, { kind: "value", id: "[0].attributes", value });
      expect([after.error, after.findings]).toEqual([undefined, []]);
      expect(readBatches(after.doc.bytes).batches[0]!.records).toEqual(readBatches(bytes).batches[0]!.records);
    }
  });
});

test.each([0, 1] as const)(
  "the last message that one of magic %d wraps goes, and the others keep their offsets",
  (magic) => {
    const bytes = encodeMessageSet({
      magic,
      compression: "gzip",
      baseOffset: 70n,
      records: [record(0), record(1), record(2)],
    });
    const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
    const { view: after } = applyEdit(catalog, view, { kind: "remove-element", id: "[0].value~[2]" });
    const [batch] = readBatches(after.doc.bytes).batches;
    expect(batch!.records!.map(({ offset }) => offset)).toEqual([70n, 71n]);
    expect([batch!.lastOffset, after.findings]).toEqual([71n, []]);
  },
);

test("everything around compressed records in a message follows", { timeout: 60_000 }, () => {
  for (const [name, batch] of batches) {
    if (name.startsWith("long")) continue;
    const layout = catalog.layout("FetchResponse", 12);
    const value = presetValue(catalog, layout, "everything");
    const [topic] = value.responses as StructValue[];
    const [partition] = topic!.partitions as StructValue[];
    partition!.records = batch;
    const doc: Doc = {
      subject: { kind: "message", name: "FetchResponse", version: 12, stored: false },
      bytes: encode(layout, value),
      locks: [],
    };
    const { wrong } = tryEdits(doc, name, randomOf(SEED), 8);
    expect(wrong.slice(0, 20)).toEqual([]);
  }
});

describe("repair", () => {
  test.each(["smallest", "everything"] as const)("keeps what is right, and loses no byte: %s", (preset) => {
    for (const api of catalog.apis)
      for (const direction of ["request", "response"] as const) {
        const version = catalog.versions(api[direction].name).at(-1);
        if (version === undefined) continue;
        const subject: Subject = { kind: "frame", api: api.name, direction, version, sizePrefix: true };
        const doc = presetDoc(catalog, subject, preset);
        const where = `${api.name} ${direction} v${version}`;
        expect(toHex(repaired(catalog, doc).bytes), where).toBe(toHex(doc.bytes));
        for (const place of placesIn(rootOf(openDoc(catalog, doc)))) {
          const { node, inside } = place;
          const isLength = kindOf(node) === "length";
          const isFixable = kindOf(node) === "size" || node.of === BATCH.batchLength || node.of === BATCH.crc;
          if (!(isLength || isFixable) || inside) continue;
          const bytes = doc.bytes.slice();
          bytes[node.end - 1]! ^= 1;
          const fixed = repaired(catalog, { ...doc, bytes });
          expect(fixed.bytes.length, `${where}, ${idOf(place)}`).toBeGreaterThanOrEqual(doc.bytes.length);
          if (isFixable) expect(toHex(fixed.bytes), `${where}, ${idOf(place)}`).toBe(toHex(doc.bytes));
        }
      }
  });

  test.each(COMPRESSION_TYPES)("counts the records of a batch of %s", (compression) => {
    const bytes = encodeBatch({ compression, records: [record(0), record(1)] });
    const wrong = bytes.slice();
    wrong[60] = 7;
    const doc: Doc = { subject: { kind: "records" }, bytes: wrong, locks: [] };
    expect(toHex(repaired(catalog, doc).bytes)).toBe(toHex(bytes));
  });
});
