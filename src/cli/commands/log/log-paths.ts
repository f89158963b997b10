import { type Dirent, lstatSync, realpathSync, type Stats, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { listFolderEntries } from "../../../live/folders/index.ts";
import {
  checkFolderName,
  isPartitionName,
  isTemporary,
  type LogFile,
  type LogFolder,
  parseLogName,
  TRANSIENT,
} from "../../../traffic/log/index.ts";
import { limitZeros } from "../../io/endless-zeros.ts";
import { expectKind } from "../../io/file-kind.ts";
import { fileError } from "../../io/input.ts";
import { readChunks } from "../../io/read-chunks.ts";
import type { Terminal } from "../../io/terminal.ts";

/** The files of one folder, or why it can't be used. */
export type Listed = LogFolder | { path: string; error: KwireError };

/** Whether a path is a folder. */
export function isFolder(path: string): boolean {
  return statsOf(path)?.isDirectory() ?? false;
}

/**
 * Lists a folder and those below it, each only when it is needed, because a running broker keeps changing them.
 * @throws KwireError `file` for a folder of Redpanda
 */
export function* walk(terminal: Terminal, path: string, seen: Set<string> = new Set()): Iterable<Listed> {
  let entries: Dirent[];
  try {
    // Links can form a loop.
    if (seen.size === seen.add(realpathSync(path)).size) return;
    entries = entriesIn(path);
  } catch (error) {
    if (statsOf(path) !== undefined) yield { path, error: fileError(path, error as Error) };
    return;
  }
  const files = filesOf(terminal, path, entries);
  yield {
    self: logFile(terminal, path),
    files,
    names: entries.map(({ name }) => name),
    sibling: (name) => unnamedFile(terminal, join(path, "..", name)),
  };
  for (const entry of entries) {
    const folder = join(path, entry.name);
    if (isLostPartition(path, entry)) yield { path: folder, error: brokenLinkError(folder) };
    if (!targetOf(path, entry)?.isDirectory()) continue;
    const error = files.some(({ kind }) => kind === "node") ? checkFolderName(entry.name) : undefined;
    if (error) yield { path: folder, error };
    yield* walk(terminal, folder, seen);
  }
}

/** Lists the segments next to a file, if its folder can be listed. */
export function segmentsNextTo(terminal: Terminal, { name, baseOffset }: LogFile): LogFile[] {
  try {
    const entries = baseOffset === undefined ? [] : entriesIn(dirname(name));
    return filesOf(
      terminal,
      dirname(name),
      entries.filter((entry) => /^\d{20}\.log$/.test(entry.name)),
    );
  } catch {
    return [];
  }
}

/** Describes a path, or `-`, for reading. A file that can't be opened fails when it is read. */
export function logFile(terminal: Terminal, path: string): LogFile {
  const named = parseLogName(resolve(path));
  const type = statsOf(path);
  const isPipe = path === "-" || type?.isFIFO() === true;
  const mayBeEndless = isPipe || type?.isCharacterDevice();
  return {
    ...named,
    name: path,
    isPipe,
    size: () => (isPipe ? 0 : (statsOf(path)?.size ?? 0)),
    stamp() {
      const stats = statsOf(path);
      if (isPipe || stats === null) return "";
      return stats && `${stats.ino} ${stats.size} ${stats.mtimeMs}`;
    },
    sibling: (ending) => unnamedFile(terminal, path.replace(TRANSIENT, "").replace(/\.\w{1,9}$/, `.${ending}`)),
    async *chunks(start) {
      let isUnknown = start === 0 && named.kind === undefined;
      const chunks = readChunks(terminal, path, "a log segment", start);
      for await (const chunk of mayBeEndless ? limitZeros(chunks) : chunks) {
        if (isUnknown) expectKind(chunk, path, ["segment"]);
        isUnknown = false;
        yield chunk;
      }
    },
  };
}

/** Describes a file that the user didn't name. A named pipe counts as missing, because opening it would wait forever. */
function unnamedFile(terminal: Terminal, path: string): LogFile {
  const file = logFile(terminal, path);
  return file.isPipe ? { ...file, stamp: () => undefined, chunks: () => [] } : file;
}

function entriesIn(path: string): Dirent[] {
  return listFolderEntries(path).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Leaves out pipes and devices, which may never end, and the broker's own temporary files. */
function filesOf(terminal: Terminal, path: string, entries: readonly Dirent[]): LogFile[] {
  return entries.flatMap((entry) => {
    if (isLostPartition(path, entry)) return [];
    const target = targetOf(path, entry);
    const isFile = !target || target.isFile() || target.isSymbolicLink();
    return isFile && !isTemporary(entry.name) ? [logFile(terminal, join(path, entry.name))] : [];
  });
}

/** Whether an entry has the name of a partition, and is a link that can't be followed. */
function isLostPartition(folder: string, entry: Dirent): boolean {
  if (!isPartitionName(entry.name)) return false;
  const target = targetOf(folder, entry);
  return target === null || target?.isSymbolicLink() === true;
}

function brokenLinkError(path: string): KwireError {
  return new KwireError("expected the folder of a partition, got a link that can't be followed", {
    code: "file",
    location: path,
    hint: "its records weren't read. Check that the link's target is mounted, and that you may read it",
  });
}

function targetOf(folder: string, entry: Dirent): Dirent | Stats | null | undefined {
  return entry.isSymbolicLink() ? statsOf(join(folder, entry.name)) : entry;
}

/** A broken link is described itself. Returns undefined if nothing is there, and null if the system doesn't say. */
function statsOf(path: string): Stats | null | undefined {
  if (path === "-") return undefined;
  try {
    return statSync(path, { throwIfNoEntry: false }) ?? lstatSync(path, { throwIfNoEntry: false });
  } catch {
    return null;
  }
}
