import type { Catalog } from "../../core/catalog/index.ts";
import { createNameResolver, type NameResolver, simplify, type Version } from "../../core/names/index.ts";
import type { Meaning } from "./meaning.ts";
import { listMeanings } from "./meanings.ts";

interface Dictionary {
  all: Meaning[];
  resolve: NameResolver<Meaning>;
}

const dictionaries = new WeakMap<Catalog, Dictionary>();

/** Finds all that has this name, in any spelling, and the version in it. An API with a direction is that message. */
export function resolveMeanings(catalog: Catalog, text: string): { meanings: Meaning[]; version: Version } {
  const { resolve } = openDictionary(catalog);
  const matches = resolve(text);
  const meanings = matches.map(({ known, direction }) => {
    const message = direction && known.kind === "API" && known.subject!.api![direction];
    return message ? resolve(message.name)[0]!.known : known;
  });
  return { meanings, version: matches[0]?.version };
}

/** Like {@link resolveMeanings}, for a name without a version. */
export function findMeanings(catalog: Catalog, text: string): Meaning[] {
  const { meanings, version } = resolveMeanings(catalog, text);
  return version === undefined ? meanings : [];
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

function openDictionary(catalog: Catalog): Dictionary {
  return dictionaries.getOrInsertComputed(catalog, () => {
    const all = listMeanings(catalog);
    return { all, resolve: createNameResolver(all) };
  });
}
