import { readFileSync } from "node:fs";

export const path = (name: string): string => `test/traffic/tls/data/${name}`;

/** The counts come from tshark, and equal those in the broker's request log. */
export const CASES: { file: string; keylog: string | null; requests: number }[] = readFileSync(
  path("index.jsonl"),
  "utf8",
)
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
