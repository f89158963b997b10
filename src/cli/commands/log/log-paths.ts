import { readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { fileError } from "../../io/input.ts";
import { METADATA_TOPIC } from "./log-decoder.ts";

/** A file of a broker's log folder. */
export interface LogFile {
  path: string;
  kind: "segment" | "index" | "producers" | "checkpoint" | "properties";
  /** The name of its folder: `orders-0`. */
  partition: string;
  /** Undefined if the file isn't in the folder of a partition. */
  topic: string | undefined;
  /** Whether a folder was named, and not the file. */
  isInFolder: boolean;
}

/** A broker adds these endings to files that aren't part of the log any longer, or not yet. */
export const TRANSIENT: RegExp = /\.(?:deleted|cleaned|swap|part)$/;

const KINDS: readonly [name: RegExp, kind: LogFile["kind"]][] = [
  [/^\d{20}(?:\.log|-\d{10}\.checkpoint)$|^bootstrap\.checkpoint$/, "segment"],
  [/\.(?:time|txn)?index$/, "index"],
  [/\.snapshot$/, "producers"],
  [/-checkpoint$/, "checkpoint"],
  [/^(?:meta\.properties|partition\.metadata|quorum-state)$/, "properties"],
];

/**
 * Lists the log files in a folder and below it, in order. A file that you name counts as a segment if its name is unknown.
 * @throws KwireError `file` if there are none
 */
export function logFilesIn(path: string): LogFile[] {
  const names = namesIn(path);
  if (!names) return [logFile(path, kindOf(path.replace(TRANSIENT, "")) ?? "segment", false)];
  const files = names.sort().flatMap((name) => {
    const kind = kindOf(name);
    return kind ? [logFile(join(path, name), kind, true)] : [];
  });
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

function kindOf(path: string): LogFile["kind"] | undefined {
  return KINDS.find(([name]) => name.test(basename(path)))?.[1];
}

function logFile(path: string, kind: LogFile["kind"], isInFolder: boolean): LogFile {
  const partition = basename(dirname(resolve(path)));
  const topic = path.replace(TRANSIENT, "").endsWith(".checkpoint")
    ? METADATA_TOPIC
    : /^(.+)-\d{1,10}(?:\.\w{32}-(?:delete|future|stray))?$/.exec(partition)?.[1];
  return { path, kind, partition, topic, isInFolder };
}
