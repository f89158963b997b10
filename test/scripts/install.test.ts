import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { afterAll, expect } from "vitest";
import { posixTest } from "../posix.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-install-"));
const log = join(directory, "npm.log");
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const NPM = `#!/bin/sh
echo start >> npm.log
while [ ! -f go ]; do sleep 0.1; done
mkdir -p node_modules/node/bin && touch node_modules/node/bin/node node_modules/.package-lock.json
echo end >> npm.log
`;

posixTest("packages are installed once, even if the first of two processes is killed", async () => {
  cpSync(fileURLToPath(new URL("../../scripts", import.meta.url)), join(directory, "scripts"), { recursive: true });
  writeFileSync(join(directory, "package-lock.json"), "{}");
  writeFileSync(join(directory, "npm"), NPM, { mode: 0o755 });
  writeFileSync(join(directory, "install.mjs"), '(await import("./scripts/lib/install.mjs")).ensureInstalled();');
  const env = { ...process.env, PATH: directory + delimiter + process.env.PATH };
  const install = () => spawn(process.execPath, [join(directory, "install.mjs")], { env });

  const first = install();
  while (!existsSync(log)) await sleep(50);
  first.kill("SIGKILL");
  const second = install();
  const [message] = await once(second.stderr, "data");
  expect(String(message)).toMatch(/^Waiting for another process/);
  writeFileSync(join(directory, "go"), "");
  expect(await once(second, "exit")).toEqual([0, null]);
  expect(readFileSync(log, "utf8")).toBe("start\nend\n");
});
