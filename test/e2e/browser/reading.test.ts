/// <reference lib="dom" />

import { describe, expect, test } from "vitest";
import { longTest, sample } from "../../long.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

const PAGES = [
  "",
  "reference/",
  "Vote/v2/",
  "Fetch/v18/",
  "Metadata/v0/",
  "RegisterBrokerRecord/v0/",
  "Vote/",
  "Fetch/",
  "formats/control-batch/",
  "Fetch/diff/11-12/",
  "errors/",
  "types/",
  "types/uuid/",
  "values/",
  "headers/",
  "kips/",
  "compat/",
  "clients/",
  "clients/librdkafka/",
  "gotchas/",
  "library/",
  "library/messages/",
];
const WIDE_PAGES = [
  "StreamsGroupDescribe/v1/",
  "StreamsGroupDescribe/v1-recorded/",
  "StreamsGroupDescribe/",
  "StreamsGroupDescribe/diff/0-1/",
  "library/schema/",
];
const CROWDED_PAGES = [
  "Fetch/v18/",
  "Metadata/v13/",
  "ConsumerGroupHeartbeat/v1/",
  "LeaderAndIsr/v7/",
  "DescribeGroups/v6/",
];
/** The sample takes every fifth pair, so that it has both themes. */
const THEMED_PAGES = PAGES.flatMap((path) => (["light", "dark"] as const).map((theme) => [path, theme] as const));

useSite();

describe("without JavaScript", () => {
  test("a page is whole", async () => {
    const page = await open("Vote/v2/", { javaScriptEnabled: false });
    const text = (await page.locator("main").textContent())!.replace(/\s+/g, " ");
    for (const part of ["PreVote bool = false [0x004f, 1B]", '"name": "VoterId"', "Using Vote", "api key 52"])
      expect(text).toContain(part);
    expect(await page.locator(".find, .icon, .scripted").filter({ visible: true }).count()).toBe(0);
  });

  test("a link to a field marks its line", async () => {
    const page = await open("Vote/v2/#request.Topics[0].TopicName", { javaScriptEnabled: false });
    expect(await page.locator(".n:target").textContent()).toContain("TopicName string");
  });
});

test.each(sample(THEMED_PAGES, THEMED_PAGES.length / 5))(
  "axe finds nothing on /%s in the %s theme",
  async (path, colorScheme) => {
    const page = await open(path, { bypassCSP: true, colorScheme });
    expect(await axeViolations(page)).toEqual([]);
  },
);

longTest("axe finds nothing in a tree with folded elements", async () => {
  const page = await open("ApiVersions/v4-recorded/", { bypassCSP: true });
  expect(await axeViolations(page)).toEqual([]);
});

test("axe finds nothing in the search and in a recorded sample", async () => {
  const page = await open("Fetch/v18-recorded/#response.Responses", { bypassCSP: true });
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press("/");
  await page.fill("#query", "offset");
  await page.locator(".search [role=option]").first().waitFor();
  expect(await axeViolations(page)).toEqual([]);
});

test.each(sample([...PAGES, ...WIDE_PAGES], 9))("/%s fits its screen", async (path) => {
  const page = await open(path);
  for (const width of [320, 390, 700, 1024, 1101, 1280, 1381, 1440]) {
    await page.setViewportSize({ width, height: 800 });
    const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(over, `${width} px`).toBeLessThanOrEqual(0);
  }
});

test("a phone shows eight bytes a row", async () => {
  const page = await open("Vote/v2/", { viewport: { width: 390, height: 800 } });
  const halves = page.locator("[data-m=request] .half");
  const [first, second] = [await halves.nth(0).boundingBox(), await halves.nth(1).boundingBox()];
  expect(second!.y).toBeGreaterThan(first!.y);
  expect(first!.x + first!.width).toBeLessThanOrEqual(390);
});

test.each([
  [390, "smallest"],
  [390, "second"],
  [1440, "smallest"],
  [1440, "second"],
])("no reading covers another one at %i px in the %s sample", async (width, sampleName) => {
  for (const path of sample(CROWDED_PAGES, 1)) {
    const page = await open(`${path}#response`, { viewport: { width, height: 900 } });
    if (sampleName === "second") {
      await page.locator("#response .switch a").nth(1).click();
      await page.waitForURL(/v\d+-/);
    }
    const covered = await page.locator(".layout .r").evaluateAll((readings) => {
      const texts = readings.flatMap((reading) => {
        const range = document.createRange();
        range.selectNodeContents(reading);
        const box = range.getBoundingClientRect();
        return box.width > 0 ? [{ text: reading.textContent, box }] : [];
      });
      const pairs = texts.flatMap((a, i) =>
        texts.slice(i + 1, i + 40).map((b) => ({
          text: `${a.text} / ${b.text}`,
          x: Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left),
          y: Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top),
        })),
      );
      return pairs.filter(({ x, y }) => x > 1 && y > 3).map(({ text }) => text);
    });
    expect(covered, path).toEqual([]);
  }
});

test("printing leaves out only what needs a screen", async () => {
  const page = await open("Vote/v2/");
  await page.emulateMedia({ media: "print" });
  expect(await page.locator("[data-m=request] .tree").isVisible()).toBe(true);
  expect(await page.locator(".about").isVisible()).toBe(true);
  expect(
    await page
      .locator(".n.lit")
      .first()
      .evaluate((row) => getComputedStyle(row).boxShadow),
  ).toBe("none");
  expect(await page.locator(".top, .foot, .side, .actions, .gauge").filter({ visible: true }).count()).toBe(0);
  expect((await page.pdf({ format: "A4" })).length).toBeGreaterThan(10_000);
});
