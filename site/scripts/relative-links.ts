import { readFileSync, writeFileSync } from "node:fs";
import { listFolderEntries } from "../src/lib/list-folder.ts";

/** The start of an absolute link into `_/`, with the path of `KWIRE_URL` if it has one. */
const ASSET_FOLDER = /( href="| src="|url\()\/(?:[^"()]*\/)?_\//g;

/**
 * Makes the links to scripts, styles and fonts relative, so that the site works under any path.
 * In pages and their styles, Astro only writes absolute links.
 */
export function makeAssetLinksRelative(folder: URL, root = ""): void {
  for (const entry of listFolderEntries(folder)) {
    if (entry.isDirectory()) makeAssetLinksRelative(new URL(`${entry.name}/`, folder), `${root}../`);
    else if (entry.name === "index.html") replaceAssetFolder(new URL(entry.name, folder), `${root}_/`);
    else if (entry.name.endsWith(".css")) replaceAssetFolder(new URL(entry.name, folder), "./");
  }
}

function replaceAssetFolder(file: URL, folder: string): void {
  // The links are ASCII. Latin-1 keeps all other bytes, and is much faster than UTF-8.
  writeFileSync(file, readFileSync(file, "latin1").replace(ASSET_FOLDER, `$1${folder}`), "latin1");
}
