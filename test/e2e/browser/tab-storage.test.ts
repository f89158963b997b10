/// <reference lib="dom" />
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { open, useSite } from "./open-site.ts";
import { serveFile } from "./served-file.ts";
import { POLL, shows } from "./tap-ui.ts";
import { KEY_LOG, TEXTS } from "./walk/actions.ts";
import { bytesOf, decode, pasted, type } from "./workbench-page.ts";

useSite();

const [METADATA] = TEXTS as [string];
const SECRET = /\w+(?=\s*$)/.exec(readFileSync(KEY_LOG, "utf8"))![0];
const stored = (page: Page) => page.evaluate(() => JSON.stringify({ ...sessionStorage }));

/** Fills the tab's storage, apart from so many characters. */
function leaveRoom(page: Page, room: number): Promise<void> {
  return page.evaluate((room) => {
    let filler = "";
    for (let step = 1 << 23; step > 0; step >>= 1)
      try {
        sessionStorage.setItem("filler", filler + "x".repeat(step));
        filler += "x".repeat(step);
      } catch {}
    sessionStorage.setItem("filler", filler.slice(room));
  }, room);
}

test("a message that the storage has no room for says so, and Back still shows it", async () => {
  const page = await open("workbench/");
  await leaveRoom(page, 300);
  await decode(page, METADATA.replace("00", `00${" ".repeat(2000)}`));
  await shows(page, "#notice", "a reload loses it");
  await page.click("#new-input");
  await page.goBack();
  await expect.poll(() => bytesOf(page), POLL).toBe(METADATA);
  const questions: string[] = [];
  page.on("dialog", (dialog) => questions.push(dialog.type()) && dialog.accept());
  await page.reload();
  await shows(page, "#file-note", "too large for the tab's storage");
  expect(questions).toEqual(["beforeunload"]);
});

test("without room for the Undo steps, a reload keeps the edited message", async () => {
  const page = await pasted(METADATA);
  await type(page, "correlation_id", "1");
  await leaveRoom(page, 60);
  await page.selectOption("#tools label:has-text('Convert') select", "11");
  await shows(page, "#notice", /Undo steps are too large/);
  const edited = await bytesOf(page);
  await page.reload();
  await expect.poll(() => bytesOf(page), POLL).toBe(edited);
});

test("earlier inputs make room for a new one, and the page says so", async () => {
  const page = await open("workbench/");
  await leaveRoom(page, 25_000);
  const paste = (spaces: number) =>
    page.evaluate(
      (text) =>
        void document.body.dispatchEvent(
          Object.assign(new Event("paste", { bubbles: true }), { clipboardData: { getData: () => text } }),
        ),
      METADATA + " ".repeat(spaces),
    );
  for (const spaces of [10_000, 10_000, 11_000]) await paste(spaces);
  await shows(page, "#notice", "The tab's storage is full");
  await page.reload();
  await expect.poll(() => bytesOf(page), POLL).toBe(METADATA);
});

test("a pasted key log is stored without its secrets", async () => {
  const page = await pasted(readFileSync(KEY_LOG, "utf8"));
  expect(await stored(page)).toContain("TRAFFIC_SECRET");
  expect(await stored(page)).not.toContain(SECRET);
});

test("a served key log isn't stored", async () => {
  const page = await open("offline/");
  await page.goto(await serveFile(KEY_LOG));
  await shows(page, "#verdict h1", "TLS key log");
  expect(await stored(page)).not.toContain("deflated");
});

test("a reload shows a served message as its file is now", async () => {
  const folder = mkdtempSync(`${tmpdir()}/kwire-served-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const changed = METADATA.replace("6f7264", "4f5244");
  writeFileSync(`${folder}/request.bin`, METADATA, "hex");
  const page = await open("offline/");
  await page.goto(await serveFile(`${folder}/request.bin`));
  await expect.poll(() => bytesOf(page), POLL).toBe(METADATA);
  writeFileSync(`${folder}/request.bin`, changed, "hex");
  await page.reload();
  await expect.poll(() => bytesOf(page), POLL).toBe(changed);
});

test("bytes from the search box get an entry of their own", async () => {
  const page = await pasted(METADATA);
  await type(page, "correlation_id", "7");
  const edited = await bytesOf(page);
  await page.click("#search-button");
  await page.fill("dialog[open] input", TEXTS[2]!);
  await page.click("dialog[open] a[data-takes-text]");
  await shows(page, "#verdict h1", "EndTxn");
  await page.goBack();
  await expect.poll(() => bytesOf(page), POLL).toBe(edited);
});

test("a valid message of another API than the expected one gets no tick", async () => {
  const page = await pasted(METADATA);
  await page.locator("#expected select").first().selectOption("Vote");
  await shows(page, "#verdict", "Expected Vote");
  expect(await page.getAttribute("#verdict h1 i", "class")).toBe("wrong");
});
