/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { open, PHONE, useSite } from "./open-site.ts";

useSite();

const REQUEST = "0000000e 0012 0000 00000001 0004 64656d6f";

/** Leaves no room in the tab's storage, so that a short text fails as a log of several megabytes does. */
function fillStorage(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (let size = 1 << 23; size > 0; size >>= 1)
      try {
        sessionStorage.setItem("filler", (sessionStorage.getItem("filler") ?? "") + "x".repeat(size));
      } catch {}
  });
}

test.each([
  ["laptop", {}],
  ["phone", PHONE],
])("on a %s, the search stays open and says what to do if it can't pass a text on", async (_device, options) => {
  const page = await open("errors/", options);
  await fillStorage(page);
  await page.click("#search-button");
  await page.fill("#query", REQUEST);
  await page.getByRole("option", { name: "Decode this" }).click();
  await page.getByText("no room for this text. Open Workbench").waitFor();
  expect(await page.inputValue("#query")).toBe(REQUEST);
});

test("Troubleshoot says what to do if it can't pass bytes to the workbench", async () => {
  const page = await open("troubleshoot/");
  await fillStorage(page);
  await page.fill("#error", REQUEST);
  await page.getByRole("button", { name: "Open the bytes in the workbench" }).click();
  expect(await page.getByRole("alert").textContent()).toContain("Open Workbench, and paste it there.");
});
