import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { EvidenceRows } from "../../../src/cli/commands/diagnose/evidence-rows.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { kwire } from "../../cli/run.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-html-"));
afterAll(() => rmSync(folder, { recursive: true }));
const read = (name: string) => gunzipSync(readFileSync(`test/troubleshoot/diagnosis/data/${name}.pcap.gz`));

async function pageOf(capture: Uint8Array, ...options: string[]): Promise<string> {
  const path = join(folder, "report.html");
  expect((await kwire(["diagnose", "-", "--html", path, ...options], capture)).stderr).toBe(`${path} written.\n`);
  return readFileSync(path, "utf8");
}

test("the page has each finding with its picture and the path of its page, and loads nothing", async () => {
  const html = await pageOf(read("duplicates-java"));
  expect(html.match(/(?<=<h2>).*?(?=<\/h2>)/g)).toEqual([
    "Broker 127.0.0.1:21480 stopped responding for 5.3 s",
    "Client <code>support</code> wrote 10 records to topic <code>refunds</code> more than once",
    "Records by topic",
    "Clients",
    "Not checked",
  ]);
  expect(html).toContain("<title>offset 88, exchange 101</title>");
  expect(html).toContain("<code>/troubleshoot/broker-stalled/</code>");
  expect(html).not.toMatch(/<script|<link|href=|http:|src=|url\(|NaN|undefined/);
});

test("the page has the rows of the evidence, and latencies as dots", async () => {
  const html = await pageOf(read("duplicates-java"), "--since", "11:31:40");
  expect(html).toContain(
    "<tr><td>82</td><td>11:31:46.532</td><td>5209</td><td>support</td><td>127.0.0.1:21480</td><td>Produce v13</td><td>refunds</td></tr>",
  );
  expect(html.match(/<figure.*?<\/figure>/gs)!.map((figure) => figure.includes("<path"))).toEqual([false, true]);
  expect(html).toContain("The table covers the whole capture.");
});

test("rows that weren't kept are read again", async () => {
  const rows = new EvidenceRows();
  const file = await openSource("test/troubleshoot/diagnosis/data/duplicates-java.pcap.gz");
  await rows.complete([97], [file], { catalog: defaultCatalog() });
  expect(rows.get(97)?.slice(0, 4)).toEqual(["97", "11:31:51.843", "424", "support"]);
});

test("names from the wire stay text", async () => {
  const capture = read("rebalance-storm-java").toString("latin1").replaceAll("dispatch-2", '"><img \u001b&x');
  const html = await pageOf(Buffer.from(capture, "latin1"));
  expect(html).toContain("&#34;&#62;&#60;img \\u001b&#38;x");
  expect([html.includes("<img"), html.includes("\u001b")]).toEqual([false, false]);
});

test("a backtick in a name doesn't end its code, and the table escapes names too", async () => {
  const capture = read("rebalance-storm-java").toString("latin1").replaceAll("dispatch", "`<img x>");
  const html = await pageOf(Buffer.from(capture, "latin1"));
  expect(html).toContain("<h2>Group <code>\\x60&#60;img x&#62;</code> rebalanced");
  expect(html).toContain("<td>`&#60;img x&#62;</td>");
  expect(html).not.toContain("<img");
});

test("a page without problems has the table of flows that the command prints", async () => {
  const capture = read("healthy-transactions");
  const html = await pageOf(capture);
  const rows = html.match(/<tr>.*<\/tr>/g)!.map((row) => row.replace(/(?:<[^>]*>)+/g, " ").trim());
  expect([/<h1>No problems found/.test(html), rows[0], rows.length > 1]).toEqual([
    true,
    "Topic written group read lag delay",
    true,
  ]);
  expect((await kwire(["diagnose", "-"], capture)).stdout.replace(/\s+/g, " ")).toContain(rows.join(" "));
});

test.each([
  ["not-authorized-kafkajs", "bob-secret"],
  ["stuck-consumer-java", "xxxxxxxx"],
  ["duplicates-java", "xxxxxxxx"],
])("the page of %s lacks %s, which the capture has", async (name, secret) => {
  expect(read(name).includes(secret)).toBe(true);
  expect(await pageOf(read(name))).not.toContain(secret);
});

test("--html doesn't replace a capture", async () => {
  const path = join(folder, "a.pcap");
  writeFileSync(path, read("tls-mismatch-kcat"));
  const { code, stderr } = await kwire(["diagnose", "--html", path, path]);
  expect([code, stderr]).toEqual([1, expect.stringContaining("expected a report from kwire")]);
  expect(readFileSync(path).equals(read("tls-mismatch-kcat"))).toBe(true);
});

test("the commands have the file's name without its folder, and a profile that a filter asks for is open", async () => {
  const [file, path] = [join(folder, "my day.pcap"), join(folder, "named.html")];
  writeFileSync(file, read("duplicates-java"));
  await kwire(["diagnose", file, "--html", path, "--client-id", "support"]);
  const html = readFileSync(path, "utf8");
  expect(html).toMatch(/kwire capture \S+my day\.pcap\S+ --tree/);
  expect(html).toContain("<details open>");
  expect(html).not.toContain(folder);
  expect(await pageOf(read("duplicates-java"))).not.toContain("<details open>");
});
