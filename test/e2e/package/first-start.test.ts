import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, onTestFinished } from "vitest";
import { posixTest } from "../../posix.ts";
import { chooseByTier } from "../../sample.ts";
import { commitAll, createUserEnvironment, outputOf, ROOT } from "./packed.ts";

const PAGES = ["", "Vote/v2/", "Fetch/diff/12-13/", "rules/encoding/index.md", "search-names.json", "theme.js"];

/** The rest of the build takes a minute of CI's time. */
const WAITS_FOR_END = chooseByTier({ all: true, slow: false });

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

posixTest(
  "npm start installs no test tools, and its first pages are those of the finished site",
  async () => {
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
      if (WAITS_FOR_END) {
        const [sample, missing] = await Promise.all([fetch(`${url}Vote/v2/request.bin`), fetch(`${url}Vote/v9/`)]);
        expect([(await sample.arrayBuffer()).byteLength, missing.status]).toEqual([83, 404]);
      }
    } finally {
      if (npm.exitCode === null) process.kill(-npm.pid!, "SIGINT");
      await closed;
    }
    await expect(fetch(url)).rejects.toThrow();
    expect((await errors).join("")).toContain(
      WAITS_FOR_END ? "All pages are built" : "Stopped before the site was complete",
    );
    expect(["astro", "vitest", "typescript"].filter((name) => existsSync(join(cwd, "node_modules", name)))).toEqual([
      "astro",
    ]);
    // The help loads every command.
    expect(await outputOf(join(cwd, "kwire"), ["--help"], { cwd })).toContain("Look up a message:");
  },
  900_000,
);
