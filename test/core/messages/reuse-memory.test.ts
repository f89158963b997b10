import { expect, test } from "vitest";
import { SpareBlocks } from "../../../src/core/conversation/index.ts";
import { createFrameReader, requests } from "../../../src/public/messages.ts";
import { randomOf, SEED } from "../../random.ts";

const makeFrame = (size: number, correlationId: number) =>
  requests.SaslAuthenticate(2).encodeFrame({ correlationId }, { authBytes: Buffer.alloc(size, `${correlationId},`) });

test("frames stay valid until the next push, also after a break and with one read buffer", () => {
  const random = randomOf(SEED);
  const frames = Array.from({ length: 1500 }, (_, i) => makeFrame(Math.floor(9000 ** random()), i));
  const stream = Buffer.concat(frames);
  const reader = createFrameReader("server", { reuseMemory: true });
  const chunk = Buffer.alloc(5000);
  for (let at = 0, count = 0; count < frames.length;) {
    const size = stream.copy(chunk.fill(0), 0, at, at + Math.ceil(5000 ** random()));
    at += size;
    const received = [];
    for (const { bytes } of reader.push(chunk.subarray(0, size))) {
      received.push(bytes);
      if (random() < 0.3) break;
    }
    for (const bytes of received) expect(Buffer.compare(bytes, frames[count++]!)).toBe(0);
  }
  reader.end();
});

test.each([
  [{ reuseMemory: true }, 2],
  [{}, 6],
])("with %j, six frames of different sizes take %i buffers", (options, count) => {
  const stream = Buffer.concat([5e6, 3e6, 3e5, 6e6, 1e6, 4e6].map(makeFrame));
  const reader = createFrameReader("server", options);
  const buffers = new Set<ArrayBufferLike>();
  for (let at = 0; at < stream.length; at += 65_536)
    for (const { bytes } of reader.push(stream.subarray(at, at + 65_536))) buffers.add(bytes.buffer);
  // A block that is used again moves to a new buffer, and leaves the old one without memory.
  expect([...buffers].filter(({ byteLength }) => byteLength > 0)).toHaveLength(count);
});

test("only the two largest blocks of up to 64 MiB are kept", () => {
  const blocks = new SpareBlocks();
  for (const block of [100, 2 ** 26 + 1, 2 ** 26, 1000, 300].map((size) => blocks.take(size))) blocks.giveBack(block);
  expect([2 ** 26, 64, 64].map((size) => blocks.take(size).length)).toEqual([2 ** 26, 1024, 64]);
});
