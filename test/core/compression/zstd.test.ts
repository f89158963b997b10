import { constants, zstdCompressSync } from "node:zlib";
import { beforeAll, describe, expect, test } from "vitest";
import { type CompressionCodec, codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";
import { inflateOnBoth, withoutZlib } from "./platforms.ts";

let zstd: CompressionCodec;

beforeAll(async () => {
  await loadCodecs(["zstd"]);
  zstd = codecOf("zstd")!;
});

const bytesOf = (hex: string): Uint8Array => fromHex(hex.replaceAll(" ", ""))!;
const text = (value: string): Uint8Array => new TextEncoder().encode(value);

const HELLO = "28b52ffd 20 05 290000 68656c6c6f";

/** Some are examples of zstd's own documentation: `decompressor_errata.md`, `decompressor_permissive.md`. */
describe("a frame by hand, with Node's zlib and without", () => {
  test.each([
    ["a stored block", HELLO, text("hello")],
    ["a repeated byte in two blocks", "28b52ffd a0 01000200 020010 00 0b0000 00", new Uint8Array(131_073)],
    ["a compressed block with nothing in it", "28b52ffd 00 00 150000 0000", new Uint8Array()],
    ["a checksum", "28b52ffd 24 05 290000 68656c6c6f a36d9f88", text("hello")],
    ["two frames and a skippable one between them", `${HELLO} 5f2a4d18 02000000 ffff ${HELLO}`, text("hellohello")],
    ["a dictionary ID of 0, which means no dictionary", "28b52ffd 21 00 05 290000 68656c6c6f", text("hello")],
  ])("%s is inflated", (_, hex, content) => {
    for (const { bytes, error } of Object.values(inflateOnBoth(zstd, bytesOf(hex), { maxBytes: 1 << 20 }))) {
      expect(error).toBeUndefined();
      expect(Buffer.compare(bytes, content)).toBe(0);
    }
  });

  test.each([
    ["nothing", "", /^byte 0x0: zstd: expected 4 bytes, got 0$/],
    ["another format", "1f8b0800", /^byte 0x0: zstd: expected a frame, which starts with 0xfd2fb528, got 0x00088b1f$/],
    ["a dictionary", "28b52ffd 21 07 05 290000 68656c6c6f", /^byte 0x5: zstd: dictionaries are not supported: 7$/],
    ["a reserved bit", "28b52ffd 28 05 290000 68656c6c6f", /^byte 0x4: zstd: expected the reserved bit/],
    ["a window of 256 MB", "28b52ffd 00 90 010000", /^byte 0x5: zstd: expected a window of at most 134217728 bytes/],
    ["a wrong checksum", "28b52ffd 24 05 290000 68656c6c6f a36d9f89", /^byte 0xe: zstd: .*checksum/],
    ["a wrong content size", "28b52ffd 20 06 290000 68656c6c6f", /^byte 0x\w: zstd: /],
    ["a truncated block", "28b52ffd 20 05 290000 6865", /^byte 0x\w: zstd: /],
    ["other bytes after a frame", `${HELLO} 00000000`, /^byte 0xe: zstd: expected a frame/],
    ["a truncated skippable frame", "502a4d18 03000000 ff", /^byte 0x0: zstd: expected 11 bytes, got 9$/],
    ["truncated Huffman weights", "28b52ffd 0000 5500 0072 8001 0420 7e1f 02aa 00", /^byte 0x\w+: zstd: /],
    ["an offset of 0", "28b52ffd 0000 4500 0008 0002 002f 430b ae", /^byte 0x\w+: zstd: /],
  ])("%s is refused", (_, hex, message) => {
    for (const { error } of Object.values(inflateOnBoth(zstd, bytesOf(hex), { maxBytes: 1 << 20 })))
      expect(error?.message).toMatch(message);
  });

  test("a frame that announces too much content is refused before it is read", () => {
    const { node, browser } = inflateOnBoth(zstd, bytesOf("28b52ffd a0 00000080"), { maxBytes: 1 << 20 });
    for (const { bytes, error } of [node, browser]) {
      expect(error?.code).toBe("limit");
      expect(bytes).toHaveLength(0);
    }
  });
});

test("the first byte of another frame after a long one is an error", () => {
  const frame = zstdCompressSync(Uint8Array.from({ length: 400_000 }, (_, i) => (i * i) >> 11));
  const { node, browser } = inflateOnBoth(zstd, Buffer.concat([frame, frame.subarray(0, 1)]), { maxBytes: 1 << 20 });
  expect([node.error?.code, browser.error?.code]).toEqual(["malformed", "malformed"]);
});

describe("what came before a fault is kept, block by block", () => {
  const content = Uint8Array.from({ length: 400_000 }, (_, i) => (i * i) >> 11);
  const frame = zstdCompressSync(content, { params: { [constants.ZSTD_c_contentSizeFlag]: 0 } });

  test.each([
    ["a truncated frame", frame.subarray(0, -9), 1 << 20, "malformed"],
    ["a frame that is too long when decompressed", frame, 399_999, "limit"],
    ["a second frame that does", Buffer.concat([Buffer.from(bytesOf(HELLO)), frame]), 400_004, "limit"],
  ])("%s", (_, bytes, maxBytes, code) => {
    const { node, browser } = inflateOnBoth(zstd, bytes, { maxBytes });
    for (const { error } of [node, browser]) expect(error?.code).toBe(code);
    expect(node.error!.reason.includes("limit")).toBe(browser.error!.reason.includes("limit"));
    const before = bytes === frame || code === "malformed" ? 0 : 5;
    expect(node.bytes).toHaveLength(3 * 131_072 + before);
    expect(Buffer.compare(node.bytes.subarray(before), content.subarray(0, 3 * 131_072))).toBe(0);
    expect(Buffer.compare(node.bytes, browser.bytes)).toBe(0);
  });
});

describe("frames that zstd wrote inflate as in a browser too", () => {
  const random = randomOf(SEED);
  const contents: [string, Uint8Array][] = [
    [
      "text",
      text(
        Array.from(
          { length: 15_000 },
          (_, i) => `{"id":${i},"at":${1e12 + i * 37},"ms":${Math.floor(900 * random())}}`,
        ).join("\n"),
      ),
    ],
    ["few different bytes", Uint8Array.from({ length: 150_000 }, () => random() * random() * 30)],
    ["noise", Uint8Array.from({ length: 140_000 }, () => random() * 256)],
    ["runs", Uint8Array.from({ length: 300_000 }, (_, i) => i >> 9)],
  ];

  test.each(contents)("%s", { timeout: 60_000 }, (_, content) => {
    for (const level of [-7, 1, 2, 3, 6, 11, 18]) {
      for (const length of [40, 900, 20_000, content.length]) {
        const params = {
          [constants.ZSTD_c_compressionLevel]: level,
          [constants.ZSTD_c_checksumFlag]: level & 1,
          [constants.ZSTD_c_contentSizeFlag]: (level >> 1) & 1,
        };
        const frame = zstdCompressSync(content.subarray(0, length), { params });
        const { bytes, error } = withoutZlib(() => zstd.inflate(frame, { maxBytes: 1 << 21 }));
        expect(error).toBeUndefined();
        expect(Buffer.compare(bytes, content.subarray(0, length)), `level ${level}, ${length} bytes`).toBe(0);
      }
    }
  });

  test("a copy from 64 MB back", () => {
    // "abcd", 512 blocks of 128 KB of zeros, then a sequence with 26 bits of offset: 7 more than 2^26, less 3.
    const zeros = "020010 00".repeat(512);
    const frame = bytesOf(`28b52ffd 00 88 200000 61626364 ${zeros} 550000 00 01 54 00 1a 01 07000004`);
    const { bytes, error } = withoutZlib(() => zstd.inflate(frame, { maxBytes: 1 << 27 }));
    expect(error).toBeUndefined();
    expect(bytes).toHaveLength(4 + 2 ** 26 + 4);
    expect(bytes.subarray(-4)).toEqual(text("abcd"));
  });
});
