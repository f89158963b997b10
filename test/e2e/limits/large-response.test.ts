import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, test } from "vitest";
import { startServer } from "../../live/client/brokers.ts";
import { longTest } from "../../long.ts";

/** SECURITY.md has this cap. */
const CAP_MB = 600;
const REPORT = 'process.on("exit", () => console.error("peak", process.resourceUsage().maxRSS * 0.001024))';
/** No error, the name "a", and no partitions. */
const TOPIC = Buffer.from("000000016100000000", "hex");

/** A Metadata v0 response with correlation ID 1 and no brokers. */
function responseWith(topicCount: number): Buffer {
  const bytes = Buffer.alloc(16 + topicCount * TOPIC.length).fill(TOPIC, 16);
  bytes.writeInt32BE(bytes.length - 4, 0);
  bytes.writeInt32BE(1, 4);
  bytes.writeInt32BE(topicCount, 12);
  return bytes;
}

/** Runs the command under a cap, and counts the lines that it prints. */
async function capped(command: "send" | "decode", response: Buffer, ...flags: string[]) {
  using broker = await startServer((socket) => socket.once("data", () => socket.write(response)));
  const node = ["--max-old-space-size=450", "--import", `data:text/javascript,${encodeURIComponent(REPORT)}`];
  const source = command === "send" ? ["--to", broker.to] : ["--response"];
  const child = spawn(process.execPath, [...node, "dist/bin/kwire.cjs", command, "Metadata", "0", ...source, ...flags]);
  child.stdin.end(command === "decode" ? response : "");
  let lines = 0;
  child.stdout.on("data", (chunk: Buffer) => {
    lines += chunk.toString("latin1").split("\n").length - 1;
  });
  const [chunks, [code]] = await Promise.all([child.stderr.toArray(), once(child, "close")]);
  const stderr = Buffer.concat(chunks).toString();
  expect(Number(/peak (\S+)/.exec(stderr)?.[1]), stderr).toBeLessThan(CAP_MB);
  return { code, lines, stderr };
}

test.each([
  ["send", 700_000],
  ["send", 10_000_000],
  ["decode", 10_000_000],
] as const)("%s refuses %i topics", async (command, topicCount) => {
  const { code, lines, stderr } = await capped(command, responseWith(topicCount));
  expect([code, lines]).toEqual([1, 0]);
  expect(stderr).toMatch(/^Metadata response v0, byte 0x36ee83, topics\[399998\]: .*limit.*\n {2}kwire prints at most/);
});

longTest("390,000 topics are printed, as a tree and as JSON", { timeout: 600_000 }, async () => {
  const response = responseWith(390_000);
  // Each topic has five lines in both forms.
  expect(await capped("send", response)).toMatchObject({ code: 0, lines: 5 * 390_000 + 10 });
  expect(await capped("decode", response, "--json")).toMatchObject({ code: 0, lines: 5 * 390_000 + 12 });
});
