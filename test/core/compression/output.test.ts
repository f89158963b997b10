import { expect, test } from "vitest";
import { SLACK } from "../../../src/core/compression/copy.ts";
import { codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { inflateInto } from "../../../src/core/compression/output.ts";

await loadCodecs();

test.each(["gzip", "snappy", "lz4", "zstd"] as const)("%s: a later call doesn't change an earlier result", (type) => {
  const codec = codecOf(type)!;
  for (const size of [100, 100_000, 1_200_000]) {
    const inputs = [Buffer.alloc(size, "first"), Buffer.alloc(size, "second")];
    const streams = inputs.map((input) => codec.deflate(input));
    const outputs = streams.map((stream) => codec.inflate(stream, { maxBytes: 64 << 20 }).bytes);
    expect(
      inputs.map((input, index) => input.equals(outputs[index]!)),
      `${size} bytes`,
    ).toEqual([true, true]);
  }
});

test.each(["push", "adopt"] as const)(
  "%s keeps the bytes up to the limit, and never in the scratch memory",
  (method) => {
    const maxBytes = 20;
    for (let size = 0; size <= maxBytes + 1; size++) {
      const scratch = new Uint8Array(8 + SLACK);
      const input = Array.from({ length: size }, (_, index) => index + 1);
      const { bytes, error } = inflateInto(
        maxBytes,
        1,
        (output) => {
          for (const byte of input) output[method](Uint8Array.of(byte));
        },
        scratch,
      );
      scratch.fill(0);
      expect([[...bytes], error?.code]).toEqual([input.slice(0, maxBytes), size > maxBytes ? "limit" : undefined]);
    }
  },
);
