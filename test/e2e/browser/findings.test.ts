/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { BrowserContextOptions, Page } from "playwright-core";
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const incident = (name: string): string => `test/troubleshoot/diagnosis/data/${name}.pcap.gz`;
const [TLS, KEYS] = ["test/traffic/tls/data/tls13-aes128.pcap.gz", "test/traffic/tls/data/tls13-aes128.keylog"];

async function opened(files: Parameters<Page["setInputFiles"]>[1], options: BrowserContextOptions = {}): Promise<Page> {
  const page = await open("workbench/", { viewport: { width: 1440, height: 900 }, ...options });
  await page.setInputFiles("#file", files);
  return page;
}

function shows(page: Page, selector: string, text: string | RegExp): Promise<void> {
  return expect.poll(() => page.textContent(selector), { timeout: 20_000 }).toMatch(text);
}

test("a button copies a whole command", async () => {
  const page = await open("troubleshoot/unknown-topic/", { permissions: ["clipboard-read", "clipboard-write"] });
  await page.click(".command button");
  await shows(page, ".command button", "Copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    "kwire diagnose --config client.properties --topic TOPIC",
  );
});

test("a capture opens at the evidence, and a point leads to the bytes of its value", async () => {
  const page = await open("troubleshoot/open-transaction/", { viewport: { width: 1440, height: 900 } });
  await page.click("text=Open the capture in the workbench");
  await shows(page, ".finding h3", "An open transaction blocks the consumers of topic trades");
  await page.click("#exchanges-tab");
  await shows(page, ".values [aria-selected=true]", /LastStableOffset 126/);
  await page.click('.entry label:text-is("Bytes")');
  await page.fill("#exchanges .filters > input", "zebra");
  await page.click("#overview-tab");
  await page.focus(".plot [role=application]");
  const said = async () => (await page.textContent(".plot output"))!;
  while (!(await said()).startsWith("End")) await page.keyboard.press("ArrowLeft");
  const [, offset, exchange] = /offset (\d+) .* exchange (\d+)/.exec(await said())!;
  const { x, y } = (await page.locator(".ring").boundingBox())!;
  await page.mouse.click(x + 7, y + 7);
  await shows(page, ".entry .tree .lit", /HighWatermark|BaseOffset/);
  expect([offset, await page.getAttribute(".entries [aria-selected=true]", "id")]).toEqual([
    "901",
    `entry-${exchange}`,
  ]);
  await page.click("#overview-tab");
  await page.click('[aria-label="Exchange 237"]');
  await shows(page, ".entry .tree .lit", /LastStableOffset.*126/);
  const marked = await page.locator(".entry .bytes .lit").allTextContents();
  // The field's name and value are between its rows of bytes.
  expect(marked.join("").replace(/\s/g, "").replace("LastStableOffset126", "")).toBe("000000000000007e");
  expect(await page.getAttribute(".evidence a", "href")).toBe("../troubleshoot/open-transaction/");
});

test("a log line leads to an accessible page on its situation", async () => {
  const page = await open("workbench/", { viewport: { width: 390, height: 900 }, bypassCSP: true });
  await page.fill("#ask", "Topic orders not present in metadata after 60000 ms.");
  await page.click("#ask-form .main");
  await page.click("text=Troubleshoot this");
  await page.waitForURL(/troubleshoot\/metadata-timeout/);
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test("a healthy capture says what wasn't checked, and loads no chart", async () => {
  const page = await opened(incident("healthy-quiet"));
  await shows(page, ".findings", /^No problems found.*Not checked/);
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(loaded.filter((name) => name.includes("/chart."))).toEqual([]);
});

test.each([
  ["light", 1440],
  ["dark", 390],
] as const)("findings are accessible in the %s theme at %i px, and names stay text", async (colorScheme, width) => {
  const capture = gunzipSync(readFileSync(incident("throttled-java"))).toString("latin1");
  // Only the client ID changes. Inside a record, another name would spoil the CRC.
  const buffer = Buffer.from(capture.replaceAll("\x08importer", "\x08<img x=>"), "latin1");
  const page = await opened(
    { name: "a.pcap", mimeType: "", buffer },
    { colorScheme, viewport: { width, height: 900 }, bypassCSP: true },
  );
  await shows(page, ".plot li", "<img x=>");
  await shows(page, ".flows", "<img x=>");
  expect(await page.textContent(".finding h3 code")).toBe("<img x=>");
  expect(await page.locator("img").count()).toBe(0);
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
});

test("the picture of flows also comes without problems, and its names stay text", async () => {
  const capture = gunzipSync(readFileSync("site/src/troubleshoot/captures/idle-members.pcap.gz")).toString("latin1");
  const buffer = Buffer.from(capture.replaceAll("traders", "<img `>"), "latin1");
  const page = await opened({ name: "a.pcap", mimeType: "", buffer });
  await shows(page, ".findings h2", "No problems found");
  await shows(page, ".flows .topic", /^trades .* 600 written$/);
  await shows(page, ".flows .reader", /^<img `> .* 600 read/);
  expect(await page.locator(".finding h3 code").last().textContent()).toBe("<img \\x60>");
  expect(await page.locator("img").count()).toBe(0);
});

test("a capture is diagnosed if a codec doesn't load", async () => {
  const page = await open("");
  await page.context().route(/\/_\/(?:.*\/)?(?:snappy|zstd)[.-][^/]*\.js$/, (route) => route.abort());
  await page.goto(`${page.url()}workbench/`);
  await page.setInputFiles("#file", incident("duplicates-java"));
  await shows(page, ".findings", "more than once");
  await shows(page, ".warnings", "Records with snappy or zstd can't be read");
  await page.click("#exchanges-tab");
  await page.waitForSelector(".entry .values");
});

test("a capture is diagnosed offline, with all codecs", async () => {
  const page = await open("", { serviceWorkers: "allow" });
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await page.context().setOffline(true);
  await page.goto(`${page.url()}workbench/`);
  await page.setInputFiles("#file", incident("duplicates-java"));
  await shows(page, ".flows", "refunds");
  await page.click("#records-tab");
  await shows(page, "#records .values", "key k0");
  expect(await page.locator(".warnings").count()).toBe(0);
});

test("a page shows the names in its finding as code", async () => {
  const page = await open("troubleshoot/lost-writes/", { javaScriptEnabled: false });
  expect(await page.locator("blockquote code").allTextContents()).toEqual(["receipts", "register"]);
});

test("a picture that didn't load can be loaded again, and the capture stays", async () => {
  const page = await open("workbench/");
  await page.route("**/chart.*.js", (route) => route.abort(), { times: 1 });
  await page.setInputFiles("#file", "examples/stuck-group.pcap.gz");
  await page.click('.finding button:text-is("Try again")');
  await shows(page, ".finding .plot", "Offsets of stuck-json-events-0");
  expect(await page.textContent(".finding")).not.toContain("didn't load");
});

test("TLS connections without keys are named, and a key log opens them", async () => {
  const page = await opened(TLS);
  await shows(page, ".tls li", "127.0.0.1:56036 > 127.0.0.1:21412: TLS 1.3, no keys");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click("text=open its key log")]);
  await chooser.setFiles(KEYS);
  await shows(page, ".entry h2", /v\d/);
  expect([await page.locator(".tls").count(), await page.textContent("#listing h1")]).toEqual([
    0,
    "tls13-aes128.pcap.gz",
  ]);
});

test("keys can come before the capture, with it, or inside it, and aren't shown or stored", async () => {
  const page = await opened(KEYS);
  await shows(page, "#verdict", "Now drop the capture");
  const secret = readFileSync(KEYS, "utf8").trim().slice(-32);
  expect(
    await page.evaluate(() => document.body.innerHTML + JSON.stringify([sessionStorage, localStorage])),
  ).not.toContain(secret);
  for (const [files, name] of [
    [[TLS], "tls13-aes128"],
    [["test/traffic/tls/data/tls12-chacha20.keylog", "test/traffic/tls/data/tls12-chacha20.pcap.gz"], "tls12-chacha20"],
    [["test/traffic/tls/data/tls13-aes256-embedded.pcapng.gz"], "tls13-aes256-embedded"],
  ] as const) {
    await page.setInputFiles("#file", [...files]);
    await shows(page, "#listing h1", name);
    await shows(page, ".findings", "No problems found");
    expect(await page.locator(".warnings").count()).toBe(0);
  }
});

test("the page of a rebalance storm has the finding that the command prints, and its chart", async () => {
  const { stdout } = await kwire(["diagnose", incident("rebalance-storm-java-late")]);
  const page = await open("troubleshoot/rebalance-storm/", { javaScriptEnabled: false });
  const lines = await page.locator("#capture blockquote > *").allTextContents();
  expect(lines[0]).toMatch(/^Group \S+ rebalanced \d+ times because client \S+ keeps leaving it$/);
  expect(stdout.replaceAll("`", "").replace(/\s+/g, " ")).toContain(`${lines.join(" ")} Fix:`);
  expect(await page.locator("#capture .plot [role=img]").isVisible()).toBe(true);
});
