import { expect, test } from "vitest";
import { readStored } from "../../stored/stored-files.ts";
import { open, useSite } from "./open-site.ts";

useSite();

test("#gotchas is an anchor of a message's page", async () => {
  const page = await open("Vote/v2/#gotchas");
  expect(await page.textContent(":target")).toContain("Easy to get wrong");
});

test("a link with more than 256 KiB opens after you confirm it", async () => {
  const fragment = readStored("links/995ee40/large-link.txt");
  const page = await open(`workbench/${fragment.trim()}`);
  const button = await page.waitForSelector('button:text-is("Open anyway")');
  expect(await page.locator(".tree").count()).toBe(0);
  await button.click();
  await page.waitForSelector(".tree");
  expect(await page.textContent("#verdict h1")).toContain("Metadata request v9");
});
