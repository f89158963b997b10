/// <reference lib="dom" />
import { once } from "node:events";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { CHECK_FAILED } from "../../../src/cli/io/report.ts";
import { batch } from "../../troubleshoot/tap/scripted-link.ts";
import { metadata, open, shows, startUi, useBrokerAndBrowser, write } from "./tap-ui.ts";

useBrokerAndBrowser();

const HAS_READ = "The tap has read the log.";

/** Sends a request as the page does. */
async function ask(link: string, path: string, method = "GET"): Promise<unknown> {
  const authorization = `Bearer ${link.split("#tap=")[1]}`;
  return (await fetch(new URL(`/live-tap/${path}`, link), { method, headers: { authorization } })).json();
}

/** Opens a tap whose verdict fails, but only with the log. */
async function openFailed(): Promise<Awaited<ReturnType<typeof startUi>> & { page: Page }> {
  const tap = await startUi("--fault", "Heartbeat silence optional", "--expect", "count orders = 5");
  await metadata(tap.address);
  await write(tap.address);
  const page = await open(tap.link);
  await page.click("#overview-tab");
  await shows(page, ".tap-verdict .state", "It rests on the wire alone.");
  await page.click("button:text-is('Read the log')");
  await shows(page, ".tap-verdict .state", HAS_READ);
  return { ...tap, page };
}

test("the tap keeps a final verdict if a page asks it to judge the wire", async () => {
  const { address, link } = await openFailed();
  await write(address, batch(-1, 0, 11));
  const final = await ask(link, "verdict");
  expect(final).toMatchObject({ laterExchanges: 1, shown: { isFinal: true } });
  expect(await ask(link, "verdict?action=wire", "POST")).toEqual(final);
});

test("a reload on any tab only reads, and changes neither a later response nor the exit code", async () => {
  const { link, page, child } = await openFailed();
  const readAll = (): Promise<unknown[]> =>
    Promise.all(["verdict", "faults", "setup", "exchange/2", "schema-files"].map((path) => ask(link, path)));
  const before = await readAll();
  const methods = new Set<string>();
  page.on("request", (request) => methods.add(request.method()));
  for (const tab of ["#exchanges-tab", "#records-tab", "#overview-tab"]) {
    await page.click(tab);
    await page.reload();
    await page.waitForResponse(/figures-after/);
  }
  await shows(page, ".tap-verdict .state", HAS_READ);
  await shows(page, ".tap-verdict h2", /^Verdict: failed$/);
  expect([...methods]).toEqual(["GET"]);
  expect(await readAll()).toEqual(before);
  child.kill();
  expect(await once(child, "exit")).toEqual([CHECK_FAILED, null]);
});

test("a page takes its first verdict, even if it has asked again in the meantime", async () => {
  const { page } = await openFailed();
  const held: (() => Promise<void>)[] = [];
  await page.route("**/live-tap/verdict?*", (route) => {
    // Ignore the old page's polls. The reloaded page has no verdict yet, so it starts with `known=0`.
    if (held.length === 0 && !route.request().url().endsWith("known=0")) return;
    held.push(() => route.continue());
    if (held.length === 2) void held[0]!();
  });
  await page.waitForRequest("**/live-tap/verdict?*");
  await page.reload();
  await shows(page, ".tap-verdict .state", HAS_READ);
});
