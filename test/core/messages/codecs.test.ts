import { describe, expect, expectTypeOf, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { fromJson, type JsonValue } from "../../../src/core/codec/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import {
  createFrameReader,
  type FrameCodec,
  type FrameHeader,
  type Message,
  message,
  type RequestFrame,
  requests,
  responses,
} from "../../../src/core/messages/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { readVectors } from "../vectors/vectors.ts";

const catalog = defaultCatalog();

type AnyCodecs = Record<string, (version: number) => FrameCodec<StructValue>>;

describe("requests and responses", () => {
  test("are written as frames just as Kafka's code writes them", { timeout: 60_000 }, () => {
    let count = 0;
    for (const { id, schema, type, version, header, frame, body, headerUnknownTags, release } of readVectors()) {
      if (frame === undefined || headerUnknownTags || release !== undefined) continue;
      const codecs = (type === "request" ? requests : responses) as unknown as AnyCodecs;
      const codec = codecs[schema.replace(/Re(quest|sponse)$/, "")]!(version);
      const { headerVersion } = codec;
      const headerLayout = catalog.layout(type === "request" ? "RequestHeader" : "ResponseHeader", headerVersion);
      const given = fromJson(headerLayout, header as JsonValue) as unknown as FrameHeader;
      const value = codec.decode(fromHex(body)!);
      expect(toHex(codec.encodeFrame(given, value)), id).toBe(frame);
      const pieces = codec.encodeFramePieces(given, value);
      expect(pieces.map(toHex).join(""), id).toBe(frame);
      count++;
    }
    expect(count).toBeGreaterThan(4_000);
  });

  test("large records are pieces, not copies", () => {
    const records = new Uint8Array(100_000).fill(7);
    const pieces = requests
      .Produce(9)
      .encodeFramePieces(
        { correlationId: 1, clientId: "c" },
        { acks: -1, topicData: [{ name: "t", partitionData: [{ index: 0, records }] }] },
      );
    expect(pieces[1]).toBe(records);
    const size = pieces.reduce((sum, { length }) => sum + length, 0) - 4;
    expect(new DataView(pieces[0]!.buffer, pieces[0]!.byteOffset).getInt32(0)).toBe(size);
  });

  test("the compiler knows the fields of each version", () => {
    expectTypeOf<
      Message<"VoteRequest", 2>["topics"][number]["partitions"][number]["preVote"]
    >().toEqualTypeOf<boolean>();
    expectTypeOf<Message<"VoteRequest", 0>["topics"][number]["partitions"][number]>().not.toHaveProperty("preVote");
    expectTypeOf<Message<"FetchRequest", 12>["clusterId"]>().toEqualTypeOf<string | null>();
    expectTypeOf<
      Message<"OffsetCommitRequest", 9>["topics"][0]["partitions"][0]["committedOffset"]
    >().toEqualTypeOf<bigint>();
    expectTypeOf<
      Message<"OffsetCommitRequest", 9, "number">["topics"][0]["partitions"][0]["committedOffset"]
    >().toEqualTypeOf<number>();
    // @ts-expect-error Vote has no version 99
    expect(() => requests.Vote(99)).toThrow("expected Vote v0-2, got v99");
    // @ts-expect-error versions are integers
    expect(() => requests.Vote(1.5)).toThrow("expected Vote v0-2, got v1.5");
    // @ts-expect-error a text is no version, also where the codec of the number is there already
    expect(() => [requests.Vote(2), requests.Vote("2")]).toThrow("expected Vote v0-2, got v2");
    // @ts-expect-error v1 has no voter's pre-vote
    const wrong = () => requests.Vote(1).encode({ topics: [{ partitions: [{ preVote: true }] }] });
    expect(wrong).toThrow(/preVote/);
  });

  test("int64 is a bigint, or a number where that is exact", () => {
    const body = requests.ListOffsets(1).encode({ topics: [{ partitions: [{ timestamp: -2 }] }] });
    expect(requests.ListOffsets(1).decode(body).topics[0]!.partitions[0]!.timestamp).toBe(-2n);
    const asNumber = requests.ListOffsets(1, { int64: "number" });
    expect(asNumber.decode(body).topics[0]!.partitions[0]!.timestamp).toBe(-2);
    const large = requests.ListOffsets(1).encode({ topics: [{ partitions: [{ timestamp: 2n ** 60n }] }] });
    expect(() => asNumber.decode(large)).toThrow(
      "ListOffsetsRequest v1, byte 0x12, topics[0].partitions[0].timestamp: 1152921504606846976 isn't exact as a number",
    );
  });

  test("a value that does not fit is refused with its path", () => {
    const header = { correlationId: 1 };
    expect(() => requests.Vote(2).encodeFrame(header, { voterId: 2 ** 31 })).toThrow(
      "VoteRequest v2, voterId: expected int32 from -2147483648 to 2147483647, got 2147483648",
    );
    expect(() => requests.Vote(2).encodeFrame({ correlationId: 2 ** 31 }, {})).toThrow(/correlationId/);
    expect(() => requests.Fetch(12).encode({ topics: [{ partitions: [{}, { fetchOffset: 1.5 }] }] })).toThrow(
      /topics\[0\]\.partitions\[1\]\.fetchOffset/,
    );
  });

  test("a frame without a correlation id is refused: 0 would be that of another", () => {
    const codecs = [requests.Vote(2), responses.Vote(2)] as unknown as FrameCodec<StructValue>[];
    for (const codec of codecs)
      for (const header of [{}, null, undefined, { correlationId: undefined }])
        expect(() => codec.encodeFrame(header as FrameHeader, {})).toThrow(
          /^Re(quest|sponse)Header v\d, correlationId: expected an integer, got nothing$/,
        );
  });

  test("a request's frame serves as the header of its response, also where the body is refused", () => {
    const bytes = requests.Vote(2).encodeFrame({ correlationId: 9 }, {});
    const [frame] = [...createFrameReader("server").push(bytes)] as RequestFrame[];
    expect(toHex(responses.Vote(2).encodeFrame(frame!, {}).subarray(4, 8))).toBe("00000009");
    const wrong = () => responses.Vote(2).encodeFrame(frame!, { errorCode: 40_000 });
    expect(wrong).toThrow("VoteResponse v2, errorCode: expected int16 from -32768 to 32767, got 40000");
  });

  test("int64 as something else is refused", () => {
    expect(() => requests.Vote(2, { int64: "string" as "number" })).toThrow(
      /expected "bigint" or "number", got "string"/,
    );
  });

  test("bytes are a Uint8Array, and only what lies within them is read", () => {
    const codec = requests.Vote(2);
    for (const other of [
      new ArrayBuffer(8),
      new Uint16Array(8),
      new DataView(new ArrayBuffer(8)),
      [0],
      "0000",
      undefined,
    ])
      expect(() => codec.decode(other as never)).toThrow(TypeError);
    const bytes = codec.encode({ voterId: 3 });
    const within = new Uint8Array(100).subarray(50, 53);
    for (const [start, end] of [
      [0, 4],
      [-1, 3],
      [2, 1],
      [Number.NaN, 3],
      [0, undefined],
    ] as [number, number][])
      expect(() => codec.decodeAt(within, start, end)).toThrow(RangeError);
    expect(codec.decodeAt(bytes, 0, bytes.length).value.voterId).toBe(3);
  });

  test("frames take the values that bodies take", () => {
    const header = { correlationId: 1, clientId: undefined } as unknown as { correlationId: number };
    for (const value of [{ voterId: undefined }, { voterId: 3n }, Object.create({ voterId: 3 })] as object[]) {
      const codec = requests.Vote(2);
      const body = toHex(codec.encode(value));
      expect(toHex(codec.encodeFrame(header, value))).toBe(`00000012${"0034"}${"0002"}00000001000000${body}`);
      expect(codec.encodeFramePieces(header, value).map(toHex).join("")).toContain(body);
    }
  });

  test("what follows a body that was refused is not touched by it", () => {
    const records = new Uint8Array(5_000).fill(7);
    const codec = requests.Produce(9);
    const value = (partition: unknown) =>
      ({ topicData: [{ name: "t", partitionData: [{ index: 0, records }, partition] }] }) as never;
    const good = toHex(codec.encode(value({ index: 1, records: null })));
    expect(() => codec.encode(value({ index: "x" }))).toThrow(/partitionData\[1\]\.index/);
    expect(toHex(codec.encode(value({ index: 1n, records: null })))).toBe(good);
    const frame = codec.encodeFrame({ correlationId: 1 }, value({ index: 1n, records: null }));
    expect(toHex(frame).slice(-good.length)).toBe(good);
  });

  test("are found by every name that the catalogue has", () => {
    expect(Object.keys(requests)).toContain("Fetch");
    expect("Fetch" in responses).toBe(true);
    expect((requests as unknown as Record<string, unknown>).NoSuchApi).toBeUndefined();
  });

  test("other messages are found by their names", () => {
    const bytes = message("RegisterBrokerRecord", 3).encode({ brokerId: 3 });
    expect(message("RegisterBrokerRecord", 3).decode(bytes).brokerId).toBe(3);
  });
});
