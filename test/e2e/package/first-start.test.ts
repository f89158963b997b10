import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, expect, onTestFinished, test } from "vitest";
import { longTest } from "../../long.ts";
import { commitAll, createUserEnvironment, outputOf, ROOT } from "./packed.ts";

const PAGES = ["", "Vote/v2/", "Fetch/diff/12-13/", "rules/encoding/index.md", "search-names.json", "theme.js"];

/** The last step of a build makes the links to scripts and styles relative. */
const withoutRoot = (text: string): string => text.replace(/"[./]*_\//g, '"_/');

async function download(url: string): Promise<string> {
  const response = await fetch(url);
  expect([url, response.status]).toEqual([url, 200]);
  return withoutRoot(await response.text());
}

function readBuilt(page: string): string {
  return withoutRoot(readFileSync(join(ROOT, "site/dist", page, page.includes(".") ? "" : "index.html"), "utf8"));
}

/** Runs `npm start` in a fresh clone, checks its first pages, and stops it after `use`. Returns its standard error. */
async function startInClone(use?: (url: string) => Promise<void>): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), "kwire-start-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  await commitAll(cwd, ROOT);
  await outputOf("git", ["reset", "--hard", "--quiet"], { cwd });
  const npm = spawn("npm", ["start", "--", "--port", "0", "--no-open"], {
    cwd,
    env: createUserEnvironment(),
    detached: true,
  });
  const closed = once(npm, "close");
  const errors = npm.stderr.toArray();
  let url: string | undefined;
  try {
    for await (url of createInterface(npm.stdout)) if (url.startsWith("http://")) break;
    npm.stdout.resume();
    if (!url?.startsWith("http://")) throw new Error(`${url}\n${(await errors).join("")}`);
    const firstPages = await Promise.all(PAGES.map((page) => download(url + page)));
    expect(existsSync(join(cwd, "site/dist/sw.js"))).toBe(false);
    expect(firstPages).toEqual(PAGES.map(readBuilt));
    await use?.(url);
  } finally {
    if (npm.exitCode === null) process.kill(-npm.pid!, "SIGINT");
    await closed;
  }
  await expect(fetch(url)).rejects.toThrow();
  expect(["astro", "vitest", "typescript"].filter((name) => existsSync(join(cwd, "node_modules", name)))).toEqual([
    "astro",
  ]);
  // The help loads every command.
  expect(await outputOf(join(cwd, "kwire"), ["--help"], { cwd })).toContain("Look up a message:");
  return (await errors).join("");
}

describe.skipIf(process.platform === "win32")("npm start", { timeout: 900_000 }, () => {
  test("installs no test tools, and its first pages are those of the finished site", async () => {
    expect(await startInClone()).toContain("Stopped before the site was complete");
  });

  longTest("builds the whole site while it serves", async () => {
    const errors = await startInClone(async (url) => {
      const [sample, missing] = await Promise.all([fetch(`${url}Vote/v2/request.bin`), fetch(`${url}Vote/v9/`)]);
      expect([(await sample.arrayBuffer()).byteLength, missing.status]).toEqual([83, 404]);
    });
    expect(errors).toContain("All pages are built");
  });
});
