import type { Catalog, Kip } from "../../core/catalog/index.ts";
import { stepLines, versionSteps } from "../render/index.ts";
import { listSubjects } from "./subjects.ts";

/** A KIP with the versions that it brought. */
export interface KipChanges {
  kip: Kip;
  changes: { name: string; version: number; lines: readonly string[] }[];
}

/** Lists all KIPs that added or changed a message, newest first. */
export function listKipChanges(catalog: Catalog): KipChanges[] {
  const found = new Map<number, KipChanges>();
  for (const { name, schemas } of listSubjects(catalog)) {
    const messages = schemas.map((schema) => schema.name);
    for (const step of versionSteps(catalog, messages)) {
      const firstKip = step.before === undefined ? catalog.guideOf(name)?.firstKip : undefined;
      for (const kip of firstKip ? [catalog.kip(firstKip)] : step.kips) {
        const known = found.get(kip.number) ?? { kip, changes: [] };
        known.changes.push({ name, version: step.version, lines: stepLines(step) });
        found.set(kip.number, known);
      }
    }
  }
  return [...found.values()].sort((a, b) => b.kip.number - a.kip.number);
}
