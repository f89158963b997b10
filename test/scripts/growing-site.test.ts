import { EventEmitter } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { GrowingSite } from "../../scripts/lib/growing-site.ts";
import { startLocalServer } from "../../src/cli/server/local-server.ts";

const toFiles = (texts: Record<string, string>) =>
  new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));

/** `test/e2e/package/first-start.test.ts` has the real build. */
async function startSite() {
  const site = new GrowingSite();
  const build = Object.assign(new EventEmitter(), { send: vi.fn() });
  site.connect(build as never);
  build.emit("message", { files: toFiles({ "/theme.js": "script" }) });
  await site.started;
  const { url, close } = await startLocalServer(site.listener, { port: 0 });
  onTestFinished(close);
  const get = (path: string) => fetch(url + path).then(async (response) => [response.status, await response.text()]);
  return { site, build, get };
}

test("a page that isn't written yet is rendered on request, and only once", async () => {
  const { build, get } = await startSite();
  expect(await get("theme.js")).toEqual([200, "script"]);
  const page = get("Vote/v2/?from=search");
  await expect.poll(() => build.send.mock.calls.map(([name]) => name)).toContain("/Vote/v2/index.html");
  build.emit("message", { files: toFiles({ "/other.json": "other" }) });
  build.emit("message", { files: toFiles({ "/Vote/v2/index.html": "page" }) });
  expect([await page, await get("Vote/v2/")]).toEqual([
    [200, "page"],
    [200, "page"],
  ]);
  expect(build.send.mock.calls.filter(([name]) => name === "/Vote/v2/index.html")).toHaveLength(1);
});

test("a folder without its slash is redirected as soon as its page is rendered", async () => {
  const { build, get } = await startSite();
  build.send.mockImplementation((name) => {
    if (name === "/Vote/v2/index.html") build.emit("message", { files: toFiles({ [name]: "page" }) });
  });
  expect(await get("Vote/v2")).toEqual([200, "page"]);
});

test("a file is only missing once the whole site is built", async () => {
  const { site, build, get } = await startSite();
  const responses = Promise.all([get("sw.js"), get("nothing/")]);
  await expect.poll(() => build.send.mock.calls.length).toBe(4);
  expect([(await get("%"))[0], site.isComplete]).toEqual([400, false]);
  site.complete(toFiles({ "/sw.js": "worker", "/404.html": "not found" }));
  expect(await responses).toEqual([
    [200, "worker"],
    [404, "not found"],
  ]);
});
