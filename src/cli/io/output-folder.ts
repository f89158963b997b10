// A folder that only has kwire's files: the site, or the runtime.
import { existsSync, mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { listFilesBelow, listFolderEntries } from "../../live/folders/index.ts";
import { CHECKED, isDraft, writeOutput } from "./output-file.ts";

/** Contents by their paths from the folder. */
type Files = ReadonlyMap<string, Uint8Array | string>;

/** Returns the first path in a folder that isn't one of these files, or has other content. Drafts don't count. */
export function findOtherFile(folder: string, files: Files, prefix: string = ""): string | undefined {
  for (const entry of existsSync(folder) ? listFolderEntries(folder) : []) {
    const path = join(folder, entry.name);
    const name = prefix + entry.name;
    const content = files.get(name);
    if (entry.isDirectory() && content === undefined) {
      const otherFile = findOtherFile(path, files, `${name}/`);
      if (otherFile !== undefined) return otherFile;
    } else if (!entry.isFile() || !(isDraft(name) || hasContent(path, content))) return name;
  }
  return undefined;
}

/** Writes files into a folder that the caller has checked, and removes the drafts of an interrupted run. */
export function writeFolder(folder: string, files: Files): void {
  mkdirSync(folder, { recursive: true });
  for (const draft of listFilesBelow(folder).filter(isDraft)) rmSync(join(folder, draft));
  for (const [name, content] of files) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (!existsSync(path) || !hasContent(path, content)) writeOutput(path, CHECKED, content);
  }
}

function hasContent(path: string, content: Uint8Array | string | undefined): boolean {
  if (content === undefined || statSync(path).size !== Buffer.byteLength(content)) return false;
  return readFileSync(path).equals(Buffer.from(content));
}
