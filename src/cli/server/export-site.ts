import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import { listFolderEntries } from "../../live/folders/index.ts";
import { NOT_FOUND } from "./site-listener.ts";

/**
 * Writes a site into a folder, and returns the number of its files. It never changes or deletes a file.
 * @throws KwireError `file` if the folder has anything but files of the same site
 */
export function exportSite(site: ReadonlyMap<string, Uint8Array>, directory: string): number {
  // A server shows the 404 page at any depth, so its links only work if the site is at the root.
  const files = new Map([...site].filter(([path]) => path !== NOT_FOUND));
  const otherFile = existsSync(directory) ? findOtherFile(files, directory, "") : undefined;
  if (otherFile !== undefined) {
    const name = JSON.stringify(otherFile.slice(1));
    const reason = `the folder has other files, such as ${name}. Nothing was written. Choose a new or empty folder.`;
    throw new KwireError(reason, { code: "file", location: directory });
  }
  for (const [path, bytes] of files) {
    const target = join(directory, path);
    mkdirSync(dirname(target), { recursive: true });
    if (!existsSync(target)) writeFileSync(target, bytes, { flag: "wx" });
  }
  return files.size;
}

/** Returns the first path below `folder` that the site doesn't have, or has with other content. */
function findOtherFile(files: ReadonlyMap<string, Uint8Array>, directory: string, folder: string): string | undefined {
  for (const entry of listFolderEntries(join(directory, folder))) {
    const path = `${folder}/${entry.name}`;
    const bytes = files.get(path);
    if (entry.isDirectory() && !bytes) {
      const otherFile = findOtherFile(files, directory, path);
      if (otherFile !== undefined) return otherFile;
    } else if (!bytes || !entry.isFile() || !hasContent(join(directory, path), bytes)) return path;
  }
  return undefined;
}

function hasContent(file: string, bytes: Uint8Array): boolean {
  return statSync(file).size === bytes.length && readFileSync(file).equals(bytes);
}
