// `npm run build && node bench/first-search.ts [SITE_FOLDER]`: the time from opening the search to its first result, on a
// slow phone without a cache: 1.6 Mbit/s, 150 ms of latency, and a CPU that is four times slower. Needs Chromium.
import { loadavg } from "node:os";
import { join, resolve } from "node:path";
import { chromium } from "playwright-core";
import { serveDirectory } from "../scripts/lib/serve-directory.ts";

const RUNS = 3;
const NETWORK = { offline: false, latency: 150, downloadThroughput: 200e3, uploadThroughput: 90e3 };
/** Each query, and a text of the result that it waits for. The last one needs the whole index. */
const QUERIES = [
  ["vote", "Vote"],
  ["not_leader_or_follower", "NOT_LEADER_OR_FOLLOWER"],
  ["why does my consumer keep rebalancing", "ebalanc"],
] as const;

const folder = resolve(process.argv[2] ?? join(import.meta.dirname, "../site/dist"));
const site = await serveDirectory(folder, { port: 0 });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell",
  args: ["--disable-background-networking", "--disable-component-update", "--disable-gpu"],
});
try {
  for (const [query, result] of QUERIES) {
    const seconds: string[] = [];
    for (let run = 0; run < RUNS; run++) seconds.push((await timeSearch(query, result)).toFixed(1));
    console.log(`${query}: ${seconds.join(", ")} s (load average ${loadavg()[0]!.toFixed(1)})`);
  }
} finally {
  await browser.close();
  await site.close();
}

async function timeSearch(query: string, result: string): Promise<number> {
  const page = await browser.newPage({
    viewport: { width: 390, height: 800 },
    isMobile: true,
    serviceWorkers: "block",
  });
  page.setDefaultTimeout(90_000);
  await page.goto(`${site.url}Vote/v2/`);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  // The page takes the time itself, because Playwright's own scripts would be slowed down too.
  const milliseconds = await page.evaluate(
    async ([text, wanted]) => {
      const start = performance.now();
      document.getElementById("search-button")!.click();
      const input = document.querySelector<HTMLInputElement>("#query")!;
      input.value = text;
      input.dispatchEvent(new Event("input"));
      const results = document.getElementById("search-results")!;
      while (!results.textContent!.includes(wanted)) await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      return performance.now() - start;
    },
    [query, result] as const,
  );
  await page.close();
  return milliseconds / 1000;
}
