import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { afterAll, beforeAll, expect, test } from "vitest";
import { open, useSite } from "./open-site.ts";

const EXAMPLES = fileURLToPath(new URL("../../../examples/", import.meta.url));
const PAGE = `<!doctype html><meta http-equiv="Content-Security-Policy" content="script-src 'self'">
<textarea></textarea><pre></pre><script type="module" src="browser.js"></script>`;

const directory = mkdtempSync(join(tmpdir(), "kwire-browser-"));
beforeAll(async () => {
  writeFileSync(join(directory, "index.html"), PAGE);
  const bundle = await rolldown({ input: join(EXAMPLES, "browser.ts"), platform: "browser" });
  await bundle.write({ file: join(directory, "browser.js") });
});
useSite(directory);
afterAll(() => rmSync(directory, { recursive: true }));

test("examples/browser.ts decodes a request of Kafka's Java client, without unsafe-eval", async () => {
  const page = await open("");
  const output = page.locator("pre");
  await page.locator("textarea").fill("00000019 0012 0004 00000001 0004 73686f70 00 05 73686f70 04 312e30 00");
  expect(`${await output.textContent()}\n`).toBe(readFileSync(join(EXAMPLES, "browser.out"), "utf8"));
  await page.locator("textarea").fill("GET /");
  expect(await output.textContent()).toBe("Error: expected hex");
});
