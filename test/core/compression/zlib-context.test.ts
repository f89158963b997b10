import { isDeepStrictEqual } from "node:util";
import zlib from "node:zlib";
import { afterEach, expect, test, vi } from "vitest";
import { codecOf } from "../../../src/core/compression/index.ts";
import { ZlibContext } from "../../../src/core/compression/zlib-context.ts";
import { damaged, randomOf, SEED } from "../../random.ts";
import { generateContent } from "./fuzz.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Throws unless the contexts and the public functions give the same result. */
function compare<Result>(convert: () => Result): Result {
  const result = convert();
  const spy = vi.spyOn(ZlibContext.prototype, "run").mockReturnValue(undefined);
  // Printing the differences of megabytes would take minutes.
  expect(isDeepStrictEqual(result, convert())).toBe(true);
  spy.mockRestore();
  return result;
}

test.each(["gzip", "zstd"] as const)("%s gives the same bytes and errors on both paths", (type) => {
  const random = randomOf(SEED);
  const codec = codecOf(type)!;
  let errors = 0;
  for (const size of [0, 900_000, 2_200_000, ...Array.from({ length: 120 }, () => Math.floor(300_000 ** random()))]) {
    const content = generateContent(size, random);
    const level = random() < 0.8 ? undefined : 1 + Math.floor(random() * 9);
    const stream = new Uint8Array(compare(() => codec.deflate(content, level)));
    for (const input of [damaged(stream, random), stream, Buffer.concat([stream, stream]), damaged(stream, random)]) {
      const maxBytes = random() < 0.7 ? 1 << 24 : Math.max(size - Math.round(random()), 0);
      if (compare(() => codec.inflate(input, { maxBytes })).error) errors++;
    }
  }
  expect(errors).toBeGreaterThan(100);
});

test("a zstd frame with too small a window has the same result after one with a large window", () => {
  const params = { [zlib.constants.ZSTD_c_contentSizeFlag]: 0 };
  const frame = zlib.zstdCompressSync(generateContent(1_500_000, randomOf(SEED)), { params });
  for (let windowCode = frame[5]!; windowCode >= 0; windowCode -= 8)
    for (const input of [frame, frame.with(5, windowCode)])
      compare(() => codecOf("zstd")!.inflate(input, { maxBytes: 1 << 24 }));
});

test.each([
  [{}, true],
  [{ node: "23.1.0" }, false],
  [{ node: "26.0.0" }, true],
  [{ node: "28.0.0" }, false],
  [{ bun: "1.5.0" }, false],
  [{ deno: "2.9.6" }, false],
  [{ electron: "40.0.0" }, false],
  [{ uv: "" }, false],
])("with the versions %j, using private properties is %s", (versions, isUsed) => {
  vi.stubGlobal("process", { ...process, versions: { ...process.versions, ...versions } });
  const context = new ZlibContext("createGunzip");
  vi.unstubAllGlobals();
  const run = () =>
    context.run(zlib.gzipSync("a".repeat(200)), { expected: 200, maxBytes: 200, chunkSize: 64 })?.length;
  expect([run(), run()]).toEqual(isUsed ? [200, 200] : [undefined, undefined]);
});

test.each([
  [1_500_000, 0],
  [2_500_000, 1],
])("a zstd frame of %i bytes without its size takes %i public calls, and wastes no context", (size, calls) => {
  const frame = zlib.zstdCompressSync(
    new Uint8Array(size).map((_, i) => i),
    { params: { [zlib.constants.ZSTD_c_contentSizeFlag]: 0 } },
  );
  const spies = [vi.spyOn(zlib, "zstdDecompressSync"), vi.spyOn(ZlibContext.prototype, "close")];
  expect(codecOf("zstd")!.inflate(frame, { maxBytes: 1 << 24 }).bytes.length).toBe(size);
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual([calls, 0]);
});

test("zstd writes a whole frame for no bytes, also after another frame", () => {
  const codec = codecOf("zstd")!;
  codec.deflate(Uint8Array.of(1, 2, 3));
  // RFC 8878: the magic number, a header with the content size 0, and an empty last block.
  expect(Buffer.from(codec.deflate(new Uint8Array())).toString("hex")).toBe("28b52ffd2000010000");
});
