import { describe, expect, test } from "vitest";
import { readInput } from "../../../src/inspect/input/index.ts";
import { writers } from "./writers.ts";

const BYTES = new TextEncoder().encode('\0\0\0\x22{"name": "it\'s",  "path": "a\\x00"}');

const CHANGES: Readonly<Record<string, (text: string) => string>> = {
  "no-break spaces": (text) => text.replaceAll(" ", "\u00a0"),
  "no-break spaces in runs": (text) => text.replace(/ (?= )/g, "\u00a0"),
  "no-break spaces of HTML": (text) => text.replace(/ (?= )/g, "&nbsp;"),
  "wide spaces": (text) => text.replaceAll(" ", "\u2003"),
  "zero-width spaces": (text) => text.replaceAll(" ", " \u200b"),
};

describe.each(Object.entries(CHANGES))("with %s", (_, change) => {
  test.each(["xxd", "hexdump -C", "od -Ax -tx1z", "Wireshark", "tcpdump", "Netty"])("%s is read", (format) => {
    const dump = writers[format]!(BYTES);
    for (const text of [dump, dump.replace(/^/gm, "> ")])
      expect(readInput(change(text))).toMatchObject({ bytes: BYTES, format: "a hex dump", error: undefined });
  });
});

test("a string keeps its no-break and zero-width spaces", () => {
  const bytes = Uint8Array.of(0, 0xc2, 0xa0, 0xe2, 0x80, 0x8b);
  expect(readInput('"\\x00\u00a0\u200b"')).toMatchObject({ bytes });
});
