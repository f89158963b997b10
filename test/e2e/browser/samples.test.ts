/// <reference lib="dom" />

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { firstApis } from "../../../site/src/lib/api-groups.ts";
import { listOfferedPresets, listSamplePages } from "../../../site/src/lib/samples.ts";
import type { RecordedExchange } from "../../../src/inspect/samples/index.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { isInView, open, useSite } from "./open-site.ts";

const LAPTOP = { viewport: { width: 1440, height: 900 } };
const votes: RecordedExchange<string>[] = JSON.parse(
  readFileSync(new URL("../../../catalog/exchanges/Vote.json", import.meta.url), "utf8"),
);

useSite();

test.each([
  ["Recorded", true],
  ["Refused", false],
])("the switch leads to the sample %s, with JavaScript: %s", async (title, javaScriptEnabled) => {
  const preset = title.toLowerCase();
  const exchange = votes.find((vote) => vote.version === 2 && vote.preset === preset)!;
  const page = await open("Vote/v2/", { javaScriptEnabled });
  expect(await page.locator("#request .switch a").allTextContents()).toEqual(["Smallest", "Recorded", "Refused"]);
  await page.locator("#request .switch").getByText(title).click();
  await page.waitForURL(`**/Vote/v2-${preset}/`);
  expect(await page.textContent("#fields .exchange-story")).toContain(exchange.text.replaceAll("`", ""));
  const header = await page.textContent("header.title");
  expect(header).toContain(`Request size${exchange.request.length / 2} bytes`);
  expect(header).not.toMatch(/smallest|\b83 bytes/);
  for (const direction of ["request", "response"] as const) {
    const file = new URL((await page.getAttribute(`#${direction} a[download]`, "href"))!, page.url());
    expect(file.pathname).toBe(`/Vote/v2/${preset}-${direction}.bin`);
    expect(Buffer.from(await (await fetch(file)).arrayBuffer()).toString("hex")).toBe(exchange[direction]);
    expect(await page.getAttribute(`#${direction} .actions`, "data-hex")).toBe(exchange[direction]);
  }
  expect(await (await fetch(`${page.url()}index.md`)).text()).toContain(exchange.text);
});

longTest("the first screen of at least 8 of the 10 refusals of Start here has the story and the error", async () => {
  const misses: string[] = [];
  for (const api of firstApis) {
    const version = api.versions.findLast((other) => listOfferedPresets(api, other).includes("refused"));
    const page = await open(`${api.name}/v${version}-refused/`, LAPTOP);
    const hasStory = await isInView(page, "#fields .exchange-story");
    const hasError = await isInView(page, "#fields .refusal >> nth=0");
    if (!hasStory || !hasError) misses.push(api.name);
  }
  expect(firstApis).toHaveLength(10);
  expect(misses.length, misses.join()).toBeLessThanOrEqual(2);
});

test("on a phone without JavaScript, a row has its value, and leads to its bytes", async () => {
  const page = await open("Fetch/v18-refused/", { viewport: { width: 390, height: 664 }, javaScriptEnabled: false });
  await page.locator("#fields").getByText("1 OFFSET_OUT_OF_RANGE").click();
  await page.locator("#fields [open]").getByText("Show its bytes").click();
  expect(await page.textContent(".n:target")).toContain("ErrorCode int16 = 1 (OFFSET_OUT_OF_RANGE");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(await (await fetch(new URL("index.md", page.url()))).text()).toContain("FetchOffset: int64 = 1000\n");
});

test("every JSON file of a recording encodes to its .bin", async () => {
  const pages = listSamplePages().filter(({ preset }) => preset === "recorded" || preset === "refused");
  expect(pages.length).toBeGreaterThan(300);
  for (const { subject, version, preset } of pages)
    for (const direction of ["request", "response"] as const) {
      const file = new URL(`../../../site/dist/${subject.name}/v${version}/${preset}-${direction}`, import.meta.url);
      const read = (ending: string): Buffer => readFileSync(new URL(`${file}.${ending}`));
      const args = ["encode", subject.api![direction].name, String(version), "--from-json", "-"];
      expect((await kwire(args, read("json").toString())).stdout, file.href).toBe(`${read("bin").toString("hex")}\n`);
    }
});

test("a long array is folded, and a click on a byte opens it", async () => {
  const page = await open("ApiVersions/v4-recorded/#response", LAPTOP);
  await page.waitForSelector("html:not(.loads)");
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(27_462 / 2);
  const findRow = (index: number) => page.locator(`[id="response.ApiKeys[${index}].ApiKey"]`);
  expect(await findRow(0).locator(".d").isVisible()).toBe(true);
  expect(await findRow(1).locator(".d").isVisible()).toBe(false);
  expect(await findRow(3).isVisible()).toBe(false);
  await page.locator('#response .f[data-a="32"]').click();
  expect(await findRow(3).isVisible()).toBe(true);
});

test.each([
  ["ApiKeys[2].ApiKey", "n"],
  ["ApiKeys[2].ApiKey", "ArrowDown"],
  ["ApiKeys[40].ApiKey", "ArrowDown"],
])("from a link to %s, the key %s moves through folded elements", async (path, key) => {
  const page = await open(`ApiVersions/v4-recorded/#response.${path}`, LAPTOP);
  await page.locator("#response .n.lit").focus();
  for (let i = 0; i < 6; i++) await page.keyboard.press(key);
  expect(await isInView(page, "#response details .n.lit")).toBe(true);
});

test("an error's name in a tree is underlined", async () => {
  const page = await open("Fetch/v18/");
  const link = page.locator(".tree .d a", { hasText: "FENCED_LEADER_EPOCH" }).first();
  expect(await link.evaluate((a) => getComputedStyle(a).textDecorationColor)).not.toBe("rgba(0, 0, 0, 0)");
});

test("an error leads to its refusal, and another version keeps the sample", async () => {
  const page = await open("JoinGroup/v9/#errors");
  await page.locator("#errors tr", { hasText: "MEMBER_ID_REQUIRED" }).getByText("See a recorded refusal").click();
  await page.waitForURL("**/JoinGroup/v9-refused/");
  expect(await page.textContent("#response .n.lit .v")).toContain("79");
  await page.keyboard.press("[");
  await page.waitForURL("**/JoinGroup/v8-refused/");
});

test("a stored link to the made-up sample keeps its bytes", async () => {
  const page = await open("Vote/v2/#realistic-request.Topics[0].TopicName");
  await page.waitForURL(/v2-realistic/);
  expect(await page.textContent("#request .n.lit")).toContain("TopicName string =");
  expect(await page.textContent("header.title")).toMatch(/made-up values.*Request size132 bytes/s);
});

test.each([1440, 1280, 700, 390])(
  "at %i px, each field has its whole description, the response below the request",
  async (width) => {
    const page = await open("Fetch/v18/#fields", { viewport: { width, height: 720 } });
    const descriptions = page.locator("#fields .field-about:visible");
    expect(await descriptions.count()).toBe(55);
    expect(await descriptions.nth(2).textContent()).toMatch(/^Maximum size.{150,}Default 2147483647\.$/);
    const cutCount = await descriptions.evaluateAll(
      (all) =>
        all.filter((text) => text.scrollWidth > text.clientWidth || text.getBoundingClientRect().right > innerWidth)
          .length,
    );
    expect(cutCount).toBe(0);
    const [request, response] = [
      await page.locator("#fields .request").boundingBox(),
      await page.locator("#fields .response").boundingBox(),
    ];
    expect(response!.y).toBeGreaterThanOrEqual(request!.y + request!.height);
  },
);

test("a field's row leads to its bytes", async () => {
  const page = await open("Fetch/v18/", LAPTOP);
  await page.locator(".sections").getByText("Fields").click();
  await page.locator("#fields summary b", { hasText: "CurrentLeaderEpoch" }).click();
  const row = page.locator("#fields [open]");
  expect(await row.getByRole("link", { name: "FENCED_LEADER_EPOCH" }).isVisible()).toBe(true);
  await row.getByText("Show its bytes").click();
  await expect.poll(() => page.textContent("#request .n.lit .k")).toBe("CurrentLeaderEpoch int32");
  await expect.poll(() => isInView(page, "#request .n.lit")).toBe(true);
});

test("after a link to a field, a resting pointer doesn't light up another one", async () => {
  const page = await open("Produce/v13-refused/", LAPTOP);
  await page.locator("#fields").getByText("6 NOT_LEADER_OR_FOLLOWER").click();
  const link = (await page.locator("#fields [open]").getByText("Show its bytes").boundingBox())!;
  const pointer = { clientX: Math.round(link.x + 10), clientY: Math.round(link.y + 10) };
  await page.mouse.click(pointer.clientX, pointer.clientY);
  await expect.poll(() => isInView(page, "#response .n.lit")).toBe(true);
  const otherRow = page.locator("#response .n", { hasText: "BaseOffset" });
  await otherRow.dispatchEvent("pointerover", pointer);
  expect(await page.textContent("#response .n.lit .k")).toBe("ErrorCode int16");
  await otherRow.dispatchEvent("pointerover", { ...pointer, clientY: pointer.clientY + 1 });
  expect(await page.textContent("#response .n.lit .k")).toBe("BaseOffset int64");
});

test.each(["ApiVersions/v4", "FetchSnapshot/v1", "Fetch/v18"])(
  "in the recorded %s, each row has its own description for when you select it",
  async (path) => {
    const page = await open(`${path}-recorded/`);
    const descriptions = await page.locator("#response .n.repeats .d").allTextContents();
    const places = await page.locator("#response .n.repeats .p").allTextContents();
    const tree = await (await fetch(new URL(`../${path.split("/")[1]}/recorded-response.txt`, page.url()))).text();
    const plainTree = tree.replaceAll("`", "");
    expect(descriptions.length).toBeGreaterThan(0);
    expect(descriptions.filter((text, i) => !plainTree.includes(`${places[i]} ${text}\n`))).toEqual([]);
  },
);

test("on a phone, the first screen has Vote's paragraph and its first bytes", async () => {
  const page = await open("Vote/v2/", { viewport: { width: 390, height: 664 } });
  for (const selector of [".about", "#request .f.lit"]) expect(await isInView(page, selector), selector).toBe(true);
});

test("the workbench opens a recording, or says that the version wasn't recorded", async () => {
  const page = await open("workbench/");
  await page.selectOption("#api", "InitProducerId");
  await page.locator("#start button").click();
  await page.getByText("InitProducerId v6 has no recorded exchange. There is one for v0-5.").waitFor();
  await page.selectOption("#api", "JoinGroup");
  await page.selectOption("#direction", "response");
  await page.locator("#start button").click();
  await page.getByText("from Kafka 4.4.0.").waitFor();
  await page.selectOption('#tools label:has-text("Fill") select', "refused");
  await expect.poll(() => page.textContent("#editor")).toContain("79 (MEMBER_ID_REQUIRED");
});
