// Reads and writes catalog/exchanges/.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { listFolder } from "../../../src/live/folders/index.ts";

const FOLDER = join(import.meta.dirname, "../../../catalog/exchanges");

/** An entry of a file, with the API that the file is named after. catalog/README.md describes the keys. */
export interface Recording {
  api: string;
  version: number;
  preset: "recorded" | "refused";
  release: string;
  sender: string;
  text: string;
  error?: string | undefined;
  request: string;
  response: string;
}

/** Returns the entries of all files. */
export function readRecordings(): Recording[] {
  return listFolder(FOLDER).flatMap((name) => {
    const entries: Omit<Recording, "api">[] = JSON.parse(readFileSync(join(FOLDER, name), "utf8"));
    return entries.map((entry) => ({ api: basename(name, ".json"), ...entry }));
  });
}

/** Replaces all files. */
export function writeRecordings(recordings: readonly Recording[]): void {
  const sorted = recordings.toSorted(
    (left, right) => left.version - right.version || left.preset.localeCompare(right.preset),
  );
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER);
  for (const name of new Set(sorted.map(({ api }) => api))) {
    const entries = sorted.flatMap(({ api, ...entry }) => (api === name ? [entry] : []));
    writeFileSync(join(FOLDER, `${name}.json`), `${JSON.stringify(entries, null, 2)}\n`);
  }
}
