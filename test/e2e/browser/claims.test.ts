/// <reference lib="dom" />
// The workbench claims no more than the bytes show.
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { blankSecrets, type Doc, openDoc, shareFragment } from "../../../src/inspect/edit/index.ts";
import { open, useSite } from "./open-site.ts";
import { pasted, readState, row, title, type } from "./workbench-page.ts";

useSite();

/** Kafka wrote it. It has messages of magic 0 and 1, and ends with a batch in lz4. */
const SEGMENT = readFileSync("test/cli/logdir/old-formats-0/00000000000000000000.log");
/** A produced batch has the base offset 0. */
const LZ4_BATCH = Buffer.from(SEGMENT.subarray(1408)).fill(0, 0, 8).toString("hex");
const PRODUCE_HEAD = "0000 0003 00000001 0001 63 ffff 0001 00007530 00000001 0001 74 00000001 00000000 0000007e";
const PRODUCE = `000000a4${PRODUCE_HEAD.replaceAll(" ", "")}${LZ4_BATCH}`;
/** A Metadata response of v1 that lacks Rack and IsInternal. */
const METADATA = [
  "00000065 00000002 00000001 00000001 0009 6c6f63616c686f7374 00002384 00000001",
  "00000001 0000 0006 6f7264657273 00000002",
  "0000 00000000 00000001 00000001 00000001 00000001 00000001",
  "0000 00000001 00000001 00000001 00000001 00000001 00000001",
].join(" ");
const HIDDEN = "The compressed records are hidden, not checked.";

const readVerdict = (page: Page): Promise<string | null> => page.locator("#verdict").textContent();

/** Pastes a message, and opens the link that the page makes for it. */
async function openOwnLink(hex: string): Promise<Page> {
  const sender = await pasted(hex);
  await sender.click('button:text-is("Share a link")');
  const link = await sender.inputValue("dialog.share textarea");
  return open(link.slice(link.indexOf("workbench/")));
}

async function expectHidden(page: Page): Promise<void> {
  await expect.poll(() => readVerdict(page), { timeout: 20_000 }).toContain(HIDDEN);
  expect(await readState(page)).toBe("unsure");
  expect(await readVerdict(page)).not.toMatch(/lz4|gzip|snappy|valid/);
}

/** Reloads once the tab has kept the edited message, which takes the link out of the address. */
async function reloadEdited(page: Page): Promise<void> {
  await page.waitForFunction(() => location.hash === "" && sessionStorage.getItem("workbench") !== null);
  await page.reload();
  await page.waitForSelector(".tree");
}

describe("a link with compressed records", () => {
  test("has no error and no tick, also after an edit, an undo and a reload", async () => {
    const page = await openOwnLink(PRODUCE);
    await expectHidden(page);
    await type(page, "TimeoutMs", "5000");
    await expectHidden(page);
    await page.click('.changes button:text-is("Undo")');
    await expectHidden(page);
    await type(page, "TimeoutMs", "6000");
    await reloadEdited(page);
    await expectHidden(page);
  });

  test("stays hidden if you name the message", async () => {
    const page = await openOwnLink(PRODUCE);
    await expectHidden(page);
    const previous = await page.waitForSelector("#verdict h1");
    await page.locator("#expected select").first().selectOption("Produce");
    await previous.waitForElementState("hidden");
    await expectHidden(page);
  });

  test("shows them as hidden in the old formats", async () => {
    await loadCodecs();
    const original: Doc = { subject: { kind: "records" }, bytes: SEGMENT.subarray(107, 347), locks: [] };
    const { doc } = blankSecrets(defaultCatalog(), openDoc(defaultCatalog(), original));
    const page = await open(`workbench/#${shareFragment({ doc, select: "[1].value" })}`);
    await expectHidden(page);
    expect(await row(page, "value").textContent()).toContain("hidden, not checked");
  });

  test("keeps another mistake, and its fix", async () => {
    const page = await openOwnLink(PRODUCE.replace("000000a4", "000000a8"));
    await page.waitForSelector('#verdict button:text-is("Apply fix")');
    expect(await title(page)).toContain("1 likely mistake");
    expect(await readVerdict(page)).not.toContain("lz4");
    await page.click("#verdict .do .main");
    await expectHidden(page);
  });

  test("is hidden if you paste its bytes too, but a wrong CRC stays wrong after a reload", async () => {
    const page = await pasted(PRODUCE.slice(0, -130) + "78".repeat(65));
    await expect.poll(() => readState(page)).toBe("wrong");
    await reloadEdited(page);
    await expect.poll(() => readVerdict(page), { timeout: 20_000 }).toContain("CRC");
    expect(await readVerdict(page)).toContain(HIDDEN);
  });
});

test("a fix for a guessed response says that it's a guess, once", async () => {
  const page = await pasted(METADATA);
  await page.waitForSelector('#verdict button:text-is("Apply fix")');
  const guess = page.locator("#verdict p", { hasText: "kwire guessed" });
  expect(await guess.count()).toBe(1);
  expect(await guess.isVisible()).toBe(true);
});

test("the guess is shown next to another remark", async () => {
  // Without its size, kwire has to assume a framing too.
  const page = await pasted(METADATA.slice(8));
  await page.waitForSelector('#verdict button:text-is("Apply fix")');
  const remarks = await page.locator("#verdict [role=status] > p").allTextContents();
  expect(remarks).toEqual([expect.stringContaining("kwire guessed"), expect.stringContaining("kwire assumed")]);
});

test("a repair that changes nothing has no button", async () => {
  // An ApiVersions request with the version 21007.
  const page = await pasted("0000001f0012520f2acf638f00076d792d746f6f6c00086d792d746f6f6c04302e3200");
  // The dialog needs the same code as the repair, so that has loaded by then.
  await page.click('button:text-is("Share a link")');
  await page.waitForSelector("dialog.share");
  expect(await readState(page)).toBe("wrong");
  expect(await page.locator("#verdict .do").count()).toBe(0);
});
