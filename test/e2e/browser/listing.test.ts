/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import type { BrowserContextOptions, Page } from "playwright-core";
import { expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { encodeBatch, encodeMessageSet } from "../../../src/core/records/index.ts";
import { readData } from "../../traffic/dissect/data.ts";
import { axeViolations } from "./axe.ts";
import { isInView, open, useSite } from "./open-site.ts";

useSite();

const ENTRY = "[aria-label='Selected row']";
const FILTER = "input[aria-label=Filter]";
const CAPTURE = readData("java-txn.pcap");
const segment = (folder: string): Buffer =>
  readFileSync(new URL(`../../cli/logdir/${folder}/00000000000000000000.log`, import.meta.url));

async function dropped(bytes: Uint8Array, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await open("workbench/", { viewport: { width: 1440, height: 900 }, ...options });
  await page.evaluate((base64) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))], "dropped"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, Buffer.from(bytes).toString("base64"));
  await page.waitForSelector("#listing h1");
  return page;
}

function shows(page: Page, selector: string, text: string): Promise<void> {
  return expect.poll(() => page.textContent(selector), { timeout: 20_000 }).toContain(text);
}

/** Opens the exchanges of a capture, with the focus in their list. */
async function listed(filter: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await dropped(CAPTURE, options);
  await page.click("#exchanges-tab");
  await page.fill(FILTER, filter);
  await page.fill(FILTER, "");
  await page.focus("#exchanges .entries");
  return page;
}

const rowsOf = (page: Page, cell: string): Promise<string[]> =>
  page.locator(`#exchanges [role=gridcell].${cell}`).allTextContents();

test("a message opens with its values, and its bytes are one click away", async () => {
  const page = await listed("concurrent");
  await shows(page, "#listing .paste", "71 exchanges");
  await shows(page, ENTRY, "Wait briefly");
  await shows(page, ".values [aria-selected=true]", "PartitionErrorCode 51 CONCURRENT_TRANSACTIONS");
  expect(await page.textContent(".values")).not.toMatch(/length|tagged_fields|int16/);
  await page.click(".values >> text=java-txn-1");
  await page.click('.entry label:text-is("Bytes")');
  await shows(page, ".entry .tree .lit", "TransactionalId");
  const { y, height } = (await page.locator("#listing .tools").boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(900);
  await page.click('.entry label:has-text("Request")');
  await shows(page, ".entry .tree", "AddPartitionsToTxnRequest");
});

test("the arrow keys move in the values, and Enter leads to the bytes", async () => {
  const page = await listed("concurrent");
  await page.focus(".values [aria-selected=true]");
  for (const key of ["ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
  expect(await page.getAttribute(".values [aria-selected=true]", "aria-expanded")).toBe("false");
  for (const key of ["ArrowRight", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await shows(page, ".entry .tree .lit:focus", "PartitionIndex");
});

test("a minus excludes, a title sorts, and a connection can be followed", async () => {
  const page = await listed("concurrent");
  await page.fill(FILTER, "java-producer -produce -ApiVersions");
  expect(new Set(await rowsOf(page, "client"))).toEqual(new Set(["java-producer"]));
  expect((await rowsOf(page, "api")).join()).not.toMatch(/Produce v|ApiVersions/);
  await page.click('[role=columnheader] >> text="Bytes"');
  const sizes = (await rowsOf(page, "size")).map((text) => Number(text.replace(",", "")));
  expect(sizes).toEqual(sizes.toSorted((a, b) => b - a));
  await page.fill(FILTER, "concurrent");
  await shows(page, ".entry h2", "AddPartitionsToTxn");
  await page.click("text=Follow this connection");
  await shows(page, ".scope", "connection 127.0.0.1:46644");
  expect(new Set(await rowsOf(page, "client"))).toEqual(new Set(["AddPartitionsManager-client-1"]));
  await page.click(".scope button");
  expect(await page.textContent("#exchanges output")).toBe("71 exchanges");
});

test("keys, filters and the time line select an exchange", async () => {
  const page = await listed("concurrent");
  await page.keyboard.press("ArrowUp");
  await shows(page, ".entry h2", "Produce v13");
  await page.locator(".lanes svg").nth(3).click();
  await shows(page, ".entry h2", "WriteTxnMarkers v2");
  await page.fill(FILTER, "zebra");
  await shows(page, ".nothing", "No results");
  await page.fill(FILTER, "api=JoinGroup group=java-txn-read");
  expect(await page.locator(".entries [aria-selected]").count()).toBe(2);
});

test("the number of problems leads to their rows", async () => {
  const page = await dropped(readData("raw-unknown.pcap"));
  await page.click("#exchanges-tab");
  await page.fill(FILTER, "zebra");
  await page.click("#overview-tab");
  await page.click('button:text-is("3 failed exchanges")');
  expect(await page.locator(".entries [aria-selected]").count()).toBe(3);
});

test("a message opens in the editor, and the list keeps its place", async () => {
  const page = await listed("concurrent");
  await shows(page, ".entry h2", "AddPartitionsToTxn");
  await page.click('button:text-is("Edit these bytes")');
  await shows(page, "#verdict h1", "AddPartitionsToTxn response v5");
  await page.click("#back");
  await page.waitForSelector("#exchanges .entries");
  await page.keyboard.press("ArrowUp");
  await shows(page, ".entry h2", "Produce v13");
});

test("if the browser has lost a file, the page names it", async () => {
  const page = await dropped(CAPTURE);
  await page.goto(new URL("../offline/", page.url()).href);
  await page.goBack();
  await shows(page, "#file-note", "Open dropped again");
});

test("an index isn't mistaken for a message", async () => {
  const page = await open("workbench/");
  await page.setInputFiles("#file", { name: "0.index", mimeType: "", buffer: Buffer.alloc(8) });
  await shows(page, "#verdict", "kwire log 0.index");
});

test("a capture of TLS says why it has no exchanges", async () => {
  await shows(await dropped(readData("kcat-tls.pcap")), ".warnings", "Some TLS traffic wasn't read");
});

test("a segment opens at the batch with a wrong CRC", async () => {
  const bytes = segment("__consumer_offsets-0");
  bytes[486 + 17]! ^= 1;
  const page = await dropped(bytes);
  await shows(page, ".entry h2", "Offsets 2 to 4");
  await shows(page, ".entry .tree .lit", "crc");
});

test.each([
  ["a batch", encodeBatch],
  ["a compressed message", (batch) => encodeMessageSet({ ...batch, magic: 1, compression: "gzip" })],
] satisfies [string, (batch: { records: { value: string }[] }) => Uint8Array][])(
  "a search marks its record in %s",
  async (_, encode) => {
    await loadCodecs();
    const records = Array.from({ length: 400 }, (_, offset) => ({ timestamp: 1, value: `red pear ${offset}!` }));
    const page = await dropped(encode({ records }));
    for (const [typed, offset] of [
      ["offset=4", 4],
      ["pear 377!", 377],
      ["offset=0", 0],
      ["25", 25],
    ] as const) {
      await page.fill(FILTER, typed);
      await shows(page, ".values [aria-selected=true]", `pear ${offset}!`);
      expect(await isInView(page, ".values [aria-selected=true]")).toBe(true);
    }
  },
);

test("a long list draws only the rows in sight", async () => {
  const page = await dropped(Buffer.concat(Array(10_000).fill(segment("java-txn-0"))));
  await page.keyboard.press("End");
  await shows(page, ENTRY, `byte ${9999 * 229} `);
  expect(await page.locator(".entries [aria-selected]").count()).toBeLessThan(60);
});

test("a large value is drawn in pages", async () => {
  const value = Buffer.from(JSON.stringify(["x".repeat(10_000), ...Array(20_000).keys()]));
  const page = await dropped(encodeBatch({ records: [{ timestamp: 1n, key: null, value }] }));
  await page.click("text=Show more (19,808 left)");
  await shows(page, ".values", "392,Show more (19,608 left)");
});

test("a guide's conversation and the example open as captures", async () => {
  const page = await open("guides/first-conversation/");
  await page.click('.next a[href*="#guide="]');
  await shows(page, ".entry h2", "ApiVersions");
  await page.click('#listing button:text-is("New")');
  await page.click("#example-capture");
  await shows(page, "#listing h1", "rebalances.pcap.gz");
  await shows(page, "#listing", "rebalanced 14 times");
  await shows(page, ".flows", "Delay is the median time");
  expect(await page.textContent("#listing")).not.toContain("timestamps far in the past");
});

test("a capture has one duration, and only explains a delay that it shows", async () => {
  const page = await dropped(readFileSync(new URL("../../../examples/broker.pcap.gz", import.meta.url)));
  await shows(page, "#listing", "2.5 s of traffic");
  await shows(page, "#listing", "exchanges in 2.5 s");
  expect(await page.textContent(".flows > .soft")).toBe("Rates are records per second.");
});

test.each([
  ["light", 1440],
  ["dark", 390],
] as const)("a capture is accessible in the %s theme at %i px", async (colorScheme, width) => {
  const page = await listed("concurrent", { colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
  await shows(page, ".values", "CONCURRENT_TRANSACTIONS");
  expect(await axeViolations(page)).toEqual([]);
  await page.click('.entry label:text-is("Bytes")');
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
});

test("a segment's list shows keys and values, and the filter finds them", async () => {
  const page = await dropped(
    readFileSync(new URL("../../cli/logdir/java-txn-0/00000000000000000002.log", import.meta.url)),
  );
  await shows(page, "#entry-2", "key-2: value 2");
  await page.click("#entry-2");
  await shows(page, ".values", "key key-2value value 2");
  await page.fill(FILTER, "aborted");
  await shows(page, ".entry h2", "Offsets 3 to 4");
  await page.fill(FILTER, "control abort");
  await shows(page, ".entry h2", "Offset 5");
});

test("a segment's filter reads what its rows don't show, and names a filter that it doesn't know", async () => {
  const page = await dropped(readFileSync(new URL("../../site/data/orders.log", import.meta.url)));
  await page.fill(FILTER, "t14x");
  await shows(page, ".filters output", "1 of 3 batches");
  await shows(page, ".entry h2", "Offsets 8 to 15");
  await page.fill(FILTER, "topic=orders");
  await shows(page, ".list > .remark", 'Unknown filter "topic".');
  await page.fill(FILTER, "offset=x");
  await shows(page, ".list > .remark", "Expected an offset");
});

test("a segment's list points out an open transaction", async () => {
  const page = await dropped(segment("java-txn-0"));
  await shows(page, "#listing", "The transaction of producer 8 from offset 0 doesn't end in what was read.");
});
