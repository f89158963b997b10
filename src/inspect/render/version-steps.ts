import type { Catalog, Kip } from "../../core/catalog/index.ts";
import { changeNotes } from "./diff-words.ts";
import { diffLayouts } from "./layout-diff.ts";

/** A version and its changes. */
export interface VersionStep {
  version: number;
  /** The previous version; undefined for the oldest. */
  before: number | undefined;
  /** Changes that the fields don't show, in a sentence with code in backticks; undefined if there are none. */
  note: string | undefined;
  /** The messages whose fields or header changed, with short texts: `adds Topics.TopicId`. */
  messages: { name: string; notes: string[] }[];
  /** The KIPs that explain the version; empty if they aren't known. */
  kips: Kip[];
}

/**
 * Returns the changes in each version of an API or message, oldest first.
 * @param names its message, or request and response
 */
export function versionSteps(catalog: Catalog, names: readonly string[]): VersionStep[] {
  const versions = byAge(catalog, names[0]!);
  return versions.map((version, i) => {
    const before = versions[i - 1];
    return {
      version,
      before,
      note: names.map((name) => catalog.versionNote(name, version)).find((note) => note !== undefined),
      messages: before === undefined ? [] : changedMessages(catalog, names, before, version),
      kips: kipNumbers(catalog, names, version).map((number) => catalog.kip(number)),
    };
  });
}

/**
 * Oldest first. Versions don't always ascend: the keys of coordinator records had higher versions before they had 0.
 */
function byAge(catalog: Catalog, name: string): number[] {
  const releases = catalog.history?.releases ?? [];
  const age = (version: number): number => releases.indexOf(catalog.releasesOf(name, version)?.first ?? "");
  return catalog.versions(name).toSorted((a, b) => age(a) - age(b) || a - b);
}

function changedMessages(
  catalog: Catalog,
  names: readonly string[],
  before: number,
  version: number,
): VersionStep["messages"] {
  return names
    .map((name) => ({
      name,
      notes: changeNotes(diffLayouts(catalog.layout(name, before), catalog.layout(name, version))),
    }))
    .filter(({ notes }) => notes.length > 0);
}

function kipNumbers(catalog: Catalog, names: readonly string[], version: number): number[] {
  return [...new Set(names.flatMap((name) => catalog.kipsOf(name, version)))].sort((a, b) => a - b);
}

/** Returns the changes in a version, one sentence per line. Code is in backticks. */
export function stepLines({ before, note, messages }: VersionStep): string[] {
  const known = note === undefined ? [] : [note];
  if (before === undefined) return ["The oldest version.", ...known];
  const changes = messages.map(({ name, notes }) => `${name} ${notes.join("; ")}.`);
  return [...known, ...(changes.length > 0 ? changes : [`Same fields as v${before}.`])];
}

/** `KIP-516: Topic Identifiers`. */
export function kipText({ number, title }: Kip): string {
  return title === "" ? `KIP-${number}` : `KIP-${number}: ${title}`;
}
