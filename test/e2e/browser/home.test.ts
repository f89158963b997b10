/// <reference lib="dom" />
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { axeViolations } from "./axe.ts";
import { open, useSite } from "./open-site.ts";

useSite();

const NAME_LENGTH = ".wrong-byte input >> nth=0";
const VERSION_LENGTH = ".wrong-byte input >> nth=1";

const listValues = (page: Page) => page.locator(".wrong-byte .g > b").allTextContents();

test("the button fixes both lengths, and the decoder only loads then", async () => {
  const page = await open("");
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  expect((await listValues(page)).slice(6)).toEqual(['"my-clien"', ""]);
  expect(await page.textContent(".wrong-byte output")).toMatch(/^The lengths of \w+ and \w+ are one too small/);
  await page.getByRole("button", { name: "Apply fix" }).click();
  await page.getByText("This is a valid ApiVersions request v4.").waitFor();
  expect((await listValues(page)).slice(6)).toEqual(['"my-client"', '"1.0"', "0"]);
  expect(requests.join()).toContain("recognition-worker");
  await page.getByRole("button", { name: "Break it again" }).click();
  await page.waitForSelector("[data-state=wrong]");
  expect(await page.inputValue(NAME_LENGTH)).toBe("09");
});

test("typing over the byte decodes the request again, and the workbench gets those bytes", async () => {
  const page = await open("");
  await page.click(NAME_LENGTH);
  await page.click(NAME_LENGTH);
  await page.keyboard.type("z0x0b");
  await page.getByText("2 likely mistakes").waitFor();
  await page.keyboard.type("0A");
  await page.getByText(/^The length of ClientSoftwareVersion is one too small/).waitFor();
  await page.click(VERSION_LENGTH);
  await page.keyboard.type("04");
  await page.waitForSelector("[data-state=fits]");
  await page.keyboard.type("7");
  await page.getByRole("link", { name: "Open in the workbench" }).focus();
  expect(await page.inputValue(VERSION_LENGTH)).toBe("04");
  await page.keyboard.press("Enter");
  await page.locator(".tree", { hasText: '"my-client"' }).waitFor();
});

test("the button does nothing while its text is about other bytes", async () => {
  const page = await open("");
  const { promise: mayArrive, resolve: letArrive } = Promise.withResolvers<void>();
  await page.context().route("**/recognition-worker*", (route) => mayArrive.then(() => route.continue()));
  await page.fill(NAME_LENGTH, "0a");
  await page.getByText("Decoding…").waitFor();
  await page.fill(VERSION_LENGTH, "04");
  await page.click(".wrong-byte button");
  letArrive();
  await page.waitForSelector("[data-state=fits]");
  expect(await page.inputValue(NAME_LENGTH)).toBe("0a");
});

test("the page says so if the decoder doesn't load", async () => {
  const page = await open("");
  await page.route("**/request-editor*", (route) => route.abort());
  await page.click(".wrong-byte button");
  await expect.poll(() => page.textContent(".wrong-byte output")).toMatch(/^The decoder didn't load/);
});

test("one click leads to Vote's bytes, and one to the command that tests a broker", async () => {
  const page = await open("", { permissions: ["clipboard-read", "clipboard-write"] });
  expect(await page.locator(".home-apis").getByRole("link", { name: "Vote", exact: true }).getAttribute("href")).toBe(
    "Vote/v2/",
  );
  await page.click('.top a:text("Test")');
  await page.waitForURL("**/test/");
  expect(await page.$$eval("main section", (sections) => sections.map(({ id }) => id))).toEqual([
    "broker",
    "codec",
    "client",
  ]);
  await page.locator("#broker").getByRole("button", { name: "Copy" }).first().click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe("kwire test broker localhost:9092");
});

test.each([
  ["", "dark", 320],
  ["test/", "dark", 1280],
  ["test/", "light", 320],
] as const)("/%s is accessible in the %s theme at %i px", async (path, colorScheme, width) => {
  const page = await open(path, { colorScheme, viewport: { width, height: 900 }, bypassCSP: true });
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
});

test.each([
  ["", 1280],
  ["errors/", 1280],
  ["Vote/v2/", 1280],
  ["Vote/v2/", 1440],
])("on /%s at %i px, errors, types, formats and rules need no scrolling", async (path, width) => {
  const page = await open(path, { viewport: { width, height: 650 } });
  const reachable = await page.$$eval(".topics a", (links) =>
    links.flatMap((link) => {
      const { x, y, width, height } = link.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) === link ? link.textContent : [];
    }),
  );
  expect(reachable).toEqual(expect.arrayContaining(["Errors", "Types", "Formats", "Rules"]));
});

test("a phone's first screen has the search", async () => {
  const page = await open("", { viewport: { width: 360, height: 560 } });
  const { y, height } = (await page.locator("#ask").boundingBox())!;
  expect(y + height).toBeLessThan(560);
});
