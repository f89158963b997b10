import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readReleases } from "../../releases/release.ts";
import { open, useSite } from "./open-site.ts";

useSite();

test.each(readReleases())("every address of release %s still exists", (_name, { routes }) => {
  expect(routes).toContain("Vote/v2/index.html");
  expect(routes.filter((route) => !existsSync(new URL(`../../../site/dist/${route}`, import.meta.url)))).toEqual([]);
});

test("the page of a deprecated entry point leads to its successor", async () => {
  const page = await open("library/codec/");
  await page.waitForURL("**/library/schema/");
  expect(await page.textContent("h1")).toContain("kafka-wire/schema");
});

test("#gotchas is an anchor of a message's page", async () => {
  const page = await open("Vote/v2/#gotchas");
  expect(await page.textContent(":target")).toContain("Easy to get wrong");
});

test("a link with more than 256 KiB opens after you confirm it", async () => {
  const fragment = readFileSync(new URL("../../releases/data/995ee40/large-link.txt", import.meta.url), "utf8");
  const page = await open(`workbench/${fragment.trim()}`);
  const button = await page.waitForSelector('button:text-is("Open anyway")');
  expect(await page.locator(".tree").count()).toBe(0);
  await button.click();
  await page.waitForSelector(".tree");
  expect(await page.textContent("#verdict h1")).toContain("Metadata request v9");
});
