/// <reference lib="dom" />
import { spawn } from "node:child_process";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { open, POLL, shows, useBrokerAndBrowser } from "./tap-ui.ts";

useBrokerAndBrowser();

const FILTER = "input[aria-label=Filter]";
const TAB = "[role=tab][aria-selected=true]";

async function served(path: string): Promise<Page> {
  const child = spawn(process.execPath, ["dist/bin/kwire.cjs", "serve", path, "--port", "0", "--no-open"]);
  onTestFinished(() => void child.kill());
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
  await expect.poll(() => output, POLL).toMatch(/#file=\w+\s/);
  return open(/http\S+#file=\w+/.exec(output)![0]);
}

test("a reload and Back keep the tab, the filters, the scope and the rows of a capture", async () => {
  const page = await served("examples/rebalances.pcap.gz");
  await page.click('.flows .topic [title="shipments"]');
  await page.click("#records-tab");
  await page.fill("#records input", "k3");
  await page.press("#records input", "Enter");
  await shows(page, "#records .entries [aria-selected=true]", "k3");
  await page.click("#record-1");
  const record = (await page.textContent("#records .entry h2"))!;
  await page.click("#exchanges-tab");
  await page.fill(FILTER, "api=Produce");
  await page.click("#exchanges .entries [aria-selected] >> nth=3");
  const selected = "#exchanges .entries [aria-selected=true]";
  const row = (await page.textContent(selected))!;
  const expectPlace = async (): Promise<void> => {
    await shows(page, TAB, "Exchanges");
    await shows(page, ".scope", "topic shipments");
    await shows(page, selected, row);
    expect(await page.inputValue(FILTER)).toBe("api=Produce");
  };
  await page.reload();
  await expectPlace();
  await page.click('.top a:text("Manual")');
  await page.waitForURL(/docs/);
  await page.goBack();
  await expectPlace();
  const readings: string[] = [];
  page.on("request", (request) => request.url().endsWith("/served-file") && readings.push(request.url()));
  await page.click('button:text-is("Edit these bytes")');
  await page.click("#back");
  await expectPlace();
  await page.goBack();
  await shows(page, TAB, "Records");
  await shows(page, "#records .entry h2", record);
  await page.goBack();
  await shows(page, TAB, "Overview");
  expect(readings).toEqual([]);
});

test("a reload keeps the filter and the row of a segment", async () => {
  const page = await served("test/site/data/orders.log");
  await page.fill(FILTER, "-t7x");
  await shows(page, ".filters output", "2 of 3 batches");
  await page.click("#entry-3");
  await page.reload();
  await shows(page, ".filters output", "2 of 3 batches");
  await shows(page, ".entry h2", "Offsets 16 to 23");
});

test("Forward still leads to an edit after the list was read again", async () => {
  const page = await served("test/site/data/orders.log");
  await page.click("text=Edit these bytes");
  await page.dblclick('#editor .n:has(> .k > b:text-is("producer_id"))');
  await page.keyboard.type("7654321\n");
  await shows(page, "#editor .tree .lit", "7654321");
  await page.goBack();
  await page.waitForSelector("#listing h1");
  await page.reload();
  await page.waitForSelector("#listing h1");
  await page.goForward();
  await shows(page, "#editor .tree .lit", "7654321");
  await page.click("#back");
  await page.click('#listing button:text-is("New")');
  await page.reload();
  await page.waitForSelector("html.started");
  expect(await page.isVisible("#ask")).toBe(true);
});
