import { expect, test } from "vitest";
import { pasteLines, readOtherFormat } from "../../site/src/workbench/other-formats.ts";
import { provideFormats, type TypedField, typedFieldOf } from "../../site/src/workbench/typed-field.ts";
import { readTime } from "../../site/src/workbench/typed-time.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { BATCH, encodeBatch, MESSAGE, RECORD, RECORD_HEADER } from "../../src/core/records/index.ts";
import { kindOf, type Part, typeOfValue } from "../../src/core/trace/index.ts";
import { toHex } from "../../src/core/wire/index.ts";
import {
  applyEdit,
  type Editing,
  editingOf,
  idOf,
  openDoc,
  type Place,
  placeOf,
  placesIn,
  presetDoc,
  rootOf,
  type Subject,
  type View,
} from "../../src/inspect/edit/index.ts";
import { fc } from "../fast-check.ts";

const catalog = defaultCatalog();
provideFormats({ pasteLines, readOtherFormat, readTime });

const fieldAt = (view: View, place: Place): TypedField => typedFieldOf(place, editingOf(catalog, view, place));

/** Types a value as the editor does, and returns what the control shows afterwards. */
function typeInto(view: View, place: Place, text: string): string {
  const { options, hasOnlyOptions, read } = fieldAt(view, place);
  if (hasOnlyOptions && !options.some(({ value }) => value === text)) return "not in the list";
  const typed = read(text);
  if ("wrong" in typed) return typed.wrong;
  const edited = applyEdit(catalog, view, { kind: "value", id: idOf(place), value: typed.value }).view;
  const after = placeOf(edited, idOf(place));
  return after ? fieldAt(edited, after).text : "gone";
}

function ordinaryValue({ node }: Place, { input, range }: Editing): string {
  if (range) return "77";
  if (input === "bytes") return '"hello world"';
  const values: Record<string, string> = { bool: "true", uuid: "q1Sh-9_ISia_zwGINzRvyQ", float64: "1.5" };
  return values[typeOfValue(node)?.kind ?? ""] ?? "orders";
}

/** Another value in these places makes the bytes another message. */
function decidesLayout({ node }: Place): boolean {
  const parts: readonly unknown[] = [BATCH.magic, BATCH.attributes, MESSAGE.magic, MESSAGE.attributes];
  return parts.includes(node.of) || (node.of.kind === "field" && /^RequestApi(?:Key|Version)$/.test(node.of.name));
}

const subjects = [...catalog.messages.values()].flatMap((schema): Subject[] => {
  const api = catalog.apiOf(schema)?.name;
  const direction = schema.type === "request" ? "request" : "response";
  return catalog
    .versions(schema.name)
    .map((version) =>
      api
        ? { kind: "frame", api, direction, version, sizePrefix: true }
        : { kind: "message", name: schema.name, version, stored: false },
    );
});

test("every field of every sample takes an ordinary value", () => {
  const refused: string[] = [];
  let count = 0;
  for (const subject of subjects) {
    const view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
    for (const place of placesIn(rootOf(view))) {
      const editing = editingOf(catalog, view, place);
      if (!editing.input || editing.derived || kindOf(place.node) !== "value" || decidesLayout(place)) continue;
      const text = ordinaryValue(place, editing);
      const shown = typeInto(view, place, text);
      if (shown !== text) refused.push(`${JSON.stringify(subject)} ${idOf(place)}: ${shown}`);
      count++;
    }
  }
  expect(refused).toEqual([]);
  expect(count).toBeGreaterThan(5000);
});

function recordField(part: Part, content: string | null): TypedField {
  const value = content === null ? null : Buffer.from(content, "latin1");
  const bytes = encodeBatch({ records: [{ timestamp: 1n, key: value, value, headers: [{ key: "h", value }] }] });
  const view = openDoc(catalog, { subject: { kind: "records" }, bytes, locks: [] });
  return fieldAt(view, [...placesIn(rootOf(view))].find(({ node }) => node.of === part)!);
}

test.each([
  ["hi", '"hi"', "2024", "text 32303234"],
  ["hi", '"hi"', '"a b"', "text 612062"],
  ["hi", '"hi"', '{"a":1}', "text 7b2261223a317d"],
  ["hi", '"hi"', "0x20 24", "hex 2024"],
  ["hi", '"hi"', '"0x"', "text 3078"],
  [null, "", "test", "text 74657374"],
  ["\x00\x01", "0001", "2024", "hex 2024"],
  ["\xff", "ff", '"2024"', "text 32303234"],
  ["a\r\n\tb", String.raw`"a\r\n\tb"`, String.raw`"a\n\u00e9"`, "text 610ac3a9"],
  ["\x00a", "0061", String.raw`"\0a\01"`, "text 00610031"],
  [String.raw`"\n"`, String.raw`""\\n""`, String.raw`""\\n""`, "text 225c6e22"],
  ["hi", '"hi"', String.raw`"\"\\0"`, "text 225c30"],
  ["hi", '"hi"', String.raw`["\n"]`, "text 5b225c6e225d"],
  ["hi", '"hi"', String.raw`"C:\dir"`, String.raw`expected an escape such as \n or \0. For a backslash, type \\`],
  ["a\x01b", "610162", "202", "expected two hex digits for each byte, or text in quotes"],
  ["\xff", "ff", "hello, world", "expected hex, base64, a list of bytes, or text in quotes"],
])("a key, value or header of %j is shown as %s, and reads %s as: %s", (content, shown, text, expected) => {
  for (const part of [RECORD.key, RECORD.value, RECORD_HEADER.value]) {
    const field = recordField(part, content);
    const typed = field.read(text);
    expect(field.text).toBe(shown);
    expect("wrong" in typed ? typed.wrong : `${typed.format} ${toHex(typed.value as Uint8Array)}`).toBe(expected);
  }
});

test("what a control shows for a value reads as that value", () => {
  const content = fc.string({ unit: fc.constantFrom(...'\\"\n\r\t\0\x7f nu0x'), minLength: 1 });
  fc.assert(
    fc.property(content, (text) => {
      const field = recordField(RECORD.value, text);
      expect(field.read(field.text)).toMatchObject({ value: new Uint8Array(Buffer.from(text)) });
    }),
  );
});

test.each(["", "n,,n=alice", "\0bob"])("AuthBytes of %j takes zero bytes, with and without quotes", (content) => {
  const bytes = Uint8Array.of(0, 0, 0, content.length, ...Buffer.from(content));
  const subject: Subject = { kind: "message", name: "SaslAuthenticateRequest", version: 0, stored: false };
  const view = openDoc(catalog, { subject, bytes, locks: [] });
  const { read } = fieldAt(view, placeOf(view, "authBytes")!);
  for (const typed of [String.raw`\0al\0pw`, String.raw`"\0al\0pw"`])
    expect(read(typed)).toMatchObject({ value: Uint8Array.of(0, 0x61, 0x6c, 0, 0x70, 0x77) });
});

test.each([
  ["2027-01-01", "1798761600000"],
  ["2027-01-01T00:00:01.5Z", "1798761601500"],
  ["2027-01-01 00:01", "1798761660000"],
  ["2027-01-01T02:00:00+02:00", "1798761600000"],
  ["2027", "2027"],
  ["2027-02-30", expect.stringContaining("expected milliseconds, now, or a date")],
  ["2027-01-01T25:00", expect.stringContaining("expected milliseconds, now, or a date")],
  ["2027-1-1", expect.stringContaining("expected milliseconds, now, or a date")],
])("a timestamp takes %s", (text, shown) => {
  const batch = openDoc(catalog, presetDoc(catalog, { kind: "records" }, "realistic"));
  expect(typeInto(batch, placeOf(batch, "[0].baseTimestamp")!, text)).toEqual(shown);
});

test("only a timestamp takes now", () => {
  const subject = { kind: "message", name: "ListOffsetsRequest", version: 9, stored: false } as const;
  const view = openDoc(catalog, presetDoc(catalog, subject, "realistic"));
  const start = Date.now();
  expect(Number(typeInto(view, placeOf(view, "topics[0].partitions[0].timestamp")!, "now"))).toBeGreaterThanOrEqual(
    start,
  );
  expect(typeInto(view, placeOf(view, "topics[0].name")!, "now")).toBe("now");
});

test.each([
  ["<Buffer 01 02 ... 50 more bytes>", "expected all bytes of the value, got a truncated text"],
  ["[1, 2] [3, 4]", "expected the bytes of one value, got 2 pieces"],
  [`00000000: ${"0001 ".repeat(8)} ................ 00000010: 0001  ..`, "expected a line break"],
])("bytes don't become a part of %s", (text, reason) => {
  expect(recordField(RECORD.value, "\xff").read(text)).toMatchObject({ wrong: expect.stringContaining(reason) });
});

test("the offsets of a dump's lines aren't bytes", () => {
  const { value } = recordField(RECORD.value, "\xff").read(`000000${" 07".repeat(16)}\n000010 08\n000011`) as never;
  expect(toHex(value)).toBe(`${"07".repeat(16)}08`);
});

test("each string reads back from the text that its input shows", async () => {
  const subject: Subject = { kind: "frame", api: "Heartbeat", direction: "request", version: 4, sizePrefix: true };
  const view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
  const id = "groupId";
  const pieces = fc.array(fc.constantFrom('"', "\\", "n", "\n", "\r", " "));
  await fc.assert(
    fc.property(pieces, (characters) => {
      const value = characters.join("");
      const edited = applyEdit(catalog, view, { kind: "value", id, value }).view;
      const { text, read } = fieldAt(edited, placeOf(edited, id)!);
      expect([read(text), /[\r\n]/.test(text)]).toEqual([{ value }, false]);
      if (value.includes("\n")) expect(fieldAt(view, placeOf(view, id)!).read(text)).toEqual({ value });
    }),
    { examples: [[['"', "\\", "n", '"']]] },
  );
});
