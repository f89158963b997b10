// Reads and writes `recorded.json`.
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CLIENT_PROFILES } from "../../../src/conformance/broker/imitation/profiles.ts";
import type { LibraryOutcome } from "../../../src/core/library-outcomes/index.ts";
import stored from "../../../src/core/library-outcomes/recorded.json" with { type: "json" };
import { LIBRARIES } from "../../../test/e2e/clients/libraries.ts";
import type { KafkaSends, Trial } from "./plan-trials.ts";

const FILE = join(import.meta.dirname, "../../../src/core/library-outcomes/recorded.json");

/** The libraries that the recorder runs. */
export const INSTALLED_LIBRARIES = Object.fromEntries(
  CLIENT_PROFILES.map(({ id, name }) => [id, { name, release: LIBRARIES.find((each) => each.name === id)!.version }]),
);

const EARLIER: {
  libraries: typeof INSTALLED_LIBRARIES;
  outcomes: Record<string, Record<string, Partial<Record<LibraryOutcome, string[]>>>>;
} = stored;

type DecidedTrial = Trial & { outcome: LibraryOutcome };

/** Returns the outcome that the file had at the start, unless the library's release has changed. */
export function findEarlierOutcome({ change, check: { profile, use } }: Trial): LibraryOutcome | undefined {
  if (EARLIER.libraries[profile.id]?.release !== INSTALLED_LIBRARIES[profile.id]!.release) return undefined;
  const outcomes = Object.entries(EARLIER.outcomes[change]?.[profile.id] ?? {});
  return outcomes.find(([, uses]) => uses.includes(use.name))?.[0] as LibraryOutcome | undefined;
}

/** Writes sorted JSON, with a line for each change. */
export function writeRecording(kafka: string, kafkaSends: KafkaSends, trials: readonly DecidedTrial[]): void {
  const listUses = (group: DecidedTrial[]) => group.map(({ check }) => check.use.name).sort();
  const byOutcome = (group: DecidedTrial[]) => groupTrials(group, ({ outcome }) => outcome, listUses);
  const byLibrary = (group: DecidedTrial[]) => groupTrials(group, ({ check }) => check.profile.id, byOutcome);
  const sent = [...kafkaSends.keys()].sort().map((change) => [change, [...kafkaSends.get(change)!].sort()]);
  const outcomes = groupTrials(trials, ({ change }) => change, byLibrary);
  const parts = [
    `  "kafka": "${kafka}"`,
    formatSection("libraries", INSTALLED_LIBRARIES),
    formatSection("kafkaSends", Object.fromEntries(sent)),
    formatSection("outcomes", outcomes),
  ];
  // kwire imports the file, so it must never be incomplete.
  writeFileSync(`${FILE}.new`, `{\n${parts.join(",\n")}\n}\n`);
  renameSync(`${FILE}.new`, FILE);
}

function groupTrials(
  trials: readonly DecidedTrial[],
  getKey: (trial: DecidedTrial) => string,
  summarize: (group: DecidedTrial[]) => unknown,
): object {
  const groups = Map.groupBy(trials, getKey);
  return Object.fromEntries([...groups.keys()].sort().map((key) => [key, summarize(groups.get(key)!)]));
}

function formatSection(name: string, section: object): string {
  const lines = Object.entries(section).map(([key, value]) => `    "${key}": ${JSON.stringify(value)}`);
  return `  "${name}": {\n${lines.join(",\n")}\n  }`;
}
