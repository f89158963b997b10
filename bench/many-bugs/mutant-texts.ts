import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ROOT } from "../../scripts/lib/repository.mjs";
import { groupsOf } from "../../src/core/collections/index.ts";
import { listHandlerMutants } from "../broker-mutants/handlers.ts";

/** Returns the ID of each mutant, by a text that stays the same if other lines change. It omits ambiguous texts. */
export async function indexMutants(): Promise<Map<string, string>> {
  const described = groupsOf(await listHandlerMutants(), ({ file }) => file).flatMap((mutants) => {
    const lines = readFileSync(join(ROOT, mutants[0].file), "utf8").split("\n");
    return mutants.map(({ id, file, line, original, replacement }) => ({
      id,
      text: `${basename(file)}: ${original} → ${replacement} @ ${lines[line - 1]}`.replace(/\s+/g, " "),
    }));
  });
  const unique = groupsOf(described, ({ text }) => text).filter(({ length }) => length === 1);
  return new Map(unique.map(([{ text, id }]) => [text, id]));
}
