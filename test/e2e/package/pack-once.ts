import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { packRelease } from "../../../scripts/lib/pack-release.ts";
import { ROOT } from "./packed.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The path of the packed package. */
    tarball: string;
  }
}

/** Packs the package before the first test file of this folder, and deletes it after the last. `KWIRE_TARBALL` names another. */
export default async function packOnce(project: TestProject): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-tarball-"));
  project.provide("tarball", process.env.KWIRE_TARBALL ?? (await packRelease(ROOT, folder)));
  return () => rmSync(folder, { recursive: true });
}
