import { expect, test } from "vitest";
import { readInput } from "../../../src/inspect/input/index.ts";

const ROWS: Record<string, (offset: string) => string> = {
  xxd: (offset) => `${offset.padStart(8, "0")}: ${"6162 ".repeat(8)} abababababababab`,
  "hexdump -C": (offset) => `${offset.padStart(8, "0")}  ${"61 62 61 62 61 62 61 62  ".repeat(2)}|abababababababab|`,
  Wireshark: (offset) => `${offset.padStart(4, "0")}   ${"61 62 ".repeat(8)}  abababababababab`,
};

test.each(Object.keys(ROWS))("a dump of %s that has lost its line breaks says so", (name) => {
  for (const length of [2, 100]) {
    const rows = Array.from({ length }, (_, index) => ROWS[name]!((index * 16).toString(16)));
    expect(readInput(rows.join("\n"))).toMatchObject({ bytes: { length: length * 16 }, error: undefined });
    expect(readInput(rows.join(" "))).toMatchObject({ error: { reason: expect.stringContaining("a line break") } });
  }
});

test("hex in groups of four bytes is no such dump", () => {
  const hex = `00000000 ${"00000001 ".repeat(4)}00000010 00000001`;
  expect(readInput(hex)).toMatchObject({ format: "hex", bytes: { length: 28 }, error: undefined });
});
