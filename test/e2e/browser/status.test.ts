/// <reference lib="dom" />
import type { Page, Route } from "playwright-core";
import { expect, test } from "vitest";
import { isInView, open, useSite } from "./open-site.ts";

useSite();

const WORKBENCH_SCRIPT = "**/_/subjects.*.js";

/** Holds back the next request for an address. The result resolves when the page has made it. */
async function hold(page: Page, address: string): Promise<{ request: Promise<Route> }> {
  const { promise, resolve } = Promise.withResolvers<Route>();
  await page.route(address, resolve, { times: 1 });
  return { request: promise };
}

/** Waits until the status is on the screen and announced. An empty text waits until it's neither. */
function says(page: Page, text: string): Promise<void> {
  const read = (): Promise<object> =>
    page.evaluate(() => {
      const box = document.getElementById("status")!;
      const { top, bottom } = box.getBoundingClientRect();
      const isSeen = box.checkVisibility({ opacityProperty: true }) && top >= 0 && bottom <= innerHeight;
      const seen = isSeen ? box.textContent.replace(/…$/, "") : "";
      return { seen, announced: document.querySelector("#announcer[role=status]")!.textContent };
    });
  return expect.poll(read).toEqual({ seen: text, announced: text });
}

test("a link shows a status until the script has loaded, and an error if it doesn't", async () => {
  const page = await open("icon.svg");
  const { request } = await hold(page, WORKBENCH_SCRIPT);
  await page.goto(new URL("workbench/#guide=election", page.url()).href, { waitUntil: "commit" });
  await page.waitForSelector("#announcer", { state: "attached" });
  await says(page, "Loading the workbench");
  await (await request).abort();
  await says(page, "The workbench didn't load. Check your connection, then reload the page.");
});

test("the sample capture shows a status until its list is there, also in a low window", async () => {
  const page = await open("workbench/", { viewport: { width: 1280, height: 600 } });
  const { request } = await hold(page, "**/rebalances.pcap.gz");
  await page.click("#example-capture");
  await says(page, "Opening rebalances.pcap.gz");
  await (await request).continue();
  await page.waitForSelector("#listing h1");
  await says(page, "");
  expect(await isInView(page, "#listing h1")).toBe(true);
});

test("a status moves nothing, and gives way to an error if a part of the page doesn't load", async () => {
  const page = await open("workbench/");
  const { request } = await hold(page, "**/_/send-dialog.*.js");
  await page.click("#start button");
  const send = page.locator("#tools >> text=Send");
  await send.scrollIntoViewIfNeeded();
  const place = await send.boundingBox();
  await send.click();
  await says(page, "Preparing to send");
  expect(await send.boundingBox()).toEqual(place);
  await (await request).abort();
  await says(page, "");
  expect(await page.textContent("#notice")).toMatch(/^A part of this page didn't load/);
});

test("the status of a tap ends when you leave it, and it appears while a script blocks the page", async () => {
  const page = await open("workbench/");
  await page.route("**/live-tap/**", () => {});
  await page.evaluate(() => location.assign("#tap=token"));
  await says(page, "Connecting to the tap");
  await page.click("#new-input");
  await says(page, "");

  // Without a blinking cursor, only the status can change the picture.
  await page.locator("#ask").blur();
  const { request } = await hold(page, "**/icon.svg?blocks");
  const session = await page.context().newCDPSession(page);
  const pictures: string[] = [];
  session.on("Page.screencastFrame", ({ data, sessionId }) => {
    pictures.push(data);
    session.send("Page.screencastFrameAck", { sessionId }).catch(() => {});
  });
  await session.send("Page.startScreencast", { format: "png" });
  await expect.poll(() => pictures.length).toBeGreaterThan(0);
  const before = pictures.at(-1);
  const blocking = page.evaluate(() => {
    const synchronous = new XMLHttpRequest();
    synchronous.open("GET", "../icon.svg?blocks", false);
    synchronous.send();
  });
  const route = await request;
  await expect.poll(() => pictures.at(-1) !== before).toBe(true);
  await route.continue();
  await blocking;
  await says(page, "");
  expect(await page.textContent("#status")).toBe("Working…");
});
