import { expect, test } from "vitest";
import { sample } from "../../long.ts";
import { axeViolations } from "./axe.ts";
import { open, PHONE, useSite } from "./open-site.ts";

useSite();

test.each(
  sample(
    [
      ["docs/", "light", 700],
      ["docs/", "light", 320],
      ["docs/", "dark", 601],
      ["docs/fix-an-encoder/", "light", 1440],
      ["docs/test-a-broker/", "light", 390],
      ["docs/test-a-broker/", "dark", 1440],
      ["docs/commands/", "dark", 390],
      ["docs/commands/tap/", "light", 320],
      ["docs/output-formats/", "dark", 390],
      ["docs/tap-verdicts/", "light", 320],
      ["docs/tap/", "light", 390],
      ["wireshark/", "dark", 390],
    ] as const,
    4,
  ),
)("%s is accessible in the %s theme at %i px, with all links of the top bar", async (path, colorScheme, width) => {
  const page = await open(path, { colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  expect(await page.locator(".top nav a:visible").count()).toBe(6);
  expect(await page.$eval(".top nav", (nav) => nav.scrollWidth - nav.clientWidth)).toBe(0);
});

test("the index and the menu keep guides and reference apart", async () => {
  const page = await open("docs/", { viewport: { width: 1440, height: 900 } });
  expect(await page.locator("main h2").allTextContents()).toEqual(["Tasks", "Details"]);
  await page.click('section:has(h2:text-is("Tasks")) a:text-is("Test a broker")');
  expect(await page.textContent(".side [open] summary")).toBe("Tasks");
  await page.click('.side summary:text-is("Details")');
  await page.click('.side a:text-is("Commands and flags")');
  await page.click('.manual a:has-text("kwire test broker")');
  await page.waitForURL("**/docs/commands/test-broker/");
  expect(await page.locator(".side [open] summary").allTextContents()).toEqual(["Details"]);
});

test.each([
  ["test/", 320],
  ["test/", 390],
  ["docs/test-a-broker/", 320],
  ["docs/test-a-broker/", 390],
])("%s shows all four clients at %i px, each above its results", async (path, width) => {
  const page = await open(path, { viewport: { width, height: 800 } });
  const block = page.locator("pre:has(.output-row)").first();
  const cells = block.locator(".output-cells > span");
  const names = (await cells.allTextContents()).slice(0, 4).map((name) => name.trim());
  expect(names).toEqual(["Java", "librdkafka", "kafkajs", "franz-go"]);
  const edges = await cells.evaluateAll((all) => all.map((cell) => cell.getBoundingClientRect().right));
  const box = (await block.boundingBox())!;
  expect(Math.max(...edges)).toBeLessThanOrEqual(box.x + box.width);
  expect(new Set(edges.map(Math.round)).size).toBe(4);
});

test("on a laptop, a report's lines need no scrolling", async () => {
  const page = await open("docs/test-a-broker/");
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.locator(".snippet button").first().waitFor();
  const overflows = await page.$$eval("pre:has(samp)", (blocks) =>
    blocks.map((pre) => pre.scrollWidth - pre.clientWidth),
  );
  expect(new Set(overflows)).toEqual(new Set([0]));
});

test("you can select a line of a diff without its sign", async () => {
  const page = await open("docs/test-a-broker/");
  await page.locator("ins").first().selectText();
  expect(await page.evaluate(() => String(getSelection()))).toMatch(/^ +const name/);
});

test("bold and italic terms look different from their text", async () => {
  const page = await open("docs/terms/");
  const styles = await page.$eval(".manual", (manual) =>
    ["strong", "em"].map((tag) => {
      const { fontWeight, fontStyle } = getComputedStyle(manual.appendChild(document.createElement(tag)));
      return `${fontWeight} ${fontStyle}`;
    }),
  );
  expect(styles).toEqual(["600 normal", "400 italic"]);
});

test("on a phone, a narrow table shows its headings, and a wide one shows them in each cell", async () => {
  const page = await open("docs/client-faults/", { viewport: { width: 390, height: 800 } });
  expect(await page.locator("thead").first().isVisible()).toBe(true);
  const table = page.locator(".stack").first();
  const labels = await table
    .locator("tbody tr:last-child td")
    .evaluateAll((cells) => cells.map((cell) => JSON.parse(getComputedStyle(cell, "::before").content)));
  expect(labels).toHaveLength(5);
  expect(labels).toEqual(await table.locator("th").allTextContents());
});

test("each block has a Copy button, which leaves out the prompt and the output", async () => {
  const page = await open("docs/errors/", { permissions: ["clipboard-read", "clipboard-write"] });
  const buttons = page.locator(".manual button");
  expect(await buttons.count()).toBe(await page.locator(".manual pre").count());
  await buttons.first().click();
  await page.waitForSelector('button:text-is("Copied")');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    'kwire explain "BufferError: Local: Queue full"',
  );
});

test("Copy takes every command of a block", async () => {
  const page = await open("docs/test-a-broker/", { permissions: ["clipboard-read", "clipboard-write"] });
  const block = page.locator(".snippet:has(code ~ code)").first();
  await block.locator("button").click();
  await page.waitForSelector('button:text-is("Copied")');
  const commands = await block.locator("code").allTextContents();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(commands.join("\n"));
});

test.each([
  ["docs/library/", 1280],
  ["docs/library/", 800],
  ["gotchas/", 1280],
  ["rules/produce/", 1280],
  ["troubleshoot/null-records/", 1280],
])("in %s at %i px, a heading that you jump to is below the bar of contents", async (path, width) => {
  const page = await open(path, { viewport: { width, height: 720 }, reducedMotion: "reduce" });
  await page.locator(".toc a").nth(1).click();
  const bar = (await page.locator(".toc").boundingBox())!;
  const heading = (await page.locator(":target").boundingBox())!;
  expect(heading.y).toBeGreaterThanOrEqual(bar.y + bar.height);
});

test.each(["terms", "send", "commands/tap"])(
  "on a phone, the tables of %s keep each word of code whole",
  async (slug) => {
    const page = await open(`docs/${slug}/`, PHONE);
    const broken = await page.locator("td code").evaluateAll((codes) =>
      codes.flatMap((code) => {
        const texts = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
        const words: string[] = [];
        // A line has room for 40 characters.
        while (texts.nextNode())
          for (const { 0: word, index } of texts.currentNode.textContent!.matchAll(/(?<!\S)\S{1,40}(?!\S)/g)) {
            const range = new Range();
            range.setStart(texts.currentNode, index);
            range.setEnd(texts.currentNode, index + word.length);
            if (range.getClientRects().length > 1 || range.getBoundingClientRect().right > innerWidth) words.push(word);
          }
        return words;
      }),
    );
    expect(broken).toEqual([]);
  },
);
