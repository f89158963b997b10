/// <reference lib="dom" />
import { once } from "node:events";
import { get } from "node:http";
import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { startRegistry } from "../../live/registry/stub-registry.ts";
import { longTest } from "../../long.ts";
import { dial } from "../../troubleshoot/tap/sockets.ts";
import { axeViolations } from "./axe.ts";
import { metadata, open, POLL, shows, startUi, useBrokerAndBrowser, write } from "./tap-ui.ts";

useBrokerAndBrowser();

test("the workbench shows rows, bytes and findings as they come, and can pause", async () => {
  const { address, link, child } = await startUi("--fault", "Produce error=MESSAGE_TOO_LARGE skip=1");
  const page = await open(link);
  await shows(page, ".nothing", "No traffic yet");
  await metadata(address);
  await shows(page, ".entry .values", /orders/);
  await page.click("text=Pause");
  await write(address);
  await write(address);
  // A second page gets what the first one doesn't ask for.
  await shows(await open(link), "#listing .paste", "3 exchanges");
  expect(await page.textContent("#listing .paste")).toContain("1 exchange");
  await page.bringToFront();
  await page.click("text=Resume");
  await shows(page, "#listing .paste", "3 exchanges");
  await shows(page, ".rules", "1 hit Produce error=MESSAGE_TOO_LARGE");
  expect(await page.getAttribute(".entries [aria-selected=true]", "id")).toBe("entry-1");
  await page.click("#overview-tab");
  await shows(page, ".overview > .findings", "kwire tap injected a fault here");
  await shows(page, ".overview > .findings .finding h3 code", "test");
  await shows(page, ".flows .topic", /^orders .* 1 written$/);
  await shows(page, ".clients tbody", /^test127\.0\.0\.1-31/);
  await page.click("#records-tab");
  await shows(page, "#records .entries", /orders-0/);
  await shows(page, "#records output", /^\d records?$/);
  await shows(page, ".story", /sent/);
  await page.click("#exchanges-tab");
  await page.fill("#exchanges .filters > input", "injected");
  await shows(page, "#exchanges .values [aria-selected=true]", /ErrorCode 10/);
  await metadata(address);
  await shows(page, "#listing .paste", "4 exchanges");
  expect(await page.textContent("#exchanges .filters > output")).toBe("1 of 4 exchanges");
  // New traffic may have more records than the last search found.
  expect(await page.textContent("#records-tab")).not.toMatch(/\d/);
  expect(await axeViolations(page)).toEqual([]);
  await page.fill("#exchanges .filters > input", "");
  await page.click("#entry-1");
  for (let i = 0; i < 60; i++) await metadata(address);
  await page.waitForSelector("#entry-64", { state: "attached" });
  const { top, room } = await page.$eval("#exchanges .entries", (list) => ({
    top: list.scrollTop,
    room: list.scrollHeight - list.clientHeight,
  }));
  expect([top > 0, Math.round(room - top)]).toEqual([true, 0]);
  child.kill();
  await shows(page, ".warnings", "The tap has stopped");
});

test("the page follows the tap again after requests have failed", async () => {
  const { address, link } = await startUi();
  const page = await open(link);
  await shows(page, ".nothing", "No traffic yet");
  await page.route("**/exchange/1", (route) => route.abort(), { times: 1 });
  await metadata(address);
  await shows(page, ".entry .values", /orders/);
  await page.route("**/rows-after/**", (route) => route.abort());
  await shows(page, ".warnings", "The tap has stopped");
  await page.unrouteAll();
  await write(address);
  await shows(page, "#listing .paste", "2 exchanges");
  await expect.poll(() => page.textContent("#listing"), POLL).not.toContain("has stopped");
  expect(await page.isEnabled("text=Add rule")).toBe(true);
});

test("one failed request for rows loses none of them", async () => {
  const { address, link } = await startUi();
  const page = await open(link);
  await shows(page, ".nothing", "No traffic yet");
  const failure = page.waitForEvent("requestfailed");
  await page.route("**/rows-after/**", (route) => metadata(address).then(() => route.abort()), { times: 1 });
  await failure;
  await write(address);
  await shows(page, "#exchanges .entries", /Metadata.*Produce/);
  expect(await page.locator(".warnings").count()).toBe(0);
});

longTest("the list drops its oldest rows once they name more than 10 million partitions", async () => {
  const { address, link } = await startUi();
  const page = await open(link);
  await shows(page, ".nothing", "No traffic yet");
  // Real traffic of that size would take minutes, so each row gets 5 million places as it arrives.
  await page.evaluate(() => {
    const places = [
      Array(1 + 3 * 5_000_000)
        .fill(0)
        .with(0, "orders"),
    ];
    const { json } = Response.prototype;
    Response.prototype.json = async function () {
      const body = await json.call(this);
      for (const row of body.rows ?? []) row.places = places;
      return body;
    };
  });
  const listRows = () => page.$$eval("#exchanges .entries [id^=entry-]", (rows) => rows.map(({ id }) => id));
  await metadata(address);
  await metadata(address);
  await expect.poll(listRows, POLL).toEqual(["entry-1", "entry-2"]);
  await metadata(address);
  await expect.poll(listRows, POLL).toEqual(["entry-2", "entry-3"]);
  await page.click("#overview-tab");
  await shows(page, "#listing", "The list has the newest 2 exchanges.");
});

test("a search says that the tap has dropped traffic, and large sizes fit their column", async () => {
  const { address, link } = await startUi();
  const records = encodeBatch({ records: [{ timestamp: 1n, key: null, value: new Uint8Array(12_000_000) }] });
  for (let i = 0; i < 6; i++) await write(address, records);
  const page = await open(link);
  await shows(page, "#entry-6 .size", /^12,000,\d{3}$/);
  expect(await page.$eval("#entry-6 .size", (cell) => cell.scrollWidth - cell.clientWidth)).toBe(0);
  await page.fill("#exchanges .filters > input", "#1");
  await shows(page, "#exchanges .list > .remark", "Only the 5 exchanges of this list were searched.");
  await page.click("#records-tab");
  await page.fill("#records input", "key=e1");
  await shows(page, "#records .remark", /^No results.*the tap has dropped 1 exchange\./);
});

test("a search says that the tap lacks a schema which only the page has", async () => {
  const { address, link } = await startUi();
  await write(address, encodeBatch({ records: [{ timestamp: 1n, key: null, value: Uint8Array.of(0xa4, 0x13) }] }));
  const page = await open(link);
  await page.click("#records-tab");
  const schema = JSON.stringify({ type: "record", name: "Sale", fields: [{ name: "cents", type: "long" }] });
  await page.setInputFiles("#schema-file", { name: "sale.avsc", mimeType: "text/plain", buffer: Buffer.from(schema) });
  await shows(page, "#records .values", '"cents": 1234');
  await page.fill("#records input", "1234");
  await shows(page, "#records .remark", "The tap searched without the schemas that you added here.");
});

test("the page and its search use the schemas of the tap", async () => {
  const fields = [{ name: "cents", type: "long" }];
  const registry = await startRegistry({
    schemas: [{ id: 7, schema: JSON.stringify({ type: "record", name: "Sale", fields }) }],
  });
  const { address, link } = await startUi(
    "--registry",
    registry.url,
    "--value-schema",
    "examples/schemas/3.proto",
    "--value-type",
    "Order",
  );
  const values = [
    [0, 0, 0, 0, 7, 0xa4, 0x13],
    [0x12, 4, ...Buffer.from("Bern")],
  ];
  await write(
    address,
    encodeBatch({ records: values.map((value) => ({ timestamp: 1n, key: null, value: Uint8Array.from(value) })) }),
  );
  const page = await open(link);
  await page.click('label:has-text("Request,")');
  await shows(page, "#exchanges .values", /Avro, schema 7.*"cents": 1234.*"city": "Bern"/);
  await page.click("#records-tab");
  await page.fill("#records input", "1234");
  await shows(page, "#records output", /^1 record$/);
  await shows(page, "#records .values", '"cents": 1234');
  expect(await registry.requests()).toEqual(["GET /schemas/ids/7?subject=orders-value", "GET /contexts"]);
});

test("only the link gets the traffic, and passwords are overwritten", async () => {
  const { address, link } = await startUi("--fault", "SaslAuthenticate disconnect");
  const login = requests
    .SaslAuthenticate(1)
    .encodeFrame({ correlationId: 1 }, { authBytes: Buffer.from("\0al\0hunter2") });
  await once(dial(address).end(login).resume(), "close");
  const url = new URL("/live-tap/exchange/1", link);
  const authorization = `Bearer ${link.split("=")[1]}`;
  const refused = [{}, { authorization, origin: "http://other.test" }, { authorization, host: "other.test" }];
  const statuses = refused.map(
    async (headers) => (await once(get(url, { headers }), "response"))[0].resume().statusCode,
  );
  expect(await Promise.all(statuses)).toEqual([403, 403, 421]);
  const search = (query: string, headers = {}) => fetch(new URL(`/live-tap/records?query=${query}`, link), { headers });
  expect((await search("{}")).status).toBe(403);
  for (const query of ["{", "null", '{"topic":7,"key":7,"since":7}'])
    expect((await search(query, { authorization })).status).toBe(400);
  const [{ base64 }] = await (await fetch(url, { headers: { authorization } })).json();
  expect(Buffer.from(base64, "base64").subarray(-11).toString()).toBe("xxxxxxxxxxx");
  await shows(await open(link), "#exchanges .secrets", "start the tap with --show-secrets");
  await shows(await open(link.replace(/=.*/, "=0")), "#verdict", "This link has expired");
});
