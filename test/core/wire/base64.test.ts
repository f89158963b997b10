import { expect, test } from "vitest";
import { fromBase64, fromBase64Url, toBase64, toBase64Url } from "../../../src/core/wire/index.ts";

function listTexts(characters: string[], length: number): string[] {
  return length === 0
    ? [""]
    : ["", ...listTexts(characters, length - 1).flatMap((text) => characters.map((next) => text + next))];
}

function readWithAtob(text: string): string | undefined {
  try {
    return Buffer.from(atob(text), "latin1").toString("hex");
  } catch {
    return undefined;
  }
}

test("base64 is accepted and refused as atob does, whatever its padding", () => {
  const texts = listTexts(["A", "/", "="], 7);
  expect(texts.map((text) => fromBase64(text)?.toHex())).toEqual(texts.map(readWithAtob));
});

test.each(["AA AA", "AAAA\n", "AA-_", "AAé="])("%j isn't base64", (text) => {
  expect(fromBase64(text)).toBeUndefined();
});

test("base64 has padding, and base64url has none", () => {
  const bytes = Uint8Array.of(0xfb, 0xff);
  expect([toBase64(bytes), toBase64Url(bytes)]).toEqual(["+/8=", "-_8"]);
  for (const text of ["+/8=", "-_8", "-_8="]) expect(fromBase64Url(text)).toEqual(bytes);
});
