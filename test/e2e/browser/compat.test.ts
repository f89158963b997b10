/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { apiHistory, BROKERS, defaultCatalog, negotiate, supportedVersions } from "../../../src/core/catalog/index.ts";
import { responses } from "../../core/protocol/api-versions-data.ts";
import { sample } from "../../long.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const rowOf = (page: Page, table: string, name: string): Promise<string[]> =>
  page
    .locator(`${table} tr`, { has: page.getByRole("link", { name, exact: true }) })
    .locator("td")
    .allTextContents();

test("without JavaScript the table of APIs and releases is whole, and the rest is hidden", async () => {
  const page = await open("compat/", { javaScriptEnabled: false });
  const heads = await page.locator(".releases thead tr").last().locator("th").allTextContents();
  const fetch = await rowOf(page, ".releases", "Fetch");
  expect(fetch[heads.indexOf("4.0") - 1]).toBe("17");
  expect(fetch.at(-1)).toBe("18");
  expect(await page.locator("#meet, #paste").filter({ visible: true }).count()).toBe(0);
});

describe("a client and a broker", () => {
  test("are marked, with the versions that they use, and are in the address", async () => {
    const page = await open("compat/");
    await page.selectOption("#client", { label: "Kafka 3.0" });
    await page.selectOption("#broker", { label: "Kafka 4.0" });
    expect(await page.locator("#meets").textContent()).toMatch(/^Client 3\.0, broker 4\.0: \d+ APIs in common$/);
    expect((await rowOf(page, ".releases", "Fetch"))[0]).toBe("v12");
    expect(new URL(page.url()).hash).toBe("#3.0-4.0");
    await page.reload();
    expect(await page.locator("#meets").textContent()).toContain("Client 3.0, broker 4.0");
  });

  test("say if they share no version, and have room for their ranges", async () => {
    const page = await open("compat/#1.0-4.0");
    expect((await rowOf(page, ".releases", "DescribeConfigs"))[0]).toBe("lost");
    const overflows = await page
      .locator(".releases td")
      .evaluateAll((cells) => cells.map(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth));
    expect(Math.max(...overflows)).toBe(0);
  });

  test("of any release use the versions that the command finds, and lost APIs are marked", async () => {
    const history = apiHistory(defaultCatalog().history!);
    const { releases } = history;
    const page = await open("compat/");
    // Each release is a client once, and a broker once.
    const pairs = releases.map((release, i) => [release, releases.at(-1 - i)!] as const);
    for (const [client, broker] of sample(pairs, 8)) {
      const [ours, theirs] = [client, broker].map((name) => supportedVersions(history, name, { listeners: BROKERS }));
      const expected = negotiate(history, ours!, theirs!).flatMap(({ name, client, version }) =>
        client ? `${name} ${version === undefined ? "lost" : `v${version}`}` : [],
      );
      await page.goto(new URL(`#${client}-${broker}`, page.url()).href);
      await page.getByText(`Client ${client}, broker ${broker}:`).waitFor();
      const uses = await page.$$eval(".releases .use", (cells) =>
        cells.map((cell) => `${cell.previousElementSibling!.textContent} ${cell.textContent}`),
      );
      expect(uses.filter((use) => !use.endsWith(" none")).sort(), `${client}-${broker}`).toEqual(expected.sort());
      const heads = await page.locator(".releases th:is(.client, .broker):visible").allTextContents();
      expect(new Set(heads)).toEqual(new Set([client, broker]));
    }
  });

  test("can have a patch number", async () => {
    const page = await open("compat/#0.10.2.1-v4.4.0");
    expect(await page.textContent("#meets")).toBe("Client 0.10.2, broker 4.4: 13 APIs in common");
  });

  test.each(["9.9-4.0", "3.0-9.9"])("get no answer for #%s, until you choose a known release", async (names) => {
    const page = await open(`compat/#${names}`);
    expect(await page.textContent("#meets")).toBe('Unknown Kafka release "9.9". Choose one from the list.');
    expect((await page.locator(".releases .use").allTextContents()).join("")).toBe("");
    await (names.startsWith("9.9") ? page.selectOption("#client", "3.0") : page.selectOption("#broker", "4.0"));
    expect(await page.textContent("#meets")).toContain("Client 3.0, broker 4.0");
  });

  test("2.8 and 4.4 have 53 APIs in common", async () => {
    const page = await open("compat/#2.8-4.4");
    expect(await page.locator("#meets").textContent()).toBe("Client 2.8, broker 4.4: 53 APIs in common");
  });
});

describe("a pasted response", () => {
  test.each(["broker-v0", "broker-v5"])("%s tells the release", async (name) => {
    const page = await open("compat/#2.8-4.4");
    await page.locator("#paste summary").click();
    await page.fill("#response", responses.get(name)!);
    await page.locator("#answer .note").waitFor();
    expect(await page.locator("#answer .note p").textContent()).toBe("It looks like Kafka 4.4, a broker");
    expect(await rowOf(page, "#answer", "Produce")).toEqual(["v9", "0-13"]);
  });

  test("follows the client, also after a failed load", async () => {
    const page = await open("compat/");
    await page.route("**/compat.json", (route) => route.abort(), { times: 1 });
    await page.locator("#paste summary").click();
    await page.fill("#response", responses.get("broker-v3")!);
    await page.locator("#answer", { hasText: "didn't load" }).waitFor();
    await page.selectOption("#client", { label: "Kafka 2.0" });
    await page.locator("#answer h2", { hasText: "Client 2.0 and this server" }).waitFor();
  });

  test("stays after a reload, and agrees with the table", async () => {
    const page = await open("compat/");
    await page.locator("#paste summary").click();
    await page.fill("#response", responses.get("broker-v5")!);
    await page.selectOption("#client", { label: "Kafka 3.6" });
    await page.reload();
    await page.locator("#answer h2", { hasText: "Client 3.6 and this server" }).waitFor();
    for (const table of ["#answer", ".releases"]) expect((await rowOf(page, table, "OffsetCommit"))[0]).toBe("v8");
  });

  test("can be JSON; anything else gets an error", async () => {
    const page = await open("compat/");
    await page.locator("#paste summary").click();
    await page.fill("#response", '{"apiKeys": [{"apiKey": 999, "minVersion": 0, "maxVersion": 1}]}');
    await page.locator("#answer", { hasText: "Only the server supports: API 999" }).waitFor();
    for (const [text, said] of [
      ["<b>no</b>", "expected bytes, hex digits or JSON"],
      ["00ff", "got 2 bytes that don't fit any version"],
    ]) {
      await page.fill("#response", text!);
      await page.locator("#answer .note", { hasText: said! }).waitFor();
    }
  });

  test("gives an answer that fits a phone and is accessible", async () => {
    const page = await open("compat/#2.8-4.4", { bypassCSP: true, viewport: { width: 320, height: 800 } });
    await page.locator("#paste summary").click();
    await page.fill("#response", responses.get("broker-v3")!);
    await page.locator("#answer .note").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  });
});
