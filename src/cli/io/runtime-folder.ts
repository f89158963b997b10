import { createHash } from "node:crypto";
import { lstatSync, readFileSync, rmSync } from "node:fs";
import { join, normalize, posix } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import { counted } from "../../core/text/index.ts";
import { listFilesBelow } from "../../live/folders/index.ts";
import { findOtherFile, writeFolder } from "./output-folder.ts";

/** The file that has a hash of each file that kwire wrote. */
const HASHES_FILE = "kwire-files.json";

/** What it takes to bring a folder up to date. All paths are relative to the folder. */
export interface RuntimeUpdate {
  /** Texts of the files that are missing or different. */
  writes: Map<string, string>;
  /** Unchanged files of another release that this one doesn't have. */
  removals: string[];
  /** The error, if the update would overwrite something that kwire didn't write. */
  refusal: KwireError | undefined;
}

/** Compares a folder with the texts of the runtime, by their paths. It changes nothing. */
export function planUpdate(givenFolder: string, runtime: Readonly<Record<string, string>>): RuntimeUpdate {
  // `join` removes each `..` as text, so the system could otherwise look at another folder than the one that is written.
  const folder = normalize(givenFolder);
  const hashes = Object.fromEntries(Object.entries(runtime).map(([path, text]) => [path, hashText(text)]));
  // The hashes come last, so that you can repeat an interrupted update.
  const texts = { ...runtime, [HASHES_FILE]: `${JSON.stringify({ kwireFiles: hashes }, null, 2)}\n` };
  const oldHashes = readHashes(folder);
  // Links are left out, so nothing outside the folder counts as kwire's.
  const present = new Set(oldHashes ? listFilesBelow(folder) : []);
  const hasHash = (path: string, hash: string | undefined): boolean =>
    present.has(path) && hashText(readFileSync(join(folder, path), "utf8")) === hash;
  const isOwn = (path: string): boolean =>
    path === HASHES_FILE ? present.has(path) : hasHash(path, oldHashes?.[path]);

  const writes = new Map(Object.entries(texts).filter(([path, text]) => !hasHash(path, hashText(text))));
  const removals = Object.keys(oldHashes ?? {}).filter((path) => !(path in texts) && isOwn(path));
  // In a folder with other code, the runtime's package.json would change how Node loads that code.
  if (!oldHashes) return { writes, removals, refusal: refuseOtherFolder(folder, findOtherFile(folder, writes)) };
  const obstacles = [...writes.keys()]
    .filter((path) => !isOwn(path))
    .flatMap((path) => findObstacle(folder, path) ?? []);
  return { writes, removals, refusal: refuseChanges(folder, obstacles) };
}

function refuseOtherFolder(folder: string, entry: string | undefined): KwireError | undefined {
  if (entry === undefined) return undefined;
  const reason = `expected an empty folder, or one with a valid ${HASHES_FILE}, got one with ${JSON.stringify(entry)}. Nothing was written.`;
  return new KwireError(reason, { code: "file", location: folder, hint: "Choose a new folder, or empty this one." });
}

function refuseChanges(folder: string, [path, ...others]: readonly string[]): KwireError | undefined {
  if (path === undefined) return undefined;
  const rest = others.length > 0 ? ` The same goes for ${counted(others.length, "more file")}.` : "";
  const reason = `expected a file that kwire wrote, got a changed or another one.${rest} Nothing was written.`;
  const hint = "Move or delete it, and run the command again. If a formatter has changed it, exclude the folder.";
  return new KwireError(reason, { code: "file", location: join(folder, path), hint });
}

/**
 * Writes and removes the files of an update.
 * @throws KwireError `file` if the update has a refusal; nothing is changed then
 */
export function applyUpdate(folder: string, { writes, removals, refusal }: RuntimeUpdate): void {
  if (refusal) throw refusal;
  for (const path of removals) rmSync(join(folder, path));
  writeFolder(normalize(folder), writes);
}

/** Ignores the kind of line endings, because git changes them on Windows. */
function hashText(text: string): string {
  return createHash("sha256").update(text.replaceAll("\r\n", "\n")).digest("hex");
}

function readHashes(folder: string): Record<string, string> | undefined {
  try {
    return JSON.parse(readFileSync(join(folder, HASHES_FILE), "utf8")).kwireFiles;
  } catch {
    return undefined;
  }
}

/** Returns the path if it exists, or else a parent that is a file or a link. */
function findObstacle(folder: string, path: string, isParent: boolean = false): string | undefined {
  if (path === ".") return undefined;
  const parentObstacle = findObstacle(folder, posix.dirname(path), true);
  if (parentObstacle !== undefined) return parentObstacle;
  const entry = lstatSync(join(folder, path), { throwIfNoEntry: false });
  return !entry || (isParent && entry.isDirectory()) ? undefined : path;
}
