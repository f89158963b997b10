// Measures the first visit to each kind of page: largest paint and layout shift, with a CPU that is 4 times slower and a
// fast 3G network (1.6 Mbit/s, 150 ms). Build the site first. `node bench/pages.ts [--runs N] [--latency MS] [PAGE…]`
/// <reference lib="dom" />
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { serveDirectory } from "../scripts/lib/serve-directory.ts";

const PAGES = [
  "./",
  "reference/",
  "Vote/v2/",
  "Fetch/v18/",
  "Fetch/",
  "Fetch/diff/12-13/",
  "errors/",
  "types/",
  "headers/",
  "values/",
  "compat/",
  "gotchas/",
  "kips/",
  "library/",
  "library/messages/",
  "guides/",
  "guides/first-conversation/",
  "guides/build-a-broker/",
  "workbench/",
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: "string", default: "3" }, latency: { type: "string", default: "150" } },
});
const site = await serveDirectory(`${import.meta.dirname}/../site/dist`, { port: 0 });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--disable-gpu"],
});

console.log("Median largest paint and worst layout shift, at 1440 px and at 390 px");
for (const path of positionals.length > 0 ? positionals : PAGES) {
  let line = path.padEnd(28);
  for (const width of [1440, 390]) {
    const paints: number[] = [];
    let worstShift = 0;
    while (paints.length < Number(values.runs)) {
      const { paintMs, shift } = await visit(path, width);
      paints.push(paintMs);
      worstShift = Math.max(worstShift, shift);
    }
    const median = paints.sort((a, b) => a - b)[paints.length >> 1]!;
    line += `${median.toFixed(0).padStart(7)} ms  ${worstShift.toFixed(3)}`;
  }
  console.log(line);
}
await browser.close();
await site.close();

async function visit(path: string, width: number): Promise<{ paintMs: number; shift: number }> {
  const page = await browser.newPage({ viewport: { width, height: 900 } });
  // A new window keeps the browser busy for a moment.
  await page.waitForTimeout(1000);
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: Number(values.latency),
    downloadThroughput: 1_600_000 / 8,
    uploadThroughput: 750_000 / 8,
  });
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const response = await page.goto(site.url + path, { waitUntil: "networkidle" });
  if (!response?.ok()) throw new Error(`${path}: no such page`);
  const result = await page.evaluate(async () => {
    await new Promise((painted, fail) => {
      setTimeout(fail, 10_000, new Error("the browser reported no paint"));
      new PerformanceObserver(painted).observe({ type: "largest-contentful-paint", buffered: true });
    });
    const entries = (type: string): (PerformanceEntry & { value?: number })[] => {
      const observer = new PerformanceObserver(() => {});
      observer.observe({ type, buffered: true });
      return observer.takeRecords();
    };
    return {
      paintMs: entries("largest-contentful-paint").at(-1)!.startTime,
      shift: entries("layout-shift").reduce((sum, { value }) => sum + value!, 0),
    };
  });
  await page.close();
  return result;
}
