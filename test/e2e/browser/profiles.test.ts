/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

async function opened(name: string, width: number): Promise<Page> {
  const page = await open("workbench/", { viewport: { width, height: 900 }, bypassCSP: true });
  await page.setInputFiles("#file", `test/troubleshoot/diagnosis/data/${name}.pcap.gz`);
  await page.waitForSelector(".profiles summary");
  return page;
}

test("the keyboard goes along a timeline, and opens the exchange of a mark", async () => {
  const page = await opened("rebalance-storm-java", 1440);
  await page.locator(".profiles summary", { hasText: "dispatch-2" }).press("Enter");
  const marks = page.getByRole("toolbar", { name: "Left group dispatch" }).getByRole("button");
  await marks.first().press("ArrowRight");
  expect([await marks.count(), await page.getAttribute(":focus", "aria-label")]).toEqual([
    7,
    expect.stringContaining("Exchange 263 "),
  ]);
  const colourOf = (name: string): Promise<string> =>
    page
      .getByRole("toolbar", { name })
      .first()
      .evaluate((track) => getComputedStyle(track).color);
  expect(await colourOf("Left group")).not.toBe(await colourOf("Joined group"));
  expect(await page.locator(".profiles .marks li").allTextContents()).toContain("Left or was removed");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.getAttribute(".entries [aria-selected=true]", "id")).toBe("entry-263");
});

test("a late capture of one broker shows its command, and says that it may lack partitions", async () => {
  const page = await opened("consumer-lag-java-late", 1440);
  expect(await page.textContent(".flows")).toMatch(/\d partitions? seen/);
  expect(await page.isVisible(".findings .gaps")).toBe(true);
  expect(await page.textContent(".findings .gaps")).toContain("consumer-lag-java-late.pcap.gz");
});

test("the table of clients has the library of the profile", async () => {
  const page = await open("workbench/");
  await page.setInputFiles("#file", "examples/rebalances.pcap.gz");
  expect(await page.locator(".clients tr", { has: page.getByTitle("web", { exact: true }) }).textContent()).toContain(
    "kafkajs",
  );
});

test("choosing a client opens its profile, which fits a phone", async () => {
  const page = await opened("topic-wiped-java", 390);
  await page.locator(".clients button", { hasText: "seat-plan-1" }).click();
  await expect.poll(() => page.textContent(".profiles")).toContain("Reset its position from offset 600 to 80");
  expect(await page.locator(".profiles details").count()).toBe(1);
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});
