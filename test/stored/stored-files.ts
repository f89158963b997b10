import { readFileSync } from "node:fs";
import { join } from "node:path";

/** Returns the absolute path of a file or folder in `data/`. */
export function locateStored(path: string): string {
  return join(import.meta.dirname, "data", path);
}

/** Reads a text file in `data/`. */
export function readStored(path: string): string {
  return readFileSync(locateStored(path), "utf8");
}

/** Parses a text with a JSON document in each line. */
export function parseNdjson(text: string): object[] {
  const lines = text.trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line));
}
