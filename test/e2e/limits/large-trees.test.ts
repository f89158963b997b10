import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { longTest } from "../../long.ts";

const REPORT = 'process.on("exit", () => console.error("peak", process.resourceUsage().maxRSS * 0.001024))';
/** A Fetch v11 request up to its topics: correlation ID 1, no client ID, and no session. */
const HEAD = Buffer.from("000000000001000b00000001ffffffffffff000001f400000001001000000000000000ffffffff", "hex");
/** The topic "orders" with partition 0 at offset 1000. */
const TOPIC = Buffer.from("00066f726465727300000001000000000000000300000000000003e8ffffffffffffffff00100000", "hex");
/** Each topic has this many lines in a tree. */
const TOPIC_LINES = 10;

const folder = mkdtempSync(join(tmpdir(), "kwire-trees-"));
afterAll(() => rmSync(folder, { recursive: true }));

function requestWith(topicCount: number): Buffer {
  const topicsAt = HEAD.length + 4;
  const topicsEnd = topicsAt + topicCount * TOPIC.length;
  // It ends with no forgotten topics and an empty rack.
  const bytes = Buffer.alloc(topicsEnd + 6).fill(TOPIC, topicsAt, topicsEnd);
  HEAD.copy(bytes);
  bytes.writeInt32BE(bytes.length - 4, 0);
  bytes.writeInt32BE(topicCount, HEAD.length);
  return bytes;
}

function saved(name: string, content: Buffer | string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** Runs the command, and returns its exit code, its output and its peak of memory. */
async function measured(...args: string[]): Promise<{ code: number; lines: string[]; peakMb: number }> {
  const node = ["--import", `data:text/javascript,${encodeURIComponent(REPORT)}`];
  const child = spawn(process.execPath, [...node, "dist/bin/kwire.cjs", ...args]);
  const [stdout, stderr, [code]] = await Promise.all([
    child.stdout.toArray(),
    child.stderr.toArray(),
    once(child, "close"),
  ]);
  const peakMb = Number(/peak (\S+)/.exec(Buffer.concat(stderr).toString())?.[1]);
  return { code, lines: Buffer.concat(stdout).toString().split("\n"), peakMb };
}

const FORMS: [string, (bytes: Buffer) => Buffer | string, string[]][] = [
  ["pairs of hex", (bytes) => bytes.toString("hex").replace(/../g, "$& "), []],
  ["binary, with --hex", (bytes) => bytes, ["--hex"]],
  ["base64", (bytes) => bytes.toString("base64"), []],
];

const SIZES = [
  { topicCount: 25_000, capMb: 300, sizeTest: test },
  { topicCount: 250_000, capMb: 600, sizeTest: longTest },
];

describe.each(SIZES)(
  "explain takes less than $capMb MB for $topicCount partitions",
  { timeout: 300_000 },
  ({ topicCount, capMb, sizeTest }) => {
    sizeTest.each(FORMS)("%s", async (_title, write, flags) => {
      const { code, lines, peakMb } = await measured(
        "explain",
        saved("request", write(requestWith(topicCount))),
        ...flags,
      );
      expect([code, lines[0]]).toEqual([0, "Fetch request v11"]);
      expect(lines.length).toBeGreaterThan(25_000 * TOPIC_LINES);
      expect(peakMb).toBeLessThan(capMb);
    });

    test("with --json", async () => {
      const request = requestWith(topicCount);
      const { lines, peakMb } = await measured("explain", "--json", saved("request", request));
      expect(JSON.parse(lines.join("\n")).hex === request.toString("hex")).toBe(true);
      expect(peakMb).toBeLessThan(capMb);
    });
  },
);

test("diff takes less than 600 MB for two requests of 1 MB", { timeout: 300_000 }, async () => {
  const older = requestWith(25_000);
  const newer = Buffer.from(older.toString("hex").replaceAll("03e8", "03e9"), "hex");
  const { code, lines, peakMb } = await measured("diff", "--bytes", saved("older", older), saved("newer", newer));
  expect([code, lines.filter((line) => line.startsWith("  + ")).length]).toEqual([1, 25_000]);
  expect(peakMb).toBeLessThan(600);
});
