/// <reference lib="dom" />
import { once } from "node:events";
import { type OutgoingHttpHeaders, request } from "node:http";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { readScenario } from "../../../src/live/faults/index.ts";
import { ask, dial } from "../../troubleshoot/tap/sockets.ts";
import { axeViolations } from "./axe.ts";
import { metadata, open, POLL, shows, startUi, useBrokerAndBrowser, write } from "./tap-ui.ts";

useBrokerAndBrowser();

const BOX = ".tap [role=combobox]";
const hasRules = (page: Page, rules: string[]) =>
  expect.poll(() => page.locator(".rules code").allTextContents(), POLL).toEqual(rules);
const focused = (page: Page) => page.evaluate(() => document.activeElement!.ariaLabel);

async function add(page: Page, rule: string): Promise<void> {
  await page.fill(BOX, rule);
  await page.keyboard.press("Enter");
}

/** Types a text again until it gets these suggestions, because the tap's values arrive later. */
async function offers(page: Page, text: string, labels: string[]): Promise<void> {
  const typed = async (): Promise<string[]> => {
    await page.fill(BOX, text);
    return page.locator(".tap [role=option] b").allTextContents();
  };
  await expect.poll(typed, POLL).toEqual(labels);
}

test("the keyboard builds a rule from suggestions, which hits the traffic until it's removed", async () => {
  const { address, link } = await startUi("--fault", "Heartbeat silence");
  await metadata(address);
  const page = await open(link);
  await page.focus(BOX);
  for (const typed of ["prod", "err", "message_too"]) {
    await page.keyboard.type(typed);
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
  }
  await page.keyboard.press("ArrowDown");
  await shows(page, `#${await page.getAttribute(BOX, "aria-activedescendant")}`, /^skip=N let the first/);
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press("Escape");
  expect(await page.getAttribute(BOX, "aria-expanded")).toBe("false");
  await page.keyboard.press("Enter");
  await hasRules(page, ["Heartbeat silence", "Produce error=MESSAGE_TOO_LARGE"]);
  expect(await page.inputValue(BOX)).toBe("");
  expect(await page.locator(".rules .unhit b").allTextContents()).toEqual(["0 hits", "0 hits"]);
  const hasError = (errorCode: number) => ({ responses: [{ partitionResponses: [{ errorCode }] }] });
  expect(await write(address)).toMatchObject(hasError(10));
  await shows(page, ".rules li:not(.unhit)", "1 hit Produce");
  await page.press(".rules li:last-child button", "Enter");
  await hasRules(page, ["Heartbeat silence"]);
  expect(await focused(page)).toBe("Remove Heartbeat silence");
  expect(await write(address)).toMatchObject(hasError(0));
  await page.keyboard.press("Enter");
  await hasRules(page, []);
  expect(await focused(page)).toBe("Rule or scenario");
});

test("a scenario adds none of its rules if the tap refuses a later one", async () => {
  const page = await open((await startUi()).link);
  await add(page, "crash-before-delivery");
  await shows(page, "#rule-error", "kill needs a program");
  await add(page, "Heartbeat silence");
  await hasRules(page, ["Heartbeat silence"]);
});

test("a wrong rule keeps its text and gets the tap's error, as text", async () => {
  const page = await open((await startUi()).link);
  await add(page, "Produce <b>disconect</b>");
  await shows(page, "#rule-error", 'unknown word "<b>disconect</b>"');
  expect(await page.inputValue(BOX)).toBe("Produce <b>disconect</b>");
  expect(await page.getAttribute(BOX, "aria-invalid")).toBe("true");
  expect(await axeViolations(page)).toEqual([]);
  await add(page, "client-id=<i>x</i> disconnect");
  await hasRules(page, ["client-id=<i>x</i> disconnect"]);
  expect(await page.textContent("#rule-error")).toBe("");
});

test("suggestions have what the tap has seen, and the scenarios", async () => {
  const { address, link } = await startUi();
  const page = await open(link);
  await page.click("text=Pause");
  await metadata(address);
  await write(address);
  const hello = requests.ApiVersions(0).encodeFrame({ correlationId: 1, clientId: "<img src=x> app" }, {});
  await once(dial(address).end(hello).resume(), "close");
  await ask(address, requests.FindCoordinator(3), { key: "billing" });
  await offers(page, "topic=", ["orders"]);
  await offers(page, "group=", ["billing"]);
  await offers(page, "broker=", ["1"]);
  await offers(page, "client-id=", ["<img src=x> app", "test"]);
  await page.click(".tap [role=option]");
  expect(await page.inputValue(BOX)).toBe('client-id="<img src=x> app" ');
  await offers(page, "flaky", ["flaky-network"]);
  await page.click(".tap [role=option]");
  await page.click("text=Add rule");
  await hasRules(page, readScenario("flaky-network"));
});

test("hits go on during a pause, and leave the box, its suggestions and the live regions alone", async () => {
  const { address, link } = await startUi("--fault", "Produce delay=1");
  const page = await open(link);
  await page.click("text=Pause");
  await page.fill(BOX, "Fetch d");
  await page.keyboard.press("ArrowDown");
  const state = async () => [
    await focused(page),
    await page.inputValue(BOX),
    await page.textContent(".tap [aria-selected=true]"),
    await page.locator(".tap :is([role=status], [role=alert], [aria-live])").allTextContents(),
  ];
  const before = await state();
  await write(address);
  await shows(page, ".rules", "1 hit");
  await page.$eval("text=Resume", (resume: HTMLElement) => resume.click());
  await shows(page, "#listing .paste", "1 exchange");
  expect(await state()).toEqual(before);
});

test("the page has the address for clients and the seed, and says when the tap has stopped", async () => {
  const { address, link, child } = await startUi("--seed", "7", "--fault", "Fetch silence");
  const page = await open(link);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await shows(page, ".tap", `Bootstrap server ${address}CopySeed 7`);
  await page.click(".tap >> text=Copy");
  await shows(page, ".tap", "Copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(address);
  await page.click("text=Pause");
  child.kill();
  await shows(page, ".tap", "The tap has stopped");
  expect(await page.locator(".tap button:enabled").count()).toBe(0);
  expect(await page.isEditable(BOX)).toBe(false);
  expect(await axeViolations(page)).toEqual([]);
});

test("after another page, the workbench offers the way back to the tap", async () => {
  const { link } = await startUi("--fault", "Fetch silence");
  const page = await open(link);
  await hasRules(page, ["Fetch silence"]);
  await page.click('.top a:text("Manual")');
  await page.click('.top a:text("Workbench")');
  await page.click("text=Back to the tap");
  await hasRules(page, ["Fetch silence"]);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(link.split("=")[1]);
  await page.reload();
  await hasRules(page, ["Fetch silence"]);
  await page.evaluate(() => history.go(-2));
  await page.waitForURL(/docs/);
});

test("only a request with the token, from the tap's own page, reads or changes the rules", async () => {
  const { link } = await startUi("--fault", "Fetch silence");
  const authorization = `Bearer ${link.split("=")[1]}`;
  const statusOf = async (route: string, headers: OutgoingHttpHeaders, body?: string): Promise<number> => {
    const [method, path] = route.split(" ");
    const sent = request(new URL(`/live-tap/${path}`, link), { method, headers }).end(body);
    return (await once(sent, "response"))[0].resume().statusCode;
  };
  const refused = [
    {},
    { authorization: "Bearer 0" },
    { authorization, origin: "http://other.test" },
    { authorization, host: "other.test" },
  ];
  for (const route of ["GET setup", "GET seen", "GET faults", "POST faults", "DELETE faults", "DELETE faults/1"]) {
    const body = route === "POST faults" ? "Produce disconnect" : undefined;
    const statuses = await Promise.all(refused.map((headers) => statusOf(route, headers, body)));
    expect(statuses, route).toEqual([403, 403, 403, 421]);
  }
  for (const body of ["", "{", "scenarios/flaky-network.rules", "x".repeat(20_000)])
    expect(await statusOf("POST faults", { authorization }, body)).toBe(400);
  expect(await statusOf("DELETE faults/9", { authorization })).toBe(404);
  const response = await fetch(new URL("/live-tap/faults", link), { headers: { authorization } });
  expect(await response.json()).toMatchObject({ faults: [{ rule: "Fetch silence" }] });
});
