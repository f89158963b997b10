import type { Kip } from "kafka-wire/internal/catalog";
import { stepLines, type VersionStep } from "kafka-wire/internal/render";
import { catalog, subjects } from "./catalog.ts";
import { historyOf } from "./history.ts";

/** A KIP with the versions that it brought. */
export interface KipChanges {
  kip: Kip;
  changes: { name: string; version: number; lines: readonly string[] }[];
}

/** All KIPs that added or changed a message, newest first. */
export const kips: readonly KipChanges[] = collect();

function listKips(name: string, { before, kips }: VersionStep): Kip[] {
  const firstKip = before === undefined ? catalog.guideOf(name)?.firstKip : undefined;
  return firstKip ? [catalog.kip(firstKip)] : kips;
}

function collect(): KipChanges[] {
  const found = new Map<number, KipChanges>();
  for (const subject of subjects)
    for (const step of historyOf(subject))
      for (const kip of listKips(subject.name, step)) {
        const known = found.get(kip.number) ?? { kip, changes: [] };
        known.changes.push({ name: subject.name, version: step.version, lines: stepLines(step) });
        found.set(kip.number, known);
      }
  return [...found.values()].sort((a, b) => b.kip.number - a.kip.number);
}
