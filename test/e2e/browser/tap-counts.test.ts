/// <reference lib="dom" />
import { expect, test } from "vitest";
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
