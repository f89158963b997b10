import { expect, test } from "vitest";
import { FastReader, fromHex } from "../../../src/core/wire/index.ts";

const LETTERS = "abcdefghijklmnopqrstuvwxyz0123";

test("strings of every short size are read, with an invalid byte at any place", () => {
  for (let size = 0; size <= LETTERS.length; size++)
    for (let invalid = -1; invalid < size; invalid++) {
      const letters = [...LETTERS.slice(0, size)];
      const codes = letters.map((letter, i) => (i === invalid ? 0x80 : letter.charCodeAt(0)));
      const text = letters.map((letter, i) => (i === invalid ? "\ufffd" : letter)).join("");
      expect(new FastReader(Uint8Array.from([size + 1, ...codes])).compactString()).toBe(text);
    }
});

test.each([0, 1, 2, 3, 4])("a list of %i int32 is read with each form of its length", (count) => {
  const numbers = [1, -1, 0x7fffffff, 4].slice(0, count);
  const content = "00000001ffffffff7fffffff00000004".slice(0, 8 * count);
  const after = (length: string): FastReader => new FastReader(fromHex(length + content)!);
  expect(after(`0000000${count}`).int32List()).toEqual(numbers);
  expect(after(`0${count + 1}`).compactInt32List()).toEqual(numbers);
  expect(after(`8${count + 1}00`).compactInt32List()).toEqual(numbers);
});

test("a string isn't taken for an earlier one that differs in one byte", () => {
  for (let size = 1; size <= 100; size++)
    for (let place = 0; place < size; place++) {
      const texts = ["a", "b", "a"].map((letter) => letter.padStart(place + 1, "a").padEnd(size, "a"));
      const reader = new FastReader(Buffer.from(texts.map((text) => String.fromCharCode(size + 1) + text).join("")));
      expect(texts.map(() => reader.compactString())).toEqual(texts);
    }
});

test("a UUID isn't taken for a string with the same bytes", () => {
  const text = LETTERS.slice(0, 16);
  const reader = new FastReader(Buffer.from(`\x11${text}${text}\x11${text}`));
  const uuid = Buffer.from(text).toString("base64url");
  expect([reader.compactString(), reader.uuid(), reader.compactString()]).toEqual([text, uuid, text]);
});
