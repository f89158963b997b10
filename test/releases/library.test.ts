import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe } from "vitest";
import { kwire } from "../cli/run.ts";
import { ROOT, testPrograms, writePrograms } from "./library.ts";
import { readReleases, writeProject } from "./release.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-releases-"));
/** A package with today's entry points that leads to the source, so that nothing has to be built. */
const unbuilt = join(folder, "package");

beforeAll(async () => {
  const manifest = readFileSync(join(ROOT, "package.json"), "utf8")
    .replace("./dist/codecs/*.js", "./codecs/*.ts")
    .replace(/"\.\/dist\/(.*)\.js"/g, '"./src/$1.ts"');
  writeProject(unbuilt, { "package.json": manifest });
  symlinkSync(join(ROOT, "src"), join(unbuilt, "src"), "junction");
  await kwire(["generate", "ts", "--extension", "ts", "--out", join(unbuilt, "codecs")]);
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.each(readReleases())("release %s", (name, release) => {
  const project = join(folder, name);
  beforeAll(() => {
    writePrograms(project, release);
    mkdirSync(join(project, "node_modules"));
    symlinkSync(unbuilt, join(project, "node_modules", release.packageName), "junction");
  });
  testPrograms(project, name, release);
});
