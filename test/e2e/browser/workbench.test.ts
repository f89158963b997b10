/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { shareFragment } from "../../../src/inspect/edit/index.ts";
import { kwire } from "../../cli/run.ts";
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";
import {
  bytesOf,
  decode,
  expectResponse,
  isOnScreen,
  ONE_TOO_MANY,
  panel,
  pasted,
  RESPONSE,
  readState,
  row,
  started,
  title,
  type,
} from "./workbench-page.ts";

useSite();

describe("pasting", () => {
  test("shows the verdict, the bytes, the selected field and the tree on one screen", async () => {
    const page = await pasted(RESPONSE, { viewport: { width: 1440, height: 900 } });
    expect(await title(page)).toContain("ApiVersions response");
    expect(await bytesOf(page)).toBe(RESPONSE);
    for (const part of ["#verdict", ".layout", ".panel", ".n.lit", "#tools"])
      expect(await isOnScreen(page.locator(part)), part).toBe(true);
  });

  test("reads a dump, then a number from a log", async () => {
    const page = await pasted(
      "00000000: 0000 0013 0000 0007 0000 0200 1200 0000  ................\n00000010: 0400 0000 0000 00                        .......\n",
    );
    expect(await bytesOf(page)).toBe(RESPONSE);
    await page.click('button:text-is("New")');
    await decode(page, "Invalid receive (size = 369295617 larger than 104857600)");
    expect(await title(page)).toContain("TLS ClientHello");
    expect(await page.locator(".tree").count()).toBe(0);
  });

  test("works anywhere on the page", async () => {
    const page = await pasted(RESPONSE);
    await page.evaluate((text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text", text);
      document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, "Invalid receive (size = 369295617 larger than 104857600)");
    await expect.poll(() => title(page)).toContain("TLS ClientHello");
  });

  test("ends a search that takes too long", async () => {
    const page = await open("workbench/");
    let isStuck = true;
    await page.route("**/recognition-worker*", (route) =>
      isStuck
        ? route.fulfill({ contentType: "text/javascript", body: "addEventListener('message', () => { for (;;); });" })
        : route.continue(),
    );
    await page.reload();
    await page.fill("#ask", "00");
    await page.click('button:text-is("Decode")');
    await page.waitForSelector("#announcer:text-is('Decoding')");
    isStuck = false;
    await page.click('button:text-is("New")');
    await decode(page, RESPONSE);
    expect(await bytesOf(page)).toBe(RESPONSE);
  });

  test("selects what is wrong; one button corrects it, and undoes that", async () => {
    const page = await pasted(ONE_TOO_MANY);
    await expectResponse(page);
    expect(await page.locator(".n.lit.bad").count()).toBe(1);
    // What comes after the mistake is read as usual, and can be edited.
    await type(page, "MaxVersion", "3");
    await page.waitForSelector("#verdict .do .main");
    expect(await row(page, "MaxVersion").textContent()).toContain("= 3");
    await page.locator(".n.lit").press("Control+z");
    await expect.poll(() => row(page, "MaxVersion").textContent()).toContain("= 4");
    await page.click("#verdict .do .main");
    await page.waitForSelector("#verdict h1 .fits");
    expect((await bytesOf(page)).length).toBe(ONE_TOO_MANY.length - 2);
    await page.click('#verdict button:text-is("Undo")');
    await expect.poll(() => bytesOf(page)).toBe(ONE_TOO_MANY);
  });

  test("opens the text again to edit it", async () => {
    const page = await pasted(RESPONSE);
    await page.click('button:text-is("Edit")');
    expect(await page.inputValue("#ask")).toBe(RESPONSE);
  });

  test("on another page opens the workbench", async () => {
    const page = await open("");
    await page.evaluate((text) => sessionStorage.setItem("pasted", text), RESPONSE);
    await page.goto(`${page.url()}workbench/`);
    await page.waitForSelector(".tree");
    expect(await bytesOf(page)).toBe(RESPONSE);
  });
});

describe("files", () => {
  test("open by the button and by dropping them anywhere", async () => {
    const page = await open("workbench/");
    await page.setInputFiles("#file", { name: "a.bin", mimeType: "", buffer: Buffer.from(fromHex(RESPONSE)!) });
    await page.waitForSelector(".tree");
    expect(await page.locator("#input-is").textContent()).toBe("a.bin, 23 bytes");
    await page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["Invalid receive (size = 369295617 larger than 104857600)"], "server.log"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });
    await expect.poll(() => title(page)).toContain("TLS ClientHello");
  });

  test.each(["gzip", "snappy", "lz4-9", "zstd-3"])("records in %s are decompressed", async (type) => {
    const { hex } = readRecordsVectors().find(({ id }) => id === `v2/${type}/create/3`)!;
    const page = await pasted(hex);
    expect(await readState(page)).toBe("fits");
    await row(page, "Record[0]").click();
    expect(await page.locator(".inflated").isVisible()).toBe(true);
    await page.click('button:text-is("Back to the message")');
    expect(await bytesOf(page)).toBe(hex);
  });
});

describe("the headline of compressed records", () => {
  /** A Produce request of v9 whose lz4 blocks depend on each other. */
  const LINKED_LZ4 = `000002510000000900000001000464656d6f0000ffff000003e802076f72646572730200000000aa0400000000000000000000021dffffffff0272723d980003000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000104224d184840eba50100000000007c21010000ff07d0970d00000001c0970d68656c6c6f20776f726c64200c00${"ff".repeat(256)}d250656c6c6f20b00000000ff0${"ff".repeat(167)}7950726c64200000000000000000`;
  /** A batch in snappy's stream format. */
  const SNAPPY_STREAM =
    "000000000000000000000056ffffffff0295028b040002000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff00000001ff060000734e61507059001700008cdadac31e2c3a000000012e68656c6c6f204206000000";
  const readSentence = (page: Page) => page.locator("#verdict p").first().textContent();

  test.each([
    ["lz4", LINKED_LZ4],
    ["snappy", SNAPPY_STREAM],
  ])("names a fault in pasted %s", async (type, hex) => {
    const page = await pasted(hex);
    expect(await readState(page)).toBe("wrong");
    expect(await readSentence(page)).toContain(`${type}: `);
  });

  test("names a fault in a shared message", async () => {
    const subject = { kind: "frame", api: "Produce", version: 9, direction: "request", sizePrefix: true } as const;
    const link = shareFragment({ doc: { subject, bytes: fromHex(LINKED_LZ4)!, locks: [] }, select: undefined });
    const page = await open(`workbench/#${link}`);
    await page.waitForSelector("#verdict h1 .wrong");
    expect(await readSentence(page)).toContain("blocks that depend on each other");
  });

  test("has no tick if the codec doesn't load", async () => {
    const page = await open("workbench/");
    await page.context().route("**/lz4*", (route) => route.abort());
    await decode(page, LINKED_LZ4);
    expect(await readState(page)).toBe("unsure");
    expect(await page.locator("#verdict").textContent()).toContain("the code for lz4 hasn't loaded");
  });
});

test("kwire's JSON of a compressed batch opens as that batch", async () => {
  const segment = "test/cli/logdir/java-gzip-0/00000000000000000000.log";
  const page = await pasted((await kwire(["decode", segment, "--json"])).stdout);
  expect(await readState(page)).toBe("fits");
  expect(await page.locator("#verdict").textContent()).toContain("Record batch");
});

test("JSON with a hidden value opens no message", async () => {
  const page = await pasted('{"message": "GroupMetadataKey", "version": 0, "body": {"group": "[hidden]"}}');
  const verdict = await page.locator("#verdict").textContent();
  expect([await readState(page), verdict]).toEqual(["wrong", expect.stringContaining("the original bytes")]);
  expect(await page.locator(".layout:visible").count()).toBe(0);
});

test("a line of a request log gets no tick", async () => {
  const page = await pasted('{"requestHeader": {"requestApiKey": 0, "requestApiVersion": 9}, "request": {"acks": 7}}');
  const verdict = await page.locator("#verdict").textContent();
  expect([await readState(page), verdict]).toEqual(["unsure", expect.stringContaining("from a request log")]);
  expect(verdict).not.toContain("bytes are valid");
});

describe("editing", () => {
  test("a value in the tree changes the bytes, and marks what else changed", async () => {
    const page = await started("Vote", "request");
    const before = await bytesOf(page);
    await type(page, "ClusterId", "abc");
    await expect.poll(() => bytesOf(page)).toContain("04616263");
    const after = await bytesOf(page);
    expect(Number.parseInt(after.slice(0, 8), 16)).toBe(Number.parseInt(before.slice(0, 8), 16) + 3);
    expect(await page.locator(".changes p").textContent()).toContain("Updated: size");
    expect(await page.locator(".f.frame.new").count()).toBe(1);
  });

  test("a value in the panel; a click elsewhere applies it and isn't lost", async () => {
    const page = await started("Vote", "request");
    await row(page, "correlation_id").click();
    await panel(page).locator("input").first().fill("77");
    await row(page, "ClusterId").click();
    await expect.poll(() => row(page, "correlation_id").textContent()).toContain("= 77");
    await expect.poll(() => panel(page).locator(".name").textContent()).toBe("ClusterId");
  });

  test("Escape keeps the old value; a wrong one is rejected with a reason", async () => {
    const page = await started("Vote", "request");
    const before = await bytesOf(page);
    await type(page, "VoterId", "99999999999");
    const input = page.locator(".n input");
    expect(await input.evaluate((element: HTMLInputElement) => element.validationMessage)).toContain(
      "expected int32 from",
    );
    await input.press("Escape");
    expect(await bytesOf(page)).toBe(before);
  });

  test("a byte, then the next one", async () => {
    const page = await started("Vote", "request");
    await page.locator(".f.header", { hasText: "correlation id" }).dblclick({ position: { x: 110, y: 10 } });
    await page.keyboard.type("2affff");
    await expect.poll(() => row(page, "correlation_id").textContent()).toContain("= 42");
    await expect.poll(() => row(page, "client_id").textContent()).toContain("= null");
  });

  test("a typed byte names and selects its own field", async () => {
    const page = await pasted(RESPONSE);
    await page.locator(".f.header", { hasText: "correlation id" }).dblclick({ position: { x: 110, y: 10 } });
    await page.keyboard.type("2a");
    expect(await page.locator(".changes p").textContent()).toBe("correlation ID changed from 7 to 42.");
    expect(await panel(page).locator(".name").textContent()).toBe("correlation_id");
  });

  test("null, empty and a value", async () => {
    const page = await started("Metadata", "response", "smallest", "12");
    await row(page, "ClusterId").click();
    expect(await page.locator(".does button").allTextContents()).toEqual(["null", "empty", "value"]);
    await page.click('.does button:text-is("null")');
    await expect.poll(() => row(page, "ClusterId").textContent()).toContain("null");
  });

  test("an element is added; undo and redo", async () => {
    const page = await started("Metadata", "response", "smallest", "12");
    const before = await bytesOf(page);
    await row(page, "Brokers").click();
    await page.click('button:text-is("Add an element")');
    await expect.poll(() => row(page, "Brokers").textContent()).toContain("2 elements");
    await page.locator(".n.lit").press("Control+z");
    await expect.poll(() => bytesOf(page)).toBe(before);
    await page.locator(".n.lit").press("Control+Shift+Z");
    await expect.poll(() => row(page, "Brokers").textContent()).toContain("2 elements");
  });

  test("known and unknown tagged fields are added", async () => {
    const page = await started("ApiVersions", "response", "smallest", "4");
    await row(page, "tagged_fields").click();
    await page.click(".tags summary");
    await page.click('.tags button:text-is("FinalizedFeaturesEpoch")');
    await expect.poll(() => row(page, "FinalizedFeaturesEpoch").count()).toBe(1);
    await row(page, "tagged_fields").click();
    await page.fill('.tags input[placeholder="bytes as hex"]', "0102");
    await page.click('.tags button:text-is("Add")');
    await expect.poll(() => bytesOf(page)).toContain("020102");
  });

  test("a lock keeps a wrong size, and the button corrects it", async () => {
    const page = await started("Vote", "request");
    await row(page, "size").click();
    await page.check(".does input");
    await type(page, "ClusterId", "longer");
    await expect.poll(() => bytesOf(page)).toContain("076c6f6e676572");
    expect((await bytesOf(page)).slice(0, 8)).toBe("0000004f");
    await page.click("#verdict .do .main");
    await expect.poll(() => bytesOf(page).then((hex) => hex.slice(0, 8))).toBe("00000055");
  });

  test("a CRC follows a change of its batch, and shows what it covers", async () => {
    const page = await started("Produce", "request", "realistic", "9");
    await row(page, "crc").click();
    expect(await page.locator(".f.batch.in, .f.record.in").count()).toBeGreaterThan(10);
    const before = await row(page, "crc").textContent();
    await type(page, "producer_id", "77");
    await expect.poll(() => row(page, "crc").textContent()).not.toBe(before);
    expect(await page.locator("#verdict h1 .fits").count()).toBe(1);
  });

  test("a message is converted to another version and filled", async () => {
    const page = await started("Metadata", "request", "smallest", "12");
    await page.selectOption('#tools label:has-text("Convert") select', "9");
    await expect.poll(() => title(page)).toContain("Metadata request v9");
    await page.selectOption('#tools label:has-text("Fill") select', "realistic");
    await expect.poll(() => page.locator(".changes p").textContent()).toContain("Filled");
  });

  test("the keyboard is enough", async () => {
    const page = await started("Vote", "request");
    await page.locator(".n.lit").focus();
    await page.keyboard.press("Home");
    await page.keyboard.press("ArrowLeft");
    expect(await page.locator(".n").count()).toBe(1);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowDown");
    expect(await page.locator(".n:focus").textContent()).toContain("size");
    await page.keyboard.press("Enter");
    await page.keyboard.type("5");
    await page.keyboard.press("Enter");
    await expect.poll(() => page.locator(".n:focus").textContent()).toContain("= 5");
  });
});

test("of a message with thousands of elements, only some rows are drawn until you look for others", async () => {
  const catalog = defaultCatalog();
  const brokers = Array.from({ length: 5000 }, (_, i) => ({ nodeId: i, host: `kafka-${i}`, port: 9092 }));
  const frame = { api: catalog.api("Metadata"), direction: "response", version: 12, header: {}, body: { brokers } };
  const bytes = encodeFrame(catalog, frame as unknown as Parameters<typeof encodeFrame>[1]);
  const page = await open("workbench/");
  await page.setInputFiles("#file", { name: "large.bin", mimeType: "", buffer: Buffer.from(bytes) });
  await page.waitForSelector(".tree");
  expect(await page.locator(".n").count()).toBeLessThan(200);
  expect(await page.locator(".layout .row").count()).toBeLessThan(200);
  await page.click('.n:has-text("[4900] to [4999]")');
  await page.click('.n:has-text("[4999]") >> nth=-1');
  await type(page, "Port", "1");
  await expect.poll(() => page.locator(".layout .new").count()).toBeGreaterThan(0);
  await page.locator(".layout").hover();
  await page.mouse.wheel(0, -20_000);
  await expect.poll(() => page.locator(".layout .row").count()).toBeGreaterThan(40);
});

describe("sharing", () => {
  async function linkOf(page: Page): Promise<string> {
    await page.click('button:text-is("Share a link")');
    const link = await page.inputValue("dialog.share textarea");
    return link.slice(link.indexOf("workbench/"));
  }

  test("a link has the message and the selected field", async () => {
    const page = await started("Vote", "request", "realistic");
    await row(page, "VoterId").click();
    const bytes = await bytesOf(page);
    const other = await open(await linkOf(page));
    await other.waitForSelector(".tree");
    expect(await bytesOf(other)).toBe(bytes);
    expect(await other.locator(".n.lit .k b").textContent()).toBe("VoterId");
  });

  test("a link has what was expected", async () => {
    const page = await pasted(ONE_TOO_MANY);
    await expectResponse(page);
    const other = await open(await linkOf(page));
    await other.waitForSelector("#verdict .do .main");
    expect(await other.locator("#expected select").nth(1).inputValue()).toBe("4");
  });

  test("a link from an older version opens", async () => {
    const subject = { kind: "frame", api: "ApiVersions", direction: "response", version: 4, sizePrefix: true } as const;
    const link = shareFragment({ doc: { subject, bytes: fromHex(RESPONSE)!, locks: [] }, select: undefined });
    expect(link.split(".")).toHaveLength(5);
    const page = await open(`workbench/#${link}`);
    await page.waitForSelector(".tree");
    expect(await bytesOf(page)).toBe(RESPONSE);
  });

  test("secrets are blanked unless you include them", async () => {
    const page = await started("SaslAuthenticate", "request", "realistic");
    const blanked = await linkOf(page);
    expect(await page.locator("dialog.share .secrets").textContent()).toContain("authBytes");
    await page.check("dialog.share input[type=checkbox]");
    expect(await page.inputValue("dialog.share textarea")).not.toContain(blanked);
    const other = await open(blanked);
    await other.waitForSelector(".tree");
    expect(await bytesOf(other)).toContain("7878787878");
  });

  test("a damaged link says so", async () => {
    const page = await open("workbench/#m=1.!!!.x.y.z");
    await expect.poll(() => title(page)).toContain("can't be read");
  });
});

test("it works without a network after the first visit", async () => {
  const page = await open("workbench/", { serviceWorkers: "allow" });
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 60_000 });
  await page.waitForTimeout(1500);
  await page.context().setOffline(true);
  await page.reload();
  await decode(page, RESPONSE);
  expect(await bytesOf(page)).toBe(RESPONSE);
});

test.each([1440, 390])("nothing jumps when a message is opened again, %i wide", async (width) => {
  const page = await pasted(RESPONSE, { viewport: { width, height: 844 } });
  await page.waitForFunction(() => sessionStorage.getItem("workbench") !== null);
  await page.reload();
  await page.waitForSelector(".tree");
  const shift = await page.evaluate(async () => {
    let sum = 0;
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) sum += (entry as PerformanceEntry & { value: number }).value;
    }).observe({ type: "layout-shift", buffered: true });
    await new Promise((resolve) => setTimeout(resolve, 500));
    return sum;
  });
  expect(shift).toBeLessThan(0.1);
});

test("the page keeps to its Content-Security-Policy", async () => {
  const page = await open("workbench/");
  await page.evaluate(() => {
    (globalThis as { violations?: string[] }).violations = [];
    document.addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) =>
      (globalThis as unknown as { violations: string[] }).violations.push(`${violatedDirective} ${blockedURI}`),
    );
  });
  await decode(page, RESPONSE);
  await row(page, "ApiKeys").click();
  await page.click('button:text-is("Add an element")');
  await page.click('button:text-is("Share a link")');
  expect(await page.evaluate(() => (globalThis as unknown as { violations: string[] }).violations)).toEqual([]);
});

describe("accessible", () => {
  test.each([
    ["light", 1440],
    ["dark", 1440],
    ["light", 390],
  ] as const)("%s, %i wide", async (colorScheme, width) => {
    const page = await pasted(RESPONSE, { colorScheme, viewport: { width, height: 900 } });
    await row(page, "ErrorCode").click();
    expect(await axeViolations(page)).toEqual([]);
    await page.click('button:text-is("New")');
    expect(await axeViolations(page)).toEqual([]);
  });
});

test("a dump that is pasted on the home page keeps its lines", async () => {
  const page = await open("");
  await page.locator("#ask").evaluate((input) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData(
      "text",
      "00000000: 0000 000e 0012 0000 0000 0001 0004 6465  ..............de\n00000010: 6d6f  mo",
    );
    input.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  });
  await page.waitForSelector("#verdict .fits");
  expect(await bytesOf(page)).toBe("0000000e0012000000000001000464656d6f");
});
