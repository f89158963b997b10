import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { packRelease } from "../../../scripts/lib/pack-release.ts";
import { installPackage, ROOT } from "./packed.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The path of the packed package. */
    tarball: string;
    /** A project in which npm has installed that tarball, and nothing else. Tests only copy it. */
    installedProject: string;
  }
}

/** Packs and installs the package before the first test file of this folder, and deletes it after the last. `KWIRE_TARBALL` names another. */
export default async function packOnce(project: TestProject): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-tarball-"));
  const tarball = process.env.KWIRE_TARBALL ?? (await packRelease(ROOT, folder));
  const installedProject = await installPackage([], tarball);
  project.provide("tarball", tarball);
  project.provide("installedProject", installedProject);
  return () => {
    for (const path of [folder, installedProject]) rmSync(path, { recursive: true });
  };
}
