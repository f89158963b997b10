import { readFileSync } from "node:fs";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Entry } from "../../../src/troubleshoot/error-texts/entry.ts";
import { partsOf, roleOf } from "../../../src/troubleshoot/error-texts/line-roles.ts";
import { LineSearcher } from "../../../src/troubleshoot/error-texts/line-searcher.ts";

const searcher = new LineSearcher(defaultCatalog());

/** What a program logged for one failure of `scripts/record/client-failures/`. */
export interface RecordedLog {
  failure: string;
  text: string;
}

/** Lines that only report progress. */
const ROUTINE = /^.{0,40}\b(?:INFO|DEBUG)\b|^%[5-7]\|/;

/** Returns the sections of a file in `logs/`. */
export function readLogs(program: string): RecordedLog[] {
  return readFileSync(new URL(`logs/${program}.txt`, import.meta.url), "utf8")
    .split(/^=== /m)
    .slice(1)
    .map((section) => {
      const end = section.indexOf("\n");
      return { failure: section.slice(0, end), text: section.slice(end + 1) };
    });
}

/** Returns the warnings and errors of a log, each with its stack trace. Entries without a level count too. */
export function complaintsIn(text: string): string[] {
  const entries: string[][] = [];
  let entry: Entry | undefined;
  for (const line of text.split("\n").filter(Boolean)) {
    const parts = partsOf(line);
    if (!entry?.takes(roleOf(parts[0]!))) {
      entry = new Entry({ number: 1, text: line, wrapping: "", source: "" }, 0, searcher);
      entries.push([]);
    }
    for (const part of parts) entry.add(part, roleOf(part));
    entries.at(-1)!.push(line);
  }
  return entries.map((lines) => lines.join("\n")).filter((own) => !ROUTINE.test(own));
}
