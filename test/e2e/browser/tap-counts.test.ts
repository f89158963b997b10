/// <reference lib="dom" />
import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { metadata, open, shows, startUi, useBrokerAndBrowser, write } from "./tap-ui.ts";

useBrokerAndBrowser();

const RULE = "Produce error=MESSAGE_TOO_LARGE";

test("a rejected record says so in its row", async () => {
  const { address, link } = await startUi("--fault", RULE);
  await metadata(address);
  await write(address);
  const page = await open(link);
  await page.click("#records-tab");
  await shows(page, "#records [role=gridcell].payload", /^rejected /);
});

test("a removed rule keeps its last count", async () => {
  const { address, link } = await startUi("--fault", RULE);
  await metadata(address);
  const page = await open(link);
  await shows(page, ".rules", "0 hits");
  // The page doesn't learn of the hit before the rule is removed.
  await page.route("**/live-tap/faults", () => {});
  await write(address);
  await page.click(".rules button");
  await shows(page, ".removed-rules", `Removed after 1 hit: ${RULE}`);
  expect(await axeViolations(page)).toEqual([]);
});
