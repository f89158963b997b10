import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { decode, encode, valuesEqual } from "../../src/core/codec/index.ts";
import { WireError } from "../../src/core/error/index.ts";
import type { StructValue } from "../../src/core/layout/index.ts";
import {
  type ApiFacts,
  type FrameCodec,
  type FrameHeader,
  fromHex,
  type MessageCodec,
  toHex,
} from "../../src/core/wire/index.ts";
import { chooseMessages, generateTs } from "../../src/generate/index.ts";
import { readVectors, type Vector } from "../core/vectors/vectors.ts";

const catalog = defaultCatalog();
const directory = new URL(`../../.cache/generated-${process.pid}/`, import.meta.url);
type Codecs = Record<string, MessageCodec<StructValue>>;
let codecs: Codecs;

beforeAll(async () => {
  mkdirSync(directory, { recursive: true });
  const messages = chooseMessages(catalog, [], "all");
  for (const { path, text } of generateTs(catalog, { messages, extension: "ts" })) {
    // As it stands it imports the package that is built.
    writeFileSync(new URL(path, directory), text.replace('"kafka-wire/wire"', '"../../src/core/wire/index.ts"'));
  }
  codecs = (await import(new URL("index.ts", directory).href)) as Codecs;
}, 120_000);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function codecOf(schema: string, version: number): MessageCodec<StructValue> {
  return codecs[`${schema[0]!.toLowerCase()}${schema.slice(1)}V${version}`]!;
}

/** Messages with their version in the first field, and the size of this field. */
const SAYS_VERSION: Readonly<Record<string, number>> = {
  KRaftVersionRecord: 2,
  LeaderChangeMessage: 2,
  SnapshotFooterRecord: 2,
  SnapshotHeaderRecord: 2,
  SubscriptionInfoData: 4,
  VotersRecord: 2,
};

/** Returns the bytes of a message with its version. Kafka's code wrote `stored`; the version of others is added here. */
function writtenHex({ type, schema, apiKey, version, body, stored }: Vector): string {
  if (stored !== undefined) return stored;
  // Remote log metadata starts with frame version 1, the type and the version.
  if (type === "metadata") return toHex(Uint8Array.of(1, apiKey!, version)) + body;
  if (type !== "data") return body;
  const size = SAYS_VERSION[schema];
  const said = version.toString(16).padStart(2 * (size ?? 2), "0");
  return said + (size === undefined ? body : body.slice(2 * size));
}

describe("codecs that were generated", () => {
  test.each([
    ["a string as one element, and four numbers as one", "ListTransactionsRequest", 0, `02026105${"00".repeat(33)}`, 2],
    ["a struct with bytes as two elements", "SyncGroupRequest", 4, "010000000001000301010001010000", 4],
  ])("count %s", (_, name, version, body, count) => {
    const decode = (maxElements: number) => () => codecOf(name, version).decode(fromHex(body)!, { maxElements });
    expect(decode(count)).not.toThrow();
    expect(decode(count - 1)).toThrow(expect.objectContaining({ code: "limit" }));
  });

  test("are there for every version that the release has", () => {
    const versions = chooseMessages(catalog, [], "all").flatMap(({ name, versions }) =>
      versions.map((version) => codecOf(name, version).subject === `${name} v${version}`),
    );
    expect(versions.every(Boolean)).toBe(true);
    expect(versions.length).toBe(755);
  });

  test("read and write every vector of the release as Kafka's code does", { timeout: 120_000 }, () => {
    let count = 0;
    for (const vector of readVectors()) {
      if (vector.release !== undefined) continue;
      const written = writtenHex(vector);
      const codec = codecOf(vector.schema, vector.version);
      const value = codec.decode(fromHex(written)!);
      const expected = decode(catalog.layout(vector.schema, vector.version), fromHex(vector.body)!).value;
      if (vector.schema in SAYS_VERSION) expected.version = vector.version;
      expect(valuesEqual(value, expected), vector.id).toBe(true);
      expect(toHex(codec.encode(value)), vector.id).toBe(written);
      count++;
    }
    expect(count).toBe(6040);
  });

  test("of requests and responses know their key, version and header, as Kafka wrote them", () => {
    let count = 0;
    for (const { release, id, schema, version, apiKey, headerVersion } of readVectors()) {
      if (release !== undefined) continue;
      const { apiKey: key, apiVersion, headerVersion: header } = codecOf(schema, version) as Partial<ApiFacts>;
      const wanted = headerVersion === undefined ? [undefined, undefined, undefined] : [apiKey, version, headerVersion];
      expect([key, apiVersion, header], id).toEqual(wanted);
      count++;
    }
    expect(count).toBe(6040);
  });

  test("write and read frames as Kafka's code does", { timeout: 120_000 }, () => {
    let count = 0;
    for (const { release, id, schema, version, header, frame, headerUnknownTags } of readVectors()) {
      if (release !== undefined || frame === undefined) continue;
      const codec = codecOf(schema, version) as FrameCodec<StructValue>;
      const read = codec.decodeFrame(fromHex(frame)!);
      const { correlationId, clientId } = header as unknown as FrameHeader;
      const unknownTaggedFields = headerUnknownTags?.map(({ tag, hex }) => ({ tag, data: fromHex(hex) }));
      expect(read.header, id).toEqual({ correlationId, clientId, unknownTaggedFields });
      expect(toHex(codec.encodeFrame(read.header, read.body)), id).toBe(frame);
      count++;
    }
    expect(count).toBe(4944);
  });

  test("refuse truncated bytes, with a place inside them", { timeout: 120_000 }, () => {
    let count = 0;
    for (const vector of readVectors()) {
      if (vector.release !== undefined || count > 3_000) continue;
      const whole = fromHex(writtenHex(vector))!;
      for (const length of [Math.floor(whole.length / 3), Math.floor(whole.length / 2), whole.length - 1]) {
        if (
          length < 0 ||
          decode(catalog.layout(vector.schema, vector.version), whole.subarray(0, length)).error === undefined
        )
          continue;
        const { subject, byteOffset } = errorOf(() =>
          codecOf(vector.schema, vector.version).decode(whole.subarray(0, length)),
        );
        expect(subject, vector.id).toBe(`${vector.schema} v${vector.version}`);
        expect(byteOffset, vector.id).toBeLessThanOrEqual(length);
        count++;
      }
    }
    expect(count).toBe(3001);
  });

  test.each<[string, string, number, string]>([
    ["00000000 0000", "HeartbeatRequest", 0, "byte 0x6: unexpected end of input"],
    ["0003 6162", "HeartbeatRequest", 0, "byte 0x0: needs 3 bytes, 2 left"],
    ["ffff", "HeartbeatRequest", 0, "byte 0x0: can't be null"],
    ["0000 00000000 0000 ff", "HeartbeatRequest", 0, "byte 0x8: 1 byte is left after the message"],
    ["ffffffff 7fffffff", "OffsetFetchRequest", 2, "byte 0x0: can't be null"],
    ["0000 7fffffff", "OffsetFetchRequest", 2, "byte 0x2: 2147483647 elements, but only 0 bytes left"],
  ])("say what is wrong with the bytes %s, read as %s v%i: %s", (hex, schema, version, message) => {
    const bytes = fromHex(hex.replaceAll(" ", ""))!;
    // Also with other bytes around them, as in the chunks of a socket.
    const within = new Uint8Array(100).fill(1);
    within.set(bytes, 50);
    for (const given of [bytes, within.subarray(50, 50 + bytes.length), Buffer.from(bytes)])
      expect(errorOf(() => codecOf(schema, version).decode(given)).message).toBe(`${schema} v${version}, ${message}`);
  });

  test.each<[string, number, unknown, RegExp]>([
    ["FetchRequest", 12, { maxWaitMs: 2 ** 31 }, /^FetchRequest v12, maxWaitMs: 2147483648 doesn't fit$/],
    ["MetadataRequest", 12, { topics: [{ name: 5 }] }, /topics\[0\]\.name: 5 doesn't fit$/],
    ["FetchRequest", 12, { forgottenTopicsData: [{ partitions: 7 }] }, /partitions: 7 doesn't fit$/],
    ["ProduceRequest", 9, { topicData: [{ partitionData: [{ records: 7 }] }] }, /records: 7 doesn't fit$/],
    ["FetchRequest", 12, { maxWait: 1 }, /^FetchRequest v12, maxWait: this version doesn't have the field$/],
    ["FetchRequest", 12, { topics: [{}, { topic: 5 }] }, /^FetchRequest v12, topics\[1\].topic: 5 doesn't fit/],
    [
      "FetchRequest",
      12,
      { topics: [{ partitions: [{ fetchOffset: 2n ** 63n }] }] },
      /topics\[0\]\.partitions\[0\]\.fetchOffset: 9223372036854775808 doesn't fit$/,
    ],
    ["FetchRequest", 12, { topics: [{ partitions: 7 }] }, /topics\[0\]\.partitions: 7 doesn't fit/],
    ["FetchRequest", 12, { topics: [null] }, /topics\[0\]: /],
    [
      "FetchRequest",
      13,
      { topics: [{ topic: "a", topicId: "AAAAAAAAAAEAAAAAAAAAAg" }, { topic: "b" }] },
      /^FetchRequest v13, topics\[1\]\.topic: this version has topicId instead$/,
    ],
    ["DeleteTopicsRequest", 6, { topicNames: ["a"] }, /v6, topicNames: this version has topics instead$/],
    ["FetchRequest", 12, { clusterId: 3 }, /clusterId: 3 doesn't fit/],
    ["FetchRequest", 12, { unknownTaggedFields: [{ tag: 0, data: new Uint8Array(0) }] }, /unknownTaggedFields: /],
    ["MetadataRequest", 12, { topics: [{ topicId: "nonsense" }] }, /topics\[0\]\.topicId: "nonsense" doesn't fit$/],
    ["FetchResponse", 12, { responses: [{ partitions: [{ currentLeader: 5 }] }] }, /partitions\[0\]\.currentLeader: /],
    [
      "FetchResponse",
      12,
      { responses: [{ partitions: [{ currentLeader: { leaderId: -1, nope: 1 } }] }] },
      /partitions\[0\]\.currentLeader\.nope: this version doesn't have the field$/,
    ],
    ["FetchResponse", 16, { nodeEndpoints: "" }, /nodeEndpoints: /],
    ["FetchRequest", 12, Object.assign([], { maxWaitMs: 1 }), /^FetchRequest v12: expected an object with fields$/],
    ["FetchRequest", 4, { unknownTaggedFields: [{ tag: 9, data: new Uint8Array(0) }] }, /unknownTaggedFields: /],
    ["FetchRequest", 12, null, /^FetchRequest v12: /],
    ["FetchRequest", 12, [], /^FetchRequest v12: expected an object with fields$/],
  ])("refuse for %s v%i the value %o with its path", (schema, version, value, message) => {
    expect(() => codecOf(schema, version).encode(value as StructValue)).toThrow(WireError);
    expect(() => codecOf(schema, version).encode(value as StructValue)).toThrow(message);
  });
});

test("generated codecs take fields that are undefined, and objects of any make, as the reference does", () => {
  const layout = catalog.layout("FetchRequest", 12);
  class Getter {
    get maxWaitMs() {
      return 3;
    }
  }
  for (const value of [
    { maxWaitMs: undefined },
    { unknownTaggedFields: [] },
    Object.assign(Object.create(null), { maxWaitMs: 7 }),
    new Getter(),
  ] as StructValue[])
    expect(toHex(codecOf("FetchRequest", 12).encode(value))).toBe(toHex(encode(layout, value)));
  const none = { unknownTaggedFields: [] };
  expect(toHex(codecOf("FetchRequest", 4).encode(none))).toBe(toHex(codecOf("FetchRequest", 4).encode({})));
});

function errorOf(run: () => unknown): WireError {
  try {
    run();
  } catch (error) {
    if (error instanceof WireError) return error;
    throw error;
  }
  throw new Error("it does not fail");
}
