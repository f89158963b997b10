import { readFileSync, statSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { diagnose, type Finding } from "../../../src/public/traffic.ts";

/** A line of index.jsonl. A capture with two incidents has two. */
export interface Recording {
  file: string;
  /** Null if the traffic is healthy. */
  finding: string | null;
  /** A problem by default. */
  severity?: "note";
  subject: string;
  /** Other problems that the same traffic may show. */
  also: string[];
  /** The other notes, all of which are true. */
  notes?: string[];
}

/** The folder of the captures. */
export const DATA = "test/troubleshoot/diagnosis/data";

/** Each capture was recorded on a real broker. `cause` says how. */
export const RECORDINGS: Recording[] = readFileSync(`${DATA}/index.jsonl`, "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => JSON.parse(line));

/** Returns the bytes of a capture in {@link DATA}. */
export function read(file: string): Buffer {
  return gunzipSync(readFileSync(`${DATA}/${file}`));
}

/** Whether a capture takes so long to read that tests should do that only a few times. */
export function isLarge(file: string): boolean {
  return statSync(`${DATA}/${file}`).size > 180_000;
}

/** Returns the findings of a capture that aren't notes. */
export async function problemsIn(bytes: Uint8Array): Promise<Finding[]> {
  return (await diagnose(bytes)).findings.filter(({ severity }) => severity === "problem");
}
