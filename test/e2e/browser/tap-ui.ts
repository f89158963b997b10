/// <reference lib="dom" />
import { type ChildProcess, spawn } from "node:child_process";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { startExample, type TestBroker } from "../../live/client/brokers.ts";
import { batch } from "../../troubleshoot/tap/scripted-link.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";
import { launchBrowser } from "./open-site.ts";

export const POLL = { timeout: 30_000 };
let broker: TestBroker;
let browser: Browser;

/** Starts a broker and a browser for the tests of a file. */
export function useBrokerAndBrowser(): void {
  beforeAll(async () => {
    [broker, browser] = await Promise.all([startExample(), launchBrowser()]);
  });
  afterAll(async () => {
    broker[Symbol.dispose]();
    await browser.close();
  });
}

/** Starts `kwire tap --ui` for one test. */
export async function startUi(...flags: string[]): Promise<{ address: string; link: string; child: ChildProcess }> {
  const args = ["dist/bin/kwire.cjs", "tap", "--to", broker.to, "--listen", "0", "--quiet", "--ui", ...flags];
  const child = spawn(process.execPath, args);
  onTestFinished(() => void child.kill());
  let stderr = "";
  child.stderr.on("data", (chunk) => (stderr += chunk));
  await expect.poll(() => stderr, POLL).toMatch(/#tap=\w+\n/);
  const [, address, link] = /Listening on (\S+).*\n(http\S+)/s.exec(stderr)!;
  return { address: address!, link: link!, child };
}

/** Opens a page for one test. An error in the page fails the test. */
export async function open(link: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(error.message));
  onTestFinished(async () => {
    await page.close();
    expect(faults).toEqual([]);
  });
  await page.goto(link);
  return page;
}

export const shows = (page: Page, selector: string, text: string | RegExp): Promise<void> =>
  expect.poll(() => page.textContent(selector), POLL).toMatch(text);
export const metadata = (address: string): Promise<unknown> =>
  ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });
export const write = (address: string, records: Uint8Array = batch()): Promise<unknown> =>
  ask(address, requests.Produce(9), {
    acks: 1,
    topicData: [{ name: "orders", partitionData: [{ records }] }],
  });
