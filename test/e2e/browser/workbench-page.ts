/// <reference lib="dom" />
import type { Locator, Page } from "playwright-core";
import { open } from "./open-site.ts";

/** An ApiVersions response of v4, complete. */
export const RESPONSE = "0000001300000007000002001200000004000000000000";
/** The same with a tag count in its header, which ApiVersions responses don't have. */
export const ONE_TOO_MANY = "000000140000000700000002001200000004000000000000";

/** The bytes of the layout. Short messages are drawn as a whole. */
export function bytesOf(page: Page): Promise<string> {
  return page.locator(".layout .half .f").evaluateAll((fields) =>
    fields
      .flatMap((field) => [...field.childNodes].filter((node) => !(node as HTMLElement).matches?.(".r")))
      .map((node) => node.textContent)
      .join("")
      .replace(/\s/g, ""),
  );
}

export async function pasted(text: string, options = {}): Promise<Page> {
  const page = await open("workbench/", options);
  await decode(page, text);
  return page;
}

export async function decode(page: Page, text: string): Promise<void> {
  await page.fill("#ask", text);
  await page.click('button:text-is("Decode")');
  await page.waitForSelector("#verdict h1");
}

export const readState = (page: Page) => page.locator("#verdict h1 i").getAttribute("class");

export async function started(api: string, direction: string, preset = "smallest", version?: string): Promise<Page> {
  const page = await open("workbench/");
  await page.selectOption("#api", api);
  if (version) await page.selectOption("#version", version);
  await page.selectOption("#direction", direction);
  await page.selectOption("#preset", preset);
  await page.click('#start button:text-is("Open")');
  await page.waitForSelector(".tree");
  return page;
}

/** Says that an ApiVersions response of v4 was expected, and waits for the fix. */
export async function expectResponse(page: Page): Promise<void> {
  for (const [i, value] of ["ApiVersions", "4", "response"].entries()) {
    // The previous verdict stays for a moment, and may have a button too.
    const previous = await page.waitForSelector("#verdict h1");
    await page.locator("#expected select").nth(i).selectOption(value);
    await previous.waitForElementState("hidden");
    await page.waitForSelector("#verdict h1");
  }
  await page.waitForSelector("#verdict .do .main");
}

export const title = (page: Page): Promise<string | null> => page.locator("#verdict h1").textContent();
export const row = (page: Page, name: string): Locator => page.locator(`.n:has(> .k > b:text-is("${name}"))`).last();
export const panel = (page: Page): Locator => page.locator(".panel");
export const isOnScreen = (locator: Locator): Promise<boolean> =>
  locator.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight;
  });

/** Types a value where it is in the tree. */
export async function type(page: Page, name: string, value: string): Promise<void> {
  await row(page, name).dblclick();
  await page.keyboard.type(value);
  await page.keyboard.press("Enter");
}

/** Waits until the page has loaded what it needs, and has no other work. */
export async function waitUntilIdle(page: Page): Promise<void> {
  await page.waitForSelector('#status:text-is("Working…")', { state: "attached" });
}
