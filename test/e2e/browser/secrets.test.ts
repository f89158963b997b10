/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { captureOf, hasPassword, METADATA_LOG, PASSWORD, PLANTED, type Planted } from "../../cli/planted-password.ts";
import { startScripted } from "../../live/client/brokers.ts";
import { open, useSite } from "./open-site.ts";
import { startCommand } from "./served-file.ts";
import { POLL, shows } from "./tap-ui.ts";
import { decode, type } from "./workbench-page.ts";

useSite();

const FILTER = "input[aria-label=Filter]";
const OPTIONS = { viewport: { width: 1400, height: 900 }, permissions: ["clipboard-read", "clipboard-write"] };
const planted = (name: string): Planted => PLANTED.find(({ api }) => api === name)!;
const stored = (page: Page) =>
  page.evaluate(async () => {
    const texts = Object.values(sessionStorage);
    for (const [, base64] of texts.join().matchAll(/"deflated":"(.*?)"/g)) {
      const stream = new Blob([Uint8Array.fromBase64(base64!)]).stream();
      texts.push(await new Response(stream.pipeThrough(new DecompressionStream("deflate-raw"))).text());
    }
    return texts.join() + location.href;
  });

async function dropped(buffer: Buffer, name = "planted.pcap"): Promise<Page> {
  const page = await open("workbench/", OPTIONS);
  await page.setInputFiles("#file", { name, mimeType: "", buffer });
  if (name.endsWith(".pcap")) await page.click("#exchanges-tab");
  await page.waitForSelector(".entry .tools button");
  return page;
}

/** Returns the names of the views, copies and downloads of the open message that have the password. */
async function findLeaks(page: Page): Promise<string[]> {
  const texts: Record<string, string> = {};
  for (const view of ["Values", "Bytes"]) {
    await page.locator(".entry .choices label:visible", { hasText: new RegExp(`^${view}$`) }).click();
    texts[view] = (await page.textContent("#listing"))!;
  }
  const menu = page.locator(".entry .tools:visible select");
  for (const form of (await menu.locator("option").allTextContents()).slice(1)) {
    await menu.selectOption(form);
    await shows(page, ".entry .tools output", `Copied as ${form}`);
    texts[form] = await page.evaluate(() => navigator.clipboard.readText());
  }
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(".entry >> text=Download")]);
  texts.Download = readFileSync(await download.path(), "latin1");
  await page.click("text=Edit these bytes");
  texts.editor = (await page.textContent("#editor .panes"))!;
  texts.storage = await stored(page);
  await page.click("#back");
  await page.waitForSelector(".entry .tools button");
  return Object.keys(texts).filter((name) => hasPassword(texts[name]!));
}

test.each(PLANTED)("no view of a capture has the password in $api", async (exchange) => {
  const page = await dropped(captureOf([exchange]));
  for (const [i, side] of ["Request", "Response"].entries()) {
    if (!hasPassword(Buffer.from(exchange.frames[i]!).toString("latin1"))) continue;
    await page.locator(".entry .choices label", { hasText: side }).click();
    await shows(page, "#exchanges .secrets", "Values that may be secrets are hidden.");
    expect(await findLeaks(page)).toEqual([]);
  }
});

test("a segment hides its password until you ask, and again after a reload", async () => {
  const page = await dropped(readFileSync(METADATA_LOG), "metadata.log");
  await page.fill(FILTER, PASSWORD);
  await shows(page, ".list .remark", 'click "Show secrets"');
  await shows(page, ".filters output", "0 of 4");
  await page.fill(FILTER, "");
  await page.click("#entry-3");
  await shows(page, ".secrets", "hidden");
  expect(await findLeaks(page)).toEqual([]);
  await page.click("text=Show secrets");
  await shows(page, ".secrets", "they are shown");
  await page.fill(FILTER, PASSWORD);
  await shows(page, ".filters output", "1 of 4");
  const leaks = await findLeaks(page);
  expect(leaks).toEqual(expect.arrayContaining(["Bytes", "JSON", "Download", "editor"]));
  expect(leaks).not.toContain("storage");
  // Chromium drops the entry's file on Back, and the page then adds it again.
  await page.waitForFunction(() => history.state !== null);
  await page.reload();
  await shows(page, ".secrets", "hidden");
  await page.goForward();
  await shows(page, "#file-note", "kwire didn't store it");
});

test("nothing that you make from a revealed message is stored", async () => {
  const page = await dropped(captureOf([planted("SaslAuthenticate")]));
  await page.click("text=Show secrets");
  await page.locator(".entry .choices label", { hasText: "Request" }).click();
  await shows(page, "#exchanges .secrets", "they are shown");
  await page.click("text=Edit these bytes");
  await type(page, "correlation_id", "8");
  await page.locator("#expected select").last().selectOption("frame");
  await page.click("#edit-input");
  await page.click('button:text-is("Decode")');
  await page.waitForSelector("#editor .tree");
  await page.click("#new-input");
  expect(hasPassword(await stored(page))).toBe(false);
  await decode(page, planted("SaslAuthenticate").frames[0].toHex());
  expect(hasPassword(await stored(page)), "a pasted message stays as it is").toBe(true);
});

test("a hidden value isn't sent, but one that you have entered is", async () => {
  const page = await dropped(captureOf([planted("SaslAuthenticate")]));
  await page.locator(".entry .choices label", { hasText: "Request" }).click();
  await page.click("text=Edit these bytes");
  await page.click('#tools button:text-is("Send")');
  await shows(page, "#notice", "Not sent: authBytes has only x");
  await type(page, "AuthBytes", '"other"');
  await page.click('#tools button:text-is("Send")');
  await page.waitForSelector("dialog[open][aria-label=Send]");
});

test("the response to Send hides a token until you ask", async () => {
  const [request, response] = planted("DescribeDelegationToken").frames;
  using broker = await startScripted(() => response);
  const args = ["serve", "--to", broker.to, "--port", "0", "--no-open"];
  const [link] = await startCommand(args, /http\S+(?=\s)/, onTestFinished);
  const page = await open("offline/", OPTIONS);
  await page.goto(link);
  await page.waitForURL((url) => !url.pathname.includes("broker"));
  await page.goto(new URL("/workbench/", link).href);
  await decode(page, request.toHex());
  await page.click('#tools button:text-is("Send")');
  await shows(page, "dialog .secrets", "hidden");
  expect(hasPassword((await page.textContent("dialog[open]"))!)).toBe(false);
  await page.click("text=Show secrets");
  await expect.poll(async () => hasPassword((await page.textContent("dialog[open]"))!), POLL).toBe(true);
});
