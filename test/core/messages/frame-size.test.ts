import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";

test.each([
  ["0000", "expected at least 4 bytes, got 2"],
  ["ffffffff", "expected a size of 0 or more, got -1"],
  ["0000000a00120000", "expected a frame of 14 bytes, got 8: 6 missing"],
  ["0000000a0012000000000001ffff00", "expected a frame of 14 bytes, got 15: 1 left over"],
])("decodeFrame says how the size of %s is wrong", (hex, reason) => {
  const error = expect.objectContaining({ code: "malformed", byteOffset: 0, reason });
  expect(() => requests.ApiVersions(0).decodeFrame(fromHex(hex)!)).toThrow(error);
});
