import { expect, test } from "vitest";
import { OutputBuffer } from "../../src/cli/output-buffer.ts";
import { toPrintable } from "../../src/cli/style.ts";

function jsonOf(value: Uint8Array): string {
  const parts: Buffer[] = [];
  const out = new OutputBuffer((bytes) => parts.push(Buffer.from(bytes)));
  out.json(value);
  out.flush();
  return Buffer.concat(parts).toString();
}

test("every character is written as printable JSON", () => {
  const characters = Array.from({ length: 0x1_1000 }, (_, code) => String.fromCodePoint(code).toWellFormed());
  const text = characters.join("") + '"'.repeat(200_000);
  expect(jsonOf(Buffer.from(text))).toBe(toPrintable(JSON.stringify(text), false));
});

test("bytes that aren't UTF-8 are written as base64", () => {
  const bytes = Buffer.from(Uint8Array.from({ length: 200_000 }, (_, i) => i));
  expect(JSON.parse(jsonOf(bytes))).toEqual({ base64: bytes.toString("base64") });
});
