/// <reference lib="dom" />
// Whole tasks in the workbench: nothing that is open gets lost, and a file or a link opens from anywhere.
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { open, PHONE, useSite } from "./open-site.ts";
import { bytesOf, panel, pasted, RESPONSE, row, started, type } from "./workbench-page.ts";

useSite();

const TLS = "test/traffic/tls/data/tls13-aes256";
const CAPTURE = "test/cli/data/wrong.pcap";
const SEGMENT = "test/cli/logdir/java-txn-0/00000000000000000002.log";
/** A Produce request whose only value is the Protobuf for 1: 7, 2: "Ann". */
const PAYMENT =
  "0000007e000000070000001f000762696c6c696e67ffff000100003a98000000010008696e766f6963657300000001000000020000004b00000000000000000000003f00000000020bbca20d0000000000000000019a03c78a000000019a03c78a00ffffffffffffffffffffffffffff000000011a000000010e08071203416e6e00";
const PROTO = `syntax = "proto3";
message Money { int64 cents = 1; string currency = 2; }
message Payment { int64 id = 1; string payer = 2; }`;
const KAFKA_SCHEMA = '// A fork\n{ "apiKey": 1000, "type": "request", "name": "PingRequest", "validVersions": "0" }';

const fileOf = (name: string, content: string | Buffer) => ({ name, mimeType: "", buffer: Buffer.from(content) });

function shows(page: Page, selector: string, text: string): Promise<void> {
  return page.locator(selector, { hasText: text }).first().waitFor();
}

function paste(page: Page, text: string): Promise<void> {
  return page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
    document.activeElement!.dispatchEvent(event);
  }, text);
}

async function linkToVote(): Promise<string> {
  const page = await open("Vote/v2/");
  return page.locator("#request >> text=Edit these bytes").evaluate((link: HTMLAnchorElement) => link.href);
}

test("a field with named values takes any other value, and suggests the named ones", async () => {
  const page = await started("Produce", "request", "realistic");
  await type(page, "TopicId", "q1Sh-9_ISia_zwGINzRvyQ");
  await shows(page, ".tree .lit", "q1Sh-9_ISia_zwGINzRvyQ");
  const input = panel(page).locator("form input");
  expect(await input.evaluate(({ list }: HTMLInputElement) => list?.textContent)).toContain("METADATA_TOPIC_ID");
});

test("a menu has all named values of a field, whatever its input holds", async () => {
  const page = await started("Produce", "request", "realistic");
  await row(page, "Acks").click();
  await page.getByLabel("Named values").selectOption("0");
  await shows(page, ".changes", "Acks changed");
  expect(await page.inputValue(".panel form input")).toBe("0");
});

test("a button works right after typing, unless the text is refused", async () => {
  const page = await pasted(PAYMENT, PHONE);
  const press = (name: string) => page.getByRole("button", { name, exact: true }).tap();
  await row(page, "client_id").tap();
  await page.getByLabel("Value of client_id").waitFor();
  await page.waitForLoadState("networkidle");
  await page.fill(".panel form input", "typed");
  await press("Send");
  await expect.poll(() => page.getByLabel("Command").inputValue()).toContain(Buffer.from("typed").toString("hex"));
  await press("Close");
  await page.fill(".panel form input", "other");
  await press("null");
  await shows(page, ".tree .lit", "= null");
  await row(page, "TimeoutMs").tap();
  await page.fill(".panel form input", "soon");
  await press("Share a link");
  expect(await page.locator(".panel form input:invalid:focus").count()).toBe(1);
  expect(await page.locator("dialog.share").count()).toBe(0);
});

test("a string keeps its line breaks in an input", async () => {
  // An ApiVersions request v3 whose client ID is "a\nc".
  const request = "0000001300120003000000010003610a63000278023100";
  const page = await pasted(request);
  await row(page, "client_id").dblclick();
  await page.keyboard.press("Tab");
  expect(await bytesOf(page)).toBe(request);
  await page.fill(".panel form input", (await page.inputValue(".panel form input")).replace("c", "d"));
  await page.keyboard.press("Enter");
  expect(await bytesOf(page)).toBe(request.replace("610a63", "610a64"));
});

test("lines that are pasted into a string stay lines", async () => {
  // An ApiVersions request v3 whose client ID is "ad".
  const page = await pasted("00000012001200030000000100026164000278023100", {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  await row(page, "client_id").locator("b").first().click();
  await page.waitForLoadState("networkidle");
  await page.evaluate(() => navigator.clipboard.writeText("b\nc"));
  await page.locator(".panel form input").focus();
  for (const key of ["End", "ArrowLeft", "ControlOrMeta+v", "Enter"]) await page.keyboard.press(key);
  expect(await bytesOf(page)).toBe("000000150012000300000001000561620a6364000278023100");
});

test("lines that are pasted as a record's value keep all of their bytes", async () => {
  const page = await pasted(PAYMENT, { permissions: ["clipboard-read", "clipboard-write"] });
  const input = page.locator(".panel form input");
  const paste = async (text: string): Promise<string> => {
    await page.evaluate((own) => navigator.clipboard.writeText(own), text);
    await input.selectText();
    await page.keyboard.press("ControlOrMeta+v");
    await page.keyboard.press("Enter");
    return input.inputValue();
  };
  await row(page, "value").locator("b").first().click();
  await panel(page).locator("details").waitFor();
  const dump = `00000000: ${"0001 ".repeat(8)} ................\n00000010: 0002  ..\n`;
  expect(await paste(dump)).toBe(`${"0001".repeat(8)}0002`);
  expect(await paste("[1, 2]\n[3, 4]")).toBe(`${"0001".repeat(8)}0002`);
  expect(await paste('"text"')).toBe('"text"');
  expect(await paste("a\nb\n")).toBe(String.raw`"a\nb"`);
  expect(await bytesOf(page)).toContain("06610a62");
});

test("the input of a record's value says whether it reads text or hex", async () => {
  const page = await pasted(PAYMENT);
  await row(page, "value").locator("b").first().click();
  await shows(page, ".panel form", "as hex");
  for (const text of ['"hello"', "2024"]) {
    await page.fill(".panel form input", text);
    await shows(page, ".panel form", "as text");
    await page.keyboard.press("Enter");
  }
  await expect.poll(() => page.inputValue(".panel form input")).toBe('"2024"');
  expect(await bytesOf(page)).toContain("0832303234");
});

test("a paste replaces a message that was only looked at, but not one in use", async () => {
  const page = await started("Vote", "request");
  await paste(page, RESPONSE);
  await expect.poll(() => bytesOf(page)).toBe(RESPONSE);
  await row(page, "size").click();
  await paste(page, "5000");
  await shows(page, "#notice", "choose New");
  expect(await bytesOf(page)).toBe(RESPONSE);
});

test("a file that can't be shown keeps the list or the message", async () => {
  const list = await open("workbench/");
  await list.setInputFiles("#file", `${TLS}.pcap.gz`);
  await shows(list, "#listing h1", "tls13-aes256");
  const message = await started("Vote", "request");
  for (const [page, part] of [
    [list, "#listing h1"],
    [message, "#editor .tree"],
  ] as const)
    for (const [file, notice] of [
      [fileOf("keys.log", ""), "keys.log: This file is empty."],
      [fileOf("0.index", "12345678"), "kwire log 0.index"],
      [fileOf("PingRequest.json", KAFKA_SCHEMA), "kwire decode --add-schemas"],
    ] as const) {
      await page.setInputFiles("#file", file);
      await shows(page, "#notice", notice);
      expect(await page.isVisible(part)).toBe(true);
    }
  await message.setInputFiles("#file", `${TLS}.keylog`);
  await shows(message, "#notice", "TLS key log");
  expect(await message.isVisible("#editor .tree")).toBe(true);
  await list.setInputFiles("#file", fileOf("notes.txt", "These are no keys."));
  await list.click("#back");
  await shows(list, "#listing h1", "tls13-aes256");
});

test("after a reload, a served capture asks for its key log, and a chosen one is still there", async () => {
  const page = await open("workbench/");
  const headers = { "Kwire-File-Name": "served.pcap.gz" };
  await page.route("**/served-file", (route) => route.fulfill({ headers, body: readFileSync(`${TLS}.pcap.gz`) }));
  await page.goto(`${page.url()}#file=abc`);
  await shows(page, ".warnings", "Some TLS traffic wasn't read");
  await page.setInputFiles("#file", `${TLS}.keylog`);
  await page.waitForSelector(".warnings.tls", { state: "detached" });
  await shows(page, "#listing h1", "served.pcap.gz");
  await page.reload();
  await shows(page, "#file-note", "Open the key log of served.pcap.gz again");
  await page.setInputFiles("#file", `${TLS}.keylog`);
  await shows(page, "#listing h1", "served.pcap.gz");
  await page.setInputFiles("#file", CAPTURE);
  await shows(page, "#listing h1", "wrong.pcap");
  await page.reload();
  await shows(page, "#listing h1", "wrong.pcap");
});

test("a reload right after an edit keeps it, also of a link's message", async () => {
  const page = await open("workbench/");
  await page.goto(await linkToVote());
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await type(page, "ClusterId", "kept");
  await page.reload();
  await shows(page, ".tree .lit", "kept");
});

test.each(["", "Vote/v2/", "troubleshoot/"])("a capture that is dropped on /%s opens, and isn't kept", async (path) => {
  const page = await open(path);
  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(bytes)], "dropped.pcap"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...readFileSync(CAPTURE)],
  );
  await shows(page, "#listing h1", "dropped.pcap");
  await page.goto(`${page.url()}#dropped=1`);
  await shows(page, "#notice", "Open or drop it here");
});

test("Troubleshoot opens a capture with its key log", async () => {
  const page = await open("troubleshoot/");
  await page.getByLabel("Open a capture").setInputFiles([`${TLS}.keylog`, `${TLS}.pcap.gz`]);
  await shows(page, ".findings", "No problems found");
  expect(await page.locator(".warnings").count()).toBe(0);
});

test("the files of a partition open its segment", async () => {
  const page = await open("workbench/");
  await page.setInputFiles("#file", [
    fileOf("0.log", ""),
    fileOf("notes.txt", "Copied from broker 1."),
    fileOf("2.index", "12345678"),
    fileOf("2.log", readFileSync(SEGMENT)),
    fileOf("partition.metadata", "version: 0"),
  ]);
  await shows(page, "#listing h1", "2.log");
  await shows(page, ".warnings", "Skipped notes.txt, 0.log, 2.index and partition.metadata.");
});

test("a pasted share link opens its message", async () => {
  const link = await linkToVote();
  await shows(await pasted(link), "#verdict h1", "Vote request v2");
  for (const path of ["workbench/", "troubleshoot/"]) {
    const page = await open(path);
    await paste(page, `${link}\n`);
    await shows(page, "#verdict h1", "Vote request v2");
  }
});

test("a Kafka schema gets the command that takes it", async () => {
  await shows(await pasted(KAFKA_SCHEMA), "#verdict", "kwire decode --add-schemas");
  const page = await open("workbench/");
  await page.setInputFiles("#schema-file", fileOf("PingRequest.json", KAFKA_SCHEMA));
  await shows(page, "#verdict", "kwire decode --add-schemas");
});

test("a .proto file names its message in use and offers the others, and a reload keeps that choice", async () => {
  const page = await pasted(PAYMENT);
  await page.setInputFiles("#file", fileOf("payment.proto", PROTO));
  await shows(page, "#notice", "kwire decodes those values as the Protobuf message Money.");
  await shows(page, "#editor .tree", "currency");
  await page.selectOption(".schema-note select", "Payment");
  await shows(page, "#editor .tree", "payer");
  await page.reload();
  await shows(page, "#editor .tree", "payer");
});

test("Back returns from a file with other bytes to the message, and a typo after 0x isn't base64", async () => {
  const page = await pasted(PAYMENT);
  await row(page, "value").locator("b").first().click();
  await page.fill(".panel form input", "0x68656c6c6O");
  await page.keyboard.press("Enter");
  const complaint = await page.$eval(".panel form input", (input: HTMLInputElement) => input.validationMessage);
  expect(complaint).toContain("expected hex");
  await page.setInputFiles("#file", fileOf("other.txt", RESPONSE));
  await shows(page, "#input-is", "other.txt");
  await page.goBack();
  await expect.poll(() => bytesOf(page)).toBe(PAYMENT);
});

test("going back twice keeps the last edit for Forward", async () => {
  const page = await open("workbench/");
  await page.setInputFiles("#file", "examples/orders.pcap.gz");
  await page.click("#exchanges-tab");
  await page.locator("#exchanges [role=gridcell]", { hasText: "Produce" }).first().click();
  await page
    .locator("#listing")
    .getByRole("button", { name: /^Edit|in the editor/ })
    .first()
    .click();
  await type(page, "TimeoutMs", "4321");
  for (const step of ["goBack", "goBack", "goForward", "goForward"] as const) await page[step]();
  await expect.poll(() => bytesOf(page)).toContain("000010e1");
});

test("the workbench deletes dropped files that an earlier visit has left", async () => {
  const page = await open("errors/");
  await page.evaluate(() => new Promise((done) => indexedDB.open("kwire-dropped").addEventListener("success", done)));
  await page.goto(new URL("../workbench/", page.url()).href);
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
});
