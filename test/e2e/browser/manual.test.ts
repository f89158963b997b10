import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

test.each([
  ["docs/", "light", 700],
  ["docs/", "light", 320],
  ["docs/", "dark", 601],
  ["docs/command/", "light", 1440],
  ["docs/tables/", "dark", 390],
  ["docs/writes/", "light", 320],
  ["docs/tap/", "light", 390],
  ["wireshark/", "dark", 390],
] as const)(
  "%s is accessible in the %s theme at %i px, with all links of the top bar",
  async (path, colorScheme, width) => {
    const page = await open(path, { colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
    expect(await axeViolations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await page.locator(".top nav a:visible").count()).toBe(6);
    expect(await page.$eval(".top nav", (nav) => nav.scrollWidth - nav.clientWidth)).toBe(0);
  },
);

test("the index and the navigation have the four groups", async () => {
  const groups = ["Look up a message", "Find the wrong byte", "Test your implementation", "Troubleshoot", "Appendix"];
  expect(await (await open("docs/")).locator("main h2").allTextContents()).toEqual(groups);
  expect(await (await open("docs/tap/")).locator(".side h2").allTextContents()).toEqual(groups);
});

test("on a phone, a narrow table shows its headings, and a wide one shows them in each cell", async () => {
  const page = await open("docs/client-faults/", { viewport: { width: 390, height: 800 } });
  expect(await page.locator("thead").first().isVisible()).toBe(true);
  const table = page.locator(".stack").first();
  const labels = await table
    .locator("tbody tr:last-child td")
    .evaluateAll((cells) => cells.map((cell) => JSON.parse(getComputedStyle(cell, "::before").content)));
  expect(labels).toHaveLength(5);
  expect(labels).toEqual(await table.locator("th").allTextContents());
});

test("each block has a Copy button, which leaves out the prompt and the output", async () => {
  const page = await open("docs/errors/", { permissions: ["clipboard-read", "clipboard-write"] });
  const buttons = page.locator(".manual button");
  expect(await buttons.count()).toBe(await page.locator(".manual pre").count());
  await buttons.first().click();
  await page.waitForSelector('button:text-is("Copied")');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    'kwire explain "BufferError: Local: Queue full"',
  );
});

// A line has a page of release 0.4.0 and its anchors. The guides are there because the command prints links to them.
const releasedPages = readFileSync(new URL("released-anchors.txt", import.meta.url), "utf8")
  .trim()
  .split("\n");

test.each(releasedPages.map((line) => line.split(" ")))("%s keeps its released anchors", (path, ...anchors) => {
  const html = readFileSync(new URL(`../../../site/dist/${path}index.html`, import.meta.url), "utf8");
  expect(anchors.filter((anchor) => !html.includes(` id="${anchor}"`))).toEqual([]);
});

test("the address of a moved section leads to its new place", async () => {
  const page = await open("docs/send/#oauth");
  await page.waitForURL("**/docs/connect/#oauth");
  expect(await page.textContent(":target")).toBe("OAuth");
});

test("without scripts, that address shows a link", async () => {
  const page = await open("docs/send/#oauth", { javaScriptEnabled: false });
  expect(await page.locator(".moved-section a:visible").getAttribute("href")).toBe("../../docs/connect/#oauth");
});
