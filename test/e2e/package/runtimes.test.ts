import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { TESTED_NODE_MAJORS } from "../../../src/core/compression/zlib-context.ts";
import { loadCodecs } from "../../../src/public/records.ts";
import { readObjects } from "../../core/records/cursor-outcomes.ts";
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { launchBrowser } from "../browser/open-site.ts";
import { installRuntime } from "./install-runtime.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { outputOf } from "./packed.ts";

const NODES = ["26.0.0", "26.15.1"];
const texts = ["", "order-1", "\ufeffZoë 🚀", "plain ".repeat(20), "order-2", "é".repeat(40), "long € ".repeat(90)];
await loadCodecs();
const readHex = (hex: string) => readObjects({ records: Buffer.from(hex, "hex") }, 0n).rows;
const batches = readRecordsVectors()
  .map(({ hex }) => hex)
  .filter((hex) => hex.length < 4000 && readHex(hex).length > 0);
const PROGRAM = `import zlib from "node:zlib";
  import { runFastCalls } from "./fast-calls.mjs";
  if (process.argv[2]) Object.defineProperty(process.versions, "node", { value: process.argv[2] });
  let usesContexts = false;
  const { reset } = zlib.Gunzip.prototype;
  zlib.Gunzip.prototype.reset = function () { usesContexts = true; reset.call(this); };
  process.stdout.write(JSON.stringify({ ...(await runFastCalls(${JSON.stringify({ batches, texts })})), usesContexts }));`;
let cwd: string;

beforeAll(() => {
  cwd = copyInstalledProject();
  const code = stripTypeScriptTypes(readFileSync(new URL("fast-calls.ts", import.meta.url), "utf8"));
  writeFileSync(join(cwd, "fast-calls.mjs"), code.replace(/[./]+src\/public\/(\w+)\.ts/g, "kafka-wire/$1"));
  writeFileSync(join(cwd, "program.mjs"), PROGRAM);
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const run = async (program: string, args: string[]) => JSON.parse(await outputOf(program, args, { cwd }));

function checkResult({ written, read }: { written: string[]; read: unknown[] }): void {
  expect(batches.length).toBeGreaterThan(20);
  expect(written.map((hex) => readHex(hex).map((row) => row[5]))).toEqual(Array(5).fill(texts));
  expect(read).toEqual([...batches, ...written].map((hex) => readHex(hex).map((row) => [`${row[0]}`, row[4], row[5]])));
}

test("zlib's private properties are only used on the releases of Node that run here", () => {
  expect(new Set(NODES.map((release) => Number.parseInt(release, 10)))).toEqual(new Set(TESTED_NODE_MAJORS));
});

test.each(NODES)(
  "Node %s runs the fast calls, with the same results as through zlib's public functions",
  async (release) => {
    const node = release === process.versions.node ? process.execPath : await installRuntime("node", release, cwd);
    const result = await run(node, ["program.mjs"]);
    checkResult(result);
    expect(result.usesContexts).toBe(true);
    expect(await run(node, ["program.mjs", "99.0.0"])).toEqual({ ...result, usesContexts: false });
  },
);

test.each([
  ["bun", "1.5.0"],
  ["deno", "2.9.6"],
])("%s %s runs the fast calls, without zlib's private properties", async (name, release) => {
  const result = await run("env", [
    "DENO_NO_UPDATE_CHECK=1",
    "DO_NOT_TRACK=1",
    await installRuntime(name, release, cwd),
    "run",
    "program.mjs",
  ]);
  checkResult(result);
  expect(result.usesContexts).toBe(false);
});

test("Chromium runs the fast calls", async () => {
  const build = await rolldown({ input: "fast-calls.mjs", cwd, platform: "browser" });
  const { output } = await build.generate({ format: "iife", name: "calls" });
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.addScriptTag({ content: output[0].code });
  checkResult(await page.evaluate(`calls.runFastCalls(${JSON.stringify({ batches, texts })})`));
});
