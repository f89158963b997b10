import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe } from "vitest";
import { testPrograms, writePrograms } from "../../releases/library.ts";
import { readReleases } from "../../releases/release.ts";
import { outputOf, packPackage } from "./packed.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-releases-"));
let tarball: string;

beforeAll(async () => {
  tarball = await packPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.each(readReleases())("the tarball, installed under its name in release %s", (name, release) => {
  const cwd = join(folder, name);
  beforeAll(async () => {
    writePrograms(cwd, release);
    await outputOf("npm", ["install", "--no-audit", "--no-fund", `${release.packageName}@file:${tarball}`], { cwd });
  });
  testPrograms(cwd, name, release);
});
