import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { spawn } from "cross-spawn";
import { expect, onTestFinished, test } from "vitest";
import { kwireProcess, MAIN } from "../built.ts";
import { posixTest } from "../posix.ts";

// The other tests run commands in their own process. These show what is between the command and the system.
const KWIRE = fileURLToPath(new URL("../../kwire", import.meta.url));

test.each([
  [["list"], 0],
  [["show", "Vot"], 1],
  [["show", "Vote", "--nope"], 2],
])("%j exits with %i", (args, code) => {
  expect(kwireProcess(args).code).toBe(code);
});

test("the command also runs from its sources", () => {
  const main = fileURLToPath(new URL("../../src/cli/main.ts", import.meta.url));
  expect(execFileSync(process.execPath, [main, "show", "Vote", "2"], { encoding: "utf8" })).toContain("PreVote");
});

posixTest("raw bytes go through pipes unchanged, and a reader may stop early", () => {
  const script = `"$0" encode Vote 2 --sample --frame --binary | "$0" decode && "$0" catalog --json | head -c 100`;
  const output = execFileSync("bash", ["-o", "pipefail", "-c", script, KWIRE], { encoding: "utf8" });
  expect(output).toContain("request_api_key int16 = 52 (Vote)");
});

test("encode says that it waits for an open pipe, and then reads it", async () => {
  const child = spawn(KWIRE, ["encode", "Vote", "0"]);
  expect(String((await once(child.stderr, "data"))[0])).toContain("Waiting for JSON on standard input");
  child.stdin.end('{"clusterId": "a"}');
  const [[output], [code]] = await Promise.all([once(child.stdout, "data"), once(child, "exit")]);
  expect([String(output), code]).toEqual(["02610100\n", 0]);
});

test("diff --bytes reads files with the names of releases", async () => {
  const folder = mkdtempSync(join(tmpdir(), "kwire-diff-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "4.3"), "0000000e 0012 0000 00000001 0004 64656d6f");
  writeFileSync(join(folder, "4.4"), "0000000e 0012 0000 00000002 0004 64656d6f");
  const { stdout, status } = spawnSync(process.execPath, [MAIN, "diff", "--bytes", "4.3", "4.4"], { cwd: folder });
  expect([status, String(stdout)]).toEqual([1, expect.stringContaining("correlation_id int32 = 2")]);
});
