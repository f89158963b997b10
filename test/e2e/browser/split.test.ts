/// <reference lib="dom" />
// Bytes and tree side by side.
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { sample, sampleSize } from "../../long.ts";
import { isInView, open, PHONE, useSite } from "./open-site.ts";

useSite();

const LAPTOP = { viewport: { width: 1440, height: 800 } };
/** A long page has hundreds of fields. CI takes some that are spread over it. */
const MOST_FIELDS = sampleSize({ slow: 15, long: Number.POSITIVE_INFINITY });
/** After Vote, Fetch and Produce come the tallest grid and the deepest tree. */
const PAGES = [
  "Vote/v2/",
  "Fetch/v18/",
  "Produce/v13-recorded/#request.Acks",
  "StreamsGroupDescribe/v1-realistic/#response.Groups",
  "FetchSnapshot/v1-realistic/#response.Topics",
  "formats/record-batch/",
  "formats/scram/",
];

/** Defines `spread` and `isShown` in the page. An element is shown if its top is on the screen, with nothing over it. */
async function defineHelpers(page: Page): Promise<void> {
  await page.evaluate((most) => {
    Object.assign(globalThis, {
      spread: (elements: HTMLElement[]) =>
        elements.filter((_, i) => (elements.length - 1 - i) % Math.max(1, Math.ceil(elements.length / most)) === 0),
      isShown(element: Element): boolean {
        const { x, y, width } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + width / 2, y + 10));
      },
    });
  }, MOST_FIELDS);
}
declare function isShown(element: Element): boolean;
declare function spread(elements: HTMLElement[]): HTMLElement[];

describe.each(sample(PAGES, 3))("%s", (path) => {
  test("pointing at any field shows its bytes, and the page stays where it is", async () => {
    const page = await open(path, LAPTOP);
    await defineHelpers(page);
    const rows = page.locator(".split:visible .n[data-a]:only-child");
    expect(await rows.count()).toBeGreaterThanOrEqual(10);
    const hidden = await rows.evaluateAll((rows: HTMLElement[]) =>
      spread(rows).flatMap((row) => {
        row.scrollIntoView({ block: "center" });
        const before = scrollY;
        row.dispatchEvent(new PointerEvent("pointerover", { bubbles: true, pointerType: "mouse" }));
        const bytes = row.closest(".split")!.querySelector(".f.lit");
        const hasBytes = row.dataset.a !== row.dataset.e;
        return isShown(row) && (!hasBytes || isShown(bytes!)) && scrollY === before ? [] : [row.textContent];
      }),
    );
    expect(hidden).toEqual([]);
  });

  test("pointing at any byte or clicking it explains it on the screen, and the byte doesn't move", async () => {
    const page = await open(path, LAPTOP);
    await defineHelpers(page);
    const fields = page.locator(".split:visible .layout [data-a]");
    const unexplained = await fields.evaluateAll((fields: HTMLElement[]) =>
      spread(fields).flatMap((bytes) =>
        ["pointerover", "click"].flatMap((type) => {
          bytes.scrollIntoView({ block: "nearest" });
          const before = bytes.getBoundingClientRect().y;
          bytes.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerType: "mouse", detail: 1 }));
          const row = [...bytes.closest(".split")!.querySelectorAll(".n.lit")].at(-1)!;
          const explanation = document.querySelector(".callout") ?? row;
          const { top, bottom, left, right } = explanation.getBoundingClientRect();
          const isRight = explanation.querySelector(".k")!.textContent === row.querySelector(".k")!.textContent;
          const isAside = left > bytes.getBoundingClientRect().right && right <= innerWidth;
          const hasMoved = Math.abs(bytes.getBoundingClientRect().y - before) > 1;
          const isExplained = isRight && isAside && top >= 96 && bottom <= innerHeight + 1;
          return isExplained && !hasMoved ? [] : [`${type} at ${bytes.dataset.a}`];
        }),
      ),
    );
    expect(unexplained).toEqual([]);
  });
});

test.each(["Vote/v2/", "Fetch/v0/", "ListClientMetricsResources/v0/", "formats/record/"])(
  "the first screen of %s has a field with its bytes, and nothing shifts while it loads",
  async (path) => {
    const page = await open(path, LAPTOP);
    expect(await isInView(page, ".n:only-child >> nth=0")).toBe(true);
    expect(await isInView(page, ".layout .f >> nth=0")).toBe(true);
    const shift = await page.evaluate(async () => {
      await document.fonts.ready;
      await new Promise(requestAnimationFrame);
      const observer = new PerformanceObserver(() => {});
      observer.observe({ type: "layout-shift", buffered: true });
      return observer.takeRecords().reduce((sum, entry) => sum + (entry as unknown as { value: number }).value, 0);
    });
    expect(shift).toBeLessThan(0.0005);
  },
);

test("while the grid sticks, a click on a byte scrolls the tree to its field", async () => {
  const page = await open("Vote/v2/#request.Topics[0].Partitions[0].ReplicaId", LAPTOP);
  await page.click("[data-m=request] .f[data-a='0']");
  expect(await isInView(page, "[data-m=request] .n.lit:only-child")).toBe(true);
  expect(await page.locator(".callout").count()).toBe(0);
});

test("the callout of a byte says what it belongs to, and goes with the pointer", async () => {
  const page = await open("Vote/v2/", LAPTOP);
  await page.hover("[data-m=request] .f[data-a='22']");
  expect(await page.textContent(".callout")).toMatch(
    /^length uvarint.*The partition data\.\[0x0016, 1B\] in Partitions.*never null$/,
  );
  await page.hover("h1");
  expect(await page.locator(".callout").count()).toBe(0);
});

test.each([
  ["the bytes", ".layout", "ArrowRight"],
  ["the tree", ".n", "ArrowDown"],
])("arrows in %s keep a field and its bytes on the screen", async (_half, selector, key) => {
  const page = await open("Fetch/v18-realistic/#response.ThrottleTimeMs", LAPTOP);
  await defineHelpers(page);
  const split = page.locator("[data-m=response]");
  await page.mouse.move(1100, 400);
  await split.locator(selector).first().focus();
  for (let press = 0; press < 70; press++) {
    await page.keyboard.press(key);
    const areShown = await split.evaluate((split) =>
      [[...split.querySelectorAll(".n.lit")].at(-1)!, split.querySelector(".f:is(.lit, .in)")!].map(isShown),
    );
    expect(areShown, `press ${press}`).toEqual([true, true]);
  }
  expect(await split.locator(".layout").evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});

test("a resting pointer doesn't take the field that the keyboard chose", async () => {
  const page = await open("Vote/v2/#request.ClusterId", LAPTOP);
  await page.mouse.move(1100, 300);
  await page.locator("[id='request.ClusterId']").focus();
  await page.keyboard.press("End");
  await page.locator("[id='request.VoterId']").dispatchEvent("pointerover", { clientX: 1100, clientY: 300 });
  expect(await page.textContent("[data-m=request] .n.lit")).toContain("[0x0052, 1B]");
});

test("the Tab key enters the tree at the field that you chose in the grid", async () => {
  const page = await open("Vote/v2/", LAPTOP);
  await page.click("[data-m=request] .f[data-a='71']");
  expect(await page.textContent("[data-m=request] .n[tabindex='0']")).toContain("LastOffset int64");
});

test.each([
  ["without JavaScript", false, "screen"],
  ["in print", true, "print"],
] as const)("%s, a tall grid is whole", async (_how, javaScriptEnabled, media) => {
  const page = await open("Fetch/v18/", { viewport: { width: 1440, height: 500 }, javaScriptEnabled });
  await page.emulateMedia({ media });
  const layout = page.locator("[data-m=response] .layout");
  expect(await layout.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
});

test.each([360, 768, 1440])("at %i px, every section is one click away from the end of a long page", async (width) => {
  const page = await open("Fetch/v18/#errors", { viewport: { width, height: 800 } });
  for (const id of ["request", "request-schema", "response", "response-schema", "fields", "using", "rules", "errors"]) {
    const link = `.sections [href="#${id}"]`;
    expect(await isInView(page, link), id).toBe(true);
    await page.click(link);
    expect(await isInView(page, `#${id} :is(h2, h3) >> nth=0`), id).toBe(true);
    await page.locator(`${link}[aria-current]`).waitFor();
  }
});

test("a row says that its field can be null, and the selected row also says that it can't", async () => {
  const page = await open("Vote/v2/#request.VoterId", LAPTOP);
  const readNote = (field: string): Promise<string> =>
    page.locator(`[id="request.${field}"]`).evaluate((row) => {
      const { content, visibility } = getComputedStyle(row, "::after");
      return visibility === "visible" ? content : "";
    });
  expect(await Promise.all(["ClusterId", "VoterId", "Topics"].map(readNote))).toEqual([
    '"can be null"',
    '"never null"',
    "",
  ]);
});

test.each([
  ["Vote/v2/", "h1 a, .lead, .sections .heading, .head p, .k b, .k i, .v b, .n .d, .schema b"],
  ["Vote/", "h1, .lead, .group span, .field-table [scope=row] a, td:not(.span) > span, .history p"],
])("very long names and descriptions don't widen %s", async (path, selectors) => {
  const page = await open(path);
  await page.locator(selectors).evaluateAll((elements) => {
    for (const element of elements) element.textContent = "W".repeat(300);
  });
  for (const width of [360, 768, 1280, 1440]) {
    await page.setViewportSize({ width, height: 800 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth), `${width} px`).toBe(width);
  }
});

describe("a name or a type with a page of its own", () => {
  const TYPE = "[id='request.Topics[0].Partitions[0].LastOffset'] .k i";

  test("shows its bytes on each tap, and is a link in the gauge", async () => {
    const page = await open("Vote/v2/", PHONE);
    for (const [selector, bytes] of [
      ["#request .n .k b:has-text('request_api_key')", "00 34"],
      [TYPE, "00 00 00 00 00 00 00 00"],
      [TYPE, "00 00 00 00 00 00 00 00"],
    ] as const) {
      await page.locator(selector).first().tap();
      expect(await page.textContent("#request .gauge code")).toBe(bytes);
      expect(await isInView(page, "#request .gauge code")).toBe(true);
    }
    await page.locator("#request .gauge").getByRole("link", { name: "int64" }).tap();
    await page.waitForURL("**/types/int64/");
  });

  test.each([1, 2])("shows its bytes after %i clicks, and then is an underlined link", async (clickCount) => {
    const page = await open("Vote/v2/", LAPTOP);
    await page.click(TYPE, { clickCount });
    expect(new URL(page.url()).hash).toBe("#request.Topics[0].Partitions[0].LastOffset");
    const link = page.locator(`${TYPE} a`);
    expect(await link.evaluate((a) => getComputedStyle(a).textDecorationLine)).toBe("underline");
    await link.click();
    await page.waitForURL("**/types/int64/");
  });
});
