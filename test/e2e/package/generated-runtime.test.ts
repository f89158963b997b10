import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { publint } from "publint";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { longTest } from "../../long.ts";
import { readText } from "../../source-file.ts";
import { locateStored } from "../../stored/stored-files.ts";
import { launchBrowser } from "../browser/open-site.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { bytesBelow, outputOf, ROOT } from "./packed.ts";

const TOOLS = ["jest25@npm:jest@25.5.4", "jest@30.5.2", "@arethetypeswrong/core@0.18.5"];
const TSC = join(ROOT, "node_modules/typescript/bin/tsc");
const COMPRESSIONS = ["none", "gzip", "snappy", "lz4", "zstd"];

/** For each compression, 50 records as Kafka's Java code wrote and read them. */
const vectors = COMPRESSIONS.map((name) =>
  readRecordsVectors().find(({ id }) => new RegExp(`^v2/${name}.*/create/50$`).test(id)),
);
const VALUES = vectors.map((vector) => {
  const [batch] = vector!.expected.batches as { records: { value: string | null }[] }[];
  return batch!.records.map(({ value }) => value);
});
const READ_VALUES = `async function readValues({ loadCodecs, readPartition, fromHex, toHex }) {
  await loadCodecs();
  return ${JSON.stringify(vectors.map((vector) => vector!.hex))}.map((hex) =>
    readPartition({ records: fromHex(hex) }, 0n).records.map(({ value }) => value && toHex(value)));
}\n`;

/** A project that has the package. */
let project: string;
/** A project inside it, with the runtime in `kwire/`. */
let cwd: string;
let toolsInstalled: Promise<string>;

const runNode = (...args: string[]) => outputOf(process.execPath, args, { cwd });
const generate = (...args: string[]) => runNode("../node_modules/kafka-wire/dist/bin/kwire.cjs", "generate", ...args);
const read = (path: string) => readFileSync(join(cwd, path), "utf8");
const write = (path: string, text: string) => writeFileSync(join(cwd, path), text);

async function runProgram(name: string, code: string): Promise<unknown> {
  write(name, READ_VALUES + code);
  return JSON.parse(await runNode(name));
}

beforeAll(async () => {
  project = copyInstalledProject();
  cwd = join(project, "client");
  const tools = join(project, "tools");
  for (const folder of [cwd, tools]) {
    mkdirSync(folder);
    writeFileSync(join(folder, "package.json"), "{}");
  }
  const flags = ["--no-audit", "--no-fund", "--ignore-scripts", "--prefer-offline"];
  toolsInstalled = outputOf("npm", ["install", ...flags, ...TOOLS], { cwd: tools });
  // The tests that need the tools report a failure.
  toolsInstalled.catch(() => {});
  await generate("runtime", "--out", "kwire");
});
afterAll(async () => {
  await Promise.allSettled([toolsInstalled]);
  rmSync(project, { recursive: true, force: true });
});

test("the runtime has at most 1 MB, its release and the licenses", () => {
  expect(bytesBelow(join(cwd, "kwire"))).toBeLessThanOrEqual(1e6);
  expect(JSON.parse(read("kwire/package.json")).version).toBe(manifest.version);
  for (const name of ["LICENSE", "NOTICE"]) expect(read(`kwire/${name}`)).toBe(readText(name));
  expect(read("kwire/licenses.txt")).toMatch(/^fflate\n\nMIT License/m);
});

test("require reads Java's batches in each compression, and loads nothing outside the folder", async () => {
  const code = `readValues(require("./kwire")).then((values) => {
    const outside = Object.keys(require.cache).filter((path) => !path.startsWith(__dirname + "/kwire/"));
    console.log(JSON.stringify([values, outside.length]));
  });`;
  // The one file outside is the program.
  expect(await runProgram("require.cjs", code)).toEqual([VALUES, 1]);
});

test("import has the exports of both modules, and shares them with require", async () => {
  const code = `import assert from "node:assert";
    import * as records from "kafka-wire/records";
    import * as wire from "kafka-wire/wire";
    import * as runtime from "./kwire/index.mjs";
    import required from "./kwire/index.js";
    assert.deepStrictEqual(Object.keys(runtime), Object.keys({ ...records, ...wire }).sort());
    for (const [name, value] of Object.entries(runtime)) assert(value && value === required[name], name);
    console.log(JSON.stringify(await readValues(runtime)));`;
  expect(await runProgram("import.mjs", code)).toEqual(VALUES);
});

test("the runtime and the package work in one program, and read each other's batches", async () => {
  const code = `import assert from "node:assert";
    const globals = Reflect.ownKeys(globalThis);
    const runtime = await import("./kwire/index.mjs");
    assert.deepStrictEqual(Reflect.ownKeys(globalThis), globals);
    const full = { ...(await import("kafka-wire/records")), ...(await import("kafka-wire/wire")) };
    const values = [await readValues(runtime), await readValues(full)];
    for (const [writer, reader] of [[runtime, full], [full, runtime]])
      for (const compression of ${JSON.stringify(COMPRESSIONS)}) {
        const records = writer.encodeBatch({ compression, records: [{ value: "hi" }] });
        const read = reader.readPartition({ records }, 0n).records;
        assert.equal(reader.toHex(read[0].value), "6869");
        const copy = writer.encodeBatch({ records: read });
        assert.equal(writer.toHex(writer.readPartition({ records: copy }, 0n).records[0].value), "6869");
        records[records.length - 1] ^= 1;
        assert.throws(() => reader.readPartition({ records }, 0n), { name: "WireError", code: "malformed" });
      }
    console.log(JSON.stringify(values));`;
  expect(await runProgram("both.mjs", code)).toEqual([VALUES, VALUES]);
});

test.each([
  ["node16", "cts"],
  ["node16", "mts"],
  ["preserve", "ts"],
])("generated codecs compile with --module %s from a .%s file, and write Kafka's bytes", async (module, extension) => {
  const { header, json, frame } = JSON.parse(readText("test/e2e/package/data/kafka-frames.jsonl").split("\n")[1]!);
  const { correlationId, clientId } = header;
  await generate("ts", "--out", extension, "--messages", "ApiVersions:3", "--runtime", "kwire");
  write(`${extension}/package.json`, JSON.stringify({ type: extension === "cts" ? "commonjs" : "module" }));
  write(
    `${extension}/main.${extension}`,
    `import { encodeBatch, toHex } from "../kwire/index.${extension === "mts" ? "mjs" : "js"}";
    import { apiVersionsRequestV3 } from "./index.js";
    // @ts-expect-error
    export const wrong = () => encodeBatch({ records: 1 });
    console.log(toHex(apiVersionsRequestV3.encodeFrame(${JSON.stringify({ correlationId, clientId })}, ${JSON.stringify(json)})));`,
  );
  const resolution = module === "preserve" ? "bundler" : module;
  const flags = ["--strict", "--module", module, "--moduleResolution", resolution, "--target", "es2022", "--types", ""];
  await runNode(TSC, ...flags, `${extension}/main.${extension}`);
  expect(await runNode(`${extension}/main.${extension.replace("ts", "js")}`)).toBe(`${frame}\n`);
});

test("Chromium runs a bundle from Vite", async () => {
  write(
    "page.mjs",
    `import * as runtime from "./kwire/index.mjs";\n${READ_VALUES}window.values = readValues(runtime);`,
  );
  const build = { lib: { entry: "page.mjs", formats: ["iife"], name: "page", fileName: "page" } };
  write("vite.config.mjs", `export default ${JSON.stringify({ build })};`);
  await runNode(join(ROOT, "node_modules/vite/bin/vite.js"), "build");
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.addScriptTag({ content: read("dist/page.iife.js") });
  expect(await page.evaluate("window.values")).toEqual(VALUES);
});

test("--check exits with 1 for a missing or changed runtime, and --out keeps the change", async () => {
  await expect(generate("runtime", "--out", "changed", "--check")).rejects.toThrow(
    /exit code 1\n.*out of date.*\n(?: {2}changed.*\n){5} {2}…\n$/,
  );
  await generate("runtime", "--out", "changed");
  await generate("runtime", "--out", "changed", "--check");
  appendFileSync(join(cwd, "changed/index.js"), "// mine");
  await expect(generate("runtime", "--out", "changed", "--check")).rejects.toThrow(/exit code 1\n.*index\.js/s);
  await expect(generate("runtime", "--out", "changed")).rejects.toThrow("Nothing was written");
  expect(read("changed/index.js")).toMatch(/mine$/);
  rmSync(join(cwd, "changed"), { recursive: true });
});

test.each(["6ce290e", "24dddce6"])("the runtime of %s can be updated", async (commit) => {
  cpSync(locateStored(`runtime/${commit}`), join(cwd, "stored"), { recursive: true });
  await generate("runtime", "--out", "stored");
  expect(read("stored/kwire-files.json")).toBe(read("kwire/kwire-files.json"));
  await generate("runtime", "--out", "stored", "--check");
  rmSync(join(cwd, "stored"), { recursive: true });
});

longTest("publint and attw find nothing", async () => {
  expect((await publint({ pkgDir: join(cwd, "kwire"), pack: false, level: "warning" })).messages).toEqual([]);
  const tarball = (await outputOf("npm", ["pack", "./kwire"], { cwd })).trim();
  await toolsInstalled;
  write(
    "../tools/attw.mjs",
    `import { readFileSync } from "node:fs";
    import { checkPackage, createPackageFromTarballData } from "@arethetypeswrong/core";
    const { types, problems } = await checkPackage(createPackageFromTarballData(readFileSync("${tarball}")));
    console.log(JSON.stringify({ types, problems }));`,
  );
  expect(JSON.parse(await runNode("../tools/attw.mjs"))).toEqual({ types: { kind: "included" }, problems: [] });
});

test.each([
  ["jest25", "jsdom"],
  ["jest25", "node"],
  ["jest", "node"],
])("%s reads and writes each compression in the environment %s", async (jest, environment) => {
  write(
    "runtime.test.js",
    `const runtime = require("./kwire");\n${READ_VALUES}
    test("reads", async () => expect(await readValues(runtime)).toEqual(${JSON.stringify(VALUES)}), 60000);
    test.each(${JSON.stringify(COMPRESSIONS)})("writes %s", (compression) => {
      const records = runtime.encodeBatch({ compression, records: [{ key: "é", value: Buffer.from("hi") }] });
      const [{ key, value }] = runtime.readPartition({ records: Buffer.from(records) }, 0n).records;
      expect([key, value].map((bytes) => runtime.toHex(bytes))).toEqual(["c3a9", "6869"]);
    });`,
  );
  await toolsInstalled;
  const flags = [`--env=${environment}`, `--cacheDirectory=${join(project, "cache")}`, "--no-watchman"];
  await runNode(`../tools/node_modules/${jest}/bin/jest.js`, ...flags);
});
