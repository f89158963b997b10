import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";

vi.setConfig({ testTimeout: 120_000 });
const READ_JOB =
  'const job = JSON.parse(fs.readFileSync(0, "utf8")); const print = (line) => console.log(JSON.stringify(line));';

function runScript(script: string, flags: string[] = []) {
  return kwire(["test", "client", ...flags, "--", process.execPath, "-e", `${READ_JOB} ${script}`]);
}

test.each([
  ['console.error("no module"); process.exit(7)', /exited with code 7 without sending a request.*no module/s],
  ["", /exited with code 0 without sending a request/],
  ['console.log("Connecting")', /expected a line of JSON.*"Connecting"/],
  ['print({ event: "confirmed", id: 0, offset: 5 })', /"offset": expected a decimal string/],
  ['print({ event: "confirmed", id: 99, offset: "5" })', /one result for each record/],
  ['print({ event: "absent", feature: "zstd" })', /expected one that the job needs/],
  ['for (let id = 0; id < 16; id++) print({ event: "confirmed", id, offset: null })', /without sending a request/],
  ['for (let i = 0; i < 1e5; i++) print({ event: "error", message: "again" })', /at most \d+ lines/],
  ['process.stdout.write("x".repeat(1e7))', /a line of more than 2 MB/],
])("the adapter `%s` gets one message", async (script, message) => {
  const { stdout, stderr, code } = await runScript(script);
  expect([stdout, stderr, code]).toEqual(["", expect.stringMatching(message), 1]);
});

test("an adapter that hangs before it connects ends the run", async () => {
  const { stderr, code } = await runScript("setTimeout(() => {}, 60_000)", ["--timeout", "0.5"]);
  expect([stderr, code]).toEqual([expect.stringContaining("without sending a request"), 1]);
});

test("a program that doesn't exist is in the JSON's error", async () => {
  const { stdout, code } = await kwire(["test", "client", "--json", "--", "./no-such-adapter"]);
  expect([JSON.parse(stdout).error, code]).toEqual([expect.stringContaining("no such program"), 1]);
});

test("a run in which everything is absent doesn't pass", async () => {
  const { stderr, code } = await runScript('print({ event: "absent", feature: job.action })', ["--only", "*/plain"]);
  expect([stderr, code]).toEqual([expect.stringContaining("nothing was checked"), 1]);
});

test.each(["SIGINT", "SIGKILL"] as const)("after %s, the adapter's own child has ended too", async (signal) => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const child = `net.connect(${(server.address() as AddressInfo).port}, "127.0.0.1")`;
  const adapter = `child_process.spawn(process.execPath, ["-e", ${JSON.stringify(child)}])`;
  const run = spawn(process.execPath, [MAIN, "test", "client", "--", process.execPath, "-e", adapter]);
  const [socket] = await once(server, "connection");
  onTestFinished(() => void socket.destroy());
  run.kill(signal);
  const [[code]] = await Promise.all([once(run, "exit"), once(socket.resume(), "close")]);
  expect(code).toBe(signal === "SIGINT" ? 1 : null);
});
