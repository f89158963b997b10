import { PassThrough } from "node:stream";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { kwire } from "./run.ts";

const ENCODE = ["encode", "Heartbeat", "0"];
/** An empty group ID, the generation 0, and an empty member ID. */
const DEFAULT_BODY = "0000000000000000\n";
const GROUP_A_BODY = "000161000000000000\n";
const WAITING = "Waiting for JSON on standard input. If you have none, add </dev/null\n";

describe("a silent pipe", () => {
  beforeEach(() => vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
  afterEach(() => vi.useRealTimers());

  /** Starts a command, and lets its input stay silent for some time. */
  async function startSilently(args: string[], seconds: number) {
    const pipe = new PassThrough();
    const isRead = new Promise((resolve) => pipe.once("newListener", resolve));
    const run = kwire(args, pipe);
    await isRead;
    await vi.advanceTimersByTimeAsync(seconds * 1000);
    return { pipe, run };
  }

  test.each([
    [[], 1.9, ""],
    [[], 2, WAITING],
    [[], 29.9, WAITING],
    [["-"], 3600, ""],
  ])("is read by encode %j after %d s", async (file, seconds, stderr) => {
    const { pipe, run } = await startSilently([...ENCODE, ...file], seconds);
    pipe.end('{"groupId": "a"}');
    expect(await run).toEqual({ stdout: GROUP_A_BODY, stderr, code: 0 });
  });

  test.each([[ENCODE], [["send", "Metadata", "12", "--to", "127.0.0.1:1"]]])("stops %j after 30 s", async (args) => {
    const { run } = await startSilently(args, 30);
    expect(await run).toEqual({
      stdout: "",
      stderr: expect.stringContaining("kwire did nothing, because standard input was silent for 30 s"),
      code: 2,
    });
  });
});

test("encode doesn't wait for a terminal", async () => {
  const run = await kwire(ENCODE, new PassThrough(), { isTyped: true });
  expect(run).toEqual({ stdout: DEFAULT_BODY, stderr: "", code: 0 });
});
