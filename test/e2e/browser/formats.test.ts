/// <reference lib="dom" />
import { expect, test } from "vitest";
import { open, useSite } from "./open-site.ts";

useSite();

test("a bytes field leads to its format, whose bytes explain themselves", async () => {
  const page = await open("Produce/v9/");
  await page.click('#request a[href="../../formats/lz4/"]');
  await page.waitForURL("**/formats/lz4/");
  await page.click('.layout [data-a="6"]');
  expect(await page.textContent(".callout")).toContain("Header checksum");
});

test.each(["", "scram/", "key-partition/"])("formats/%s fits a phone", async (path) => {
  const page = await open(`formats/${path}`, { viewport: { width: 360, height: 700 } });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});
