/// <reference lib="dom" />
import { expect, test } from "vitest";
import { isInView, open, PHONE, useSite } from "./open-site.ts";
import { bytesOf, decode, panel, pasted, row, started, waitUntilIdle } from "./workbench-page.ts";

useSite();

const CONVERT = '#tools label:has-text("Convert") select';
/** A Produce request of v3 with one record, whose length is 8 instead of 7. */
const WRONG_LENGTH =
  "0000006a 0000 0003 00000007 0000 ffff 0001 000003e8 00000001 0001 61 00000001 00000000 00000045" +
  "0000000000000000 00000039 00000000 02 156266bb 0000 00000000 0000000000000001 0000000000000001" +
  "ffffffffffffffff ffff ffffffff 00000001 10 00 00 00 01 02 78 00";

test.each([
  ["a mistake", "0000000c 0003 0004 00000007 0000 0000", "can't convert a message with a mistake", "4"],
  [
    "a null that the version can't have",
    `00000021 0003 000c 00000007 0000 00 02 ${"11".repeat(16)} 00 00 01 00 00`,
    "null",
    "12",
  ],
])("a message with %s isn't converted, and the menu shows its version", async (_, hex, reason, version) => {
  const page = await pasted(hex);
  await page.selectOption(CONVERT, "3");
  await expect.poll(() => page.textContent("#tools output")).toContain(reason);
  expect(await page.inputValue(CONVERT)).toBe(version);
  expect(await bytesOf(page)).toBe(hex.replaceAll(" ", ""));
});

test("a conversion names the unknown tag that it drops", async () => {
  const page = await pasted("00000013 0003 0009 00000007 0000 00 01 01 00 00 01 05 01 aa");
  await page.selectOption(CONVERT, "8");
  await expect.poll(() => page.textContent(".changes p")).toBe("Converted to v8. Dropped unknown tag 5.");
});

test("a link that ends before its bytes says that it's truncated", async () => {
  const page = await open("workbench/#m=1.cmVjb3Jkcw");
  await expect.poll(() => page.textContent("#verdict")).toContain("the link is truncated: copy all of it");
});

test("you can type a zero byte in AuthBytes", async () => {
  const page = await started("SaslAuthenticate", "request");
  await row(page, "AuthBytes").click();
  await panel(page).getByRole("textbox").first().fill(String.raw`"\0a\0b"`);
  await page.keyboard.press("Enter");
  await expect.poll(() => bytesOf(page)).toContain("0500610062");
});

test("on a phone, Undo stays on the screen after an edit far down the tree", async () => {
  const page = await started("Produce", "request", "realistic");
  await page.setViewportSize(PHONE.viewport!);
  await row(page, "TimeoutMs").click();
  await panel(page).getByRole("textbox").first().fill("5");
  await page.keyboard.press("Enter");
  await page.locator(".tree .n").last().click();
  await page.evaluate(() => document.querySelector(".tree")!.scrollIntoView({ block: "end" }));
  expect(await isInView(page, '.changes button:text-is("Undo")')).toBe(true);
});

test("a wrong record length shows its own value, and entering the right one corrects it", async () => {
  const page = await pasted(WRONG_LENGTH);
  await page.locator(".n.bad").first().click();
  const input = panel(page).getByRole("textbox").first();
  expect(await input.inputValue()).toBe("8");
  await input.fill("7");
  await page.keyboard.press("Enter");
  await expect.poll(() => bytesOf(page)).toBe(WRONG_LENGTH.replace("01 10", "01 0e").replaceAll(" ", ""));
});

test("a part of the page that loads late doesn't apply half of a typed value", async () => {
  const page = await open("workbench/");
  const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
  await page.route(/\/later\./, (route) => isReleased.then(() => route.continue()));
  await page.reload();
  await decode(page, "0000000b 0012 0000 00000002 0001 61");
  await page.waitForSelector('#status:text("Loading the descriptions")', { state: "attached" });
  await row(page, "client_id").click();
  await page.locator(".panel form input").selectText();
  await page.keyboard.type("my-cli");
  release();
  await waitUntilIdle(page);
  await page.keyboard.type("ent");
  await page.keyboard.press("Enter");
  expect(await bytesOf(page)).toContain(Buffer.from("my-client").toString("hex"));
});
