/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { fromHex } from "../../../src/core/wire/index.ts";
import { shareFragment } from "../../../src/inspect/edit/index.ts";
import { kwire } from "../../cli/run.ts";
import { axeViolations } from "./axe.ts";
import { focused, isInView, open, useSite } from "./open-site.ts";
import {
  bytesOf,
  decode,
  expectResponse,
  isOnScreen,
  ONE_TOO_MANY,
  pasted,
  RESPONSE,
  row,
  started,
  title,
  type,
} from "./workbench-page.ts";

useSite();

describe("on a laptop", () => {
  test.each([
    [1280, 720],
    [1440, 900],
  ])("at %i×%i, six rows of a Produce request are next to the tree, the value and the tools", async (width, height) => {
    const page = await started("Produce", "request", "recorded", "9");
    await page.setViewportSize({ width, height });
    // Pasted bytes get a longer verdict.
    await page.click("#edit-input");
    await decode(page, await page.inputValue("#ask"));
    await page.waitForSelector('#verdict :text("The bytes are valid")');
    const pane = (await page.locator(".bytes .scrolls").boundingBox())!;
    const sixthRow = (await page.locator(".layout .row").nth(5).boundingBox())!;
    expect(sixthRow.y + sixthRow.height).toBeLessThanOrEqual(pane.y + pane.height);
    await row(page, "Name").click();
    for (const part of [".n.lit", ".panel form input", 'button:text-is("Share a link")'])
      expect(await isInView(page, part), part).toBe(true);
    expect(await isOnScreen(page.locator("#bench"))).toBe(true);
    expect(await axeViolations(page)).toEqual([]);
  });

  test("the selected row stays in view when the verdict grows", async () => {
    const page = await started("Vote", "request");
    await page.waitForSelector(".rule-note");
    await expect.poll(() => isInView(page, ".n.lit")).toBe(true);
  });

  test("a double click edits a row that is partly hidden", async () => {
    const page = await started("Produce", "request", "recorded", "9");
    const { x, y } = await row(page, "TimeoutMs").evaluate((element) => {
      const pane = element.closest(".scrolls")!;
      const { left, bottom } = pane.getBoundingClientRect();
      pane.scrollTop += element.getBoundingClientRect().top - bottom + 12;
      return { x: left + 100, y: bottom - 6 };
    });
    await page.mouse.dblclick(x, y);
    expect(await focused(page)).toBe("TimeoutMs");
  });

  test("a long value isn't quoted above the tree", async () => {
    const page = await started("Vote", "request");
    await type(page, "ClusterId", "x".repeat(101));
    expect(await page.locator(".changes p").textContent()).toMatch(/^ClusterId changed\. /);
  });
});

describe("Ctrl+Z and Ctrl+Shift+Z", () => {
  const typeInPanel = async (page: Page, key: string): Promise<void> => {
    await row(page, "ClusterId").click();
    await page.fill(".panel form input", "abc");
    await page.keyboard.press(key);
  };
  const choose = async (page: Page, label: string, value: string): Promise<void> => {
    const select = page.locator(`#tools label:has-text("${label}") select`);
    await select.focus();
    await select.selectOption(value);
  };
  const edits: Record<string, (page: Page) => Promise<void>> = {
    "a value and Enter": (page) => typeInPanel(page, "Enter"),
    "a value and Tab": (page) => typeInPanel(page, "Tab"),
    "a typed byte": async (page) => {
      await page.locator(".f.header", { hasText: "correlation id" }).dblclick();
      await page.keyboard.type("2a");
    },
    "a button of the field": async (page) => {
      await row(page, "Topics").click();
      await page.click('button:text-is("Add an element")');
    },
    "a conversion": (page) => choose(page, "Convert", "0"),
    "a preset": (page) => choose(page, "Fill", "realistic"),
  };

  test.each(Object.keys(edits))("work after %s", async (name) => {
    const page = await started("Vote", "request");
    const before = await bytesOf(page);
    await edits[name]!(page);
    await expect.poll(() => bytesOf(page)).not.toBe(before);
    const after = await bytesOf(page);
    await page.keyboard.press("Control+z");
    expect(await bytesOf(page)).toBe(before);
    await page.keyboard.press("Control+Shift+Z");
    expect(await bytesOf(page)).toBe(after);
  });

  test("work after a fix", async () => {
    const page = await pasted(ONE_TOO_MANY);
    await expectResponse(page);
    await page.click("#verdict .do .main");
    await page.waitForSelector("#verdict h1 .fits");
    await page.keyboard.press("Control+z");
    expect(await bytesOf(page)).toBe(ONE_TOO_MANY);
  });

  test("take one step at a time", async () => {
    const page = await started("Vote", "request");
    await type(page, "VoterId", "5");
    const afterFirstEdit = await bytesOf(page);
    await typeInPanel(page, "Enter");
    await page.keyboard.press("Control+z");
    expect(await bytesOf(page)).toBe(afterFirstEdit);
  });

  test("leave the message alone while you type a value, or while it's covered", async () => {
    const page = await started("Vote", "request");
    await typeInPanel(page, "Enter");
    const edited = await bytesOf(page);
    expect(await focused(page)).toBe("Value of ClusterId");
    await page.keyboard.type("x");
    await page.keyboard.press("Control+z");
    expect(await page.inputValue(".panel form input")).toBe("abc");
    await page.click('button:text-is("Share a link")');
    await page.locator("dialog.share textarea").press("Control+z");
    await page.keyboard.press("Escape");
    await page.click("#edit-input");
    await page.keyboard.press("Control+z");
    await page.click("#cancel-edit");
    await expect.poll(() => bytesOf(page)).toBe(edited);
  });
});

describe("the input as text", () => {
  test("Cancel returns to the message, with its history", async () => {
    const page = await pasted(RESPONSE);
    await type(page, "MaxVersion", "3");
    await page.click("#edit-input");
    await page.fill("#ask", "00");
    await page.click('button:text-is("Cancel")');
    await page.click('.changes button:text-is("Undo")');
    expect(await bytesOf(page)).toBe(RESPONSE);
    await page.click("#new-input");
    expect(await page.isVisible("#cancel-edit")).toBe(false);
  });

  test.each([
    [RESPONSE, "ApiVersions response"],
    ["Invalid receive (size = 369295617 larger than 104857600)", "TLS ClientHello"],
  ])("a reload keeps the text and the way back to %s", async (input, heading) => {
    const page = await pasted(input);
    if (input === RESPONSE) await page.waitForFunction(() => sessionStorage.getItem("workbench") !== null);
    await page.click("#edit-input");
    await page.fill("#ask", "00 01");
    await page.reload();
    await page.waitForSelector("#cancel-edit");
    expect(await page.inputValue("#ask")).toBe("00 01");
    await page.click("#cancel-edit");
    expect(await title(page)).toContain(heading);
  });

  test("doesn't hide a message from another page", async () => {
    const page = await pasted(ONE_TOO_MANY);
    await page.click("#edit-input");
    await page.evaluate((text) => sessionStorage.setItem("pasted", text), RESPONSE);
    await page.goto(`${page.url()}?`);
    await page.waitForSelector(".tree");
    expect(await bytesOf(page)).toBe(RESPONSE);
  });
});

test.each([
  ["hex", RESPONSE.match(/../g)!.join(" ")],
  ["kwire decode", `echo ${RESPONSE} | kwire decode ApiVersions 4 --response`],
])("a message is copied as %s", async (form, text) => {
  const subject = { kind: "frame", api: "ApiVersions", direction: "response", version: 4, sizePrefix: true } as const;
  const link = shareFragment({ doc: { subject, bytes: fromHex(RESPONSE)!, locks: [] }, select: undefined });
  const page = await open(`workbench/#${link}`, { permissions: ["clipboard-read", "clipboard-write"] });
  await page.selectOption('#tools label:has-text("Copy as") select', form);
  await page.waitForSelector(`#tools output:text-is("Copied as ${form}")`);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text);
});

test("kwire encode turns the copied JSON into the edited bytes", async () => {
  const page = await started("Produce", "request", "recorded", "9");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await type(page, "Name", "refunds");
  await page.selectOption('#tools label:has-text("Copy as") select', "JSON");
  await page.waitForSelector('#tools output:has-text("Copied as JSON")');
  const json = await page.evaluate(() => navigator.clipboard.readText());
  expect(JSON.parse(json).request.topicData[0].name).toBe("refunds");
  expect(await kwire(["encode"], json)).toEqual({ stdout: `${await bytesOf(page)}\n`, stderr: "", code: 0 });
});

test("the line of the input follows Undo and Redo", async () => {
  const page = await pasted("00000027000b000500000000000000016700002710ffffffff0000ffff0008636f6e73756d657200000000");
  const readLine = (): Promise<string[]> => page.locator("#input-is, #input-text").allTextContents();
  const original = await readLine();
  await type(page, "SessionTimeoutMs", "45000");
  const edited = await readLine();
  expect(edited[1]).toContain("af c8");
  await page.click('.changes button:text-is("Undo")');
  expect(await readLine()).toEqual(original);
  await page.click('.changes button:text-is("Redo")');
  expect(await readLine()).toEqual(edited);
});
