/// <reference lib="dom" />

import { describe, expect, test } from "vitest";
import { guides } from "../../../site/src/guides/index.ts";
import { axeViolations } from "./axe.ts";
import { isInView, open, PHONE, useSite } from "./open-site.ts";

useSite();

// Together they have everything that guides consist of.
test.each(["read-records", "files-on-disk"])("axe finds nothing in the guide %s", async (slug) => {
  for (const colorScheme of ["light", "dark"] as const) {
    const page = await open(`guides/${slug}/`, { bypassCSP: true, colorScheme });
    expect(await axeViolations(page), colorScheme).toEqual([]);
  }
});

describe("an exercise", () => {
  test("marks the wrong bytes, then accepts the right ones", async () => {
    const page = await open("guides/build-a-broker/");
    const exercise = page.locator("#respond");
    const id = Number.parseInt((await exercise.locator(".asked").textContent())!, 10)
      .toString(16)
      .padStart(8, "0");
    const [input, checked] = [exercise.locator("textarea"), exercise.locator(".checked")];
    const rest = "0000 02 0012 0000 0004 00 00000000 00";

    await input.fill(`00000014 ${id} 00 ${rest}`);
    await exercise.getByRole("button").click();
    expect(await checked.locator("p").textContent()).toMatch(/^Byte 8: Remove this byte/);
    expect(await checked.locator(".bad code").textContent()).toBe("00");
    expect(await page.evaluate(() => getSelection()?.toString())).toBe("00");

    await input.fill(`00000013 ${id} ${rest}`);
    await page.keyboard.press("Enter");
    expect(await checked.locator("p").textContent()).toBe("Right. All 23 bytes.");
    expect(await exercise.locator(".done").isVisible()).toBe(true);
  });

  test("asks for another correlation ID each time", async () => {
    const ids = await Promise.all(
      [1, 2, 3].map(async () => (await open("guides/build-a-broker/")).locator("#respond .asked").textContent()),
    );
    expect(new Set(ids).size).toBeGreaterThan(1);
  });

  test("keeps its bytes and its correlation ID after a reload and Back", async () => {
    const page = await open("guides/build-a-broker/");
    const input = page.locator("#respond textarea");
    const work = async () => [await input.inputValue(), await page.textContent("#respond .asked")];
    await input.fill("00 00 00 13");
    const before = await work();
    await page.reload();
    expect(await work()).toEqual(before);
    await page.goto(new URL("../", page.url()).href);
    await page.goBack();
    expect(await work()).toEqual(before);
    await page.goto(new URL("../", page.url()).href);
    await page.goto(new URL("build-a-broker/", page.url()).href);
    expect(await input.inputValue()).toBe("");
  });

  test("keeps its verdict after a reload, also if you have typed on", async () => {
    const page = await open("guides/build-a-broker/");
    for (const text of ["zz", "00 00 00 13", "00 00 00 13 ff"]) {
      await page.fill("#respond textarea", text);
      await page.keyboard.press("Enter");
      const verdict = await page.innerHTML("#respond .checked");
      await page.fill("#respond textarea", `${text} 0`);
      await page.reload();
      expect(await page.innerHTML("#respond .checked"), text).toBe(verdict);
      expect(await page.inputValue("#respond textarea")).toBe(`${text} 0`);
    }
  });

  test("shows its solution without a script", async () => {
    const page = await open("guides/build-a-broker/", { javaScriptEnabled: false });
    const exercise = page.locator("#respond");
    expect(await exercise.locator("form").isVisible()).toBe(false);
    await exercise.locator("summary").click();
    expect(await exercise.locator(".layout").isVisible()).toBe(true);
  });
});

test("the bytes that you read about light up", async () => {
  const page = await open("guides/first-conversation/");
  const step = page.locator("#ask .step").nth(7);
  await step.evaluate((element) => scrollTo(0, element.getBoundingClientRect().top + scrollY - innerHeight * 0.38));
  await expect.poll(() => page.locator("#ask .layout .lit").first().textContent()).toContain("04");
});

test("on a phone, each step has a copy of its bytes", async () => {
  const page = await open("guides/election/", PHONE);
  expect(await page.locator(".step:visible:not(:has(.f:visible))").count()).toBe(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test("a click on a step shows a copy of its bytes if the layout is out of sight", async () => {
  const page = await open("guides/election/", { viewport: { width: 800, height: 400 } });
  const step = ".step:has-text('Voter directory ID') >> nth=0";
  expect(await page.locator(`${step} >> .f`).isVisible()).toBe(false);
  await page.click(`${step} >> b >> nth=0`);
  expect(await isInView(page, `${step} >> .f`)).toBe(true);
});

test.each(guides.map(({ slug }) => slug))(
  "on a laptop, each step of %s has its bytes in view, and so has each focused link",
  async (slug) => {
    const page = await open(`guides/${slug}/`, { viewport: { width: 1280, height: 720 } });
    const hidden = await page.evaluate(async () => {
      const isShown = (element: Element): boolean => {
        const [box] = element.getClientRects();
        return (
          box !== undefined &&
          element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))
        );
      };
      const listShown = (selector: string): HTMLElement[] =>
        [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility());
      const hidden: string[] = [];
      for (const step of listShown(".step:has(.below)")) {
        scrollBy(0, step.getBoundingClientRect().top - innerHeight * 0.35 + 2);
        while (!step.matches(".lit")) await new Promise(requestAnimationFrame);
        const bytes = [...step.closest(".talks")!.querySelectorAll(".layout .f:is(.lit, .in)")];
        if (!bytes.every(isShown) && !isShown(step.querySelector(".f")!)) hidden.push(step.textContent);
      }
      scrollTo(0, 0);
      for (const link of listShown(".toc a, .talks a")) {
        link.focus();
        if (!isShown(link)) hidden.push(link.textContent);
      }
      return hidden;
    });
    expect(hidden).toEqual([]);
  },
);
