import open from "open";
import { expect, onTestFinished, test, vi } from "vitest";
import { type LocalServer, startLocalServer } from "../../src/cli/server/local-server.ts";
import { openBrowser } from "../../src/cli/server/packaged-site.ts";

// test/e2e/browser/one-time-link.test.ts runs the commands, which need a built site.
vi.mock("open", () => ({ default: vi.fn(async () => undefined) }));

const PAGE = "workbench/#file=t0ken";

async function startServer(): Promise<LocalServer> {
  const server = await startLocalServer((_, response) => response.end("site"), { port: 0 });
  onTestFinished(server.close);
  return server;
}

/** Returns what the browser gets on its command line. */
async function argumentFor(server: LocalServer, page?: string): Promise<string> {
  await openBrowser(server, page);
  return vi.mocked(open).mock.lastCall![0];
}

async function visit(link: string, method = "GET"): Promise<object> {
  const response = await fetch(link, { method, redirect: "manual" });
  const { status, headers } = response;
  return {
    status,
    location: headers.get("location"),
    cache: headers.get("cache-control"),
    text: await response.text(),
  };
}

const REDIRECT = { status: 303, location: `/${PAGE}`, cache: "no-store", text: "" };
const REFUSAL = {
  status: 410,
  location: null,
  cache: "no-store",
  text: expect.stringContaining("Open the link that kwire printed"),
};

test("the browser's link has no token, and leads to the page once", async () => {
  const link = await argumentFor(await startServer(), PAGE);
  expect(link).not.toContain("t0ken");
  expect([await visit(link), await visit(link)]).toEqual([REDIRECT, REFUSAL]);
});

test("a part of the code, the code of another run, and HEAD get nothing, and don't use up the link", async () => {
  const server = await startServer();
  const link = await argumentFor(server, PAGE);
  const other = new URL(await argumentFor(await startServer(), PAGE));
  expect(await visit(link.slice(0, -1))).toEqual(REFUSAL);
  expect(await visit(new URL(other.pathname, server.url).href)).toEqual(REFUSAL);
  expect(await visit(link, "HEAD")).toMatchObject({ location: null });
  expect(await visit(link)).toEqual(REDIRECT);
});

test("the home page needs no code", async () => {
  const server = await startServer();
  expect(await argumentFor(server)).toBe(server.url);
});
