import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { toHex } from "../../../src/core/wire/index.ts";
import { type InputReading, readInput } from "../../../src/inspect/input/index.ts";

/** Cases of `formats.txt`: title, text, what is spelled. */
function cases(): [string, string, string][] {
  const text = readFileSync(new URL("formats.txt", import.meta.url), "utf8");
  return text
    .split(/^=== /m)
    .slice(1)
    .map((piece) => {
      const [, title, spelled, body] = /^(.*) \| (.*)\n([\s\S]*)$/.exec(piece)!;
      return [title!, body!, spelled!];
    });
}

function told(reading: InputReading): string {
  if (reading.kind !== "bytes") return reading.kind.toUpperCase();
  const error = reading.error ? `${reading.error.message}: ` : "";
  return error + [reading.bytes, ...reading.more].map(toHex).join("+");
}

describe("a text spells its bytes", () => {
  test.each(cases())("%s", (_title, text, spelled) => expect(told(readInput(text))).toBe(spelled));

  test.each(cases())("%s, with Windows line ends", (_title, text, spelled) => {
    expect(told(readInput(text.replaceAll("\n", "\r\n")))).toBe(spelled);
  });

  test.each(cases().filter(([, text]) => !text.includes("```") && !/^> /.test(text)))(
    "%s, in a fence of Markdown with words around",
    (title, text, spelled) => {
      // Numbers of lines and a mail's margin begin with the text.
      const reading = told(readInput(`I get this:\n\n\`\`\`\n${text}\n\`\`\`\n\nWhat is it?\n`));
      expect(reading, title).toBe(spelled);
    },
  );
});

test("a dump whose characters don't show the order of its bytes is read both ways", () => {
  const reading = readInput("00000000: 1b000000 03001200  ........\n");
  if (reading.kind !== "bytes") throw new Error(reading.kind);
  expect([reading, ...reading.others].map(({ bytes }) => toHex(bytes))).toEqual([
    "1b00000003001200",
    "0000001b00120003",
  ]);
});

describe("the format is named, and notes say what is odd", () => {
  test.each([
    ["00000000: 0000 001a  ....\n", "a hex dump", undefined],
    ["<Buffer 00 1a ... 48 more bytes>", "a list of bytes in hex", /has …: 48 more/],
    ["0000000 0000 1a00\n0000004\n", "a hex dump", /swapped the bytes of each word/],
    ["00000000  00 01\n00000008  02 03\n", "a hex dump", /line 2: expected offset 0x2, got 0x8/],
    ["00000000  00 01\n*\n", "a hex dump", /ends with a \*, so the number of repeated rows is unknown/],
    ["[0, 26, 200, -1]", "a list of signed bytes", /negative numbers and numbers above 127/],
    ["00 00 00 1a …", "hex", /bytes are missing where the text has …/],
    ["'\\x00\\xe9é'", "a string with \\x escapes", /beyond ASCII are taken as one byte each/],
    ['"\\x00\\xffé"', "a string with \\x escapes", /beyond ASCII are taken as UTF-8/],
    ['"\\x00\ufffd"', "a string with \\x escapes", /their original bytes are lost/],
    ["Request:\n00 00 00 1a 00 12 00 03\n", "hex", /found hex in line 2 and skipped the words around it/],
    ["“\\x00\\x1a”", "a string with \\x escapes", /of a word processor/],
    ["b'\\x00\\x1a", "a string with \\x escapes", /not closed/],
  ])("%j", (text, format, note) => {
    const reading = readInput(text);
    if (reading.kind !== "bytes") throw new Error(reading.kind);
    expect([reading.format, reading.error]).toEqual([format, undefined]);
    if (note) expect(reading.notes.join("\n")).toMatch(note);
    else expect(reading.notes).toEqual([]);
  });
});

describe("a text with two meanings has both", () => {
  test.each([
    ["10 20 30 40", "10203040", ["0a141e28"]],
    ["[10, 20, 30]", "0a141e", ["102030"]],
    ["deadbeef", "deadbeef", ["75e69d6de79f"]],
    ["AAAAAAAA", "aaaaaaaa", ["000000000000"]],
    ["b'00000026'", "00000026", ["3030303030303236"]],
    ["'\\x00é'", "00e9", ["00c3a9"]],
  ])("%j", (text, first, others) => {
    const reading = readInput(text);
    if (reading.kind !== "bytes") throw new Error(reading.kind);
    expect(toHex(reading.bytes)).toBe(first);
    expect(reading.others.map(({ bytes }) => toHex(bytes))).toEqual(others);
    for (const { format } of reading.others) expect(format).not.toBe(reading.format);
  });
});

describe("a mistake has a line and column, and the bytes before it are kept", () => {
  test.each([
    ["{ 0x00, 0x1a, 0xZZ, 0x01 }", "line 1, column 15: expected a byte, got 0xZZ", "001a"],
    ["[0, 26,\n 18, 256, 1]", "line 2, column 6: expected a byte, got 256", "001a12"],
    ["b'\\x00\\x1a\\xzz'", "line 1, column 11: unknown escape \\xzz", "001a"],
    ["0000001a 0012 000", "line 1, column 15: expected an even number of hex digits, got 3", "0000001a001200"],
    ["00 00 00 1a 00 1O 00 03", "line 1, column 16: expected hex, got 1O", "0000001a00"],
    [
      "00000000: 0000 001a 0012 0003  ........\n00000008: 0000 0zz1 0004 7465  ......te\n",
      "line 2, column 16: expected hex, got 0zz1",
      "0000001a001200030000",
    ],
    ["0x00 0x1a 0xzz 0x12 0x00", "line 1, column 11: expected hex, got 0xzz", "001a"],
    ["00 00\n*\n01 02", "line 2, column 1: expected an offset after *", "0000"],
    [
      "AAAAGgASAAMAAAABAAR0ZXN0A",
      "line 1, column 26: 25 digits of base64",
      "0000001a001200030000000100047465" + "7374",
    ],
    ["00000000 00 01\n*\nffffff00 00 01\n", "line 3, column 1: the repeated rows before offset ffffff00", "0001"],
    ["0000000 000 032\n0000002\n", "line 1, column 1: expected a hex dump, got one with other cells", ""],
  ])("%j", (text, message, kept) => {
    const reading = readInput(text);
    if (reading.kind !== "bytes") throw new Error(reading.kind);
    expect(reading.error?.message).toContain(message);
    expect(toHex(reading.bytes)).toBe(kept);
  });
});

describe("packets", () => {
  const packet = [
    "12:00:00.000000 IP 127.0.0.1.54321 > 127.0.0.1.9092: Flags [P.], length 29",
    "\t0x0000:  4500 0051 1c46 4000 4006 205f 7f00 0001  E..Q.F@.@. _....",
    "\t0x0010:  7f00 0001 d431 2384 0000 0001 0000 0001  .....1#.........",
    "\t0x0020:  8018 0200 fe4b 0000 0101 080a 0000 0001  .....K..........",
    "\t0x0030:  0000 0001 0000 001a 0012 0003 0000 0001  ................",
    "\t0x0040:  0004 7465 7374 000a 7465 7374 2d32 2e30  ..test..test-2.0",
    "\t0x0050:  00                                       .",
  ].join("\n");

  test("headers of IP and TCP are taken off", () => {
    const reading = readInput(packet);
    if (reading.kind !== "bytes") throw new Error(reading.kind);
    expect(toHex(reading.bytes)).toBe("0000001a0012000300000001000474657374000a746573742d322e3000");
    expect(reading.notes).toEqual(["skipped the IP and TCP headers"]);
  });

  const carried = "0000001a0012000300000001000474657374000a746573742d322e3000";
  const tcp = `d4312384${"00000001".repeat(2)}501802000000${"0000"}`;
  const ip4 = `450000450000400040060000${"7f000001".repeat(2)}`;
  const ip6 = `6000000000310640${`${"00".repeat(15)}01`.repeat(2)}`;
  test.each([
    ["a loopback device of BSD", "02000000", ip4],
    ["a loopback device of OpenBSD, IPv6", "0000001e", ip6],
    ["Ethernet", "0011223344550011223344660800", ip4],
    ["Ethernet with a VLAN", "00112233445500112233446681000001" + "0800", ip4],
    ["Ethernet, IPv6", "00112233445500112233446686dd", ip6],
    ["Linux's any", "00000001000600112233445500000800", ip4],
    ["Linux's any, in its second version", "0800000000000001000100060011223344550000", ip4],
    ["nothing, IPv6", "", ip6],
  ])("headers of %s are taken off", (_title, link, ip) => {
    const reading = readInput(link + ip + tcp + carried);
    expect(reading.kind === "bytes" && toHex(reading.bytes)).toBe(carried);
  });

  test("a packet with a wrong length stays as it is", () => {
    const reading = readInput(packet.replace("0051", "0050"));
    expect(reading.kind === "bytes" && reading.bytes.length).toBe(81);
  });
});
