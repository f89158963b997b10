// All other tests use Chromium. These cover what an engine can break: workers, styles and the offline copy.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serveDirectory } from "../../../scripts/lib/serve-directory.ts";
import type { LocalServer } from "../../../src/cli/server/local-server.ts";
import { longTest } from "../../long.ts";
import { type Engine, startFirefox, startWebKit } from "./other-engines.ts";

const ROOT = new URL("../../../", import.meta.url);
const WAIT = { timeout: 60_000, interval: 200 };

for (const [name, start, engineTest] of [
  ["WebKit", startWebKit, test],
  ["Firefox", startFirefox, longTest],
] as const)
  describe(`in ${name}`, { timeout: 180_000 }, () => {
    const stops: (() => unknown)[] = [];
    let engine: Engine;
    let site: LocalServer;

    beforeAll(async () => {
      const home = mkdtempSync(`${tmpdir()}/kwire-engine-`);
      stops.push(() => rmSync(home, { recursive: true, maxRetries: 5 }));
      site = await serveDirectory(fileURLToPath(new URL("site/dist", ROOT)), { port: 0, compresses: false });
      stops.push(() => site.close());
      engine = await start(home, (stop) => stops.push(stop));
    }, 180_000);
    afterAll(async () => {
      for (const stop of stops.reverse()) await stop();
    }, 60_000);

    const find = (selector: string, text = ""): string =>
      `[...document.querySelectorAll(${JSON.stringify(selector)})].find((one) => one.checkVisibility() && one.textContent.includes("${text}"))`;
    const expectText = (selector: string, text: string): Promise<void> =>
      expect.poll(() => engine.evaluate(`${find(selector)}?.textContent ?? ""`), WAIT).toContain(text);

    async function click(selector: string, text?: string): Promise<void> {
      await expect.poll(() => engine.evaluate(`String(${find(selector, text)})`), WAIT).not.toBe("undefined");
      for (const type of ["mousedown", "click"])
        await engine.evaluate(
          `String(${find(selector, text)}?.dispatchEvent(new MouseEvent("${type}", { bubbles: true })))`,
        );
    }

    /** WebKit's driver can return before the page's scripts have run. */
    async function open(path: string): Promise<void> {
      await engine.goto(site.url + path);
      await expect.poll(() => engine.evaluate("document.readyState"), WAIT).toBe("complete");
    }

    async function readCapture(): Promise<void> {
      const base64 = readFileSync(new URL("examples/orders.pcap.gz", ROOT)).toString("base64");
      await open("workbench/");
      await engine.evaluate(`(() => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([Uint8Array.from(atob("${base64}"), (one) => one.charCodeAt(0))], "orders.pcap.gz"));
        const input = document.querySelector("#file");
        input.files = transfer.files;
        return String(input.dispatchEvent(new Event("change", { bubbles: true })));
      })()`);
      await click("#records-tab");
      await expectText("#records-tab", "Records 18");
      await click("#exchanges-tab");
      await click("#exchanges [role=gridcell]", "Produce");
      await expectText(".values", "Acks");
    }

    engineTest("the home page applies its fix", async () => {
      await open("");
      await click("button", "Apply fix");
      await expectText(".wrong-byte output", "This is a valid");
    });

    engineTest("a selected row of bytes is only hex", async () => {
      await open("Vote/v2/");
      const text = await engine.evaluate(
        `(getSelection().selectAllChildren(${find(".layout .row")}), String(getSelection()))`,
      );
      expect(text).toMatch(/^(\s*[0-9a-f]{2}){16}\s*$/);
    });

    engineTest("a capture shows its records and messages, also offline", async () => {
      await readCapture();
      const state = "navigator.serviceWorker.getRegistration().then((own) => String(own?.active?.state))";
      await expect.poll(() => engine.evaluate(state), WAIT).toBe("activated");
      await site.close();
      await readCapture();
    });
  });
