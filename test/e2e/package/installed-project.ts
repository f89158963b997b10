import { cpSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inject } from "vitest";

/** Returns a folder with the installed package. Copying is much faster than `npm install`. */
export function copyInstalledProject(folder: string = mkdtempSync(join(tmpdir(), "kwire-installed-"))): string {
  cpSync(inject("installedProject"), folder, { recursive: true, verbatimSymlinks: true });
  return folder;
}
