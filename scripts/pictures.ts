// `npm run script -- pictures`: takes the manual's pictures of the site. Needs Chromium, kcat and a build.

import { execFileSync, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import type { Page } from "playwright-core";
import { launchBrowser } from "../test/e2e/browser/open-site.ts";
import { startExample } from "../test/live/client/brokers.ts";
import { ROOT } from "./lib/repository.mjs";

await using browser = await launchBrowser();
using children = new DisposableStack();

/** Starts kwire, and returns the link that it prints. */
async function startKwire(...args: string[]): Promise<string> {
  const child = spawn(process.execPath, ["dist/bin/kwire.cjs", ...args], { cwd: ROOT });
  children.defer(() => void child.kill());
  const output = new PassThrough();
  for (const stream of [child.stdout, child.stderr]) stream.pipe(output);
  for await (const line of createInterface(output)) {
    const link = /http:\S+/.exec(line);
    if (link) return link[0];
  }
  throw new Error(`kwire ${args[0]} printed no link`);
}

const serve = (...files: string[]): Promise<string> => startKwire("serve", ...files, "--port", "0", "--no-open");

async function takePicture(
  name: string,
  link: string,
  height: number,
  prepare: (page: Page) => Promise<unknown>,
): Promise<void> {
  await using page = await browser.newPage({ viewport: { width: 1280, height }, serviceWorkers: "block" });
  await page.goto(link);
  await prepare(page);
  await page.mouse.move(0, 0);
  await page.screenshot({ path: `${ROOT}docs/${name}.png` });
}

async function openExchange(page: Page, text: string): Promise<void> {
  await page.click("#exchanges-tab");
  await page.locator("[id^=entry-]", { hasText: text }).first().click();
  await page.getByText("Edit these bytes").waitFor();
}

await takePicture("vote", `${await serve()}Vote/v2/`, 860, (page) => page.waitForLoadState("networkidle"));

await takePicture("diagnose", await serve("examples/rebalances.pcap.gz"), 450, (page) =>
  page.locator(".finding canvas").waitFor(),
);

await takePicture("capture", await serve("examples/rebalances.pcap.gz"), 720, (page) => openExchange(page, "Produce"));

using broker = await startExample();
const tapAddress = "127.0.0.1:19092";
const rule = "Produce topic=orders error=NOT_LEADER_OR_FOLLOWER skip=2 times=3";
const tapLink = await startKwire("tap", "--to", broker.to, "--listen", tapAddress, "--quiet", "--ui", "--fault", rule);
const settings = ["-X", "client.id=checkout", "-X", "batch.num.messages=1", "-X", "max.in.flight=1"];
execFileSync("kcat", ["-P", "-b", tapAddress, "-t", "orders", "-p", "0", ...settings], { input: "1\n2\n3\n4\n5\n6\n" });
await takePicture("tap", tapLink, 720, (page) => openExchange(page, "NOT_LEADER"));
