import { readEntries } from "./log-entries.ts";
import type { LogEvent } from "./log-event.ts";
import {
  asDamage,
  damageAt,
  findUncompressedName,
  type LogFile,
  type LogFolder,
  mayHaveBatches,
  REMOTE_CACHE,
  readWhole,
} from "./log-file.ts";
import { isFiltering } from "./log-filter.ts";
import { type LogOptions, readPartition } from "./read-partition.ts";
import type { RecoveryPoints } from "./recovery-points.ts";

/** Entries are passed on in lists of this length. */
const MAX_EVENTS = 1000;

/** Reads the segments and snapshots of one folder, and checks its other files. With a filter, it only reads batches. */
export async function* readFolder(
  folder: LogFolder,
  options: LogOptions,
  recoveryPoints: RecoveryPoints,
): AsyncGenerator<LogEvent[]> {
  if (isFiltering(options.filter ?? {})) return yield* readFiles(folder.files, options);
  yield* recoveryPoints.checkEnd(folder, readFiles(folder.files, options));
  yield* recoveryPoints.findMissingFolders(folder);
}

async function* readFiles(files: readonly LogFile[], options: LogOptions): AsyncGenerator<LogEvent[]> {
  const isChecking = !isFiltering(options.filter ?? {});
  const segments = files.filter(({ kind, baseOffset }) => kind === "segment" && baseOffset !== undefined);
  const numbers = new Set(segments.map(({ baseOffset }) => baseOffset));
  const names = new Set(files.map(({ base }) => base));
  for (const file of files) {
    const uncompressedName = findUncompressedName(file);
    if (file === segments[0]) yield* readPartition(segments, { ...options, isFolder: true });
    else if (file.kind === "snapshot") yield* readPartition([file], { ...options, isFolder: true });
    else if (uncompressedName && !names.has(uncompressedName)) yield [refuseCompressed(file)];
    // The indexes of a segment are checked with it.
    else if (numbers.has(file.baseOffset) && /^\d{20}\.(?:log|\w*index)$/.test(file.base)) continue;
    // A segment with a wrong name could have records that match the filter.
    else if (isChecking || file.kind === "segment") yield await checkFile(file, segments.length > 0);
  }
}

/**
 * Reads one file. It counts as a segment if its name is unknown.
 * @param others the files of its folder, where its transactions may end
 */
export async function* readFile(
  file: LogFile,
  others: readonly LogFile[],
  options: LogOptions,
): AsyncGenerator<LogEvent[]> {
  if (mayHaveBatches(file.kind)) {
    const later = others.filter(
      ({ kind, baseOffset = -1n }) => kind === "segment" && baseOffset > (file.baseOffset ?? baseOffset),
    );
    return yield* readPartition([file], { ...options, later });
  }
  const events: LogEvent[] = [];
  try {
    for (const entry of readEntries(file, await readWhole(file)))
      if (events.push({ kind: "entry", file, entry }) === MAX_EVENTS) yield events.splice(0);
  } catch (error) {
    events.push({ kind: "damage", file, error: asDamage(error) });
  }
  yield events;
}

function refuseCompressed(file: LogFile): LogEvent {
  if (file.stamp() === undefined) return { kind: "note", file, note: { kind: "gone" } };
  const hint = "its records weren't read. Decompress it, or move it if it's only a backup";
  return { kind: "damage", file, error: damageAt(undefined, "expected a segment, got a compressed file", hint) };
}

async function checkFile(file: LogFile, hasSegments: boolean): Promise<LogEvent[]> {
  const stamp = file.stamp();
  try {
    if (file.kind === undefined || file.kind === "segment") {
      const isMisnamed = file.kind === "segment" || (hasSegments && file.base.endsWith(".log"));
      if (!isMisnamed) return [{ kind: "note", file, note: { kind: "skipped" } }];
      throw damageAt(
        undefined,
        "expected the name of a segment to be an offset of 20 digits",
        "a broker may not start with this file. Move it. To read it, name it",
      );
    }
    for (const _ of readEntries(file, await readWhole(file)));
    if (!file.kind.endsWith("index")) return [];
    if (file.partition === REMOTE_CACHE || /^\d+_/.test(file.base))
      return [{ kind: "note", file, note: { kind: "remote-index" } }];
    const segment = file.sibling!("log");
    if (segment.stamp() !== undefined) return [{ kind: "note", file, note: { kind: "skipped" } }];
    throw damageAt(
      segment.base,
      "no such file",
      "the records of this segment are lost, unless a copy or another broker has them",
    );
  } catch (thrown) {
    const error = asDamage(thrown);
    const now = file.stamp();
    if (now !== undefined && now === stamp) return [{ kind: "damage", file, error }];
    return [{ kind: "note", file, note: now === undefined ? { kind: "gone" } : { kind: "changed", error } }];
  }
}
