import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { spawn } from "cross-spawn";
import { expect, test } from "vitest";
import { posixTest } from "../posix.ts";
import { kwireProcess } from "./run.ts";

// The other tests run commands in their own process. These show what is between the command and the system.
const KWIRE = fileURLToPath(new URL("../../kwire", import.meta.url));

test.each([
  [["list"], 0],
  [["show", "Vot"], 1],
  [["show", "Vote", "--nope"], 2],
])("%j exits with %i", (args, code) => {
  expect(kwireProcess(args).code).toBe(code);
});

posixTest("raw bytes go through pipes unchanged, and a reader may stop early", () => {
  const script = `"$0" encode Vote 2 --sample --frame --binary | "$0" decode && "$0" catalog --json | head -c 100`;
  const output = execFileSync("bash", ["-o", "pipefail", "-c", script, KWIRE], { encoding: "utf8" });
  expect(output).toContain("request_api_key int16 = 52 (Vote)");
});

test("encode does not hang if standard input is open and nobody writes to it", async () => {
  const child = spawn(KWIRE, ["encode", "Vote", "0"], { stdio: ["pipe", "pipe", "ignore"] });
  const [[output], [code]] = await Promise.all([once(child.stdout, "data"), once(child, "exit")]);
  expect(String(output)).toBe("000100\n");
  expect(code).toBe(0);
});
