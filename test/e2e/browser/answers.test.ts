/// <reference lib="dom" />
import { expect, test } from "vitest";
import { open, useSite } from "./open-site.ts";

useSite();

test("a long question shows its answer, stays text, and leads to the sentence", async () => {
  const page = await open("errors/");
  await page.keyboard.press("/");
  await page.fill(
    "#query",
    "What permissions does DeleteRecords actually need, and how can I get them for my <img> please?",
  );
  const answer = page.locator("[role=option]", { hasText: "ACL: Delete on the topic." }).first();
  await answer.waitFor();
  expect(await page.locator(".search img").count()).toBe(0);
  await answer.click();
  await page.waitForURL(/DeleteRecords\/v2\/#using/);
  const isInView = (): Promise<boolean> =>
    page.getByText("Delete on the topic.").evaluate((sentence) => {
      const { top, bottom } = sentence.getBoundingClientRect();
      return top > 0 && bottom < innerHeight;
    });
  await expect.poll(isInView).toBe(true);
});

test.each([1024, 390])("the tree follows its grid at a width of %i", async (width) => {
  const page = await open("Vote/v2/");
  await page.setViewportSize({ width, height: 800 });
  for (const id of ["request", "response"]) {
    const actions = (await page.locator(`[data-m=${id}] .actions`).boundingBox())!;
    const gauge = (await page.locator(`[data-m=${id}] .gauge`).boundingBox())!;
    expect(gauge.y - actions.y - actions.height).toBeLessThan(80);
  }
});

test.each([
  ["Vote/v2/#request.ClusterId", "can be null"],
  ["Vote/v2/#request.Topics[0].TopicName", "never null"],
  ["Metadata/v0/#request.Topics", "never null"],
  ["Metadata/v1/#request.Topics", "can be null"],
])("the explanation of %s says: %s", async (url, words) => {
  const page = await open(url);
  await expect.poll(() => page.textContent("[data-m=request] .gauge .nullable")).toBe(words);
});

test("the workbench explains the smallest instance, and offers the recorded one", async () => {
  const page = await open("Vote/v2/");
  await page.getByRole("link", { name: "Edit these bytes" }).first().click();
  await page.getByText("This is the smallest instance").waitFor();
  await page.getByRole("button", { name: "Open the recorded sample" }).click();
  await page.locator("#verdict i.fits").waitFor();
  expect(await page.locator("#verdict .rule-note").count()).toBe(0);
});
