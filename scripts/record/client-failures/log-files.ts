import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../lib/repository.mjs";
import { FAILURES } from "./failures.ts";
import type { LibraryId } from "./libraries.ts";

/** Replaces the section of one failure in a library's file. An empty log removes the section. */
export function saveLog(library: LibraryId, failureId: string, log: string): void {
  const file = join(ROOT, "test/troubleshoot/error-texts/logs", `${library}.txt`);
  const saved = existsSync(file) ? readFileSync(file, "utf8").split(/^(?==== )/m) : [];
  const sections = FAILURES.map(({ id }) => {
    const heading = `=== ${id}\n`;
    if (id === failureId) return log && `${heading}${log}\n`;
    return saved.find((section) => section.startsWith(heading)) ?? "";
  });
  writeFileSync(file, sections.join(""));
}
