import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, inject } from "vitest";
import { listReleases, testPrograms, writePrograms } from "../../releases/library.ts";
import { writeProject } from "../../releases/release.ts";
import { chooseByTier } from "../../sample.ts";
import { outputOf } from "./packed.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-releases-"));
afterAll(() => rmSync(folder, { recursive: true }));

const sampledReleases = chooseByTier({ all: listReleases(), slow: listReleases().slice(-2) });
const releasesByPackage = Map.groupBy(sampledReleases, ([, { packageName }]) => packageName);

describe.each([...releasesByPackage])("the tarball, installed as %s", (packageName, releases) => {
  const project = join(folder, packageName);
  beforeAll(async () => {
    writeProject(project, {});
    await outputOf("npm", ["install", "--no-audit", "--no-fund", `${packageName}@file:${inject("tarball")}`], {
      cwd: project,
    });
  });

  describe.each(releases)("with the programs of release %s", (name, release) => {
    const cwd = join(project, name);
    beforeAll(() => writePrograms(cwd, release));
    testPrograms(cwd, name, release);
  });
});
