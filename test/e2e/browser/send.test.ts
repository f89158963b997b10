/// <reference lib="dom" />

import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { serveDirectory } from "../../../scripts/lib/serve-directory.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { type Message, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch, iterateRecords } from "../../../src/core/records/index.ts";
import { startExample, startScripted, startServer, type TestBroker } from "../../live/client/brokers.ts";
import { dial } from "../../troubleshoot/tap/sockets.ts";
import { launchBrowser } from "./open-site.ts";

const KWIRE = fileURLToPath(new URL("../../../dist/bin/kwire.cjs", import.meta.url));
const POLL = { timeout: 30_000 };

let browser: Browser;
let mock: TestBroker;
let broker: TestBroker;
let connections = 0;

beforeAll(async () => {
  [browser, mock] = await Promise.all([launchBrowser(), startExample()]);
  broker = await startServer((socket) => {
    connections++;
    socket.pipe(dial(mock.to)).pipe(socket);
  });
});
afterAll(async () => {
  await browser?.close();
  for (const server of [broker, mock]) server?.[Symbol.dispose]();
});

/** Runs `kwire serve`, opens its link, and goes to a page. */
async function visit(path: string, ...flags: string[]): Promise<Page> {
  const server = spawn(process.execPath, [KWIRE, "serve", "--port", "0", "--no-open", ...flags]);
  // A service worker would hide requests from `page.route`.
  const page = await browser.newPage({ serviceWorkers: "block" });
  onTestFinished(async () => {
    server.kill();
    await page.close();
  });
  page.on("pageerror", (error) => expect.fail(String(error)));
  const link = String((await once(server.stdout, "data"))[0]).trim();
  await page.goto(link);
  await page.waitForURL(new URL("/", link).href);
  await page.goto(new URL(`/${path}`, link).href);
  return page;
}

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const dialogOf = (page: Page) => () => page.getByRole("dialog", { name: "Send" }).textContent();

test("a reference page shows the broker's response, and refuses a write", async () => {
  const page = await visit("Metadata/v12/", "--to", broker.to);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(/Response from 127[\s\S]*bytes fit[\s\S]*Host[\s\S]*"127\.0\.0\.1"/);
  expect(await dialogOf(page)()).toContain("kwire has set topics=null");
  expect(await page.locator(".top .broker").textContent()).toBe(`Broker ${broker.to}`);
  await page.goto(new URL("/DeleteGroups/v2/", page.url()).href);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(/^Not sent.*start kwire serve with --allow-changes/);
});

test("the broker's error is in the first line, and its field is selected", async () => {
  const page = await visit("Metadata/v12/", "--to", broker.to);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toContain("bytes fit");
  await press(page, "Use the sample as it is");
  const firstLine = page.locator(".sent [role=status] > p").first();
  await expect.poll(() => firstLine.textContent(), POLL).toMatch(/^[A-Z_]+ \(\d+\) in topics\[0\]\.errorCode\. $/);
  expect(await page.locator(".sent .n.lit").textContent()).toContain("ErrorCode");
});

test("a sample's placeholders come before the broker's error, with a link to the editor", async () => {
  const page = await visit("ListOffsets/v5/", "--to", broker.to);
  await press(page, "Send");
  await expect
    .poll(dialogOf(page), POLL)
    .toMatch(/placeholders instead of real values: .*topics\[0\]\.name, .*in topics\[0\]\.partitions\[0\]\.errorCode/);
  await page.getByRole("link", { name: "Edit the request" }).click();
  await page.waitForURL(/workbench/);
  await expect.poll(() => page.locator("main").textContent(), POLL).toContain("ListOffsets");
});

test("an error that no placeholder explains is described", async () => {
  using refusing = await startScripted((request) =>
    request.is("ListGroups")
      ? responses.ListGroups(4).encodeFrame(request, { errorCode: 31 })
      : responses
          .ApiVersions(request.apiVersion as 0)
          .encodeFrame(request, { apiKeys: [{ apiKey: 16, maxVersion: 4 }] }),
  );
  const page = await visit("ListGroups/v4/", "--to", refusing.to);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(/CLUSTER_AUTHORIZATION_FAILED \(31\) in errorCode\. [A-Z]\w+ /);
  expect(await dialogOf(page)()).not.toContain("placeholder");
});

test.for([
  ["loads", "continue", /Fetch response v4\. All \d+ bytes fit/],
  ["can't load", "abort", /Fetch response v4\. The records weren't checked, because the code for lz4 hasn't loaded/],
] as const)("a compressed response is shown if its codec %s", async ([, action, summary]) => {
  await loadCodecs("lz4");
  const records = encodeBatch({ compression: "lz4", records: [{ key: null, value: Uint8Array.of(1) }] });
  using scripted = await startScripted(({ api, apiVersion, correlationId }) =>
    api === "Fetch"
      ? responses
          .Fetch(4)
          .encodeFrame({ correlationId }, { responses: [{ topic: "orders", partitions: [{ records }] }] })
      : responses
          .ApiVersions(apiVersion as 0)
          .encodeFrame({ correlationId }, { apiKeys: [{ apiKey: 1, maxVersion: 4 }] }),
  );
  const page = await visit("Fetch/v4/", "--to", scripted.to, "--allow-changes");
  await page.route("**/lz4*", (route) => route[action]());
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(summary);
});

test("double clicks send a request once, and leave its response open", async () => {
  const page = await visit("DeleteGroups/v2/", "--to", broker.to, "--allow-changes");
  const before = connections;
  await page.getByRole("button", { name: "Send", exact: true }).dblclick();
  await page.getByRole("button", { name: "Send anyway" }).dblclick();
  await expect.poll(dialogOf(page), POLL).toContain("Response from");
  expect(connections).toBe(before + 1);
});

test("if the server stops, the dialog says whether a change may have arrived", async () => {
  const page = await visit("DeleteGroups/v2/", "--to", broker.to, "--allow-changes");
  await page.route("**/broker/send?confirmed", (route) => route.abort());
  await press(page, "Send");
  await press(page, "Send anyway");
  await expect.poll(dialogOf(page), POLL).toContain("The server has stopped. The broker may have received the request");
  await page.keyboard.press("Escape");
  await page.route("**/broker/send", (route) => route.abort());
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(/The server has stopped\. (?!The broker may)/);
});

test("a share link sends nothing until you press Send and confirm", async () => {
  const page = await visit("DeleteGroups/v2/", "--to", broker.to, "--allow-changes");
  const before = connections;
  await page.getByRole("link", { name: "Edit these bytes" }).first().click();
  await page.waitForURL(/workbench/);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toContain("DeleteGroups can change the cluster");
  expect(await dialogOf(page)()).toContain('It still has these values of the sample: groupsNames=[""].');
  expect(connections).toBe(before);
  await press(page, "Send anyway");
  await expect.poll(dialogOf(page), POLL).toContain("GROUP_ID_NOT_FOUND");
  expect(connections).toBe(before + 1);
});

test("the dialog names a sample's topic, and its records get the current time unless you refuse", async () => {
  const times: bigint[] = [];
  using scripted = await startScripted((request) => {
    const { topicData } = request.decode() as Message<"ProduceRequest", 12>;
    times.push([...iterateRecords(topicData[0]!.partitionData[0]!.records!)][0]!.timestamp);
    return responses.Produce(12).encodeFrame(request, {});
  });
  const page = await visit("Produce/v12-realistic/", "--to", scripted.to, "--allow-changes");
  const start = Date.now();
  for (const name of ["Send", "Use the sample as it is"]) {
    await press(page, name);
    await expect.poll(dialogOf(page), POLL).toContain("It affects topic orders.");
    await press(page, "Send anyway");
    await expect.poll(dialogOf(page), POLL).toContain("Response from");
  }
  expect(times[0]).toBeGreaterThanOrEqual(start);
  expect(times.slice(1)).toEqual([1_767_225_600_001n]);
});

test("many values of a sample leave its group in view", async () => {
  const page = await visit("StreamsGroupHeartbeat/v0-realistic/", "--to", broker.to, "--allow-changes");
  await press(page, "Send");
  expect(await page.getByLabel("Values of the sample").inputValue()).toContain('groupId="billing"\n');
  expect((await page.getByText("It affects group billing").boundingBox())?.y).toBeGreaterThan(0);
});

test("the page doesn't send a sample's empty metadata", async () => {
  const page = await visit("JoinGroup/v9/", "--to", broker.to, "--allow-changes");
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toMatch(/^Not sent.*Set protocols\[0\]\.metadata\./);
});

test("Troubleshoot diagnoses the cluster, and shows names as text", async () => {
  const page = await visit("troubleshoot/", "--to", broker.to);
  await page.getByRole("textbox", { name: "Topic" }).fill("<i>orders</i>");
  await page.getByRole("spinbutton", { name: "Seconds to watch" }).fill("0");
  await press(page, "Diagnose");
  const findings = page.getByRole("region", { name: "Findings" });
  await expect.poll(() => findings.textContent(), POLL).toMatch(/from this host.*Connectionok.*Not checked/);
  expect(await findings.textContent()).toContain("<i>orders</i>");
  expect(await page.locator("#cluster-command").isVisible()).toBe(false);
});

test("a reload keeps the diagnosis, and says that it isn't new", async () => {
  const page = await visit("troubleshoot/", "--to", broker.to);
  const topic = page.getByRole("textbox", { name: "Topic" });
  const findings = page.getByRole("region", { name: "Findings" });
  await topic.fill("orders");
  await page.getByRole("spinbutton", { name: "Seconds to watch" }).fill("0");
  await press(page, "Diagnose");
  const report = await findings.textContent();
  await page.reload();
  expect(await findings.textContent()).toBe(report);
  expect(await topic.inputValue()).toBe("orders");
  expect(await page.textContent("#ask-cluster output")).toMatch(/^This is your last diagnosis/);
});

test("a reload during a diagnosis says that it has stopped", async () => {
  using silent = await startServer((socket) => socket.resume());
  const page = await visit("troubleshoot/", "--to", silent.to);
  await press(page, "Diagnose");
  await page.reload();
  await expect.poll(() => page.textContent("#ask-cluster output"), POLL).toMatch(/^The diagnosis stopped/);
});

test("a double click on Diagnose doesn't stop the diagnosis", async () => {
  const page = await visit("troubleshoot/", "--to", broker.to);
  const methods: string[] = [];
  page.on("request", (request) => request.url().endsWith("/diagnose") && methods.push(request.method()));
  await page.getByRole("spinbutton", { name: "Seconds to watch" }).fill("1");
  await page.getByRole("button", { name: "Diagnose", exact: true }).dblclick();
  await page.getByRole("region", { name: "Findings" }).waitFor();
  expect(methods).toEqual(["POST"]);
});

test("without --to, the page offers the command", async () => {
  const site = await serveDirectory(fileURLToPath(new URL("../../../site/dist", import.meta.url)), { port: 0 });
  onTestFinished(site.close);
  const page = await browser.newPage();
  await page.goto(`${site.url}ListGroups/v0/`);
  await press(page, "Send");
  expect(await page.getByRole("textbox", { name: "Command" }).inputValue()).toBe(
    "echo 0000000a00100000000000000000 | kwire send --to localhost:9092",
  );
});

test("the dialog names the mistakes in a broker's response", async () => {
  using wrongBroker = await startServer((socket) =>
    socket.on("data", (request: Buffer) =>
      socket.write(Buffer.from(`00000013${request.toString("hex", 8, 12)}000001001200000004000000000000`, "hex")),
    ),
  );
  const page = await visit("ApiVersions/v4-recorded/", "--to", wrongBroker.to);
  await press(page, "Send");
  await expect.poll(dialogOf(page), POLL).toContain("The count of ApiKeys is one too small.");
});
