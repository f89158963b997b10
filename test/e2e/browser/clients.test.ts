/// <reference lib="dom" />
import { expect, test } from "vitest";
import { listKnownLibraries } from "../../../src/troubleshoot/known-problems/index.ts";
import { isInView, open, useSite } from "./open-site.ts";

useSite();

test("the home page leads to a library's losses, with a command to copy", async () => {
  const page = await open("", { permissions: ["clipboard-read", "clipboard-write"] });
  expect(await page.locator('main a[href="rules/"]').count()).toBe(1);
  await page.click('main a[href="clients/"]');
  await page.click('#lost + dl a[href="librdkafka/"]');
  await page.waitForURL("**/librdkafka/");
  const headings = await page.locator(".client-library h2").allTextContents();
  expect(headings.slice(0, 5)).toEqual(["Defaults", "Known problems", "Lost records", "Duplicates", "Stalls"]);
  await page.locator("article .command button").first().click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    "kwire test client --only consumer/found/classic/close-after-transaction -- python3 adapter.py",
  );
});

test("the overview has each loss with its fault, and a headline leads to its evidence", async () => {
  const page = await open("clients/", { viewport: { width: 1440, height: 900 } });
  const headline = "Without transaction.version 2, a rejected retry can lose a later record";
  const loss = page.locator('#lost + dl > div:has(a[href="java/"]) li');
  expect((await loss.textContent())!.trim().replace(/\s+/g, " ")).toContain(
    `${headline} Confirmed on real Kafka Fault: A response is lost, and`,
  );
  expect(await page.textContent("#lost + dl > div:first-child")).not.toContain("None found");
  expect(await page.locator("#lost + dl li:has(a):not(:has(.client-fault))").count()).toBe(0);
  await loss.locator("a").click();
  expect(await page.textContent(":target h3")).toBe(headline);
});

test.each(["clients/", "clients/java/"])(
  "%s is under Troubleshoot, and says once where its faults came from",
  async (path) => {
    const page = await open(path);
    expect(await page.locator('header a[href$="troubleshoot/"][aria-current]').count()).toBeGreaterThan(0);
    const text = (await page.textContent("main"))!;
    expect(text.match(/injected the named faults|maintainers haven't reviewed/g)).toHaveLength(2);
    expect(text).not.toMatch(/\d+ of \d+ (Kafka )?(client )?libraries/);
  },
);

test.each(listKnownLibraries())("the first screen of $name has the fault of each loss", async ({ name, problems }) => {
  const page = await open(`clients/${name}/`, { viewport: { width: 1440, height: 900 } });
  const faults = await page.locator('.client-summary dt:text-is("Lost records") + dd .client-fault').all();
  expect(faults).toHaveLength(problems.filter(({ harm }) => harm === "lost").length);
  for (const fault of faults) {
    const { y, height } = (await fault.boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(900);
  }
  expect(await isInView(page, "#defaults")).toBe(true);
  expect(await isInView(page, "#problems + p")).toBe(true);
});

test("Troubleshoot leads to the libraries", async () => {
  const page = await open("troubleshoot/");
  await page.click("#libraries a");
  await page.waitForURL("**/clients/");
});

test("a library without a protection says so in the overview and in its summary, and marks unrepeated headlines", async () => {
  const page = await open("clients/");
  const row = page.locator('#duplicated + dl > div:has(a[href="kafka-go/"])');
  expect(await row.textContent()).toContain("no idempotent producer");
  await row.locator("dt a").click();
  await page.waitForURL("**/kafka-go/");
  expect(await page.locator('.client-summary dt:text-is("Duplicates") + dd').textContent()).toContain("Not protected");
  expect(await page.locator(".client-summary li:has(a)").first().textContent()).toContain("Only simulated");
});

test.each([
  ["kafkajs/", "h1", "kafkajs 2.2.4"],
  ["kafkajs/#producer/transactions/one-partition-rejected", ":target[open]", "it isn't in the log"],
  // The same cause was repeated on real Kafka, but this case can't be.
  ["kafkajs/#producer/idempotence/duplicate-sequence", "#latent ~ :target", "Not tried."],
])("the address %s leads to its evidence", async (address, selector, text) => {
  const page = await open(`clients/${address}`);
  expect(await page.locator(selector).textContent()).toContain(text);
});
