/// <reference lib="dom" />
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { open, useSite } from "./open-site.ts";

useSite();

test("a bytes field leads to its format, whose bytes explain themselves", async () => {
  const page = await open("Produce/v9/", { viewport: { width: 1024, height: 720 } });
  await page.click('#request a[href="../../formats/lz4/"]');
  await page.waitForURL("**/formats/lz4/");
  await page.click('.layout [data-a="6"]');
  expect(await page.textContent(".callout")).toContain("Header checksum");
});

test.each(["", "scram/", "key-partition/", "control-batch/"])("formats/%s fits a phone", async (path) => {
  const page = await open(`formats/${path}`, { viewport: { width: 360, height: 700 } });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test("a batch in a tree leads to its page, which has the tree of the command", async () => {
  const page = await open("Produce/v9/");
  await page.locator(".n", { hasText: "RecordBatch[0]" }).first().click();
  await page.locator(".tree").getByRole("link", { name: "RecordBatch[0]" }).click();
  await page.waitForURL("**/formats/record-batch/");
  const rows = await page.locator(".tree .n").allTextContents();
  const { stdout } = await kwire(["show", "RecordBatch", "--tree"]);
  expect(rows.map((row) => row.replace(/\s+/g, " ").trim())).toEqual(
    stdout
      .trimEnd()
      .replace(/^.*?\+-- /gm, "")
      .split("\n"),
  );
});

test.each([
  ["Record/", "formats/record/", "timestamp_delta"],
  ["ControlBatch/v2/", "formats/control-batch/", "LeaderChangeMessage"],
  ["MessageSet/v0/", "formats/message-set/#v0", "message_size"],
])("%s leads to %s", async (guessed, path, word) => {
  const page = await open(guessed);
  await page.waitForURL(`**/${path}`);
  expect(await page.textContent("main > div")).toContain(word);
});

test("the page of a record's header says that keys can repeat", async () => {
  const page = await open("formats/record-header/");
  expect(await page.textContent("main")).toContain("keys can repeat");
});
