/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { focused, isInView, open, useSite } from "./open-site.ts";

useSite();

/** The selected line of the tree: name, type and value. */
const selectedRow = (page: Page, id = "request"): Promise<string> =>
  page
    .locator(`[data-m=${id}] .n.lit`)
    .last()
    .evaluate((row) => {
      const parts = [...row.querySelectorAll(".k, .v")].map((part) => part.textContent);
      return parts.join(" ").replace(/\s+/g, " ").trim();
    });
/** How many bytes are marked in a message's layout. */
const markedBytes = (page: Page, id = "request"): Promise<number> =>
  page
    .locator(`[data-m=${id}] .layout .f:is(.lit, .in)`)
    .evaluateAll((parts) => parts.reduce((sum, part) => sum + Number(/\bw(\d)\b/.exec(part.className)![1]), 0));
const hashOf = (page: Page): string => new URL(page.url()).hash;

describe("with the mouse", () => {
  test("a click on a field selects its bytes and its line, and describes it", async () => {
    const page = await open("Vote/v2/");
    await page.locator("[data-m=request] .layout .f[data-a='20']").click();
    expect(await selectedRow(page)).toBe("length uvarint = 2 (compact, n+1)");
    expect(await markedBytes(page)).toBe(1);
    const gauge = page.locator("[data-m=request] .gauge");
    expect(await gauge.textContent()).toContain("1 byte at 0x0014");
    expect(await gauge.locator("code").textContent()).toBe("02");
    expect(hashOf(page)).toBe("#request=0x0014");
  });

  test("a struct selects all of its bytes", async () => {
    const page = await open("Vote/v2/");
    await page.locator("[id='request.Topics']").click();
    expect(await markedBytes(page)).toBe(62);
    expect(hashOf(page)).toBe("#request.Topics");
  });

  test("pointing previews a field, and leaving brings the selected one back", async () => {
    const page = await open("Vote/v2/#response.Topics");
    await page.locator("[data-m=response] .layout .f[data-a='9']").hover();
    expect(await selectedRow(page, "response")).toBe("ErrorCode int16 = 0");
    await page.locator("h1").hover();
    expect(await selectedRow(page, "response")).toBe("Topics []TopicData = 1 element");
  });

  test("bytes are text: a row copies as hex", async () => {
    const page = await open("Vote/v2/", { permissions: ["clipboard-read", "clipboard-write"] });
    await page
      .locator("[data-m=response] .layout .row")
      .first()
      .evaluate((row) => {
        getSelection()!.selectAllChildren(row);
      });
    await page.keyboard.press("Control+c");
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    expect(copied).toBe("00 00 00 1c 00 00 00 00 00 00 00 02 01 02 00 00");
  });
});

describe("with the keyboard", () => {
  test("n and p go from field to field", async () => {
    const page = await open("Vote/v2/#request.VoterId");
    await page.keyboard.press("n");
    expect(await focused(page)).toContain("length uvarint = 2");
    await page.keyboard.press("p");
    expect(await focused(page)).toContain("VoterId int32 = 0");
    expect(await selectedRow(page)).toBe("VoterId int32 = 0");
  });

  test("arrows walk the tree, and left goes to what a field belongs to", async () => {
    const page = await open("Vote/v2/");
    await page.locator("[data-m=request] [role=treeitem]").first().focus();
    for (const key of ["ArrowDown", "ArrowDown", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
    expect(await focused(page)).toContain("VoteRequest message v2");
    await page.keyboard.press("End");
    expect(await focused(page)).toContain("tagged_fields uvarint = 0 [0x0052, 1B]");
  });

  test("a tree is one stop for the Tab key", async () => {
    const page = await open("Fetch/v18/");
    expect(await page.locator("[data-m=request] [role=treeitem][tabindex='0']").count()).toBe(1);
  });
});

describe("a link", () => {
  test.each([
    ["a range of bytes", "#request=0x0014-0x0051", "Topics []TopicData = 1 element", 62],
    ["a byte", "#request=0x14", "length uvarint = 2 (compact, n+1)", 1],
    ["a field", "#request.Topics[0].Partitions[0].ReplicaEpoch", "ReplicaEpoch int32 = 0", 4],
    ["a field in small letters", "#request.topics[0].partitions[0].replicaepoch", "ReplicaEpoch int32 = 0", 4],
    ["a range alone", "#0x14-0x51", "Topics []TopicData = 1 element", 62],
  ])("to %s opens there", async (_what, hash, row, bytes) => {
    const page = await open(`Vote/v2/${hash}`);
    expect(await selectedRow(page)).toBe(row);
    expect(await markedBytes(page)).toBe(bytes);
  });

  test.each(["#nonsense", "#request=0xffff", "#request.Nope[0]", "#%E0%A4%A"])("to %s does nothing", async (hash) => {
    const page = await open(`Vote/v2/${hash}`);
    expect(await selectedRow(page)).toBe("request_api_key int16 = 52 (Vote)");
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });

  test("that changes on the page is followed", async () => {
    const page = await open("Vote/v2/");
    await page.evaluate(() => {
      location.hash = "#response.ErrorCode";
    });
    await page.locator("[id='response.ErrorCode'].lit").waitFor();
  });
});

test("a link to a field keeps the title and the bytes in view", async () => {
  const page = await open("Vote/v2/#request.Topics[0].Partitions[0].PreVote", {
    viewport: { width: 1440, height: 900 },
  });
  for (const selector of ['.sections :text-is("Vote v2")', "#request .f.lit", '.n.lit:has-text("PreVote")']) {
    const isInView = async (): Promise<boolean> => {
      const { y, height } = (await page.locator(selector).first().boundingBox())!;
      return y >= 55 && y + height <= 901;
    };
    await expect.poll(isInView, { message: selector }).toBe(true);
  }
});

describe.each([
  ["a tablet", { width: 1024, height: 768 }],
  ["a phone", { width: 390, height: 660 }],
])("on %s", (_device, viewport) => {
  test("a click on any byte explains it next to that byte, without scrolling", async () => {
    const page = await open("Vote/v2/", { viewport });
    const misplaced = await page.locator(".layout [data-a]").evaluateAll((fields: HTMLElement[]) =>
      fields.flatMap((field) =>
        (["start", "end"] as const).flatMap((block) => {
          field.scrollIntoView({ block });
          const before = scrollY;
          field.click();
          const bytes = field.getBoundingClientRect();
          const { top, bottom, left, right } = document.querySelector(".callout")!.getBoundingClientRect();
          const gap = Math.max(top - bytes.bottom, bytes.top - bottom);
          const isNext = gap >= 0 && gap < 16 && left < bytes.right && right > bytes.left;
          const isInView = top >= 55 && bottom <= innerHeight && left >= 0 && right <= innerWidth;
          return isNext && isInView && scrollY === before ? [] : [`${field.dataset.a} at the ${block}`];
        }),
      ),
    );
    expect(misplaced).toEqual([]);
    await page.locator("[data-m=request] .layout .f", { hasText: "ReplicaDirectoryId" }).click();
    const description = await page.textContent("[id='request.Topics[0].Partitions[0].ReplicaDirectoryId'] .d");
    expect(await page.textContent(".callout .d")).toBe(description);
    await page.locator("#request-title").click();
    expect(await page.locator(".callout").count()).toBe(0);
  });

  test("a link to a tagged field shows its row, even if you chose the other sample", async () => {
    const page = await open("Vote/v2/", { viewport });
    await page.locator("#request .switch").getByText("Recorded").click();
    await page.goto(page.url().replace("Vote/v2-recorded/", "Fetch/v18/#request.ClusterId"));
    expect(await page.textContent(":target")).toContain("ClusterId string, nullable, tag 0");
    await expect.poll(() => isInView(page, ":target")).toBe(true);
  });
});

test("arrows go through the bytes and explain each field, until you press Escape", async () => {
  const page = await open("Vote/v2/", { viewport: { width: 1024, height: 768 } });
  await page.locator("#request .switch a").last().focus();
  await page.keyboard.press("Tab");
  expect(await page.textContent(".callout .k")).toBe("request_api_key int16");
  for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft"]) await page.keyboard.press(key);
  expect(await page.textContent(".callout .d")).toBe("version of the API being invoked");
  await page.keyboard.press("Escape");
  expect(await page.locator(".callout").count()).toBe(0);
});
