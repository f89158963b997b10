/// <reference lib="dom" />
// The folder of `kwire generate site`, below the root of a server that only has files.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { isInView, open, useSite } from "./open-site.ts";

const COMMAND = fileURLToPath(new URL("../../../dist/bin/kwire.cjs", import.meta.url));
const BASE = "team/tools/kafka/";
const directory = mkdtempSync(join(tmpdir(), "kwire-hosted-"));

beforeAll(() => {
  execFileSync(process.execPath, [COMMAND, "generate", "site", "--out", join(directory, BASE)], { stdio: "pipe" });
}, 120_000);
useSite(directory);
afterAll(() => rmSync(directory, { recursive: true }), 120_000);

/** The test fails if the page or one of its workers asks for a file that the folder lacks. */
async function openHosted(path: string): Promise<Page> {
  const page = await open(`${BASE}offline/`);
  const missing: string[] = [];
  page.context().on("response", (response) => response.ok() || missing.push(response.url()));
  onTestFinished(() => expect(missing).toEqual([]));
  await page.goto(new URL(`../${path}`, page.url()).href);
  return page;
}

test("the home page has its styles and fonts", async () => {
  const page = await openHosted("");
  const fonts = await page.evaluate(() =>
    Promise.all([...document.fonts].map(async (font) => (await font.load()).family)),
  );
  expect(fonts.join()).toMatch(/Kwire Sans.*Kwire Mono/);
});

test.each([
  ["Vote NodeEndpoints", "Vote/v2/#response.NodeEndpoints"],
  ["DivergingEpoch", "Fetch/v18/#response.Responses[0].Partitions[0].DivergingEpoch"],
  ["hosting the site", "docs/install/#host-the-site-for-your-team"],
])("the search for %s leads to its target", async (query, address) => {
  const page = await openHosted("");
  await page.fill("#ask", query);
  await page.locator(".search [role=option]").first().click();
  await page.waitForURL(({ pathname, hash }) => pathname + hash === `/${BASE}${address}`);
  await expect.poll(() => isInView(page, ":target")).toBe(true);
});

test("the workbench recognizes bytes", async () => {
  const page = await openHosted("");
  await page.fill("#ask", "0000000e 0012 0000 00000001 0004 64656d6f");
  await page.locator(".search [role=option]").first().click();
  await page.waitForSelector(".tree");
  expect(await page.textContent("#verdict h1")).toContain("ApiVersions request v0");
});

test("the workbench names a broken rule, and links to it", async () => {
  const page = await openHosted("OffsetCommit/v10/");
  await page.locator("#request a[href*=workbench]:visible").first().click();
  expect(await page.textContent(".rule-note")).toContain("UNKNOWN_TOPIC_ID");
  await page.click(".rule-note a");
  expect(await page.textContent(".protocol-rule:target")).toContain("never zero");
});

test("the workbench diagnoses a sample capture", async () => {
  const page = await openHosted("workbench/#incident=lost-writes");
  await expect.poll(() => page.textContent(".findings"), { timeout: 30_000 }).toContain("receipts");
});

test("features that need a broker name kwire's own server", async () => {
  const page = await openHosted("Metadata/v12/");
  await page.getByRole("button", { name: /^Send/ }).click();
  await expect.poll(() => page.textContent("dialog[open]")).toContain("kwire serve --to");
  await page.goto(new URL("../../troubleshoot/", page.url()).href);
  expect(await page.textContent("#cluster-command")).toContain("kwire serve --to");
});

test("without a network, a page that you haven't visited leads to the stored pages", async () => {
  const page = await open(BASE, { serviceWorkers: "allow" });
  const home = page.url();
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await page.context().setOffline(true);
  await page.goto(`${home}Fetch/diff/12-13/`);
  await page.locator(".offline").getByRole("link", { name: "Errors" }).click();
  await page.waitForURL(`${home}errors/`);
  expect(await page.textContent("h1")).toBe("Errors");
});
