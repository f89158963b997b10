import { type Dirent, readdirSync } from "node:fs";
import { isAddedByMacos } from "../../../src/core/text/index.ts";

/** Lists a folder for the site's build, without the files that macOS adds. */
export function listFolderEntries(folder: string | URL): Dirent[] {
  return readdirSync(folder, { withFileTypes: true }).filter((entry) => !isAddedByMacos(entry.name, entry.isFile()));
}
