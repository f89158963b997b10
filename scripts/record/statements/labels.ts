import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import type { Program } from "../../../src/troubleshoot/situations/index.ts";
import type { Statement } from "./list.ts";

/** The label of a statement that tells its reader nothing to act on. */
export const INTERNAL = "internal";

/** The label of each statement that somebody has read, by its key: the ID of a situation, or {@link INTERNAL}. */
export type Labels = Map<string, string>;

/** A file in `catalog/statements/`: the labels by source file and by key. Null means unread. */
type LabelFile = Record<string, Record<string, string | null>>;

/** Reads a program's file in `catalog/statements/`. */
export function readLabels(program: Program): Labels {
  const file: LabelFile = existsSync(fileOf(program)) ? JSON.parse(readFileSync(fileOf(program), "utf8")) : {};
  const entries = Object.values(file).flatMap((labels) => Object.entries(labels));
  return new Map(entries.flatMap(([key, label]) => (label === null ? [] : [[key, label]])));
}

/** Writes a program's file. Labels of statements that its sources no longer have are dropped. */
export function writeLabels(program: Program, statements: readonly Statement[], labels: Labels): void {
  const file: LabelFile = {};
  for (const { key, calls } of statements) {
    const place = calls[0]!.path.replace(/^org\/apache\/kafka\//, "");
    file[place] = { ...file[place], [key]: labels.get(key) ?? null };
  }
  // The catalogue may be bundled at the same time.
  const half = new URL(`../../../.cache/${program}.json`, import.meta.url);
  writeFileSync(half, `${JSON.stringify(file, null, 2)}\n`);
  renameSync(half, fileOf(program));
}

function fileOf(program: Program): URL {
  return new URL(`../../../catalog/statements/${program}.json`, import.meta.url);
}
