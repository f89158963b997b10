import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { ENTRY_POINTS } from "../../scripts/lib/entry-points.ts";
import { kwire } from "../cli/run.ts";
import { chooseByTier, slowTest } from "../sample.ts";
import { listReleases, ROOT, runNode, testPrograms, writePrograms } from "./library.ts";
import { type Release, readReleases, writeProject } from "./release.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-releases-"));
/** A package with today's entry points that leads to the source, so that nothing has to be built. */
const unbuilt = join(folder, "package");

beforeAll(async () => {
  const sources = ENTRY_POINTS.map(({ specifier, source }) => [specifier.replace(/^[^/]+/, "."), `./src/${source}.ts`]);
  const exports = { ...Object.fromEntries(sources), "./codecs/*": "./codecs/*.ts", "./package.json": "./package.json" };
  writeProject(unbuilt, { "package.json": JSON.stringify({ ...manifest, exports }) });
  symlinkSync(join(ROOT, "src"), join(unbuilt, "src"), "junction");
  const messages = chooseByTier({ all: [], fast: ["--messages", "Fetch"] });
  await kwire(["generate", "ts", "--extension", "ts", "--out", join(unbuilt, "codecs"), ...messages]);
});
afterAll(() => rmSync(folder, { recursive: true }));

function createProject(project: string, release: Release): void {
  writePrograms(project, release);
  mkdirSync(join(project, "node_modules"));
  symlinkSync(unbuilt, join(project, "node_modules", release.packageName), "junction");
}

slowTest("every export of the last release can be imported", () => {
  const project = join(folder, "last");
  createProject(project, listReleases().at(-1)![1]);
  expect(runNode(project, "uses-exports.ts")).toBe("");
});

// `.ci/run` runs the programs of the last two releases with the tarball, in `package/releases.test.ts`.
describe.each(chooseByTier({ all: readReleases(), slow: [] }))("release %s", (name, release) => {
  const project = join(folder, name);
  beforeAll(() => createProject(project, release));
  testPrograms(project, name, release);
});

/** Bundles a module for browsers, and returns the files that it loads, those that it keeps, and its imports. */
async function bundle(code: string): Promise<Record<"loaded" | "kept" | "imports", string[]>> {
  const input = join(unbuilt, "entry.js");
  writeFileSync(input, code);
  const build = await rolldown({ input, platform: "browser" });
  const [{ modules, imports }] = (await build.generate({ codeSplitting: false })).output;
  const kept = Object.keys(modules).filter((file) => modules[file]!.renderedLength > 0);
  return { loaded: await build.watchFiles, kept, imports };
}

describe("deprecated code", () => {
  test.each([
    'export { explain, defaultCatalog } from "kafka-wire";',
    'export { requests, createCodecReader } from "kafka-wire/messages";',
    'export { encodeBatch, iterateRecords } from "kafka-wire/records";',
    'export * from "kafka-wire/codecs/fetch-request";',
  ])("isn't in the bundle of %s", async (code) => {
    const { kept } = await bundle(code);
    expect(kept).not.toEqual([]);
    expect(kept.filter((file) => file.includes("deprecated"))).toEqual([]);
  });

  test.each(["wire", "records", "schema"])("doesn't make kafka-wire/%s load the catalogue", async (entry) => {
    const { loaded } = await bundle(`export * from "kafka-wire/${entry}";`);
    expect(loaded.join()).toContain("deprecated");
    expect(loaded.join()).not.toContain("catalog-data");
  });

  test("brings nothing of Node into the main entry point", async () => {
    expect((await bundle('export * from "kafka-wire";')).imports).toEqual([]);
  });
});
