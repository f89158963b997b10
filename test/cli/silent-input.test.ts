import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const ENCODE = ["encode", "Heartbeat", "0"];
/** An empty group ID, the generation 0, and an empty member ID. */
const DEFAULT_BODY = "0000000000000000\n";

test("encode takes the defaults if a pipe stays silent, and says so", async () => {
  const { stdout, stderr, code } = await kwire(ENCODE, new PassThrough());
  expect([stdout, code]).toEqual([DEFAULT_BODY, 0]);
  expect(stderr).toContain("No JSON on standard input");
});

test("encode doesn't wait for a terminal", async () => {
  const run = await kwire(ENCODE, new PassThrough(), { isTyped: true });
  expect(run).toEqual({ stdout: DEFAULT_BODY, stderr: "", code: 0 });
});
