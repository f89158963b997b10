/// <reference lib="dom" />

import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { posixTest } from "../../posix.ts";
import { readData } from "../../traffic/dissect/data.ts";
import { launchBrowser } from "../browser/open-site.ts";
import { commitAll, outputOf, ROOT } from "./packed.ts";
import { startServing } from "./serving.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-git-"));
const project = join(directory, "my project");
const CAPTURE = readData("java-txn.pcap");
const SEGMENT = join(ROOT, "test/cli/logdir/java-txn-0/00000000000000000002.log");
let browser: Browser;

async function createGitUrl(): Promise<string> {
  // A new repository has the changes that aren't committed yet, and needs no history.
  const repository = join(directory, "repository");
  mkdirSync(repository);
  await commitAll(repository, ROOT);
  return `git+${pathToFileURL(repository)}`;
}

beforeAll(async () => {
  const address = await createGitUrl();
  mkdirSync(project);
  await outputOf("npm", ["install", "--no-audit", "--allow-git=root", address], { cwd: project });
  writeFileSync(join(project, "my capture.pcap"), CAPTURE);
  writeFileSync(join(project, "request.hex"), "0000000e 0012 0000 00000001 0004 64656d6f");
  cpSync(SEGMENT, join(project, "segment.log"));
  browser = await launchBrowser();
}, 900_000);
afterAll(async () => {
  await browser?.close();
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

async function serve(...args: string[]): Promise<string> {
  const { link, child } = await startServing(project, args);
  onTestFinished(() => void child.kill());
  return link;
}

/** The test fails if the page throws, or asks another server for anything. */
async function open(link: string): Promise<Page> {
  const page = await browser.newPage();
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(error.message));
  page.on("request", (request) => new URL(request.url()).origin === new URL(link).origin || faults.push(request.url()));
  onTestFinished(async () => {
    await page.close();
    expect(faults).toEqual([]);
  });
  await page.goto(link);
  return page;
}

function shows(page: Page, selector: string, text: string): Promise<void> {
  return expect.poll(() => page.textContent(selector), { timeout: 30_000 }).toContain(text);
}

test("installing from a git URL gives the command, without the tools that built it", async () => {
  expect(await outputOf("npx", ["--no-install", "kwire", "show", "Vote", "2"], { cwd: project })).toContain("PreVote");
  expect(existsSync(join(project, "node_modules/astro"))).toBe(false);
});

test("the installed command exports the site", async () => {
  await outputOf("npx", ["--no-install", "kwire", "generate", "site", "--out", "public"], { cwd: project });
  expect(readFileSync(join(project, "public/Vote/v2/index.html"), "utf8")).toContain("PreVote");
});

test("a program can import the installed library", async () => {
  const program = 'import { apiKeys } from "kafka-wire/messages"; console.log(String(apiKeys.Vote));';
  expect(await outputOf(process.execPath, ["--input-type=module", "-e", program], { cwd: project })).toBe("52\n");
});

test("you can read Vote v2, and drop a capture on the workbench", async () => {
  const link = await serve();
  const page = await open(`${link}Vote/v2/`);
  await shows(page, "main", "PreVote");
  await page.goto(`${link}workbench/`);
  await page.evaluate((bytes) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(bytes)], "dropped.pcap"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, Array.from(CAPTURE));
  await shows(page, "#listing", "71 exchanges");
});

test.each([
  ["my capture.pcap", "#listing", "71 exchanges"],
  ["segment.log", "#listing", "batches"],
  ["request.hex", "#verdict", "ApiVersions request v0"],
])("kwire serve %s opens it in the workbench, also after a reload", async (file, selector, text) => {
  const page = await open(await serve(file));
  await shows(page, selector, text);
  await page.reload();
  await shows(page, selector, text);
  expect(await page.evaluate(async () => (await caches.match("/served-file")) !== undefined)).toBe(false);
});

test("the link of an earlier run says what to do", async () => {
  const link = await serve("my capture.pcap");
  await shows(await open(link.replace(/=.*/, `=${"0".repeat(32)}`)), "#verdict", "This link has expired");
});

test("a port in use gets one line", async () => {
  const { port } = new URL(await serve());
  const line = `port ${port} is in use. Choose another with --port N, or any free one with --port 0.\n`;
  await expect(serve("--port", port)).rejects.toThrow(new Error(line));
});

test("a damaged site archive gets one line", async () => {
  const path = join(project, "node_modules/kafka-wire/dist/site.bin");
  const archive = readFileSync(path);
  onTestFinished(() => writeFileSync(path, archive));
  writeFileSync(path, Buffer.from(archive).fill(0, 4096, 8192));
  await expect(serve()).rejects.toThrow(/^.*site\.bin: the site archive is damaged\. Install kwire again.*\n$/);
});

posixTest("Ctrl-C stops the server while a page is open", async () => {
  const { link, child } = await startServing(project);
  await open(link);
  child.kill("SIGINT");
  expect(await once(child, "exit")).toEqual([0, null]);
});
