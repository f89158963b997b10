import { KwireError } from "../../core/error/index.ts";
import { findOtherFile, writeFolder } from "../io/output-folder.ts";
import { NOT_FOUND } from "./site-listener.ts";

/**
 * Writes a site into a folder, and returns the number of its files. It never changes or deletes a file.
 * @throws KwireError `file` if the folder has anything but files of the same site
 */
export function exportSite(site: ReadonlyMap<string, Uint8Array>, directory: string): number {
  // A server shows the 404 page at any depth, so its links only work if the site is at the root.
  const files = new Map([...site].flatMap(([path, bytes]) => (path === NOT_FOUND ? [] : [[path.slice(1), bytes]])));
  const otherFile = findOtherFile(directory, files);
  if (otherFile !== undefined) {
    const name = JSON.stringify(otherFile);
    const reason = `the folder has other files, such as ${name}. Nothing was written. Choose a new or empty folder.`;
    throw new KwireError(reason, { code: "file", location: directory });
  }
  writeFolder(directory, files);
  return files.size;
}
