import type { Catalog } from "../../core/catalog/index.ts";
import type { Meaning } from "./meaning.ts";
import { listMeanings } from "./meanings.ts";

type Dictionary = ReadonlyMap<string, ReadonlySet<Meaning>>;

const dictionaries = new WeakMap<Catalog, { all: Meaning[]; byName: Dictionary }>();

/** Finds all that has this name, in any spelling. Its kind can come first: `error 6`. */
export function findMeanings(catalog: Catalog, text: string): Meaning[] {
  const found = [...(openDictionary(catalog).byName.get(simplify(text)) ?? [])];
  const messages = found.filter(({ subject }) => subject);
  // A number is an error code as much as an API key.
  if (messages.length > 0) return /^\d+$/.test(text) ? found : messages;
  const ofCommand = found.filter(({ kind, names }) => text === `${kind} ${names[0]}`);
  if (ofCommand.length > 0) return ofCommand;
  // `session.timeout.ms` is the setting, and `SessionTimeoutMs` the field.
  const exact = found.filter((meaning) =>
    listSpellings(meaning).some((name) => name.toLowerCase() === text.toLowerCase()),
  );
  return exact.length > 0 ? exact : found;
}

/** Finds all that has each of these words in a name. */
export function searchMeanings(catalog: Catalog, words: readonly string[]): Meaning[] {
  const parts = words.flatMap((word) => word.split(/[\s.]/)).map(simplify);
  if (parts.join("").length < 3 || !/[a-z]/.test(parts.join(""))) return [];
  const isMatch = (name: string): boolean => parts.every((part) => simplify(name).includes(part));
  const isCoveredByApi = ({ kind, subject }: Meaning): boolean =>
    kind !== "API" && subject?.api !== undefined && isMatch(subject.name);
  return openDictionary(catalog).all.filter((meaning) => meaning.names.some(isMatch) && !isCoveredByApi(meaning));
}

/** Lists all of a kind, for its plural: `rules`. */
export function listKind(catalog: Catalog, plural: string): Meaning[] {
  const wanted = plural.toLowerCase().replace(/^(?:client )?libraries$/, "clients");
  return openDictionary(catalog).all.filter(({ kind }) => `${kind}s`.toLowerCase() === wanted);
}

/** Finds the kind of an unknown name, from its first word (`error 999`, `KIP-500`) or a setting's dots. */
export function inferKind(catalog: Catalog, text: string): { kind: string; name: string } | undefined {
  if (/^[a-z]+(?:\.[a-z][a-z\d]*)+$/.test(text)) return { kind: "setting", name: text };
  const match = /^([a-z]+)(?: |-?(?=\d))(.+)$/i.exec(text);
  const [example] = match ? listKind(catalog, `${match[1]}s`) : [];
  return example && { kind: example.kind, name: match![2]! };
}

function openDictionary(catalog: Catalog): { all: Meaning[]; byName: Dictionary } {
  const known = dictionaries.get(catalog);
  if (known) return known;
  const all = listMeanings(catalog);
  const byName = new Map<string, Set<Meaning>>();
  for (const meaning of all)
    for (const key of listSpellings(meaning).map(simplify))
      byName.set(key, (byName.get(key) ?? new Set<Meaning>()).add(meaning));
  dictionaries.set(catalog, { all, byName });
  return { all, byName };
}

function listSpellings({ kind, names }: Meaning): string[] {
  return names.filter(Boolean).flatMap((name) => [name, `${kind} ${name}`]);
}

/** Drops case, indexes and separators. Numbers stay apart: 3.9 isn't 39, and -1 isn't 1. */
function simplify(name: string): string {
  return name
    .toLowerCase()
    .replace(/(?<=^| )-(?=\d)/g, "minus")
    .replace(/(?<=\d)[ ._/:-](?=\d)/g, ",")
    .replace(/\[\d{0,9}\]|[ ._/:-]/g, "");
}
