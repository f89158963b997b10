import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { afterEach, expect, test, vi } from "vitest";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { run } from "../../src/cli/run.ts";
import { MAIN } from "../built.ts";
import { batch, range, Script } from "../troubleshoot/diagnosis/script.ts";
import { kwire } from "./run.ts";

const STUCK = "Client `app` is stuck at offset 0";

const BYTES = (() => {
  const script = new Script();
  const app = script.connect("app");
  for (const at of range(30)) app.fetch(at, { offset: 0, end: 9, records: batch() });
  script.connect("other").produce(1, { topic: "events" });
  return script.bytes();
})();

afterEach(() => vi.useRealTimers());

/** Writes the capture, and keeps the pipe open for a minute of made-up time. */
async function withQuietPipe(flags: string[]): Promise<{ early: string; stdout: string; stderr: string }> {
  const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
  const texts = { stdout: "", stderr: "" };
  stdout.on("data", (chunk) => (texts.stdout += chunk));
  stderr.on("data", (chunk) => (texts.stderr += chunk));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const running = run(["diagnose", "-", ...flags], new Terminal({ stdin, stdout, stderr, colours: false }));
  stdin.write(BYTES);
  while (stdin.readableLength > 0) await new Promise(setImmediate);
  await new Promise(setImmediate);
  await vi.advanceTimersByTimeAsync(60_000);
  const early = texts.stdout + texts.stderr;
  stdin.end();
  await running;
  return { early, ...texts };
}

test("a pipe that ends at once prints only the report", async () => {
  const { stdout, stderr, code } = await kwire(["diagnose", "-"], BYTES);
  expect([stdout.split(STUCK).length - 1, stderr, code]).toEqual([1, "", 3]);
});

test("in a terminal, kwire says that it is watching", async () => {
  const { stderr } = await kwire(["diagnose", "-"], BYTES, { isTTY: true });
  expect(stderr).toBe("Watching the traffic in the pipe. Press Ctrl-C for the report.\n");
});

test("a quiet pipe prints a finding once before it ends, and then the same report", async () => {
  const fast = await kwire(["diagnose", "-"], BYTES);
  const { early, stdout, stderr } = await withQuietPipe([]);
  expect(early.split(STUCK).length - 1).toBe(1);
  expect([stdout, stderr]).toEqual([fast.stdout, early]);
});

test.for([["--json"], ["--client-id", "other"]])("with %s, that finding isn't printed early", async (flags) => {
  expect((await withQuietPipe(flags)).early).toBe("");
});

test.skipIf(process.platform === "win32").concurrent.for(["standard input", "a named pipe"])(
  "Ctrl-C prints the report, although %s stays open",
  { timeout: 120_000 },
  async (kind, { expect, onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), "kwire-pipe-"));
    const path = kind === "a named pipe" ? join(folder, "pipe") : "-";
    if (path !== "-") execFileSync("mkfifo", [path]);
    const child = spawn(process.execPath, [MAIN, "diagnose", path]);
    const pipe = path === "-" ? child.stdin : createWriteStream(path);
    onTestFinished(() => {
      child.kill("SIGKILL");
      pipe.destroy();
      rmSync(folder, { recursive: true });
    });
    let stdout = "";
    child.stdout.on("data", (chunk) => (stdout += chunk));
    pipe.write(BYTES);
    expect(String(await once(child.stderr, "data"))).toContain(STUCK);
    child.kill("SIGINT");
    expect(await once(child, "close")).toEqual([3, null]);
    expect(stdout).toMatch(/^1 problem in 29 s/);
  },
);
