import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";

test.each([
  ["0000", "expected at least 4 bytes, got 2"],
  ["ffffffff", "expected -1 bytes after the size, got 0"],
  ["0000000a00120000", "expected 10 bytes after the size, got 4"],
  ["0000000a0012000000000001ffff00", "expected 10 bytes after the size, got 11"],
])("decodeFrame says how the size of %s is wrong", (hex, reason) => {
  const error = expect.objectContaining({ code: "malformed", byteOffset: 0, reason });
  expect(() => requests.ApiVersions(0).decodeFrame(fromHex(hex)!)).toThrow(error);
});
