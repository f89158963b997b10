import { expect, test } from "vitest";
import { xxhash32 } from "../../../src/core/compression/xxhash32.ts";

// The results of xxHash 0.8.4.
test.each([
  [0, 0x02cc5d05],
  [4, 0x80691e66],
  [16, 0xb72837f4],
  [23, 0xc8461e09],
])("the first %i bytes of 0, 1, 2, … have xxHash's result, also as a range", (size, hash) => {
  const bytes = Uint8Array.from({ length: 40 }, (_, i) => i - 3);
  expect([xxhash32(bytes.subarray(3, 3 + size)), xxhash32(bytes, 3, 3 + size)]).toEqual([hash, hash]);
});
