/// <reference lib="dom" />

import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { serveDirectory } from "../../../scripts/lib/serve-directory.ts";
import type { LocalServer } from "../../../src/cli/server/local-server.ts";

const ROOT = new URL("../../../", import.meta.url);
const FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
/** The whole browser draws a window of its own for each test, which takes most of the time. */
const CHROMIUM = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync) ?? "chromium";

/** A phone with touch. */
export const PHONE: BrowserContextOptions = { viewport: { width: 390, height: 720 }, hasTouch: true, isMobile: true };

let browser: Browser;
let site: LocalServer;

/**
 * Serves a directory and starts a browser for a file's tests; both end with them.
 * @param directory the built site by default
 */
export function useSite(directory: string = fileURLToPath(new URL("site/dist", ROOT))): void {
  beforeAll(async () => {
    site = await serveDirectory(directory, { port: 0, compresses: false });
    browser = await launchBrowser();
  });
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
  });
  afterAll(async () => {
    await browser?.close();
    await site?.close();
  });
}

/** Starts the system's Chromium, or the browser that `BROWSER_CHANNEL` names: `chrome`. */
export function launchBrowser(): Promise<Browser> {
  const { BROWSER_CHANNEL: channel, CHROMIUM: executablePath = CHROMIUM } = process.env;
  const args = [...FLAGS, "--disable-component-update", "--disable-sync"];
  return chromium.launch(channel ? { channel, args } : { executablePath, args });
}

/** Opens a page of the site. The test fails if a script of the page throws. */
export async function open(path: string, options: BrowserContextOptions = {}): Promise<Page> {
  // In each new context, the service worker would download a hundred files.
  const page = await (await browser.newContext({ serviceWorkers: "block", ...options })).newPage();
  page.on("pageerror", (error) => expect.fail(`${path}: ${error}`));
  await page.goto(site.url + path, { waitUntil: "load" });
  return page;
}

/** The label of the focused element, or its text. */
export function focused(page: Page): Promise<string> {
  return page.evaluate(() => {
    const element = document.activeElement;
    return element?.getAttribute("aria-label") ?? element?.textContent ?? "";
  });
}

/** Whether the middle of an element is on the screen, with nothing on top of it. */
export function isInView(page: Page, selector: string): Promise<boolean> {
  return page.locator(selector).evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
}
