// The names that users write into their programs: scenarios, and the IDs of situations, findings, gotchas and checks.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "../../src/live/folders/index.ts";
import type * as Library from "../../src/public/index.ts";
import type { Ids } from "./release.ts";
import type { Run } from "./result.ts";

type Explainer = Pick<typeof Library, "defaultCatalog" | "explain">;

interface SituationEntry {
  id: string;
  finding?: object;
  errors?: string[];
  messages?: Record<string, string[]>;
}

function readFiles(folder: string): Record<string, string> {
  return Object.fromEntries(listFolder(folder).map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}

function readSituations(root: string): SituationEntry[] {
  return Object.values(readFiles(join(root, "catalog/situations"))).flatMap((text) => JSON.parse(text));
}

/** Lists the IDs of a checkout, by kind. */
export async function listIds(root: string, run: Run): Promise<Ids["lists"]> {
  const situations = readSituations(root);
  const gotchas: { id: string }[] = JSON.parse((await run(["gotchas", "--json"], "")).stdout);
  const checks = (await run(["conformance", "--list"], "")).stdout;
  return {
    situations: situations.map(({ id }) => id),
    findings: situations.filter(({ finding }) => finding).map(({ id }) => id),
    gotchas: gotchas.map(({ id }) => id),
    checks: checks.match(/^\w+\/\S+/gm)!,
  };
}

/** Returns the ID of the situation that `explain` gives for a text, and its variant if it has one. */
export function identifySituation({ defaultCatalog, explain }: Explainer, text: string): string[] {
  const situation = explain(defaultCatalog(), text).verdicts[0]?.situation;
  return [situation?.id, situation?.variant].filter((id) => id !== undefined);
}

/** Returns the scenarios and IDs of a release. It explains each error code and each message that it knows. */
export async function recordIds(root: string, run: Run, library: Explainer): Promise<Ids> {
  const texts = readSituations(root).flatMap(({ errors = [], messages = {} }) => [
    ...errors,
    ...Object.values(messages).flat(),
  ]);
  const situations = texts.map((text) => [text, identifySituation(library, text)] as const);
  return {
    scenarios: readFiles(join(root, "scenarios")),
    lists: await listIds(root, run),
    situations: Object.fromEntries(situations.filter(([, ids]) => ids.length > 0)),
  };
}
