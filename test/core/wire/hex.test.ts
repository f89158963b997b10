import { expect, test } from "vitest";
import { toHex } from "../../../src/core/wire/index.ts";

test.each([0, 4096, 4097, 50_001])("%i bytes have the hex that Node gives them", (length) => {
  const bytes = Uint8Array.from({ length }, (_, index) => index % 251);
  expect(toHex(bytes)).toBe(Buffer.from(bytes).toString("hex"));
});
