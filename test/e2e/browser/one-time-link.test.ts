import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { startExample, type TestBroker } from "../../live/client/brokers.ts";
import { launchBrowser } from "./open-site.ts";

const POLL = { timeout: 30_000 };
const SEGMENT = "test/cli/logdir/java-txn-0/00000000000000000002.log";

let browser: Browser;
let broker: TestBroker;

beforeAll(async () => {
  [browser, broker] = await Promise.all([launchBrowser(), startExample()]);
});
afterAll(async () => {
  await browser?.close();
  broker?.[Symbol.dispose]();
});

/** Runs kwire with a browser that only writes down its arguments. Returns those, and the link that kwire printed. */
async function start(line: string): Promise<{ opened: string; printed: string }> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-browser-"));
  const opener = join(folder, "xdg-open");
  const notes = join(folder, "arguments");
  writeFileSync(notes, "");
  writeFileSync(opener, `#!/bin/sh\necho "$@" > "${notes}"\n`, { mode: 0o755 });
  const env = { PATH: folder + delimiter + process.env.PATH, BROWSER: opener, NODE: process.execPath, NO_COLOR: "1" };
  // kwire only opens a browser from a terminal.
  const child = spawn("script", ["-qc", `exec "$NODE" dist/bin/kwire.cjs ${line}`, "/dev/null"], { env });
  onTestFinished(() => {
    child.kill();
    rmSync(folder, { recursive: true });
  });
  let output = "";
  child.stdout.on("data", (chunk) => (output += chunk));
  await expect.poll(() => output, POLL).toMatch(/^http\S+\s/m);
  await expect.poll(() => readFileSync(notes, "utf8"), POLL).toContain("\n");
  return { opened: readFileSync(notes, "utf8").trim(), printed: /^http\S+/m.exec(output)![0] };
}

describe.runIf(process.platform === "linux").each([
  ["serve FILE --port 0", { "#listing": "7 records" }],
  ["serve --to BROKER --port 0", { ".top .broker": "Broker 127.0.0.1" }],
  ["serve FILE --to BROKER --port 0", { "#listing": "7 records", ".top .broker": "Broker 127.0.0.1" }],
  ["tap --to BROKER --listen 0 --ui", { ".nothing": "No traffic yet" }],
])("kwire %s", (line, texts) => {
  test("gives the browser a link without a token, which works once", async () => {
    const { opened, printed } = await start(line.replace("FILE", SEGMENT).replace("BROKER", broker.to));
    for (const token of printed.match(/[\da-f]{32}/g)!) expect(opened).not.toContain(token);
    const [own, other] = [await browser.newContext(), await browser.newContext()];
    onTestFinished(async () => void (await Promise.all([own.close(), other.close()])));
    const [first, second, stranger] = [await own.newPage(), await own.newPage(), await other.newPage()];
    const expectAccess = async (page: typeof first): Promise<void> => {
      for (const [selector, text] of Object.entries(texts))
        await expect.poll(() => page.textContent(selector), POLL).toContain(text);
    };

    await first.goto(opened);
    await expectAccess(first);
    await first.reload();
    await expectAccess(first);
    await second.goto(first.url());
    await expectAccess(second);

    await stranger.goto(opened);
    expect(stranger.url()).toBe(opened);
    expect(await stranger.textContent("body")).toContain("Open the link that kwire printed in your terminal.");
    await stranger.goto(printed);
    await expectAccess(stranger);
  });
});
