// Each command that reads input refuses a huge file or an endless pipe before it fills the memory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";

const MAIN = resolve("dist/bin/kwire.cjs");
const MAX_RSS_BYTES = 300e6;
const HUGE = 3 * 2 ** 30;
const LONG = 100 << 20;
/** Prints the peak memory at the end. */
const WATCH = `data:text/javascript,import { writeSync } from "node:fs";
  process.on("exit", () => writeSync(3, String(1024 * process.resourceUsage().maxRSS)));`;

const folder = mkdtempSync(join(tmpdir(), "kwire-huge-"));
let connectionCount = 0;
const broker = createServer((socket) => {
  connectionCount++;
  socket.destroy();
});
await once(broker.listen(0, "127.0.0.1"), "listening");
const TO = `--to 127.0.0.1:${(broker.address() as AddressInfo).port}`;

afterAll(() => {
  broker.close();
  rmSync(folder, { recursive: true });
});

/** Writes a sparse file: `start`, and then zeros. */
function writeSparse(name: string, start: string | Buffer, size: number): string {
  const path = join(folder, name);
  writeFileSync(path, start);
  truncateSync(path, size);
  return path;
}

const hex = (digits: string) => Buffer.from(digits.replaceAll(" ", ""), "hex");
const sizeOf = (count: number) => count.toString(16).padStart(8, "0");
/** The start of a SaslAuthenticate v1 request, whose bytes follow. */
const requestStart = (size: number) => hex(`${sizeOf(size + 14)} 0024 0001 00000001 ffff ${sizeOf(size)}`);
const REQUEST = '{"message":"MetadataRequest","version":1,"request":{"topics":[]}}\n';

writeSparse("zeros", "", HUGE);
writeSparse("frames", requestStart(LONG), HUGE);
writeSparse("json", REQUEST.repeat(20_000), HUGE);
writeFileSync(join(folder, "pcap"), hex("d4c3b2a1 0200 0400 00000000 00000000 ffff0000 01000000"));

const ZEROS = "cat /dev/zero |";
const NO_OBJECT = "expected a JSON object";
const NO_CAPTURE = "expected a capture, which begins with";
const MUCH_TEXT = "at most 33554432 characters";
const MANY_ZEROS = "expected at most 2147483647 zeros in a row";
const OVER_2_GIB = "expected at most 2147483647 bytes";
const OVER_512_MIB = "expected at most 536870888 bytes";

/** A command, and its errors for a file of zeros, a pipe of zeros, and `yes`. */
const COMMANDS: readonly (readonly [line: string, file?: string, zeros?: string, yes?: string])[] = [
  ["decode FILE", "only decoded the start", "only decoded the start", MUCH_TEXT],
  ["decode --records FILE", "batch_length", "batch_length", MUCH_TEXT],
  ["decode --lines < FILE", "without a line break", "without a line break"],
  ["encode FILE", NO_OBJECT, NO_OBJECT, NO_OBJECT],
  ["explain FILE", "got zeros", MANY_ZEROS, MUCH_TEXT],
  ["explain --as Fetch FILE", "got zeros", "got zeros", MUCH_TEXT],
  ["diff --bytes FILE 0000", "got zeros", "got zeros", MUCH_TEXT],
  ["send TO FILE", "begins with its size", "begins with its size", MUCH_TEXT],
  ["send TO Metadata FILE", NO_OBJECT, NO_OBJECT, NO_OBJECT],
  ["compat --response FILE", "a much longer input", "a much longer input", "a much longer input"],
  ["capture FILE", NO_CAPTURE, NO_CAPTURE, NO_CAPTURE],
  ["diagnose FILE", NO_CAPTURE, NO_CAPTURE, NO_CAPTURE],
  ["schema check FILE", "at most 1048576 bytes", "at most 1048576 bytes"],
  ["capture pcap --keylog FILE", "at most 16777216 bytes", "at most 16777216 bytes"],
  ["send TO Metadata --config FILE", "at most 4 MiB", "at most 4 MiB"],
  ["tap TO --scenario FILE", "at most 1 MiB", "at most 1 MiB"],
];

const CASES = [
  ...COMMANDS.flatMap(([line, file, zeros, yes]) => [
    [`kwire ${line.replace("FILE", "./zeros")}`, file],
    [`${ZEROS} kwire ${line.replace("FILE", "/dev/stdin")}`, zeros],
    [`yes | kwire ${line.replace("FILE", "/dev/stdin")}`, yes],
  ]).filter(([, error]) => error),
  // A preallocated segment is all zeros, so `log` reads such a file.
  [`${ZEROS} kwire log -`, MANY_ZEROS],
  ["kwire log /dev/zero", MANY_ZEROS],
  ["yes | kwire log -", "expected magic"],
  ["cat pcap /dev/zero | kwire capture -", MANY_ZEROS],
  ["(cat pcap; yes zzzzzzz) | kwire capture -", "the rest of the file wasn't read"],
  ["kwire capture zeros zeros", NO_CAPTURE],
  [`yes '{"level":"info"}' | kwire send TO`, 'expected "message"'],
  [`yes '{"topics":1}' | kwire send TO Metadata 1`, "topics: expected"],
  // These start well, so only their size rules them out.
  ["kwire decode ./frames", OVER_2_GIB],
  ["kwire decode < frames", OVER_2_GIB],
  ["kwire explain ./frames", OVER_2_GIB],
  ["kwire diff --bytes frames frames", OVER_2_GIB],
  ["kwire send TO ./frames", OVER_2_GIB],
  ["kwire send TO ./json", OVER_512_MIB],
  ["kwire encode < json", OVER_512_MIB],
  ["kwire compat --response json", OVER_512_MIB],
] as [string, string][];

/** These commands read gigabytes before they refuse their input. */
const SLOW_COMMANDS = [
  "kwire decode --lines < ./zeros",
  `${ZEROS} kwire decode --lines < /dev/stdin`,
  "kwire explain ./zeros",
  `${ZEROS} kwire explain /dev/stdin`,
  `${ZEROS} kwire log -`,
  "cat pcap /dev/zero | kwire capture -",
];

describe.skipIf(process.platform === "win32")("in a shell", () => {
  for (const [line, error] of CASES)
    (SLOW_COMMANDS.includes(line) ? longTest : test)(line, { timeout: 120_000 }, () => expectRefusal(line, error));
});

async function expectRefusal(line: string, error: string): Promise<void> {
  // The limit on data ends a run that goes on reading, before it harms the machine.
  const script = `ulimit -d 1500000; kwire() { "$NODE" --import "$WATCH" "$MAIN" "$@"; }; ${line.replace("TO", TO)}`;
  const shell = spawn("sh", ["-c", script], {
    cwd: folder,
    env: { ...process.env, NODE: process.execPath, WATCH, MAIN },
    stdio: ["ignore", "ignore", "pipe", "pipe"],
  });
  const [stderr, peakBytes, [code]] = await Promise.all([
    text(shell.stderr!),
    text(shell.stdio[3] as NodeJS.ReadableStream),
    once(shell, "close"),
  ]);
  expect(stderr).toContain(error);
  expect([code, connectionCount]).toEqual([1, 0]);
  expect(Number(peakBytes)).toBeLessThan(MAX_RSS_BYTES);
}

const longRequest = writeSparse("request", requestStart(LONG), LONG + 18);
const longBody = writeSparse("body", hex(`0024 0001 00000001 ffff ${sizeOf(LONG)}`), LONG + 14);
const longLog = writeSparse("log", "", LONG);
appendFileSync(longLog, "\norg.apache.kafka.common.errors.RecordTooLargeException: The message is 2000000 bytes\n");

test.each([
  [["explain", longRequest], "SaslAuthenticate"],
  [["explain", longLog], "RecordTooLarge"],
  [["diff", "--bytes", longBody, longBody, "--as", "SaslAuthenticate 1 request"], "the same bytes"],
])("%j still reads its long input", { timeout: 120_000 }, async (args, expected) => {
  const { stdout, code } = await kwire(args);
  expect([stdout, code]).toEqual([expect.stringContaining(expected), 0]);
});

test("send refuses a file whose last document is invalid, before it connects", async () => {
  const { stderr } = await kwire(["send", ...TO.split(" ")], `${REQUEST}{no}`);
  expect([stderr, connectionCount]).toEqual([expect.stringContaining("invalid JSON"), 0]);
});
