import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { startLocalServer } from "../../src/cli/server/local-server.ts";
import { readPackagedSite } from "../../src/cli/server/packaged-site.ts";
import { serveFile } from "../../src/cli/server/served-file.ts";
import { packSite, readSiteArchive } from "../../src/cli/server/site-archive.ts";
import { kwire } from "./run.ts";

// test/e2e/package/git-install.test.ts runs the whole command, which needs a built site.
const directory = mkdtempSync(join(tmpdir(), "kwire-serve-"));
afterAll(() => rmSync(directory, { recursive: true }));

describe("the site archive", () => {
  const path = join(directory, "site.bin");
  const files = new Map([
    ["/ü.html", Buffer.from("a\nb")],
    ["/empty", Buffer.alloc(0)],
    ["/a/b.bin", Buffer.of(0, 255)],
  ]);
  const archive = packSite(files);

  test("gives back its files", () => {
    writeFileSync(path, archive);
    expect(readSiteArchive(path)).toEqual(files);
  });

  test("is refused if it's changed or truncated at any byte", () => {
    for (const [i, byte] of archive.entries())
      for (const damaged of [archive.with(i, byte ^ 1), archive.subarray(0, i)]) {
        writeFileSync(path, damaged);
        expect(() => readSiteArchive(path)).toThrow(`${path}: the site archive is damaged. Install kwire again`);
      }
  });

  test("is named if it's missing", () => {
    expect(() => readSiteArchive("none.bin")).toThrow("none.bin: the site archive is missing. Install kwire again");
  });
});

describe("a served file", () => {
  const path = join(directory, "größe #1.pcap");

  async function served(): Promise<{ url: string; token: string; get: (token: string) => Promise<Response> }> {
    writeFileSync(path, "private");
    const { page, listener } = serveFile(path);
    const { url, close } = await startLocalServer(listener, { port: 0 });
    onTestFinished(close);
    const get = (token: string): Promise<Response> => fetch(url, { headers: { Authorization: `Bearer ${token}` } });
    return { url, token: page.split("=")[1]!, get };
  }

  test("arrives with its name and its newest bytes, and isn't cached", async () => {
    const { get, token } = await served();
    appendFileSync(path, " and more");
    const response = await get(token);
    expect(await response.text()).toBe("private and more");
    expect(response.headers.get("kwire-file-name")).toBe("gr%C3%B6%C3%9Fe%20%231.pcap");
    expect(response.headers.get("cache-control")).toBe("no-store");
  });

  test("needs the whole token of its own run", async () => {
    const [{ url, get, token }, other] = [await served(), await served()];
    for (const response of await Promise.all([fetch(url), get(""), get(token.slice(0, -1)), get(other.token)])) {
      expect([response.status, response.headers.has("kwire-file-name")]).toEqual([403, false]);
      expect(await response.text()).toBe("Open the link that kwire serve printed.\n");
    }
  });

  test("can be deleted while the server runs", async () => {
    const { get, token } = await served();
    rmSync(path);
    expect((await get(token)).status).toBe(410);
  });
});

test.each([
  ["none.pcap", "no such file. Check the path."],
  [".", "expected a file, got a folder. Name a capture or a .log file in it."],
  ["-", "expected a file, got a pipe or device. Save its bytes to a file first."],
])("kwire serve %s gives the cause and the fix in one line", async (path, reason) => {
  expect(await kwire(["serve", path])).toEqual({ code: 1, stdout: "", stderr: `${path}: ${reason}\n` });
});

test.each(["65536", "http", "1.5", ""])("--port %j is wrong usage", async (port) => {
  expect(await kwire(["serve", "--port", port])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("0 to 65535"),
  });
});

test("without an archive, a checkout's folder is the site once it is complete", () => {
  const root = mkdtempSync(join(tmpdir(), "kwire-checkout-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "site/dist"), { recursive: true });
  writeFileSync(join(root, "site/dist/index.html"), "home");
  expect(() => readPackagedSite(root)).toThrow("the site archive is missing");
  writeFileSync(join(root, "site/dist/sw.js"), "");
  expect(String(readPackagedSite(root).get("/index.html"))).toBe("home");
});
