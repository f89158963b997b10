import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { posixTest } from "../posix.ts";

const parent = mkdtempSync(join(tmpdir(), "kwire-install-"));
afterAll(() => rmSync(parent, { recursive: true, force: true }));

const FINISH = `mkdir -p node_modules && touch node_modules/.package-lock.json
case "$*" in *--include=dev*) echo '"dev": true' > node_modules/.package-lock.json; esac
echo end >> npm.log`;

/** Returns a checkout whose `npm` is a shell script. */
function checkout(npm: string, limitsMs?: number[]) {
  const directory = mkdtempSync(join(parent, "checkout-"));
  cpSync(fileURLToPath(new URL("../../scripts", import.meta.url)), join(directory, "scripts"), { recursive: true });
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  writeFileSync(join(directory, "package-lock.json"), "{}");
  writeFileSync(join(directory, "npm"), `#!/bin/sh\necho start >> npm.log\n${npm}\n`, { mode: 0o755 });
  const program = `(await import("./scripts/lib/install.ts")).ensureInstalled(process.argv[2], ${JSON.stringify(limitsMs)});`;
  writeFileSync(join(directory, "install.mjs"), program);
  const env = { ...process.env, PATH: directory + delimiter + process.env.PATH };
  const install = (packages = "all") => spawn(process.execPath, [join(directory, "install.mjs"), packages], { env });
  return { directory, log: join(directory, "npm.log"), env, install };
}

posixTest("packages are installed once, even if the first of two processes is killed", async () => {
  const { directory, log, install } = checkout(`while [ ! -f go ]; do sleep 0.1; done\n${FINISH}`);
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

posixTest("the tools for tests are added to the essential packages, without deleting those", async () => {
  const { log, install } = checkout(`echo "$@" >> npm.log\n${FINISH}`);
  for (const packages of ["essentials", "essentials", "all", "all", "essentials"])
    expect(await once(install(packages), "exit")).toEqual([0, null]);
  expect(readFileSync(log, "utf8").match(/.* --.*/g)).toEqual([
    "ci --omit=dev --prefer-offline",
    "install --no-save --include=dev --prefer-offline",
  ]);
});

posixTest("nothing is installed through a link to another folder", async () => {
  const { directory, log, install } = checkout(FINISH);
  symlinkSync(mkdtempSync(join(parent, "shared-")), join(directory, "node_modules"));
  const child = install();
  const [stderr, exit] = await Promise.all([text(child.stderr), once(child, "exit")]);
  expect([stderr, exit, existsSync(log)]).toEqual([expect.stringContaining("is a link"), [1, null], false]);
});

posixTest("an npm that hangs is started again", async () => {
  const hangsOnce = `if [ $(wc -l < npm.log) -eq 1 ]; then sleep 600 & wait; fi\n${FINISH}`;
  const { log, install } = checkout(hangsOnce, [3000, 600_000]);
  const child = install();
  const [stderr, exit] = await Promise.all([text(child.stderr), once(child, "exit")]);
  expect(stderr).toContain("npm ci didn't finish in 3 s. Starting it again.");
  expect(exit).toEqual([0, null]);
  expect(readFileSync(log, "utf8")).toBe("start\nstart\nend\n");
});

posixTest("an npm that always hangs ends the installation with an error", async () => {
  const child = checkout("sleep 600 & wait", [100, 100]).install();
  const [stderr, exit] = await Promise.all([text(child.stderr), once(child, "exit")]);
  expect(stderr).toMatch(/kwire: npm ci didn't finish in [\d.]+ s\. Run `npm ci --loglevel=http`/);
  expect(exit).toEqual([1, null]);
});

const OLDEST_NODE = Number(manifest.engines.node.replace(">=", ""));

/** Runs a shell command in a checkout, where Node reports another version. */
function runOnNode(version: string, command: string, flags = "") {
  const { directory, log, env } = checkout(FINISH);
  for (const file of ["kwire", ".gitignore"]) cpSync(new URL(`../../${file}`, import.meta.url), join(directory, file));
  const preload = `Object.defineProperty(process.versions, "node", { value: "${version}" });`;
  writeFileSync(join(directory, "version.cjs"), preload);
  const { status, stderr } = spawnSync("sh", ["-c", command], {
    cwd: directory,
    env: { ...env, NODE_OPTIONS: `--require ./version.cjs ${flags}` },
    encoding: "utf8",
  });
  return { status, stderr, hasRunNpm: existsSync(log) };
}

test("each npm script checks Node's version first", () => {
  const unchecked = Object.values(manifest.scripts).filter(
    (script) => !script.startsWith("node -r ./scripts/require-node.cjs "),
  );
  expect(unchecked).toEqual([]);
});

posixTest.each([manifest.scripts.start, manifest.scripts.test, "./kwire"])(
  "`%s` refuses a Node that is too old, and installs nothing",
  (command) => {
    const version = `${OLDEST_NODE - 1}.9.0`;
    const stderr = `kwire: expected Node ${OLDEST_NODE} or later, got ${version}.\n`;
    // Node 20 can't run TypeScript.
    expect(runOnNode(version, command, "--no-strip-types")).toEqual({ status: 1, stderr, hasRunNpm: false });
  },
);

posixTest("the oldest Node of package.json isn't refused", () => {
  expect(runOnNode(`${OLDEST_NODE}.0.0`, "node -r ./scripts/require-node.cjs install.mjs essentials")).toMatchObject({
    status: 0,
    hasRunNpm: true,
  });
});
