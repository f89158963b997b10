import { expect, test } from "vitest";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";

test.each([0, 4096, 4097, 50_001])("%i bytes have the hex that Node gives them", (length) => {
  const bytes = Uint8Array.from({ length }, (_, index) => index % 251);
  expect(toHex(bytes)).toBe(Buffer.from(bytes).toString("hex"));
});

test("hex is read in both cases", () => {
  expect(fromHex("00aFFf")).toEqual(Uint8Array.of(0, 0xaf, 0xff));
});

test.each(["0", "abc", "0g", "0x00", "00 1", " 00 ", "٠٠"])("%j isn't hex", (text) => {
  expect(fromHex(text)).toBeUndefined();
});
