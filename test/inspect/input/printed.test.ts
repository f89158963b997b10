import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { readInput } from "../../../src/inspect/input/index.ts";

/**
 * What xxd, hexdump, od, base64 and gdb, and programs in Go, Rust, Java, Python, JavaScript and Perl really printed of the
 * same bytes: `bytes` by name as hex, `outputs` as [program, name of the bytes, text].
 */
const printed = JSON.parse(gunzipSync(readFileSync(new URL("printed.json.gz", import.meta.url))).toString("utf8")) as {
  bytes: Record<string, string>;
  outputs: [string, string, string][];
};

/** What was printed has lost something, so that no reader can know it. */
const LOST: Readonly<Record<string, RegExp>> = {
  // The first 50 bytes.
  "node console.log": /all256|case|hexlike|quotes|zeros/,
  // Rows that a `*` stands for, and no offset tells how many.
  "od -A n -t x1": /zeros/,
  // No escape is in it: a text like any other.
  "python latin1": /seventeen/,
  "node latin1": /seventeen/,
  "node JSON latin1": /seventeen/,
};

/** So few bytes, without a name for their notation, that they may be something else: a number, a word, another base. */
const SHORT = /^(?:two|three)$/;
const BARE =
  /^(?:od -An -t [ud]1 -v|.*base64.*url.*|java Base64 url|go base64.Raw.*|go %T%v|rust \{:.*x\?\}|rust \{:X\?\}|python hexlify|python backslashreplace|node toString\(\)|node join\(' '\)|base64url)$/;

/** Programs whose notation others have too, with another meaning: the right reading is among those that are given. */
const UNSURE = /^(?:rust \{:x\?\}|rust \{:X\?\}|python json latin1)/;

describe("what programs print is read", () => {
  const programs = [...new Set(printed.outputs.map(([program]) => program))];

  test.each(programs)("%s", (program) => {
    const own = printed.outputs.filter(([name]) => name === program);
    let read = 0;
    for (const [, of, text] of own) {
      const lost = LOST[program];
      if (lost?.test(of) || of === "one" || (SHORT.test(of) && BARE.test(program))) continue;
      const reading = readInput(text);
      if (reading.kind !== "bytes") throw new Error(`${of}: ${reading.kind}`);
      expect(reading.error, of).toBeUndefined();
      const found = [reading.bytes, ...reading.others.map(({ bytes }) => bytes)].map(toHex);
      const bytes = printed.bytes[of]!;
      if (UNSURE.test(program)) expect(found, of).toContain(bytes);
      else expect(found[0], of).toBe(bytes);
      read += 1;
    }
    expect(read).toBeGreaterThan(0);
  });

  test("there are many of them", () => {
    expect(programs.length).toBe(145);
    expect(printed.outputs.length).toBe(1885);
  });

  test("what Node cuts is said", () => {
    const cut = printed.outputs.filter(
      ([program, of]) => program === "node console.log" && printed.bytes[of]!.length > 100,
    );
    expect(cut.length).toBeGreaterThan(5);
    for (const [, of, text] of cut) {
      const reading = readInput(text);
      if (reading.kind !== "bytes") throw new Error(of);
      const left = fromHex(printed.bytes[of]!)!.length - 50;
      expect(toHex(reading.bytes)).toBe(printed.bytes[of]!.slice(0, 100));
      expect(reading.notes).toEqual([`bytes are missing where the list has …: ${left} more`]);
    }
  });
});
