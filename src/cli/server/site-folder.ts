import { readFileSync } from "node:fs";
import { listFilesBelow } from "../../live/folders/index.ts";

/** Lists the files below a folder as paths of addresses: `/Vote/v2/index.html`. */
export function sitePaths(directory: string): string[] {
  return listFilesBelow(directory).map((path) => `/${path}`);
}

/** Returns the files below a folder by their paths. */
export function readSiteFolder(directory: string): Map<string, Uint8Array> {
  return new Map(sitePaths(directory).map((path) => [path, readFileSync(directory + path)]));
}
