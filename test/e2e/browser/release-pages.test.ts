/// <reference lib="dom" />
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const DIST = new URL("../../../site/dist/", import.meta.url);

test("without JavaScript, a change links to its version, its diff, its recording and its KIP", async () => {
  const page = await open("releases/4.4/", { javaScriptEnabled: false });
  const links = await page.locator("tr", { hasText: "DeleteGroups v3" }).locator("a").all();
  expect(await Promise.all(links.map((link) => link.getAttribute("href")))).toEqual([
    "../../DeleteGroups/v3/",
    "../../DeleteGroups/diff/2-3/",
    "../../DeleteGroups/v3-recorded/",
    expect.stringContaining("KIP-1331"),
  ]);
});

test("a removed version links to the diff with the oldest version that is left", async () => {
  const page = await open("releases/4.0/");
  await page.locator(".release-removals").getByRole("link", { name: "Fetch v0-3" }).click();
  await page.waitForURL(/Fetch\/diff\/3-4\/$/);
  expect(await page.locator("header.title").textContent()).toContain("v3 is in Kafka 0.10.1 to 3.9, removed in 4.0.");
});

test.each([
  ["compat/", ".releases thead", "4.4"],
  ["Fetch/v18/", ".facts", "4.1"],
  ["Fetch/diff/17-18/", "header.title", "3.9"],
  ["releases/4.4/", ".release-links", "0.8.0"],
])("%s leads to the page of a release", async (path, part, release) => {
  const page = await open(path);
  await page.locator(part).getByRole("link", { name: release, exact: true }).click();
  await page.waitForURL(/\/releases\//);
  expect(await page.locator("h1").textContent()).toBe(`Kafka ${release}`);
});

test("the Markdown has the same list, and every link in it leads to a page", () => {
  const folder = new URL("releases/4.1/", DIST);
  const markdown = readFileSync(new URL("index.md", folder), "utf8");
  const html = readFileSync(new URL("index.html", folder), "utf8");
  const rowCount = html.split('<th scope="row">').length - 1;
  const removalCount =
    html
      .match(/class="release-removals".*?<\/div>/gs)!
      .join()
      .split("<li>").length - 1;
  expect(markdown.match(/^- \[/gm)).toHaveLength(rowCount + removalCount);
  expect(markdown).toContain("- [Fetch v18](../../Fetch/v18/): New. The request adds Topics.Partitions.HighWatermark.");
  const paths = [...markdown.matchAll(/\]\((\.\.[^)#]*)/g)].map(([, path]) => `${path}index.html`);
  expect(paths.filter((path) => !existsSync(new URL(path, folder)))).toEqual([]);
});

test("a release without schemas has its versions, and says that the fields aren't known", async () => {
  const text = await (await open("releases/2.1/")).locator("main").textContent();
  expect(text).toContain("Fetch v10");
  expect(text).toContain("their fields aren't known");
});

test("long field names fit a phone, and axe finds nothing", async () => {
  const page = await open("releases/3.5/", { viewport: { width: 360, height: 740 }, bypassCSP: true });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(await axeViolations(page)).toEqual([]);
});
