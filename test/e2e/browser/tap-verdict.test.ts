/// <reference lib="dom" />
import { expect, test } from "vitest";
import { batch } from "../../troubleshoot/tap/scripted-link.ts";
import { axeViolations } from "./axe.ts";
import { metadata, open, shows, startUi, useBrokerAndBrowser, write } from "./tap-ui.ts";

useBrokerAndBrowser();

const TITLE = ".tap-verdict h2";
const RULE = "Produce error=REQUEST_TIMED_OUT times=1";

test("the overview has the verdict, which gets outdated, reads the log and starts again", async () => {
  const { address, link, child } = await startUi("--fault", RULE, "--expect", "count orders = 1");
  await metadata(address);
  await write(address);
  await write(address);
  const page = await open(link);
  const actions: string[] = [];
  page.on("request", (request) => actions.push(...new URL(request.url()).searchParams.getAll("action")));
  await page.click("#overview-tab");
  await shows(page, TITLE, /^Verdict: failed$/);
  await shows(page, ".tap-verdict li", "1 record was written twice.");
  await shows(page, ".tap-verdict dl", `1 hit: ${RULE} 1 at client test`);
  await shows(page, ".tap-verdict .finding h3", "Client test wrote 1 record to topic orders more than once");
  await shows(page, "#overview-tab", "Overview failed");
  await shows(page, ".overview > .findings h2", /^Other checks, since the tap started: /);

  await write(address, batch(-1, 0, 11));
  await shows(page, TITLE, "Verdict: failed (outdated)");
  await shows(page, ".tap-verdict .state", "1 exchange came after this verdict.");
  await page.click("button:text-is('Read the log')");
  await shows(page, ".tap-verdict .state", "The tap has read the log.");
  await shows(page, ".tap-verdict dl", /^Topics and groupsfailed: topic orders .*Expectationsfailed: count orders = 1/);
  expect(await axeViolations(page)).toEqual([]);

  await page.click(".tap-verdict [aria-label='Exchange 2']");
  expect(await page.getAttribute("#exchanges .entries [aria-selected=true]", "id")).toBe("entry-2");
  await page.click("#overview-tab");
  await page.click("button:text-is('Start over')");
  await shows(page, TITLE, "No verdict yet");
  await shows(page, ".rules", `0 hits ${RULE}`);
  await shows(page, "#overview-tab", /^Overview $/);
  await page.click(".rules button");
  await shows(page, ".rules", /^$/);
  await write(address, batch(-1, 0, 12));
  await page.click("button:text-is('Read the log')");
  await shows(page, TITLE, /^Verdict: passed$/);
  await shows(page, ".tap-verdict dl", /passed: count orders = 1 .*Checked/);
  expect(actions).toEqual(["wire", "log", "restart", "log"]);

  child.kill();
  await shows(page, ".tap-verdict [aria-disabled=true]", "Read the log");
  await shows(page, TITLE, /^Verdict: passed$/);
});

test("a fault by hand gets rows without a warning colour, and stays listed after its removal and a reload", async () => {
  const { address, link } = await startUi();
  await metadata(address);
  await write(address);
  const page = await open(link);
  await page.click("#overview-tab");
  await shows(page, TITLE, /^Verdict: untested$/);
  const colourOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((node) => getComputedStyle(node).color);
  const plain = await colourOf(TITLE);

  await page.fill(".tap form input", "Produce delay=300ms");
  await page.click("button:text-is('Add rule')");
  await shows(page, ".rules", "0 hits Produce delay=300ms");
  await write(address, batch(-1, 0, 11));
  await page.click(".rules button");
  await shows(page, ".removed-rules", "Removed after 1 hit");
  await page.reload();
  await page.click("#overview-tab");
  await shows(page, TITLE, /^Verdict: unknown$/);
  await shows(page, ".tap-verdict dl", "unknown: topic orders Add --expect 'count orders = N', or --trust orders.");
  await shows(page, ".tap-verdict dl", "1 hit, then removed: Produce delay=300ms");
  expect([await colourOf(TITLE), await colourOf(".tap-verdict dd b")]).toEqual([plain, plain]);
  expect(await page.textContent(".overview")).not.toContain("failed exchange");
  expect(await axeViolations(page)).toEqual([]);
});
