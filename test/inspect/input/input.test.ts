import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { KwireError } from "../../../src/core/error/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { type BytesReading, readInput } from "../../../src/inspect/input/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { randomOf, SEED } from "../../random.ts";
import { writers } from "./writers.ts";

const DATA = new URL("data/", import.meta.url);
const raw = new Uint8Array(readFileSync(new URL("raw.bin", DATA)));

function bytesOf(input: string | Uint8Array): BytesReading {
  const reading = readInput(input);
  if (reading.kind !== "bytes") throw new Error(`${reading.kind}: ${String(input).slice(0, 60)}`);
  return reading;
}

describe("what tools and languages printed of the same 100 bytes", () => {
  test.each(listFolder(DATA))("%s", (file) => {
    const { bytes, error } = bytesOf(new Uint8Array(readFileSync(new URL(file, DATA))));
    expect(error).toBeUndefined();
    // Node prints no more than 50 bytes of a Buffer; 40 were asked for.
    expect(toHex(bytes)).toBe(toHex(file === "node" ? raw.subarray(0, 40) : raw));
  });
});

describe.each([
  "[tester::#PV1] [client] ",
  "2024-01-01 12:00:00,123 DEBUG ",
  "app-1  | ",
  "remote: ",
  "Mar 27 22:32:42 host app[1025]: ",
  "%7|1746012834.884|RECV| ",
])("a dump after %j", (prefix) => {
  test.each(["xxd", "xxd-g1", "xxd-c8", "hexdump-C", "hexdump", "od-tx1"])("%s", (file) => {
    const text = readFileSync(new URL(file, DATA), "utf8").replace(/^(?=.)/gm, prefix);
    expect(toHex(bytesOf(text).bytes)).toBe(toHex(raw));
  });
});

describe("formats", () => {
  test.each([
    ["hex in pairs", "00 00 00 26", "00000026", "hex"],
    ["hex with one 0x", "0x0000002600120004", "0000002600120004", "hex"],
    ["hex with 0x each", "0x00 0x12 0xff", "0012ff", "hex"],
    ["hex with colons", "00:00:00:26", "00000026", "hex"],
    ["percent signs", "%00%12", "0012", "hex"],
    ["PostgreSQL's bytea", "\\x00000026", "00000026", "hex"],
    ["Python's fromhex", 'bytes.fromhex("00 00 00 26")', "00000026", "hex in a string"],
    ["Node's Buffer.from", "Buffer.from('AAAAJg==', 'base64')", "00000026", "base64 in a string"],
    ["a data URI", "data:application/octet-stream;base64,AAAAJg==", "00000026", "base64"],
    ["Markdown around it", "I get this:\n```\n00 00 00 26\n```\nwhy?", "00000026", "hex"],
    ["Go's %q", '"\\x00\\x00\\x00&\\x00\\x12"', "000000260012", "a string with \\x escapes"],
    ["Rust's byte string", 'b"\\0\\x12abc"', "0012616263", "a string with \\x escapes"],
    ["C in pieces", '"\\x00\\x12"\n  "\\xff" "ab"', "0012ff6162", "a string with \\x escapes"],
    ["Java's signed bytes", "[0, 0, 0, 38, -1]", "00000026ff", "a list of signed bytes"],
    ["casts of Java", "new byte[] { (byte) 0xff, 0x01 }", "ff01", "a list of bytes in hex"],
    ["Kotlin", "byteArrayOf(0x00, 0x12, -1)", "0012ff", "a list of bytes in hex"],
    ["Rust's vec", "vec![0u8, 1u8, 255u8]", "0001ff", "a list of bytes in decimal"],
    ["Elixir", "<<0, 0, 0, 38>>", "00000026", "a list of bytes in decimal"],
    ["decimals with spaces", "0 0 0 75 255", "0000004bff", "a list of bytes in decimal"],
    [
      "C as Wireshark copies it",
      "char peer0_0[] = { /* Packet 4 */\n0x00, 0x26, /* .& */\n0x12 };",
      "002612",
      "a list of bytes in hex",
    ],
    ["tcpdump", "\t0x0000:  4500 003c 1c46  E..<.F\n", "4500003c1c46", "a hex dump"],
    ["gdb", "0x7ffe1000:\t0x00\t0x01\n0x7ffe1002:\t0x02\t0x03\n", "00010203", "a hex dump"],
    ["characters that look like hex", "0000   61 62 20 63 64                 ab cd\n", "6162206364", "a hex dump"],
    ["colours of a terminal", "\u001b[32m00 12\u001b[0m ff", "0012ff", "hex"],
  ])("%s", (_title, text, hex, format) => {
    const reading = bytesOf(text);
    expect([toHex(reading.bytes), reading.format, reading.error]).toEqual([hex, format, undefined]);
  });

  test("a Netty table", () => {
    const rows = [
      "|00000000| 00 00 00 26 00 12 00 04 0a 95 c1 bf 00 0c 6b 61 |...&..........ka|",
      "|00000010| 66 6b                                           |fk              |",
    ];
    const text = ["+--------+---+", ...rows, "+--------+---+"].join("\n");
    expect(bytesOf(text)).toMatchObject({
      bytes: fromHex("00000026001200040a95c1bf000c6b61666b"),
      format: "a hex dump",
    });
  });

  test("UTF-16, as PowerShell writes files", () => {
    const text = "00 00 00 26";
    const bytes = new Uint8Array(2 + text.length * 2);
    bytes.set([0xff, 0xfe]);
    for (const [i, char] of [...text].entries()) bytes[2 + 2 * i] = char.charCodeAt(0);
    expect(toHex(bytesOf(bytes).bytes)).toBe("00000026");
  });

  test("both directions of a stream are two inputs", () => {
    const { bytes, more } = bytesOf(
      "00000000  00 00 00 26                  ...&\n    00000000  00 00 00 13              ....\n",
    );
    expect([bytes, ...more].map(toHex)).toEqual(["00000026", "00000013"]);
  });

  test("rows that a * stands for are there", () => {
    const { bytes } = bytesOf(`00000000  ${"00 ".repeat(16)}\n*\n00000030  ff\n00000031\n`);
    expect(toHex(bytes)).toBe(`${"00".repeat(48)}ff`);
  });
});

describe("what is odd is said", () => {
  test.each([
    ["a row that is missing", "00000000  00 01 02 03\n00000010  04\n", /^line 2: expected offset 0x4, got 0x10/],
    [
      "a broken row of bits",
      "00000000: 01100001  a\n00000001: 011000\n00000002: 01100001  a\n",
      /^line 3: expected offset 0x1/,
    ],
    ["a list that is truncated", "[0, 1, 2, ...]", /^bytes are missing where the list has …/],
    ["a Buffer that is truncated", "<Buffer 00 01 ... 12 more bytes>", /has …: 12 more/],
    ["swapped words", "0000000 0100 0302\n0000004\n", /little-endian order/],
  ])("%s", (_title, text, note) => expect(bytesOf(text).notes[0]).toMatch(note));

  test.each([
    ["a token that is none", "0x00, 0x12, 0xZZ, 0x01", "line 1, column 13: expected a byte, got 0xZZ", "0012"],
    ["a number that is no byte", "[0, 1,\n 256]", "line 2, column 2: expected a byte, got 256", "0001"],
    ["an odd number of digits", "00012", "line 1, column 1: expected an even number of hex digits, got 5", "0001"],
    ["repeated rows without offsets", "00 01\n*\n02", "line 2, column 1: expected an offset after *", "0001"],
  ])("%s, and what came before is kept", (_title, text, message, hex) => {
    const { bytes, error } = bytesOf(text);
    expect(error?.message).toContain(message);
    expect(toHex(bytes)).toBe(hex);
  });

  test("a short text that may be two things is both", () => {
    const { format, others } = bytesOf("deadbeef");
    expect([format, ...others.map(({ format }) => format)]).toEqual(["hex", "base64"]);
  });
});

describe("what spells no bytes", () => {
  test.each([
    "Invalid receive (size = 369295617 larger than 104857600)",
    "what is this?",
    "GET / HTTP/1.1",
    "369295617",
  ])("%s", (text) => {
    expect(readInput(text)).toEqual({ kind: "text", text, reason: expect.stringMatching(/words|numbers/) });
  });

  test("a request log's line is JSON", () => {
    const line =
      '[2024-01-01 00:00:00,000] DEBUG Completed request:{"requestHeader":{"requestApiKey":3}} (kafka.request.logger)';
    expect(readInput(line)).toEqual({ kind: "json", text: '{"requestHeader":{"requestApiKey":3}}' });
  });
});

describe("bad input", () => {
  // Looking at all dumps for each row would take minutes.
  test("a log with a dump in every line is read up to a limit", () => {
    const reading = readInput("00000000: 0001 0203\n".repeat(100_000));
    expect(reading).toMatchObject({ format: "a hex dump", bytes: Uint8Array.of(0, 1, 2, 3) });
    expect(reading.kind === "bytes" && reading.more.length).toBe(999);
  });

  const awkward = [
    "a",
    "\\",
    "0x",
    "[",
    "/*",
    "'",
    "00 ",
    "> \n",
    "* \n",
    "1,",
    "00000000: ",
    "(byte)",
    "\\x0",
    "```",
    "{",
    "|",
    "<<",
  ];
  // Quadratic time would take minutes.
  test.each(awkward)("a megabyte of %j ends in a reading", { timeout: 60_000 }, (piece) => {
    expect(readInput(piece.repeat(1_000_000 / piece.length)).kind).toBeTypeOf("string");
  });

  test("text beyond the limit is refused", () => {
    expect(() => readInput("00 ".repeat(12_000_000))).toThrow(KwireError);
  });
});

describe("what is written reads back", () => {
  test.each(Object.entries(writers))("%s", (_name, write) => {
    const random = randomOf(SEED);
    for (let n = 0; n < 300; n++) {
      const bytes = message(random);
      const text = write(bytes);
      const { bytes: first, error } = bytesOf(text);
      expect(error, text).toBeUndefined();
      expect(toHex(first), text).toBe(toHex(bytes));
    }
  });
});

/** Zeros, letters and other bytes, as messages have them; long enough not to be taken for a number. */
function message(random: () => number): Uint8Array {
  return Uint8Array.from({ length: 9 + random() * 90 }, (_, i) => {
    if (i < 4 || random() < 0.3) return i === 3 ? 255 : 0;
    return random() < 0.5 ? 0x20 + random() * 95 : random() * 256;
  });
}
