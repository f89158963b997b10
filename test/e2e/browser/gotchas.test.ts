/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { allGotchas } from "../../../src/inspect/gotchas/index.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const DIST = new URL("../../../site/dist/", import.meta.url);

describe("next to a message", () => {
  test("the most specific mistake is first, and links to its details", async () => {
    const page = await open("ApiVersions/v4/");
    const first = page.locator(".gotchas p").first();
    expect(await first.locator("b").textContent()).toBe("ApiVersions responses always use header v0.");
    await first.getByRole("link", { name: "Details" }).click();
    await page.waitForURL("**/gotchas/#api-versions-header");
    expect(await page.locator(".gotcha:target h3").textContent()).toBe("ApiVersions responses always use header v0");
  });

  test("the others open without JavaScript", async () => {
    const page = await open("Vote/v2/", { javaScriptEnabled: false });
    await page.locator(".gotchas summary").click();
    expect(await page.getByRole("link", { name: "client_id is never a compact string" }).isVisible()).toBe(true);
  });

  test("they depend on the version: Metadata v8 has no compact lengths, v9 does", async () => {
    const text = async (path: string): Promise<string> => (await (await open(path)).locator(".gotchas").textContent())!;
    expect(await text("Metadata/v8/")).not.toContain("compact");
    expect(await text("Metadata/v9/")).toContain("client_id is never a compact string");
  });
});

describe("the list of gotchas", () => {
  test("has each of them, with its rule and its examples", async () => {
    const page = await open("gotchas/");
    expect(await page.locator("article.gotcha").count()).toBe(allGotchas().length);
    for (const { id, title, examples } of allGotchas()) {
      const article = page.locator(`article#${id}`);
      expect(await article.locator("h3").textContent()).toBe(title);
      expect(await article.locator(".links a").count(), id).toBeGreaterThan(0);
      expect(await article.locator("tr").count(), id).toBe(examples?.().length ?? 0);
    }
  });
});

test("a page's Markdown file lists them too", () => {
  const markdown = readFileSync(new URL("ApiVersions/v4/index.md", DIST), "utf8");
  expect(markdown).toContain("## Gotchas");
  expect(markdown).toContain("[client_id is never a compact string](../../gotchas/#client-id)");
  expect(readFileSync(new URL("llms.txt", DIST), "utf8")).toContain("is at gotchas/");
});
