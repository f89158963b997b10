import { readdirSync, realpathSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { type LogName, parseLogName } from "../../../traffic/log/index.ts";
import { fileError } from "../../io/input.ts";

/** A file of a broker's log folder. */
export interface LogFile extends LogName {
  path: string;
  /** Whether a folder was named, and not the file. */
  isInFolder: boolean;
}

/**
 * Lists the log files in a folder and below it, in order. A file that you name counts as a segment if its name is unknown.
 * @throws KwireError `file` if there are none
 */
export function logFilesIn(path: string): LogFile[] {
  const names = namesIn(path);
  if (!names) return [logFile(path, false)];
  const files = names
    .sort()
    .map((name) => logFile(join(path, name), true))
    .filter(({ kind, isTransient }) => kind && !isTransient);
  if (files.length > 0) return files;
  const hint = "pass a folder from the broker's log.dirs";
  throw new KwireError("no Kafka log files in this folder", { code: "file", location: path, hint });
}

function namesIn(path: string): string[] | undefined {
  try {
    if (path === "-" || !statSync(path).isDirectory()) return undefined;
    return [...walk(path, "", new Set())];
  } catch (error) {
    throw fileError(path, error as Error);
  }
}

/** Lists each folder once, because links can form a loop. Skips pipes and devices, which may never end. */
function* walk(root: string, folder: string, seen: Set<string>): Iterable<string> {
  const path = realpathSync(join(root, folder));
  if (seen.has(path)) return;
  seen.add(path);
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    const name = join(folder, entry.name);
    const target = entry.isSymbolicLink() ? statSync(join(root, name), { throwIfNoEntry: false }) : entry;
    if (target?.isDirectory()) yield* walk(root, name, seen);
    else if (!target || target.isFile()) yield name;
  }
}

function logFile(path: string, isInFolder: boolean): LogFile {
  return { ...parseLogName(resolve(path)), path, isInFolder };
}
