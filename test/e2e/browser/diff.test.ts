/// <reference lib="dom" />
import { existsSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";
import { presetDoc } from "../../../src/inspect/edit/index.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const DIST = new URL("../../../site/dist/", import.meta.url);
const catalog = defaultCatalog();

/** The bytes of one version on the page, in order. What both have the same is there once. */
async function bytesOf(page: Page, version: number): Promise<string> {
  const hexes = await page
    .locator("#request .diff li:not(:has(li)) .take")
    .evaluateAll(
      (takes, name) =>
        takes
          .filter(
            (take) => take.closest("li")!.className === "same" || take.querySelector("small")!.textContent === name,
          )
          .map((take) => take.querySelector("code")!.textContent),
      `v${version}`,
    );
  return hexes.join("").replaceAll(" ", "");
}

test("any two versions have a page", () => {
  const missing = [...catalog.messages.values(), ...catalog.pastMessages]
    .filter(({ type }) => type !== "response")
    .flatMap((schema) => {
      const name = catalog.apiOf(schema)?.name ?? schema.name;
      const versions = catalog.versions(schema.name);
      return versions.flatMap((newer) =>
        versions.filter((older) => older < newer).map((older) => `${name}/diff/${older}-${newer}/index.html`),
      );
    });
  expect(missing.length).toBe(1219);
  expect(missing.filter((file) => !existsSync(new URL(file, DIST)))).toEqual([]);
});

describe("without JavaScript", () => {
  test("a page says what changed, and has the bytes of both versions", async () => {
    const page = await open("Fetch/diff/12-13/", { javaScriptEnabled: false });
    const rows = await page.locator(".fields tbody tr").allTextContents();
    expect(rows.map((row) => row.replace(/\s+/g, " ").trim())).toEqual([
      "Request Topics.Topic removed string",
      "Request Topics.TopicId new uuid",
      "Request ForgottenTopicsData.Topic removed string",
      "Request ForgottenTopicsData.TopicId new uuid",
      "Response Responses.Topic removed string",
      "Response Responses.TopicId new uuid",
    ]);
    for (const version of [12, 13]) {
      const subject = { kind: "frame", api: "Fetch", direction: "request", version, sizePrefix: true } as const;
      expect(await bytesOf(page, version)).toBe(toHex(presetDoc(catalog, subject, "realistic").bytes));
    }
    const kip = page.getByRole("link", { name: "KIP-516: Topic Identifiers" });
    expect(await kip.getAttribute("href")).toMatch(/\/KIP-516%3A\+Topic\+Identifiers$/);
  });

  test("what is the same is closed, and opens", async () => {
    const page = await open("Fetch/diff/12-13/", { javaScriptEnabled: false });
    const shown = page.locator("#request .take").filter({ visible: true });
    const few = await shown.count();
    await page.locator("#request .same summary").nth(1).click();
    expect(await shown.count()).toBeGreaterThan(few);
  });

  test("every step of the history and every two versions are linked", async () => {
    const page = await open("Fetch/", { javaScriptEnabled: false });
    expect(await page.locator(".history a[href='diff/12-13/']").count()).toBe(1);
    expect(await page.locator(".pairs a").count()).toBe(171);
  });

  test("a removed version says so", async () => {
    const page = await open("Fetch/diff/3-4/", { javaScriptEnabled: false });
    expect(await page.locator(".note").allTextContents()).toEqual([
      "v3 is in Kafka 0.10.1 to 3.9, removed in 4.0. v4 is in Kafka 0.11.0 and later.",
    ]);
  });
});

test("the ruler compares with any other version", async () => {
  const page = await open("Fetch/diff/12-13/");
  await page.locator(".ruler a", { hasText: /^18$/ }).click();
  await page.waitForURL("**/Fetch/diff/12-18/");
  await page.locator(".ruler a", { hasText: /^12$/ }).click();
  await page.waitForURL("**/Fetch/v12/");
});

test("[ and ] lead to the neighbours", async () => {
  const page = await open("Fetch/diff/12-13/");
  await page.keyboard.press("]");
  await page.waitForURL("**/Fetch/diff/13-14/");
  await page.keyboard.press("[");
  await page.waitForURL("**/Fetch/diff/12-13/");
});

test("a version's page links to its changes, and those link to the fields", async () => {
  const page = await open("Vote/v2/");
  await page.getByText("Compare with v1").click();
  await page.waitForURL("**/Vote/diff/1-2/");
  await page.locator(".diff a", { hasText: "PreVote" }).click();
  await page.waitForURL("**/Vote/v2/#request.Topics[0].Partitions[0].PreVote");
  expect(await page.locator("[data-m=request] .n.lit").textContent()).toContain("PreVote bool = false");
});

describe("an API's page", () => {
  test("has each field with the versions in which it exists and can be null", async () => {
    const page = await open("Metadata/");
    const cells = page.locator(".field-table .request tr", { hasText: "MetadataRequestTopic" }).locator("th, td");
    expect(await cells.allInnerTexts()).toEqual([
      "Topics",
      "[]MetadataRequestTopic",
      "empty",
      "",
      "0",
      "1-13, can be null",
    ]);
    const [bar, first, last] = await Promise.all(
      [cells.last(), page.locator("[data-version='1']"), page.locator("[data-version='13']")].map((cell) =>
        cell.boundingBox(),
      ),
    );
    expect([bar!.x, bar!.x + bar!.width]).toEqual([first!.x, last!.x + last!.width]);
  });

  test("leads from two chosen versions to their comparison", async () => {
    const page = await open("Fetch/");
    const readChosen = (): Promise<string[]> => page.locator(".chosen").allTextContents();
    await page.getByLabel("First version").selectOption("18");
    expect(await readChosen()).toEqual(["17", "18"]);
    await page.getByLabel("Second version").selectOption("4");
    expect(await readChosen()).toEqual(["4", "18"]);
    await page.locator("#compare").getByRole("link", { name: "Compare" }).click();
    await page.waitForURL("**/Fetch/diff/4-18/");
  });
});
