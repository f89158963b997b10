/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { isInView, open, PHONE, useSite } from "./open-site.ts";

useSite();

const firstResult = (page: Page): Promise<string | null> =>
  page.locator(".search [role=option][aria-selected=true] b").textContent();

describe("keys", () => {
  test("[ and ] change the version, and the selected field stays", async () => {
    const page = await open("Vote/v2/#request.Topics[0].TopicName");
    await page.keyboard.press("[");
    await page.waitForURL("**/Vote/v1/*");
    expect(await page.locator(".n.lit").first().textContent()).toContain("TopicName string");
    await page.locator("[id='request.Topics[0].Partitions[0].ReplicaId']").click();
    await page.keyboard.press("]");
    await page.waitForURL(/v2\/#.*ReplicaId$/);
  });

  test("[ says if the older version lacks the selected field, and ] returns to the field", async () => {
    const field = "Topics[0].Partitions[0].PreVote";
    const page = await open(`Vote/v2/#request.${field}`);
    await page.keyboard.press("[");
    await page.waitForURL("**/Vote/v1/*");
    expect(await page.textContent(".title [role=status]")).toBe(`This v1 request has no field ${field}.`);
    expect(await isInView(page, ".title [role=status]")).toBe(true);
    await page.keyboard.press("]");
    await page.waitForURL("**/Vote/v2/*");
    expect(await page.locator(".n.lit").first().textContent()).toContain("PreVote");
  });

  test("r goes to the response and back", async () => {
    const page = await open("Vote/v2/");
    const isAtTop = (id: string): Promise<boolean> =>
      page.locator(`#${id}`).evaluate((part) => Math.abs(part.getBoundingClientRect().top - 80) < 60);
    await page.keyboard.press("r");
    expect(await isAtTop("response")).toBe(true);
    await page.keyboard.press("r");
    expect(await isAtTop("request")).toBe(true);
  });
});

test("? lists the shortcuts, and single letters can be turned off", async () => {
  const page = await open("Vote/v2/");
  await page.keyboard.press("?");
  await page.getByLabel("Use single letters as shortcuts").uncheck();
  await page.getByRole("button", { name: "Close" }).click();
  await page.reload();
  await page.keyboard.press("/");
  expect(await page.locator("dialog[open]").count()).toBe(0);
  await page.getByRole("button", { name: "Keyboard shortcuts" }).click();
  expect(await page.locator("#shortcuts").isVisible()).toBe(true);
});

test("the theme is remembered, and there before the page is drawn", async () => {
  const page = await open("Vote/v2/", { colorScheme: "dark" });
  const background = (): Promise<string> => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const dark = await background();
  await page.locator("#theme").click();
  expect(await background()).not.toBe(dark);
  await page.reload({ waitUntil: "commit" });
  await page.locator("body").waitFor();
  expect(await page.evaluate(() => document.documentElement.dataset.theme)).toBe("light");
});

test.each([
  ["Vote/v2/", "VoteRequest:2"],
  ["types/records/", "records"],
])("%s offers the vectors that the command writes", async (path, messages) => {
  const page = await open(path);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByText("Download test vectors").first().click(),
  ]);
  const saved = await download.path();
  await kwire(["generate", "vectors", "--out", dirname(saved), "--messages", messages]);
  expect(readFileSync(saved, "utf8")).toBe(
    readFileSync(join(dirname(saved), `${messages.split(":")[0]}.jsonl`), "utf8"),
  );
});

test("bytes are copied in the form that you need", async () => {
  const page = await open("Vote/v2/", { permissions: ["clipboard-read", "clipboard-write"] });
  const clipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await page.locator("[data-m=response]").getByText("Copy as hex").click();
  await page.locator("#response output", { hasText: "Copied as hex" }).waitFor();
  expect(await clipboard()).toBe(
    "00 00 00 1c 00 00 00 00 00 00 00 02 01 02 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00",
  );
  await page.locator("[data-m=request] select").selectOption("Go");
  await page.locator("#request output", { hasText: "Copied as Go" }).waitFor();
  expect(await clipboard()).toMatch(/^\[\]byte\{\n {2}0x00, 0x00, 0x00, 0x4f, /);
  await page.locator("[data-m=response] select").selectOption("kwire decode");
  await page.locator("#response output", { hasText: "Copied as kwire decode" }).waitFor();
  expect(await clipboard()).toMatch(/^echo 0000001c0{8}\w+ \| kwire decode Vote 2 --response$/);
});

test("the arrow keys go through the formats of the bytes", async () => {
  const page = await open("Vote/v2/", { permissions: ["clipboard-read", "clipboard-write"] });
  const list = page.locator("[data-m=request] select");
  for (const format of (await list.locator("option").allTextContents()).slice(1, 4)) {
    await list.press("ArrowDown");
    await page.locator("#request output", { hasText: `Copied as ${format}` }).waitFor();
  }
});

test("a schema is copied with its indentation, by its button or as a selection", async () => {
  const page = await open("Vote/v2/", { permissions: ["clipboard-read", "clipboard-write"] });
  await page.locator("#response").getByRole("button", { name: "Copy schema" }).click();
  await page.locator("#response-schema output", { hasText: "Copied" }).waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain('\n    { "name": "ErrorCode", ');
  await page.locator("#response .schema").selectText();
  expect(await page.evaluate(() => getSelection()!.toString().trim())).toBe(copied.trim());
});

test("a type's links to its neighbours fit a phone", async () => {
  const page = await open("types/compact-string/", PHONE);
  const { x, width } = (await page.locator("a[rel=next]").boundingBox())!;
  expect(x + width).toBeLessThanOrEqual(390);
});

describe("the search", () => {
  test.each(["search-names.json", "search.json"])("loads %s again after a failure", async (file) => {
    const page = await open("Vote/v2/");
    await page.route(`**/${file}`, (route) => route.abort(), { times: 1 });
    await page.keyboard.press("/");
    await page.keyboard.type("t");
    await page.locator(".search output", { hasText: /didn't load|Only names|results?$/ }).waitFor();
    await page.fill("#query", "tombstone");
    await page.locator(".search [role=option]").first().waitFor();
  });

  test.each(["search-names.json", "search.json"])("follows an Enter that comes before %s", async (file) => {
    const page = await open("Vote/v2/");
    const { promise: mayArrive, resolve: letArrive } = Promise.withResolvers<void>();
    await page.route(`**/${file}`, (route) => mayArrive.then(() => route.continue()));
    await page.keyboard.press("/");
    await page.fill("#query", "KIP-848");
    await page.keyboard.press("Enter");
    letArrive();
    await page.waitForURL(/848/);
  });

  test("stays open after a double click on its button", async () => {
    const page = await open("Vote/v2/");
    await page.dblclick("#search-button");
    await page.keyboard.type("vote");
    expect(await page.inputValue("#query")).toBe("vote");
  });

  test("starts again on the home page after Escape", async () => {
    const page = await open("");
    await page.locator("#ask").pressSequentially("fetch");
    await page.keyboard.press("Escape");
    await page.keyboard.type("vote v2");
    expect(await page.inputValue("#query")).toBe("vote v2");
  });

  test("clears a filter that hides its result", async () => {
    const page = await open("errors/");
    // The second time, the address doesn't change.
    for (let time = 0; time < 2; time++) {
      await page.fill("#filter [name=q]", "35");
      await page.click("#search-button");
      await page.fill("#query", "error code 27");
      await page.locator(".search [aria-selected=true]", { hasText: "REBALANCE_IN_PROGRESS" }).waitFor();
      await page.keyboard.press("Enter");
      await expect.poll(() => isInView(page, "#REBALANCE_IN_PROGRESS")).toBe(true);
    }
  });

  test("is a key away on every page, and leads to the field", async () => {
    const page = await open("types/uvarint/");
    await page.keyboard.press("/");
    await page.keyboard.type("PreVote");
    await page.waitForFunction(
      () => document.querySelector(".search [aria-selected=true] b")?.textContent === "PreVote",
    );
    await page.keyboard.press("Enter");
    await page.waitForURL("**/Vote/v2/*");
    expect(await page.locator(".n.lit").first().textContent()).toContain("PreVote bool = false");
  });

  test("takes what you type on the home page", async () => {
    const page = await open("");
    await page.locator("#ask").pressSequentially("fetch v13");
    await page.waitForFunction(
      () => document.querySelector(".search [aria-selected=true] b")?.textContent === "Fetch v13",
    );
    await page.keyboard.press("Enter");
    await page.waitForURL("**/Fetch/v13/");
  });

  test.each([
    ["Ctrl-click", "VoteResponse v1", { modifiers: ["ControlOrMeta"] }, "/Vote/v1/#response"],
    ["a middle click", "kmsg.VoteRequest", { button: "middle" }, "/Vote/v2/"],
    ["a middle click", "0000000a0012000000000001ffff", { button: "middle" }, "/workbench/"],
  ])("opens a tab for %s on %s, and stays", async (_name, text, click, address) => {
    const page = await open("");
    await page.fill("#ask", text);
    await page.locator(`.search [role=option][href$="${address.slice(1)}"]`).waitFor();
    const opened = page.context().waitForEvent("page");
    await page
      .locator(".search [role=option]")
      .first()
      .click(click as never);
    const tab = await opened;
    await tab.waitForURL((url) => url.href.includes(address));
    if (address === "/workbench/") await tab.getByText("ApiVersions request").first().waitFor();
    expect(await page.evaluate(() => document.activeElement?.id)).toBe("query");
  });

  test("moves with arrows, and closes with Escape", async () => {
    const page = await open("Vote/v2/");
    await page.locator("#search-button").click();
    await page.fill("#query", "offset");
    await page.locator(".search [role=option]").nth(2).waitFor();
    const first = await firstResult(page);
    await page.keyboard.press("ArrowDown");
    expect(await firstResult(page)).not.toBe(first);
    await page.keyboard.press("Escape");
    expect(await page.locator(".search").isVisible()).toBe(false);
  });

  test("sends bytes and unknown words to the workbench", async () => {
    const page = await open("");
    await page.fill("#ask", "00 00 00 12 00 12 00 04");
    await page.locator(".search", { hasText: "Decode this" }).waitFor();
    await page.keyboard.press("Enter");
    await page.waitForURL("**/workbench/");
    const other = await open("");
    await other.fill("#ask", "zzzzzzzz");
    await other.locator(".search", { hasText: "No results" }).waitFor();
  });

  test("fetches its index only when somebody searches", async () => {
    const page = await open("");
    const fetched = (): Promise<boolean> =>
      page.evaluate(() => performance.getEntriesByType("resource").some(({ name }) => name.endsWith("search.json")));
    expect(await fetched()).toBe(false);
    await page.fill("#ask", "52");
    await page.locator(".search [role=option]").first().waitFor();
    await expect.poll(fetched, { timeout: 30_000 }).toBe(true);
  });

  test("gives a rule's text more room than its list of APIs", async () => {
    const page = await open("");
    await page.fill("#ask", "check-leader-epoch");
    const rules = page.locator('.results [aria-label="Rules"] a');
    await rules.first().waitFor();
    const ratios = await rules.evaluateAll((rows) =>
      rows.map((row) => row.querySelector("span")!.clientWidth / row.querySelector("small")!.clientWidth),
    );
    expect(Math.min(...ratios)).toBeGreaterThan(1.5);
  });

  test("says that it still checks a pasted error, while it shows other results", async () => {
    const page = await open("");
    const { promise: mayArrive, resolve: letArrive } = Promise.withResolvers<void>();
    await page.context().route("**/recognition-worker*", (route) => mayArrive.then(() => route.continue()));
    const readStatus = () => page.$eval(".results", (results) => getComputedStyle(results, "::before").content);
    await page.fill("#ask", "Expiring 12 record(s) for orders-0:120001 ms has passed since batch creation");
    await page.locator(".search output", { hasText: /results?$/ }).waitFor();
    expect(await readStatus()).toContain("Checking whether this is a known error");
    letArrive();
    await page.getByText("Explain this error").waitFor();
    expect(await readStatus()).toBe("none");
  });

  test("finds names before its index arrives, and keeps your choice afterwards", async () => {
    const page = await open("Vote/v2/");
    const { promise: mayArrive, resolve: letArrive } = Promise.withResolvers<void>();
    await page.route("**/search.json", (route) => mayArrive.then(() => route.continue()));
    await page.locator("#search-button").click();
    await page.fill("#query", "tombstone");
    await page.locator(".search output", { hasText: "Loading" }).waitFor();
    expect(await page.locator(".search [role=option]").count()).toBe(0);
    await page.fill("#query", "fetch");
    await page.keyboard.press("ArrowDown");
    expect(await firstResult(page)).toBe("FetchSnapshot");
    letArrive();
    await page.locator(".search output", { hasText: /\d results/ }).waitFor();
    expect(await firstResult(page)).toBe("FetchSnapshot");
  });
});

test("a table keeps the rows that match", async () => {
  const page = await open("reference/");
  const shown = page.locator("tr[data-kind]").filter({ visible: true });
  await page.locator("label", { hasText: "Controllers" }).click();
  expect(await shown.getByRole("link", { name: "Vote", exact: true }).count()).toBe(1);
  expect(await shown.getByRole("link", { name: "SyncGroup", exact: true }).count()).toBe(0);
  const errors = await open("errors/");
  await errors.fill("#filter [name=q]", "35");
  expect(await errors.locator("tr[data-kind]").filter({ visible: true }).allTextContents()).toEqual([
    expect.stringContaining("UNSUPPORTED_VERSION"),
  ]);
  await errors.fill("#filter [name=q]", "nothing like it");
  expect(await errors.locator("#none").isVisible()).toBe(true);
});

test("a table keeps its filter after Back and a reload", async () => {
  const page = await open("errors/");
  await page.fill("#filter [name=q]", "coordinator");
  await page.locator("label", { hasText: /^Retry$/ }).click();
  const count = await page.textContent("#count");
  await page.goto(new URL("../types/", page.url()).href);
  for (const leave of [() => page.goBack(), () => page.reload()]) {
    await leave();
    expect(await page.inputValue("#filter [name=q]")).toBe("coordinator");
    expect(await page.textContent("#count")).toBe(count);
  }
});

test.each([
  "Vote/v2/#request.Topics[0].TopicName",
  "Vote/v2/#response.NodeEndpoints[0].Host",
  "errors/#UNSUPPORTED_VERSION",
  "guides/election/#main",
])("a reload of %s keeps the scroll position", async (path) => {
  const page = await open(path);
  const readPosition = (): Promise<number> =>
    page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      return scrollY;
    });
  await readPosition();
  await page.evaluate(() => scrollBy(0, 900));
  const position = await readPosition();
  await page.reload();
  expect(await readPosition()).toBe(position);
});

test("an address in lower case redirects to its page", async () => {
  const page = await open("vote/v2");
  await page.waitForURL("**/Vote/v2/");
});

test("a page loads nothing from other hosts", async () => {
  const page = await open("Vote/v2/");
  const urls = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(urls.length).toBeGreaterThan(0);
  expect(urls.filter((url) => !url.startsWith("http://127.0.0.1:"))).toEqual([]);
  const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
  expect(policy).toContain("default-src 'none'; script-src 'self'; style-src 'self'");
});

test("after the first visit, the site works without a network", async () => {
  const page = await open("Vote/v2/", { serviceWorkers: "allow" });
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  const isStored = (): Promise<boolean> => page.evaluate(async () => (await caches.match(location.href)) !== undefined);
  await expect.poll(isStored, { timeout: 60_000 }).toBe(true);
  await page.context().setOffline(true);
  for (const [path, title] of [
    ["errors/", "Errors"],
    ["workbench/", ""],
    ["guides/first-conversation/", "A first conversation"],
    ["Fetch/v18/", "You're offline"],
    ["Vote/v2/", "Vote v2"],
  ]) {
    await page.goto(new URL(`../../${path}`, page.url().replace(/(?<=:\d+\/).*/, "Vote/v2/")).href);
    if (title) expect(await page.locator("h1").textContent()).toBe(title);
    else expect(await page.locator("main").count()).toBe(1);
  }
});

test("a stored page opens while the network hangs", async () => {
  const page = await open("errors/", { serviceWorkers: "allow" });
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 60_000 });
  const hanging: string[] = [];
  await page.context().route("**/errors/", (route) => void hanging.push(route.request().url()));
  await page.reload();
  expect([await page.locator("h1").textContent(), hanging.length]).toEqual(["Errors", 1]);
});

test.each([
  ["reference/", "18", "ApiVersions"],
  ["reference/", "ApiKeys.LIST_OFFSETS", "ListOffsets"],
  ["api-keys/", "RD_KAFKAP_AlterIsr", "AlterPartition"],
  ["nodes/", "kmsg.JoinGroupRequest", "JoinGroup"],
  ["errors/", "ErrNotLeaderForPartition", "NOT_LEADER_OR_FOLLOWER"],
  ["errors/", "NotLeaderOrFoll", "NOT_LEADER_OR_FOLLOWER"],
])("the filter of %s takes %s, and hides empty groups", async (path, text, name) => {
  const page = await open(path);
  await page.fill("#filter [name=q]", text);
  expect(await page.locator("tr[data-kind]:visible th").allTextContents()).toEqual([name]);
  expect(await page.locator("main tbody:visible").count()).toBe(1);
});

test.each(["kip848", "KIP-848", "kip 848"])("the filter of the KIPs takes %s", async (text) => {
  const page = await open("kips/");
  await page.fill("#filter [name=q]", text);
  expect(await page.locator("#KIP-848").isVisible()).toBe(true);
});

test("the home page's topics lead to the versions of each release", async () => {
  const page = await open("");
  await page.locator(".topics").getByRole("link", { name: "Kafka releases" }).click();
  await page.waitForURL("**/compat/");
});

test("the home page leads to all APIs in the order of their keys", async () => {
  const page = await open("");
  await page.getByRole("link", { name: "API keys" }).click();
  await page.waitForURL("**/api-keys/");
  const keys = (await page.locator("tr[data-kind] td:first-child").allTextContents()).map(Number);
  expect(keys.length).toBeGreaterThan(90);
  expect(keys).toEqual(keys.map((_, i) => i));
});
