/// <reference lib="dom" />
import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { sample } from "../../long.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const MANUAL = globSync("docs/**/index.html", { cwd: new URL("../../../site/dist/", import.meta.url) }).sort();
const OTHERS = [
  "",
  "Vote/v2/",
  "Vote/",
  "Fetch/v18-recorded/",
  "Fetch/diff/11-12/",
  "errors/",
  "compat/",
  "guides/build-a-broker/",
  "library/messages/",
  "clients/librdkafka/",
  "test/",
];
/** The width of A4 with Chromium's margins. */
const PAPER = { width: 718, height: 1000 };

/** Runs in the page. Lists what doesn't reach the paper, and the buttons that do. */
function listFaults(): string[] {
  const describe = (fault: string, element: Element): string =>
    `${fault}: ${element.localName}.${element.className} ${element.textContent.slice(0, 40)}`;
  const faults: string[] = [];
  for (const element of document.querySelectorAll("main *")) {
    if (!element.checkVisibility() || element.closest(".sr")) continue;
    const isClipping = getComputedStyle(element).overflow !== "visible";
    const hidden = Math.max(element.scrollWidth - element.clientWidth, element.scrollHeight - element.clientHeight);
    if ((isClipping && hidden > 1) || element.getBoundingClientRect().right > innerWidth + 1)
      faults.push(describe("cut off", element));
    if (element.matches("button")) faults.push(describe("button", element));
    if (element.matches("summary") && element.nextElementSibling?.checkVisibility() === false)
      faults.push(describe("folded", element));
  }
  return faults;
}

test("a printed table says that it's filtered", async () => {
  const page = await open("errors/");
  await page.evaluate(() =>
    addEventListener("beforeprint", () => {
      document.body.dataset.printed = document.querySelector("main .note")?.textContent ?? "";
    }),
  );
  const printNote = (): Promise<string | null> => page.pdf().then(() => page.getAttribute("body", "data-printed"));
  await page.fill("#filter [name=q]", "35");
  await page.locator("#filter label", { hasText: "Don't retry" }).click();
  expect(await printNote()).toMatch(/^Filtered by "35" and "Don't retry": 1 of \d+ errors\.$/);
  expect(await page.locator("main .note").count()).toBe(0);
  await page.fill("#filter [name=q]", "");
  await page.locator("#filter label", { hasText: "All" }).click();
  expect(await printNote()).toBe("");
});

test("a printed page cuts off nothing, has its folded notes, and has no buttons", { timeout: 120_000 }, async () => {
  expect(MANUAL.length).toBeGreaterThan(40);
  const page = await open("", { viewport: PAPER });
  const root = page.url();
  await page.emulateMedia({ media: "print" });
  for (const path of [...sample(MANUAL, 4), ...OTHERS]) {
    await page.goto(root + path);
    expect.soft((await page.evaluate(listFaults)).slice(0, 3), path).toEqual([]);
  }
});
