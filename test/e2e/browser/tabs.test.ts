/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { BrowserContextOptions, Page } from "playwright-core";
import { expect, test } from "vitest";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { axeViolations } from "./axe.ts";
import { focused, open, useSite } from "./open-site.ts";

useSite();

const incident = (name: string): string => `test/troubleshoot/diagnosis/data/${name}.pcap.gz`;
const PAYLOADS = "examples/orders.pcap.gz";
const REGISTRY = "examples/schemas/";
const FILTER = "#exchanges .filters > input";
const SEARCH = "#records .filters > input";

async function opened(files: Parameters<Page["setInputFiles"]>[1], options: BrowserContextOptions = {}): Promise<Page> {
  const page = await open("workbench/", { viewport: { width: 1366, height: 680 }, ...options });
  await page.setInputFiles("#file", files);
  await page.waitForSelector("[role=tab]");
  return page;
}

function shows(page: Page, selector: string, text: string | RegExp): Promise<void> {
  return expect.poll(() => page.textContent(selector), { timeout: 20_000 }).toMatch(text);
}

const textsOf = (page: Page, selector: string): Promise<string[]> => page.locator(selector).allTextContents();

test("the overview has the flows and sortable tables, and a name in it filters the other tabs", async () => {
  const page = await opened(incident("consumer-lag-java"));
  await shows(
    page,
    ".flows li",
    /^edge 88\/s 3,520 records.*clicks.*archive 88\/s .* delay 12 ms.*profiles.* lag 3,060$/,
  );
  expect(await textsOf(page, ".partitions tbody tr:first-child td")).toEqual([
    "clicks-0",
    "profiles",
    "3,520",
    "540",
    "3,520",
    "460",
    "3,060",
    "-",
  ]);
  await shows(page, ".clients tbody tr", /^edge.*468 KB/);
  await page.click(".clients >> text=Received");
  await shows(page, ".clients tbody tr", /^archiver/);
  await page.click('.clients [title="web"]');
  expect(await page.textContent("#exchanges-tab")).toBe("Exchanges 41");
  await page.click('.partitions [title="pageviews-18-0"]');
  await page.click("#records-tab");
  await shows(page, "#records-tab", "Records 780");
  await page.click("#overview-tab");
  await page.click('.flows [title="profiles"]');
  await page.click("#exchanges-tab");
  expect(new Set(await textsOf(page, "#exchanges [role=gridcell].client"))).toEqual(new Set(["enricher"]));
});

test("the arrow keys change the tab, and a laptop shows 15 rows", async () => {
  const page = await opened(incident("rebalance-storm-kafkajs"));
  await page.keyboard.press("ArrowLeft");
  expect(await focused(page)).toBe("Exchanges 851");
  const visible = await page.$eval("#exchanges .entries", (list) => {
    const top = list.firstElementChild!.getBoundingClientRect().bottom;
    const rows = Array.from(list.querySelectorAll("[aria-selected]"), (row) => row.getBoundingClientRect());
    return rows.filter((row) => row.top >= top && row.bottom <= innerHeight).length;
  });
  expect(visible).toBeGreaterThanOrEqual(15);
});

test("a healthy capture doesn't open on red, and a normal step says that it is one", async () => {
  const page = await opened(incident("healthy-catching-up"));
  await page.click("#exchanges-tab");
  await shows(page, "#exchanges .entry h2", "ApiVersions");
  await page.fill(FILTER, "MEMBER_ID_REQUIRED");
  await shows(page, "#exchanges .entry", "MEMBER_ID_REQUIRED is a normal step.");
  expect(await page.locator("#exchanges :is(.failed, em.no)").count()).toBe(0);
});

test("a number finds its exchange, a key leads to its record, and a step leads back", async () => {
  const page = await opened(incident("duplicates-java"));
  await page.click("#exchanges-tab");
  await page.fill(FILTER, "82");
  await shows(page, "#exchanges .entries [aria-selected=true]", /^82.*refunds-0, 2 records, offset 60/);
  await page.fill(FILTER, "key=k60");
  await page.click('text=Search the records for "key=k60"');
  await page.click("#records .entries >> text=refunds");
  await shows(page, "#records .entry h2", "refunds-0, offsets 60, 88");
  await shows(page, ".story ol", /support.*bank.*payouts/);
  await page.click('.story [aria-label="Exchange 82"] >> nth=0');
  await shows(page, "#exchanges .entry .head", "Exchange 82");
  await shows(page, "#exchanges .values", /TopicId \S+ refunds.*key k60/);
});

test("a search shows its progress, and can be stopped", async () => {
  const buffer = gunzipSync(readFileSync(incident("consumer-lag-java")));
  const page = await opened({ name: "long.pcap", mimeType: "", buffer });
  await page.evaluate(() => {
    const progress = document.querySelector("progress")!;
    const stop = progress.nextElementSibling as HTMLElement;
    new MutationObserver(() => progress.value > 0 && stop.click()).observe(progress, { attributeFilter: ["value"] });
  });
  await page.click("#records-tab");
  await shows(page, ".remark", /^Stopped at \d\d? %/);
  expect(await page.locator("#records [role=gridcell]").count()).toBeGreaterThan(0);
  expect(await page.isVisible("text=Stop >> nth=0")).toBe(false);
});

test("schema files decode records, in their tab, in a message and in the editor", async () => {
  const page = await opened(PAYLOADS);
  await page.click("#records-tab");
  await page.fill(SEARCH, "topic=orders-avro key=k0");
  await shows(page, "#records output", /^1 record$/);
  await shows(page, "#records .schema-note", /^Schema 1 wasn't found/);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click("text=Add schemas")]);
  await chooser.setFiles(listFolder(REGISTRY).map((name) => REGISTRY + name));
  await shows(page, "#records .values", /Avro, schema 1.*9007199254740993.*"city": "Zürich"/);
  expect(await page.locator(".schema-note").count()).toBe(0);
  await page.click("#records .values >> text=Zürich");
  expect(await textsOf(page, ".dump span:first-of-type mark")).toEqual(["02 0e 5a", "c3 bc 72 69 63 68"]);
  await page.click(".story .link >> nth=0");
  await page.click("#exchanges .values >> text=Zürich >> nth=0");
  await page.click("text=Edit these bytes");
  await shows(page, "#editor .tree .lit", /city.*Zürich/);
  await page.click("#back");
  await page.click("#records-tab");
  await page.fill(SEARCH, "topic=orders-proto key=k0 SEALED");
  await shows(page, "#records .values", /Protobuf, schema 3.*SEALED/);
});

test("a schema decodes the message in the editor", async () => {
  const value = Buffer.from([0, 0, 0, 0, 7, 0xa4, 0x13]);
  const page = await open("workbench/");
  await page.fill("#ask", Buffer.from(encodeBatch({ records: [{ timestamp: 1n, key: null, value }] })).toString("hex"));
  await page.click("#ask-form .main");
  await shows(page, "#editor .schema-note", /^Schema 7 wasn't found/);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click("#tools >> text=Add schemas")]);
  await chooser.setFiles({ name: "7.avsc", mimeType: "", buffer: Buffer.from('"long"') });
  await shows(page, "#editor .tree", /avro.*1234/);
  expect(await page.locator(".schema-note").count()).toBe(0);
});

test("a dropped schema without an ID is for values without one, and a broken one says why", async () => {
  const page = await opened(incident("duplicates-java"));
  await page.click("#records-tab");
  await page.setInputFiles("#file", { name: "order.avsc", mimeType: "", buffer: Buffer.from('{"type": "enum"}') });
  await shows(page, "#notice", /^No schema was added\. order\.avsc/);
  await page.setInputFiles("#file", { name: "order.avsc", mimeType: "", buffer: Buffer.from('"boolean"') });
  await shows(page, "#notice", "order.avsc is now the schema for values without an ID.");
  await shows(page, "#records .values", "Doesn't fit at byte 0");
});

test.each([
  ["light", 1366],
  ["dark", 390],
] as const)("records are accessible in the %s theme at %i px, and stay text", async (colorScheme, width) => {
  const capture = gunzipSync(readFileSync(incident("duplicates-java"))).toString("latin1");
  const buffer = Buffer.from(capture.replaceAll("support", "<img x>").replaceAll("k60", "<u>"), "latin1");
  const options = { colorScheme, viewport: { width, height: 844 }, bypassCSP: true };
  const page = await opened({ name: "a.pcap", mimeType: "", buffer }, options);
  await page.click('.flows .topic [title="refunds"]');
  await page.click("#records-tab");
  await page.fill(SEARCH, "<u>");
  await shows(page, "#records .values", "key <u>");
  await shows(page, ".story", "<img x>");
  expect(await page.locator("#listing :is(img, u)").count()).toBe(0);
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
});

test("a file that is added for an ID keeps that ID, also in UTF-16", async () => {
  const page = await opened(PAYLOADS);
  await page.click("#records-tab");
  await page.fill(SEARCH, "topic=orders-avro key=k0");
  await shows(page, "#records .schema-note", /^Schema 1 wasn't found/);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click("#records >> text=Add its file")]);
  const buffer = Buffer.from(`\ufeff${readFileSync(`${REGISTRY}1.avsc`, "utf8")}`, "utf16le");
  await chooser.setFiles({ name: "order.avsc", mimeType: "", buffer });
  await shows(page, "#records .values", /Avro, schema 1.*"city": "Zürich"/);
});

test("Back returns to the tab before", async () => {
  const page = await opened(PAYLOADS);
  await page.click("#records-tab");
  await page.click("#exchanges-tab");
  for (const name of ["Records", "Overview"]) {
    await page.goBack();
    await shows(page, "[role=tab][aria-selected=true]", name);
  }
});

test("a finding leads to its record, and the exchanges can be filtered by its place", async () => {
  const page = await opened(incident("stuck-consumer-java"));
  await page.click("text=Show the record");
  await shows(page, "#records .entry h2", "coupons-0, offset 57");
  await shows(page, "#records-tab", /^Records 1$/);
  await page.click("#exchanges-tab");
  await page.fill(FILTER, "topic=coupons partition=0 offset=57 api=Produce");
  await shows(page, "#exchanges .filters output", /^1 of 185 exchanges$/);
});

test("replication is behind a switch, and Kafka's own topic is recognized by its records", async () => {
  const page = await opened(incident("reassignment"), { bypassCSP: true });
  await shows(page, "#exchanges-tab", "Exchanges 1,067");
  expect(await axeViolations(page)).toEqual([]);
  await page.check(".replication input");
  await shows(page, "#exchanges-tab", "Exchanges 2,046");
  await page.click("#records-tab");
  await page.fill(SEARCH, "topic=__consumer_offsets");
  await shows(page, "#records .entry", /__consumer_offsets-1, offset 66.*"group": "ledger-workers"/s);
});
