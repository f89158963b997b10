import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

/** Reads a file of `data/`: traffic with a Kafka 4.4.0 broker, and what the broker and another reader say about it. */
export function readData(name: string): Buffer {
  return gunzipSync(readFileSync(new URL(`data/${name}.gz`, import.meta.url)));
}

/** Groups the lines of a text by a part of them. */
export function linesBy(name: string, keyOf: (line: string) => string): Map<string, string[]> {
  return Map.groupBy(readData(name).toString().trimEnd().split("\n"), keyOf);
}
