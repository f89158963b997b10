import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { WireError } from "../../../src/core/error/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import {
  applyEdit,
  atVersion,
  type Doc,
  idOf,
  openDoc,
  PRESETS,
  placesIn,
  presetDoc,
  RECORDED_PRESETS,
  rootOf,
  type Subject,
} from "../../../src/inspect/edit/index.ts";
import { findExchange } from "../../../src/inspect/samples/index.ts";
import { sample } from "../../long.ts";

const catalog = defaultCatalog();
await loadCodecs();

const REFUSAL = "can't convert a message with a mistake";
/** The content of each unknown tag. No sample has these bytes. */
const MARK = "c0ffee77";

const frame = (api: string, direction: "request" | "response", version: number): Subject => ({
  kind: "frame",
  api,
  direction,
  version,
  sizePrefix: true,
});
const docOf = (subject: Subject, hex: string): Doc => ({
  subject,
  bytes: fromHex(hex.replaceAll(" ", ""))!,
  locks: [],
});

/** All made-up and recorded samples of each version of each message. */
const SAMPLES = sample(
  [...catalog.messages.values()].flatMap((schema) => {
    const versions = catalog.versions(schema.name);
    const api = catalog.apiOf(schema)?.name;
    const direction = schema.type === "request" ? "request" : "response";
    return versions.map((version) => ({ schema, api, direction, version, versions }) as const);
  }),
  100,
).flatMap(({ schema, api, direction, version, versions }) => {
  const subject: Subject = api
    ? frame(api, direction, version)
    : { kind: "message", name: schema.name, version, stored: true };
  const recorded = RECORDED_PRESETS.flatMap((preset) => findExchange(catalog, { schema, version }, preset) ?? []);
  return [
    ...PRESETS.map((preset) => presetDoc(catalog, subject, preset)),
    ...recorded.map((exchange) => ({ subject, bytes: exchange[direction], locks: [] })),
  ].map((doc: Doc) => ({ doc, version, versions, name: `${schema.name} v${version}` }));
});

function outcomeOf(doc: Doc, version: number): string {
  try {
    return toHex(atVersion(catalog, doc, version).doc.bytes);
  } catch (error) {
    return (error as Error).message.split(":")[0]!;
  }
}

test("a sample keeps its bytes at its own version", () => {
  const changed = SAMPLES.filter(({ doc, version }) => outcomeOf(doc, version) !== toHex(doc.bytes));
  expect(changed.map(({ name }) => name)).toEqual([]);
});

test("a sample is refused if it's truncated, has an extra byte or has a wrong size", () => {
  const converted = SAMPLES.flatMap(({ doc, version, name }) => {
    const { bytes, subject } = doc;
    const sized = (own: Uint8Array, surplus = 0): Uint8Array => {
      const copy = Buffer.from(own);
      if (subject.kind === "frame") copy.writeInt32BE(own.length - 4 + surplus);
      return copy;
    };
    const resized = [bytes.subarray(0, -1), bytes.subarray(0, bytes.length >> 1), Uint8Array.of(...bytes, 0)];
    const wrong = [...resized, ...resized.map((own) => sized(own)), sized(bytes, 1), sized(bytes, -1)];
    return wrong
      .filter((own) => toHex(own) !== toHex(bytes) && outcomeOf({ ...doc, bytes: own }, version) !== REFUSAL)
      .map((own) => `${name}: ${toHex(own)}`);
  });
  expect(converted).toEqual([]);
});

test("each unknown tag of a sample is either kept or named, at each version", () => {
  const miscounted: string[] = [];
  let namedCount = 0;
  for (const { doc, versions, name } of SAMPLES) {
    let view = openDoc(catalog, doc);
    const lists = [...placesIn(rootOf(view))].filter(({ node }) => node.of.kind === "tagged-fields").map(idOf);
    // The first list is the header's, and the last one the body's.
    const ids = new Set([...lists.slice(0, 2), ...lists.slice(-1)]);
    for (const id of ids) view = applyEdit(catalog, view, { kind: "add-tag", id, tag: 99, data: fromHex(MARK)! }).view;
    for (const version of ids.size > 0 ? versions : [])
      try {
        const { doc: converted, dropped } = atVersion(catalog, view.doc, version);
        const kept = toHex(converted.bytes).split(MARK).length - 1;
        const named = dropped.filter((text) => text.startsWith("unknown tag 99")).length;
        const inDroppedFields = [...ids].filter((id) => dropped.some((path) => id.startsWith(path))).length;
        namedCount += named;
        if (kept + named + inDroppedFields < ids.size) miscounted.push(`${name} to v${version}: ${dropped}`);
      } catch (error) {
        // A value doesn't fit that version.
        if (!(error instanceof WireError)) throw error;
      }
  }
  expect(miscounted).toEqual([]);
  expect(namedCount).toBeGreaterThan(100);
});

test.each<[string, Subject, string, string]>([
  ["a missing field", frame("Heartbeat", "response", 1), "00000008 00000007 00000000", "errorCode"],
  ["a wrong size", frame("Heartbeat", "response", 0), "00000007 00000007 0000", "size"],
  ["invalid UTF-8", frame("SaslHandshake", "request", 0), "0000000d 0011 0000 00000007 0000 0001ff", "mechanism"],
  [
    "a tag of a later version",
    frame("Produce", "response", 9),
    "0000000e 00000007 00 01 00000000 01 00 01 aa",
    "byte 0xf",
  ],
  [
    "a boolean of 2",
    frame("Metadata", "request", 4),
    "0000000f 0003 0004 00000007 0000 00000000 02",
    "allowAutoTopicCreation",
  ],
  [
    "another version in its header",
    frame("ApiVersions", "request", 1),
    "0000000a 0012 0000 00000007 0000",
    "its header",
  ],
  ["another API in its header", frame("ApiVersions", "request", 1), "0000000a 0010 0001 00000007 0000", "its header"],
  [
    "a header of another version",
    { ...frame("Heartbeat", "response", 0), headerVersion: 1 } as Subject,
    "00000007 00000007 00 0000",
    "its header",
  ],
])("a message with %s is refused", (_, subject, hex, place) => {
  expect(() => atVersion(catalog, docOf(subject, hex), 1)).toThrow(`${REFUSAL}: fix ${place} first`);
});

test.each<[string, Subject, string, number, string, string[]]>([
  [
    "unknown tags",
    frame("Heartbeat", "response", 4),
    "00000012 00000007 01 05 01 aa 00000009 0000 01 06 01 bb",
    0,
    "00000006 00000007 0000",
    ["unknown tag 5 in header", "unknown tag 6", "throttleTimeMs"],
  ],
  [
    "nothing, if a response's header can keep its tag",
    frame("AlterPartition", "response", 0),
    "00000010 00000007 01 05 01 aa 00000000 0000 01 00",
    1,
    "00000010 00000007 01 05 01 aa 00000000 0000 01 00",
    [],
  ],
  [
    "the client ID",
    frame("ControlledShutdown", "request", 1),
    "0000000f 0007 0001 00000007 0001 61 00000002",
    0,
    "0000000c 0007 0000 00000007 00000002",
    ["header.clientId"],
  ],
])("a conversion drops and names %s", (_, subject, hex, version, expected, names) => {
  const { doc, dropped } = atVersion(catalog, docOf(subject, hex), version);
  expect([toHex(doc.bytes), dropped]).toEqual([expected.replaceAll(" ", ""), names]);
});

test("a dropped field is only named if it differs from its own default", () => {
  const subject = { kind: "message", name: "FetchRequest", version: 7, stored: false } as const;
  // The defaults of sessionId and sessionEpoch are 0 and -1.
  const droppedOf = (session: string): string[] => {
    const bytes = Uint8Array.fromHex(`ffffffff00000000000000000000000000${session}0000000000000000`);
    return atVersion(catalog, { subject, bytes, locks: [] }, 6).dropped;
  };
  expect(droppedOf("00000000ffffffff")).toEqual([]);
  expect(droppedOf("0000000000000000")).toEqual(["sessionEpoch"]);
});

test.each<[string, number, string, number, string, unknown[]]>([
  ["all topics", 0, "00000000", 1, "ffffffff", []],
  ["all topics", 1, "ffffffff", 0, "00000000", []],
  ["no topics", 1, "00000000", 2, "00000000", []],
  ["no topics", 1, "00000000", 0, "00000000", [expect.stringContaining("an empty list means all")]],
  ["one topic", 0, "00000001000161", 1, "00000001000161", []],
])(
  "a Metadata request for %s of v%i (%s) keeps its meaning in v%i, or says so",
  (_, from, hex, to, expected, names) => {
    const subject = { kind: "message", name: "MetadataRequest", version: from, stored: false } as const;
    const { doc, dropped } = atVersion(catalog, docOf(subject, hex), to);
    expect([toHex(doc.bytes), dropped]).toEqual([expected, names]);
  },
);
