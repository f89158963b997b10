import { describe, expect, test, vi } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { type Codec, compile } from "../../../src/core/codec/index.ts";
import {
  codecForFrame,
  createCodecReader,
  createFrameReader,
  type ElementLimit,
  message,
  type RequestFrame,
  requests,
  responses,
} from "../../../src/core/messages/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";

const LIMIT_ERROR = expect.objectContaining({ name: "WireError", code: "limit" });
const hex = (text: string): Uint8Array => fromHex(text.replaceAll(" ", ""))!;

/** Returns the frame of a Metadata v1 request with empty topic names. */
function writeTopics(count: number): Buffer {
  const frame = Buffer.alloc(18 + 2 * count);
  frame.writeInt32BE(frame.length - 4);
  frame.set(hex("0003 0001 00000007 ffff"), 4);
  frame.writeInt32BE(count, 14);
  return frame;
}

function compileWithoutEval(name: string, version: number): Codec {
  const layout = defaultCatalog().layout(name, version);
  vi.stubGlobal("Function", function forbid() {
    throw new EvalError("code generation from strings disallowed");
  });
  try {
    return compile(layout);
  } finally {
    vi.unstubAllGlobals();
  }
}

const metadata = requests.Metadata(1);
const DECODERS: Record<string, (frame: Uint8Array, limit?: ElementLimit) => unknown> = {
  decode: (frame, limit) => metadata.decode(frame.subarray(14), limit),
  decodeAt: (frame, limit) => metadata.decodeAt(frame, 14, frame.length, limit),
  decodeFrame: (frame, limit) => metadata.decodeFrame(frame, limit),
  codecForFrame: (frame, limit) =>
    codecForFrame({ kind: "request", apiKey: 3, apiVersion: 1 }).decodeFrame(frame, limit),
  createFrameReader: (frame, limit) =>
    ([...createFrameReader("server", limit).push(frame)][0] as RequestFrame).decode(),
  createCodecReader: (frame, limit) =>
    [...createCodecReader("server", [metadata], limit).push(frame)].map(
      (read) => read.kind !== "token" && read.is(metadata) && read.decode(),
    ),
};

describe.each(Object.entries(DECODERS))("%s", (_, decode) => {
  test("refuses 2,000,001 elements by default", () => {
    expect(() => decode(writeTopics(2_000_001))).toThrow(
      /^MetadataRequest v1, byte 0x[0e]: expected at most 2000000 array elements, got more$/,
    );
  });

  test("takes the limit from maxElements", () => {
    expect(() => decode(writeTopics(3), { maxElements: 3 })).not.toThrow();
    expect(() => decode(writeTopics(3), { maxElements: 2 })).toThrow(LIMIT_ERROR);
  });
});

test("2,000,000 elements fit by default, and Infinity allows more", () => {
  expect(metadata.decodeFrame(writeTopics(2_000_000)).body.topics?.length).toBe(2_000_000);
  expect(metadata.decodeFrame(writeTopics(2_000_001), { maxElements: Infinity }).body.topics?.length).toBe(2_000_001);
});

test("Metadata for 200,000 partitions with five replicas fits by default", () => {
  const replicas = `06 ${"00000001".repeat(5)}`;
  const partition = hex(`0000 00000000 00000001 00000000 ${replicas.repeat(3)} 00`);
  const bytes = Buffer.concat([
    hex(`00000000 01 00 00000001 02 0000 0274 ${"00".repeat(16)} 00 c19a0c`),
    Buffer.alloc(200_000 * partition.length, partition),
    hex("80000000 00 00"),
  ]);
  expect(responses.Metadata(12).decode(bytes).topics[0]!.partitions.length).toBe(200_000);
});

test("NaN doesn't remove the limit", () => {
  expect(() => metadata.decodeFrame(writeTopics(1), { maxElements: Number.NaN })).toThrow(LIMIT_ERROR);
});

test("a codec's decode still works as a callback of map", () => {
  expect([hex("00000001 0000")].map(metadata.decode)).toEqual([{ topics: [{ name: "" }] }]);
});

describe.each([
  ["compiled", (name: string, version: number) => compile(defaultCatalog().layout(name, version))],
  ["without eval", compileWithoutEval],
])("%s", (_, makeCodec) => {
  test.each([
    ["nested arrays add up", "OffsetDeleteRequest", 0, `0000 00000002 ${"0000 00000001 00000000".repeat(2)}`, 6],
    ["a null array gives nothing back", "DescribeConfigsRequest", 4, "03 02 01 00 00 02 01 03 01 01 00 00 00 00", 6],
    ["a long compact array counts", "DeleteGroupsRequest", 2, `c901 ${"01".repeat(200)} 00`, 200],
    ["unknown tagged fields count twice", "MetadataRequest", 9, "02 01 01 0700 00 00 00 02 0700 0800", 7],
    ["a struct with bytes counts twice", "SyncGroupRequest", 4, "01 00000000 01 00 03 010100 010100 00", 4],
    ["four int8 count as one", "ListConfigResourcesRequest", 1, `09 ${"01".repeat(8)} 00`, 2],
    ["so do those of a long list", "ListConfigResourcesRequest", 1, `c901 ${"01".repeat(200)} 00`, 50],
    ["three numbers don't count", "ListTransactionsRequest", 0, `02 01 04 ${"00".repeat(24)} 00`, 1],
    ["four int32 count as one", "OffsetFetchRequest", 1, `0000 00000001 0000 00000005 ${"00000001".repeat(5)}`, 3],
    ["so do compact ones", "OffsetFetchRequest", 6, `01 02 01 09 ${"00000001".repeat(8)} 00 00`, 4],
    ["four int64 count as one", "ListTransactionsRequest", 0, `02 01 05 ${"00".repeat(32)} 00`, 2],
    ["each UUID counts", "BrokerHeartbeatRequest", 1, `${"00".repeat(22)} 01 00 21 03 ${"00".repeat(32)}`, 2],
  ])("%s", (_, name, version, body, count) => {
    const codec = makeCodec(name, version);
    expect(() => codec.decode(hex(body), { maxElements: count })).not.toThrow();
    expect(() => codec.decode(hex(body), { maxElements: count - 1 })).toThrow(LIMIT_ERROR);
  });
});

test("the search for the place of an error has the limit too", () => {
  // The compiled codec refuses the count at once, because each topic needs two bytes.
  expect(() => metadata.decodeFrame(writeTopics(2_000_001).fill(hex("002dc6c0"), 14, 18))).toThrow(LIMIT_ERROR);
});

test("a message that starts with its version keeps the limit, also at an older version", () => {
  const codec = message("ConsumerProtocolSubscription", 3);
  const older = hex("0000 00000002 0000 0000 ffffffff");
  expect(codec.decode(older, { maxElements: 2 }).topics).toEqual(["", ""]);
  expect(() => codec.decode(older, { maxElements: 1 })).toThrow(LIMIT_ERROR);
});
