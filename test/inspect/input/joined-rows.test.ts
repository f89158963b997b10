import { expect, test } from "vitest";
import { readInput } from "../../../src/inspect/input/index.ts";
import { fc } from "../../fast-check.ts";

const ROWS: Record<string, [size: number, print: (offset: string) => string]> = {
  xxd: [16, (offset) => `${offset.padStart(8, "0")}: ${"6162 ".repeat(8)} abababababababab`],
  "xxd -c 8": [8, (offset) => `${offset.padStart(8, "0")}: ${"6162 ".repeat(4)} abababab`],
  "hexdump -C": [
    16,
    (offset) => `${offset.padStart(8, "0")}  ${"61 62 61 62 61 62 61 62  ".repeat(2)}|abababababababab|`,
  ],
  Wireshark: [16, (offset) => `${offset.toUpperCase().padStart(4, "0")}   ${"61 62 ".repeat(8)}  abababababababab`],
  "tcpdump -X": [16, (offset) => `\t0x${offset.padStart(4, "0")}:  ${"6162 ".repeat(8)} abababababababab`],
};

test.each(Object.entries(ROWS))("a dump of %s that has lost its line breaks says so", (_, [size, print]) => {
  for (const start of [0, 0x90])
    for (const length of [2, 100]) {
      const rows = Array.from({ length }, (_, index) => print((start + index * size).toString(16)));
      expect(readInput(rows.join("\n"))).toMatchObject({ bytes: { length: length * size }, error: undefined });
      expect(readInput(rows.join(" "))).toMatchObject({ error: { reason: expect.stringContaining("a line break") } });
    }
});

test("hex in groups of four bytes is no such dump", () => {
  const hex = `00000000 ${"00000001 ".repeat(4)}00000010 00000001`;
  expect(readInput(hex)).toMatchObject({ format: "hex", bytes: { length: 28 }, error: undefined });
});

test("short lines of hex keep their first groups, even if those could be offsets", async () => {
  const group = fc.oneof(fc.nat(16), fc.nat(0xffff), fc.constant(0x6f72));
  const lists = fc.array(group, { minLength: 4, maxLength: 16 });
  await fc.assert(
    fc.property(lists, fc.constantFrom(4, 8), fc.constantFrom(2, 3, 4), (numbers, width, groupsPerLine) => {
      const groups = numbers.map((number) => number.toString(16).padStart(width, "0"));
      const text = groups.map((digits, i) => digits + ((i + 1) % groupsPerLine ? " " : "\n")).join("");
      expect(readInput(text)).toMatchObject({ bytes: Uint8Array.fromHex(groups.join("")) });
    }),
    {
      examples: [
        [[0, 0, 1, 6, 0x6f72, 0x6465, 0x7273, 0xffff, 0xffff], 4, 4],
        [[0, 1, 4, 3], 8, 2],
      ],
    },
  );
});

test("a group with a letter is no octal or decimal offset", () => {
  const text = `0000${" 0001".repeat(8)}\n20ab${" 0002".repeat(8)}`;
  expect(readInput(text)).toMatchObject({ format: "hex", bytes: { length: 36 } });
});
