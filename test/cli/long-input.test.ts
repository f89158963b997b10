// `decode` and `encode` stop reading an input that can't succeed. These inputs have no end.
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { expectMessage } from "../../src/cli/commands/decode/long-input.ts";
import { messageReader } from "../../src/cli/commands/decode/message-reader.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { kwire } from "./run.ts";

const MESSAGE = '{"message":"VoteRequest","version":0,"body":{}}\n';
const LONG = 100 << 20;

/** Returns `start`, and then copies of `unit` until there are `size` bytes. */
function repeat(start: string | Buffer, unit: string | Buffer, size = Number.POSITIVE_INFINITY, end = ""): Readable {
  const chunk = Buffer.alloc(Buffer.byteLength(unit) * Math.ceil(2 ** 20 / Buffer.byteLength(unit)), unit);
  function* chunks() {
    yield Buffer.from(start);
    for (let done = 0; done < size; done += chunk.length) yield chunk.subarray(0, size - done);
    yield Buffer.from(end);
  }
  return Readable.from(chunks());
}
const hex = (digits: string) => Buffer.from(digits.replaceAll(" ", ""), "hex");

test.each([
  ["decode", "", "00 ", "standard input: expected at most 33554432 characters of text"],
  ["decode Vote 2 --body", "a", "€", "expected at most 33554432 characters of text"],
  ["decode", hex("d4c3b2a1"), hex("00"), "this is a packet capture"],
  ["decode", "", hex("00"), "kwire only decoded the start of this long input"],
  ["decode", hex("7fffffff 7777 0000"), hex("00"), "30583"],
  ["decode --no-size-prefix", "", hex("00"), "left after the message"],
  ["decode Vote 2 --body", hex("01000000"), hex("00"), "topics: expected a value, got null"],
  ["encode", "", "a line of a log\n", "standard input: expected a JSON object"],
  ["encode", "[", MESSAGE, "expected a JSON object"],
  ["encode", `${MESSAGE}{no}`, MESSAGE, "line 2, column 2: invalid JSON"],
  ["encode", `${MESSAGE}rest`, " ", "expected a JSON object"],
  ["encode Vote 2", "", '{"voterId":"abc"}', "voterId: expected an integer"],
  ["encode", "", MESSAGE, "standard input: expected at most 536870888 bytes"],
  ["encode --lines", '{"schema":"', "a", "got 2147483647 bytes without a line break"],
  ["explain", "", "y\n", "a log, or at most 33554432 characters"],
])("%s stops reading %j, then %j", async (line, start, unit, error) => {
  const run = await kwire(line.split(" "), repeat(start, unit));
  expect(run).toEqual({ stdout: "", stderr: expect.stringContaining(error), code: 1 });
});

test("encode still reads a long input with a character across the end of its start", async () => {
  const start = `${MESSAGE}{"message":"VoteRequest","version":0,"body":{},"notes":"${"€".repeat(2 ** 19)}"}`;
  const { stdout, code } = await kwire(["encode"], repeat(start, " ", LONG, MESSAGE));
  expect([stdout, code]).toEqual(["000100\n".repeat(3), 0]);
});

const sizeOf = (count: number) => count.toString(16).padStart(8, "0");

test.each([
  ["decode", `${sizeOf(LONG + 14)} 0024 0001 00000001 ffff ${sizeOf(LONG)}`],
  ["decode SaslAuthenticateRequest 1", `${sizeOf(LONG + 14)} 0024 0001 00000001 ffff ${sizeOf(LONG)}`],
  ["decode --no-size-prefix", `0024 0001 00000001 ffff ${sizeOf(LONG)}`],
  ["decode SaslAuthenticate 1 --body", sizeOf(LONG)],
])("%s still reads a long message", { timeout: 60_000 }, async (line, start) => {
  const { stdout, code } = await kwire(line.split(" "), repeat(hex(start), hex("00"), LONG));
  expect([stdout.includes("AuthBytes"), code]).toEqual([true, 0]);
});

test("a count that only the whole input has room for doesn't end the reading", () => {
  const start = Buffer.concat([hex(sizeOf(3_200_000)), Buffer.alloc(2 ** 20, hex("0001 61"))]);
  const framing = { sizePrefix: true, body: true };
  expect(() =>
    expectMessage(start, messageReader(defaultCatalog(), "DeleteGroups", 0, framing), framing),
  ).not.toThrow();
});

test("decode still prints the frames after an unknown one", async () => {
  const start = `0000000a 7777 0000 00000001 ffff ${sizeOf(LONG + 14)} 0024 0001 00000002 ffff ${sizeOf(LONG)}`;
  const { stdout, code } = await kwire(["decode"], repeat(hex(start), hex("00"), LONG));
  expect([stdout.includes("AuthBytes"), code]).toEqual([true, 1]);
});

test("--lines drops a line that is too long for a string, and answers the next", async () => {
  const next = '\n{"schema":"VoteRequest","version":0,"json":{"clusterId":null,"topics":[]}}';
  const { stdout } = await kwire(["encode", "--lines"], repeat("", "a", 2 ** 29, next));
  expect(stdout).toBe('{"error":"line 1: expected at most 536870888 bytes"}\n{"hex":"000100"}\n');
});

test("decode --records still reads a long batch", { timeout: 60_000 }, async () => {
  const header = `0000001000000000 ${sizeOf(LONG + 49)} 00000000 02 ${"00".repeat(44)}`;
  const { stdout } = await kwire(["decode", "--records"], repeat(hex(header), hex("00"), LONG));
  expect(stdout).toContain("68719476736");
});

test("--lines reports a long line that isn't an object, and answers the next", async () => {
  const next = '\n{"schema":"VoteRequest","version":0,"json":{"clusterId":null,"topics":[]}}';
  const { stdout } = await kwire(["encode", "--lines"], repeat("", "a", 2 ** 22, next));
  expect(stdout).toMatch(/^\{"error":"line 1, column 1: invalid JSON.*\n\{"hex":"000100"\}\n$/);
});
