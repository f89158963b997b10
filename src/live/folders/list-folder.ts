import { type Dirent, readdirSync } from "node:fs";
import { join } from "node:path";
import { isAddedByMacos } from "../../core/text/index.ts";

/** Lists the files, folders and links in a folder. */
export function listFolderEntries(folder: string | URL): Dirent[] {
  return readdirSync(folder, { withFileTypes: true }).filter((entry) => !isAddedByMacos(entry.name, entry.isFile()));
}

/** Lists the names in a folder. */
export function listFolder(folder: string | URL): string[] {
  return listFolderEntries(folder).map(({ name }) => name);
}

/** Lists the files below a folder, as relative paths with `/`. Links are left out. */
export function listFilesBelow(folder: string): string[] {
  return listFolderEntries(folder).flatMap((entry) => {
    if (!entry.isDirectory()) return entry.isFile() ? [entry.name] : [];
    return listFilesBelow(join(folder, entry.name)).map((path) => `${entry.name}/${path}`);
  });
}
