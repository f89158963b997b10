/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import type { BrowserContextOptions, Page } from "playwright-core";
import { expect, test } from "vitest";
import { fromHex } from "../../../src/core/wire/index.ts";
import { shareFragment } from "../../../src/inspect/edit/index.ts";
import { PLAIN_LOGIN, withSize, writeProduceResponse } from "../../site/wrong-messages.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const LAPTOP = { viewport: { width: 1440, height: 800 } };
/** An ApiVersions response of v4. Its count is one too small, and one of its last six zeros is missing. */
const TWO_MISTAKES = withSize("00000007 0000 01 0012 0000 0004 0000000000");

async function openResponse(
  api: string,
  version: number,
  hex: string,
  options: BrowserContextOptions = LAPTOP,
): Promise<Page> {
  const subject = { kind: "frame", api, version, direction: "response", sizePrefix: true } as const;
  const link = shareFragment({ doc: { subject, bytes: fromHex(hex)!, locks: [] }, select: undefined });
  const page = await open(`workbench/#${link}`, options);
  await page.waitForSelector(".tree");
  return page;
}

/** The mistakes and the bytes of each mark. */
function listMarks(page: Page, selector = ".place"): Promise<string[]> {
  return page.$$eval(selector, (marks) => marks.map(({ dataset }) => `${dataset.mistakes}: ${dataset.hex || "gap"}`));
}

async function downloadHex(page: Page): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('#tools :text-is("Download")')]);
  return readFileSync(await download.path(), "hex");
}

test("the first example marks both lengths, shows its fix once, and fits a laptop", async () => {
  const page = await open("workbench/", LAPTOP);
  await page.click("[data-example] >> nth=0");
  await page.getByRole("heading", { name: "ApiVersions request v4: 1 likely mistake" }).waitFor();
  expect(await listMarks(page)).toEqual(["1: 09", "1: 03"]);
  expect(await page.locator(".f.bad").count()).toBe(0);
  for (const text of ["are one too small.", "0x15 and 0x1f"]) expect(await page.getByText(text).count()).toBe(1);
  expect(await page.$eval(".bytes .scrolls", (box) => box.scrollHeight - box.clientHeight)).toBe(0);
  expect(await page.$eval("#tools", (tools) => tools.getBoundingClientRect().bottom + scrollY)).toBeLessThanOrEqual(
    800,
  );
  await page.getByRole("button", { name: "Apply fix" }).click();
  expect(await downloadHex(page)).toBe(
    withSize("0012 0004 00000007 00066d792d617070 00 0a6d792d636c69656e74 04312e30 00"),
  );
  expect(await listMarks(page)).toEqual([]);
  await page.click('#verdict button:text-is("Undo")');
  expect(await listMarks(page)).toEqual(["1: 09", "1: 03"]);
});

test("the pointer and the focus highlight the places of one mistake, and a tie has no number", async () => {
  const page = await openResponse("ApiVersions", 4, TWO_MISTAKES);
  await page.hover('[data-mistake="1"]');
  expect(await listMarks(page, ".pointed")).toEqual(["1: 01"]);
  await page.hover("#verdict h1");
  expect(await listMarks(page, ".pointed")).toEqual([]);
  await page.press('[data-mistake="2"] button', "Enter");
  expect(await listMarks(page, ".pointed")).toEqual(["2: gap"]);
  expect(await page.textContent(".n.lit")).toContain("Missing. See mistake 2.");
  expect(await page.textContent(".fault-list > :not([data-mistake])")).toMatch(/^Or, about as likely, instead of 2/);
});

test("the fix gives the version that the reader expects", async () => {
  const page = await openResponse("Produce", 8, writeProduceResponse(1, "ffff"));
  await page.locator("#expected select").nth(1).selectOption("9");
  await page.getByText("Expected v9, but the bytes have the layout of v8.").waitFor();
  await page.getByRole("button", { name: "Apply fix" }).click();
  await page.getByRole("heading", { name: "Produce response v9", exact: true }).waitFor();
  const partition = "00000000 0000 0000000000000029 ffffffffffffffff 0000000000000003 01 00 00";
  expect(await downloadHex(page)).toBe(withSize(`00000005 00 02 076f7264657273 02 ${partition} 00 00000000 00`));
});

test("a link to a valid message of an unexpected version gets no tick", async () => {
  const subject = { kind: "frame", api: "Produce", version: 8, direction: "response", sizePrefix: true } as const;
  const doc = { subject, bytes: fromHex(writeProduceResponse(1, "ffff"))!, locks: [] };
  const page = await open(
    `workbench/#${shareFragment({ doc, select: undefined, expected: { name: "Produce", version: 9 } })}`,
  );
  await page.getByText("Expected Produce response v9, but").waitFor();
  expect(await page.getAttribute("#verdict h1 i", "class")).toBe("wrong");
});

test("of 1,000 places, only those in the drawn rows are marked, and one click corrects all", async () => {
  const page = await openResponse("Produce", 8, writeProduceResponse(1000));
  await page.getByRole("button", { name: "Show 1,000 places" }).click();
  await page.getByRole("button", { name: "Place 1 of 1,000" }).click();
  expect(await page.textContent(".n.lit")).toMatch(/ErrorMessage.*0x005c, 0B/i);
  expect((await listMarks(page)).length).toBeLessThan(100);
  await page.getByRole("button", { name: "Apply fix" }).click();
  expect(await downloadHex(page)).toBe(writeProduceResponse(1000, "ffff"));
});

test("a link has the mistake, but not the password", async () => {
  const hex = withSize(`0024 0002 00000007 000161 00 00000015 ${PLAIN_LOGIN} 00`);
  const page = await open("workbench/");
  await page.fill("#ask", hex);
  await page.click('button:text-is("Decode")');
  await page.waitForSelector(".place");
  await page.click('button:text-is("Share a link")');
  const other = await open(`workbench/${new URL(await page.inputValue("dialog.share textarea")).hash}`);
  await other.waitForSelector(".place");
  expect(await downloadHex(other)).toBe(hex.replace(PLAIN_LOGIN, "78".repeat(21)));
});

test("the page says so if the code that shows mistakes doesn't load", async () => {
  const page = await open("");
  await page.route("**/opinions.*", (route) => route.abort());
  await page.goto(`${page.url()}workbench/`);
  await page.click("[data-example] >> nth=0");
  expect(await page.textContent("#verdict p")).toMatch(/^A part of this page didn't load/);
});

test.each([
  ["light", 1440],
  ["dark", 390],
] as const)("mistakes are accessible in the %s theme at %i px", async (colorScheme, width) => {
  const page = await openResponse("ApiVersions", 4, TWO_MISTAKES, { colorScheme, viewport: { width, height: 800 } });
  await page.waitForSelector(".place");
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
});
