// No step in the workbench may lose work. `KWIRE_WALK` repeats one walk, and `KWIRE_FUZZ_SEED` chooses others.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import type { Browser, BrowserContextOptions } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { startExample } from "../../live/client/brokers.ts";
import { longTest, sample, sampleSize } from "../../long.ts";
import { SEED } from "../../random.ts";
import { launchBrowser, PHONE } from "./open-site.ts";
import { startFirefox, startWebKit } from "./other-engines.ts";
import { serveFile, startCommand } from "./served-file.ts";
import { metadata, write } from "./tap-ui.ts";
import type { Links } from "./walk/actions.ts";
import { chromiumTab, scriptedTab, type Tab } from "./walk/tab.ts";
import { fixedSteps, randomSteps, walk } from "./walk/walk.ts";

const { KWIRE_WALK, KWIRE_WALK_COUNT = sampleSize({ slow: 2, long: 60 }) } = process.env;
const DESKTOP = { viewport: { width: 1400, height: 900 } };
const STEP_COUNT = 20;
const WALKS = KWIRE_WALK
  ? [KWIRE_WALK]
  : [
      "paste:0 edit:1 cutLink back reload undo reload redo",
      "paste:0 edit:1 link edit:2 reload back",
      "paste:0 edit:1 drop:0 drop:1 back back",
      "paste:0 edit:1 expect:3 back",
      "paste:0 convert:11 reload editText reload cancel",
      "paste:1 edit:1 choose edit:2 reload choose",
      "paste:0 edit:1 ownLink back",
      "type:3 decode reload back",
      "paste:0 served back forward back reload",
      "served tab:1 filter:0 tab:0 evidence:1 back back",
      "served fold:1 scope:1 reload evidence:0 pane reload",
      "served tab:1 open reload expect:3 toList forward",
      "served tab:11 row:1 filter:8 treeFold:8 reload",
      "chooseFile:0 tab:1 row:2 reload",
      "chooseFile:2 treeFold:11 reload",
      "drop:2 filter:2 leave back",
      "chooseFile:1 tab:1 open reload back back back",
      "withKeyLog tab:1 row:3 reload",
      "schemas chooseFile:0 tab:0 row:1 reload",
      "tap rule pause tab:0 reload back",
    ];

const stops: (() => unknown)[] = [];
const defer = (stop: () => unknown) => void stops.push(stop);
let browser: Browser;
let links: Links;

beforeAll(async () => {
  const broker = await startExample();
  stops.push(() => broker[Symbol.dispose]());
  const [served, tap] = await Promise.all([
    serveFile("examples/rebalances.pcap.gz", defer),
    startCommand(
      ["tap", "--to", broker.to, "--listen", "0", "--quiet", "--ui"],
      /Listening on (\S+).*\n(http\S+)\n/s,
      defer,
    ),
  ]);
  await metadata(tap[1]!);
  for (let i = 0; i < 4; i++) await write(tap[1]!);
  links = { served, tap: tap[2]! };
  browser = await launchBrowser();
  stops.push(() => browser.close());
});
afterAll(async () => {
  for (const stop of stops.reverse()) await stop();
}, 60_000);

async function inChromium<Result>(options: BrowserContextOptions, use: (tab: Tab) => Promise<Result>): Promise<Result> {
  await using context = await browser.newContext({ serviceWorkers: "block", ...options });
  return await use(chromiumTab(await context.newPage()));
}

async function expectWalk(tab: Tab, steps: string): Promise<void> {
  expect((await walk(tab, links, fixedSteps(steps))).steps.join(" ")).toBe(steps);
}

describe.concurrent("each entry of the history keeps its view", { timeout: 240_000 }, () => {
  test.each(WALKS)("on a desktop, after %s", (steps) => inChromium(DESKTOP, (tab) => expectWalk(tab, steps)));
  test.each(WALKS)("on a phone, after %s", (steps) => inChromium(PHONE, (tab) => expectWalk(tab, steps)));
  const seeds = Array.from({ length: KWIRE_WALK ? 0 : Number(KWIRE_WALK_COUNT) }, (_, i) => SEED + i);
  test.each(seeds)("in the random walk %d", async (seed) => {
    const device = seed % 4 === 0 ? PHONE : DESKTOP;
    const { steps } = await inChromium(device, (tab) => walk(tab, links, randomSteps(seed, STEP_COUNT)));
    expect(steps.length).toBeGreaterThan(STEP_COUNT / 3);
  });
});

for (const [name, startEngine, engineTest] of [
  ["WebKit", startWebKit, test],
  ["Firefox", startFirefox, longTest],
] as const)
  describe(`in ${name}, each entry of the history keeps its view`, { timeout: 240_000 }, () => {
    let newTab: () => Promise<unknown>;
    let tab: Tab;

    beforeAll(async () => {
      const home = mkdtempSync(`${tmpdir()}/kwire-engine-`);
      stops.push(() => rmSync(home, { recursive: true, maxRetries: 5 }));
      const engine = await startEngine(home, defer);
      newTab = engine.newTab;
      tab = scriptedTab(engine);
    }, 180_000);

    engineTest.each(sample(WALKS, 2))("after %s", async (steps) => {
      await newTab();
      await expectWalk(tab, steps);
    });
  });
