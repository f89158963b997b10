import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

test.each([
  ["docs/", "light", 700],
  ["docs/", "light", 320],
  ["docs/", "dark", 601],
  ["docs/command/", "light", 1440],
  ["docs/tables/", "dark", 390],
  ["wireshark/", "dark", 390],
] as const)(
  "%s is accessible in the %s theme at %i px, with all links of the top bar",
  async (path, colorScheme, width) => {
    const page = await open(path, { colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
    expect(await axeViolations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await page.locator(".top nav a:visible").count()).toBe(6);
    expect(await page.$eval(".top nav", (nav) => nav.scrollWidth - nav.clientWidth)).toBe(0);
  },
);
