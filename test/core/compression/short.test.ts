import { beforeAll, expect, test } from "vitest";
import { COMPRESSION_TYPES, codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { inflateOnBoth } from "./platforms.ts";
import { compressedStreams } from "./streams.ts";

beforeAll(() => loadCodecs());

test.each(COMPRESSION_TYPES.filter((type) => type !== "none"))(
  "%s: for truncated streams and single bytes, errors have a place inside the input",
  { timeout: 60_000 },
  (type) => {
    const [stream] = compressedStreams(type, 200);
    const cut = Array.from(stream!, (_, length) => stream!.subarray(0, length));
    const bytes = Array.from({ length: 256 }, (_, byte) => Uint8Array.of(byte));
    const misplaced = [...cut, ...bytes].filter((input) => {
      const answers = Object.values(inflateOnBoth(codecOf(type)!, input, { maxBytes: 1 << 20 }));
      const places = answers.map(({ error }) => error?.byteOffset ?? 0);
      return places.some((place) => place < 0 || place > input.length);
    });
    expect(misplaced).toEqual([]);
  },
);

test("a gzip header without an end is refused, however long it is", () => {
  const hasName = 0x08;
  const bytes = new Uint8Array(16 << 20).fill(0x41);
  bytes.set([0x1f, 0x8b, 8, hasName, 0, 0, 0, 0, 0, 0]);
  for (const { error } of Object.values(inflateOnBoth(codecOf("gzip")!, bytes, { maxBytes: 64 << 20 })))
    expect(error?.message).toContain("gzip: expected a whole header");
});

test("a later gzip member with a wrong header checksum is ignored, as by Java's GZIPInputStream", () => {
  const first = "1f8b0800000000000003cb48cdc9c957c84e4ccb4e54c818016c00c1080536f0000000";
  const second = "1f8b0802000000000403010c00f3ff73746f72656420626c6f636b94a3243d0c000000";
  const results = inflateOnBoth(codecOf("gzip")!, Buffer.from(first + second, "hex"), { maxBytes: 1000 });
  for (const { bytes, error } of Object.values(results))
    expect([Buffer.from(bytes).toString(), error]).toEqual(["hello kafka ".repeat(20), undefined]);
});
