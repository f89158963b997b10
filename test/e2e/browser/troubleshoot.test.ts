/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { allSituations, type Situation, SYMPTOMS } from "../../../src/troubleshoot/situations/index.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const REFUSED =
  "WARN [Producer clientId=a] Connection to node -1 (localhost/127.0.0.1:9092) could not be established. (org.apache.kafka.clients.NetworkClient)";
const LOG = [
  `[2026-03-01 10:00:01,000] ${REFUSED}`,
  `[2026-03-01 10:00:02,000] ${REFUSED}`,
  "[2026-03-01 10:01:00,000] ERROR org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.",
  "[2026-03-01 10:01:01,000] ERROR The moon is too bright",
].join("\n");

const TRACE = [
  "org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.",
  ...Array.from(
    { length: 19 },
    (_, i) => `\tat org.apache.kafka.clients.producer.KafkaProducer.doSend(KafkaProducer.java:${i})`,
  ),
].join("\n");
const LAPTOP = { viewport: { width: 1366, height: 768 } };

async function bottomOf(page: Page, selector: string): Promise<number> {
  const box = page.locator(selector).first();
  return box.evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
}

function shows(page: Page, selector: string, text: string | RegExp): Promise<void> {
  return expect.poll(() => page.textContent(selector), { timeout: 20_000 }).toMatch(text);
}

async function pasteInSearch(page: Page, text: string): Promise<void> {
  await page.click("#search-button");
  await page.locator("#query").evaluate((input, own) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", own);
    input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test("the box explains a log, with its other situations and what it doesn't know", async () => {
  const page = await open("troubleshoot/", { viewport: { width: 390, height: 900 }, bypassCSP: true });
  const address = page.url();
  expect(page.workers()).toEqual([]);
  await page.fill("#error", LOG);
  await shows(page, "#explained", /2 times, in lines 1 to 2, from .*10:00:01.*First step.*Likely causes.*Next steps/);
  await shows(page, "#explained summary", /Once, in line 3, at .*10:01:00/);
  await shows(page, "#explained", /Notes.*line 4/);
  expect(await page.getAttribute("#explained a", "href")).toBe("../troubleshoot/bootstrap-refused/");
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(page.url()).toBe(address);
});

test("a reload doesn't return to an area that you have folded again", async () => {
  const page = await open("troubleshoot/");
  const id = await page.locator(".areas dl").last().getAttribute("id");
  await page.evaluate((id) => location.assign(`#${id}`), id);
  await page.locator(".areas details[open] summary").click();
  await page.evaluate(() => scrollTo(0, 100));
  await page.reload();
  expect([await page.locator(".areas details[open]").count(), await page.evaluate(() => scrollY)]).toEqual([0, 100]);
});

test("a reload keeps the pasted log and the unfolded areas", async () => {
  const page = await open("troubleshoot/");
  await page.fill("#error", LOG);
  await page.click(".areas details:has(#tls) summary");
  await page.reload();
  expect(await page.inputValue("#error")).toBe(LOG);
  expect(await page.locator(".areas details[open] dl").getAttribute("id")).toBe("tls");
  await shows(page, "#explained", "Also in this log");
});

test("the box marks a guess, admits an unknown error, and keeps text as text", async () => {
  const page = await open("troubleshoot/");
  await page.fill("#error", "connection refused");
  await shows(page, "#explained h2", / \(a guess\)$/);
  await page.fill("#error", "ERROR The moon is too bright: <img src=x>");
  await shows(page, "#explained", /doesn't know this error.*<img src=x>.*kwire diagnose/);
  expect(await page.locator("img").count()).toBe(0);
  await page.fill("#error", "");
  await shows(page, "#explained", /^$/);
});

test("the search finds the page of a pasted log first, and sends a dump to the workbench", async () => {
  const page = await open("errors/");
  await pasteInSearch(page, LOG);
  await page.waitForSelector('[aria-selected=true][data-url="troubleshoot/bootstrap-refused/"]');
  await page.keyboard.press("Enter");
  await page.waitForURL("**/troubleshoot/bootstrap-refused/");
  await pasteInSearch(page, "00000000  00 00 00 0a 00 12 00 00\n00000008  00 00 00 07 ff ff");
  await page.waitForURL("**/workbench/");
  await shows(page, "#verdict h1", "ApiVersions");
});

test("the search and the box explain an error offline", async () => {
  const page = await open("errors/", { serviceWorkers: "allow" });
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await page.context().setOffline(true);
  await pasteInSearch(page, LOG);
  await shows(page, ".search [aria-selected=true]", "Explain this error");
  await page.keyboard.press("Enter");
  await page.waitForURL("**/troubleshoot/");
  await shows(page, "#explained", "Likely causes");
  expect(await page.inputValue("#error")).toBe(LOG);
  expect(await page.evaluate(() => Object.keys(sessionStorage))).toEqual(["/errors/ filter"]);
});

test("the first step of a stack trace is on a laptop's first screen, and can be copied", async () => {
  const page = await open("troubleshoot/", { ...LAPTOP, permissions: ["clipboard-read", "clipboard-write"] });
  await page.fill("#error", TRACE);
  expect(await bottomOf(page, ".first-step")).toBeLessThan(768);
  expect(await page.locator(".headline .harm").count()).toBe(1);
  await page.click(".first-step button");
  await shows(page, ".first-step button", "Copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^kwire diagnose .*--topic orders/);
});

test("the workbench has the first step of a stack trace on the first screen", async () => {
  const page = await open("workbench/", LAPTOP);
  await page.fill("#ask", TRACE);
  await page.click("#ask-form .main");
  expect(await bottomOf(page, ".first-step")).toBeLessThan(768);
});

test("the pages with the longest texts have their first step on the first screen", async () => {
  const page = await open("troubleshoot/", { ...LAPTOP, javaScriptEnabled: false });
  const root = page.url();
  const lengthOf = ({ title, happened, impact }: Situation): number => (title + happened + impact).length;
  const longest = allSituations().sort((a, b) => lengthOf(b) - lengthOf(a));
  for (const { id } of longest.slice(0, 10)) {
    await page.goto(`${root}${id}/`);
    const { y, height } = (await page.locator(".first-step > p").first().boundingBox())!;
    expect(y + height, id).toBeLessThan(768);
  }
});

test("words without an error get a symptom's command and pages, in the box and in the search", async () => {
  const page = await open("errors/");
  await page.click("#search-button");
  await page.fill("#query", "my consumer group is stuck");
  await page.click("#result-text:has-text('My consumer is stuck or lags')");
  await page.waitForURL("**/troubleshoot/");
  await shows(page, "#explained", /^My consumer is stuck or lags.*kwire diagnose .*--group GROUP.*Pages to read/);
  expect(await page.getAttribute("#explained a", "href")).toBe("../troubleshoot/stuck-consumer/");
});

test("an error from other code isn't blamed on Kafka", async () => {
  const page = await open("troubleshoot/");
  await page.fill("#error", "java.lang.NullPointerException: name\n\tat com.example.Shop.pay(Shop.java:7)");
  await shows(page, "#explained", /^This isn't Kafka's error.*com.example.Shop.*First step/);
});

test.each([true, false])(
  "symptoms come first, and a link unfolds its area (JavaScript: %s)",
  async (javaScriptEnabled) => {
    const page = await open("troubleshoot/#tls", { javaScriptEnabled });
    expect(await page.locator(".symptoms h3").allTextContents()).toEqual(SYMPTOMS.map(({ title }) => title));
    await page.locator("#tls a").first().waitFor();
    expect(await page.locator("#network a").first().isVisible()).toBe(false);
    expect(await page.getByText("sudo").isVisible()).toBe(false);
  },
);
