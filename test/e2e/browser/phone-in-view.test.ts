/// <reference lib="dom" />
import { expect, test } from "vitest";
import { isInView, open, PHONE, useSite } from "./open-site.ts";
import { panel, row, started } from "./workbench-page.ts";

useSite();

test("on a phone, a new record isn't behind the panel", async () => {
  const page = await started("Produce", "request", "realistic");
  await page.setViewportSize(PHONE.viewport!);
  await row(page, "records").click();
  const [list, cover] = [(await row(page, "records").boundingBox())!, (await panel(page).boundingBox())!];
  await page.evaluate((distance) => scrollBy(0, distance), list.y + list.height - cover.y);
  await panel(page).getByRole("button", { name: "Add a record" }).click();
  expect(await isInView(page, ".tree .lit")).toBe(true);
});

test("on a phone, a tapped UUID shows all its bytes", async () => {
  const page = await open("Vote/v2/", PHONE);
  await page.locator("#request .n .k b:has-text('ReplicaDirectoryId')").tap();
  const code = page.locator("#request .gauge code");
  expect((await code.textContent())!.match(/\w\w/g)).toHaveLength(16);
  const [own, gauge] = [(await code.boundingBox())!, (await page.locator("#request .gauge").boundingBox())!];
  expect(own.x + own.width).toBeLessThanOrEqual(gauge.x + gauge.width);
  expect(own.y).toBeGreaterThanOrEqual(gauge.y);
});
