import { deepStrictEqual, ok } from "node:assert";
import { zstdDecompressSync } from "node:zlib";
import {
  type CompressionCodec,
  type CompressionType,
  codecOf,
  type Inflated,
  loadCodecs,
} from "../../../src/core/compression/index.ts";
import { damaged, randomOf } from "../../random.ts";
import { checkAnswer, checkSame, MAX_BYTES } from "./check-inflated.ts";
import { loadPlainCodec, withoutZlib } from "./platforms.ts";
import { compressedStreams } from "./streams.ts";

await loadCodecs();
const plainCodecs: Partial<Record<CompressionType, CompressionCodec>> = {
  lz4: await loadPlainCodec("lz4"),
  snappy: await loadPlainCodec("snappy"),
};

/** Returns a mix of noise and repeats, with lengths and distances of every magnitude. */
export function generateContent(size: number, random: () => number): Uint8Array {
  const bytes = new Uint8Array(size);
  const longest = 4 * 2000 ** random();
  const alphabet = 256 ** random();
  for (let at = 0; at < size;) {
    const end = Math.min(size, at + Math.floor(longest ** random()));
    const distance = random() < 0.5 ? Math.floor(at ** random()) : 0;
    for (; at < end; at++) bytes[at] = distance ? bytes[at - distance]! : random() * alphabet;
  }
  return bytes;
}

/** Compresses content, and throws unless the fast and the plain code agree and read it back. */
export function checkRoundTrip(type: CompressionType, content: Uint8Array): Uint8Array {
  const stream = new Uint8Array(codecOf(type)!.deflate(content));
  const plain = plainCodecs[type];
  if (plain) ok(Buffer.compare(stream, plain.deflate(content)) === 0, "the writers differ");
  ok(Buffer.compare(compareReaders(type, stream, content.length).bytes, content) === 0, "the content changed");
  return stream;
}

/** Decompresses with the fast and the plain code, and throws if they disagree. */
export function compareReaders(type: CompressionType, stream: Uint8Array, maxBytes: number): Inflated {
  const codec = codecOf(type)!;
  const fast = codec.inflate(stream, { maxBytes });
  const plain = withoutZlib(() => (plainCodecs[type] ?? codec).inflate(stream, { maxBytes }));
  ok(fast.bytes.length <= maxBytes, "the output exceeds the limit");
  if (type === "zstd") {
    checkAnswer(plain, stream);
    checkSame(fast, plain);
    // Small frames don't reach zlib otherwise. It reads only the first frame.
    const first = fast.error ? new Uint8Array() : zstdDecompressSync(stream);
    ok(Buffer.compare(first, fast.bytes.subarray(0, first.length)) === 0, "zlib reads other bytes");
  } else {
    deepStrictEqual([fast.error, fast.wrongChecksum], [plain.error, plain.wrongChecksum]);
    ok(Buffer.compare(fast.bytes, plain.bytes) === 0, "the readers differ");
  }
  return fast;
}

/** Returns a function that damages our own streams and Java's by a seed, and describes the first fault. */
export function createFuzzer(type: CompressionType): (seed: number) => string | undefined {
  const samples = compressedStreams(type, 20_000);
  return (seed) => {
    const random = randomOf(Math.imul(2 * seed + 1, 0x9e3779b1));
    try {
      const content = generateContent(Math.floor(200_000 ** random()) - 1, random);
      for (const stream of [checkRoundTrip(type, content), samples[seed % samples.length]!])
        for (let i = 0; i < 4; i++) {
          const input = damaged(stream, random);
          checkAnswer(
            compareReaders(type, input, i > 0 ? MAX_BYTES : Math.floor(2 * random() * content.length)),
            input,
          );
        }
      return undefined;
    } catch (error) {
      return `${type}, seed ${seed}: ${error} ${(error as Error).cause ?? ""}`;
    }
  };
}
