import { defaultCatalog, findCopiedError, resolveApi } from "../../../../src/core/catalog/index.ts";
import { grouped } from "../../../../src/core/text/index.ts";
import { type ListedRow, matcherOf, unpackPlaces } from "../../../../src/traffic/analysis/index.ts";
import type { Entry, Listing } from "./listing.ts";
import type { Scope } from "./scope.ts";
import type { Clause, TypedFilter } from "./typed-filter.ts";

/** A choice of entries: 1 at the index of each chosen one, and 0 at the others. */
export type Chosen = Uint8Array;

/** All texts together have to fit into one string. */
const MAX_TEXT = 1000;

/**
 * Joins texts for the filter: in lower case, and with a space before and after each word.
 * @param neededLength raises the limit. It must be in proportion to the entry's bytes
 */
export function searchTextOf(texts: readonly string[], neededLength = 0): string {
  const words = ` ${texts.join(" ").slice(0, Math.max(MAX_TEXT, neededLength))} `;
  return words.replace(/[,.:)]{1,4} \(?| \(/g, " ").toLowerCase();
}

/** Returns the number of the exchange, or the offset, that a query asks for: `82` or `#82`. */
export function numberIn(query: string): number | undefined {
  return /^\s*#?\d+\s*$/.test(query) ? Number(query.replace("#", "")) : undefined;
}

/** Filters the entries of a listing. It searches one string with all their texts, which is several times as fast as a loop. */
export class EntryFinder {
  readonly all: Chosen;
  readonly #kind: Listing["kind"];
  readonly #entries: readonly Entry[];
  readonly #text: string;
  /** Where the text of each entry ends. */
  readonly #ends: Int32Array;

  constructor({ kind, entries }: Pick<Listing, "kind" | "entries">) {
    let end = 0;
    this.all = new Uint8Array(entries.length).fill(1);
    this.#kind = kind;
    this.#entries = entries;
    this.#text = entries.map(({ searchText }) => searchText).join("");
    this.#ends = Int32Array.from(entries, ({ searchText }) => {
      end += searchText.length;
      return end;
    });
  }

  /**
   * Chooses the entries that meet all clauses. Whole words win over parts of words, so `produce` doesn't find `java-producer`.
   * In a segment, a number is also an offset. In a capture, it also finds the exchange with that number, and `topic=orders` is
   * the command's `--topic orders`.
   * @param inRecords in a segment, the batches whose records match each clause
   * @throws KwireError if the value of a filter can't be read
   */
  find(clauses: readonly Clause[], among: Chosen = this.all, inRecords: readonly Chosen[] = []): Chosen {
    const found = among.slice();
    for (const [at, clause] of clauses.entries()) {
      const [byRow, byRecords] = [this.#withClause(clause, found), inRecords[at]];
      for (let i = 0; i < found.length; i++)
        if (Boolean(byRow[i] || byRecords?.[i]) === clause.isExcluded) found[i] = 0;
    }
    return found;
  }

  /** Chooses the exchanges in a scope. */
  inScope({ clientId, topic, partition, group, connection, hidesReplication }: Scope): Chosen {
    const tests: ((entry: Entry) => boolean)[] = [];
    if (clientId !== undefined) tests.push(rowTest({ clientId: [clientId] }));
    if (topic !== undefined)
      tests.push(rowTest({ topic: [topic], partition: partition === undefined ? undefined : [`${partition}`] }));
    if (group !== undefined) tests.push(rowTest({ group: [group] }));
    if (connection) tests.push(({ row }) => row!.client === connection.client && row!.broker === connection.broker);
    if (hidesReplication) {
      // A follower has a connection of its own, with a few other requests.
      const followers = new Set(this.#entries.flatMap(({ row }) => (row!.isReplication ? row!.client : [])));
      tests.push(({ row }) => !followers.has(row!.client));
    }
    return tests.reduce((among, test) => this.passing(test, among), this.all);
  }

  /** Chooses the entries that pass a test. */
  passing(test: (entry: Entry) => boolean, among: Chosen): Chosen {
    const found = new Uint8Array(among.length);
    for (let i = 0; i < found.length; i++) if (among[i] && test(this.#entries[i]!)) found[i] = 1;
    return found;
  }

  #withClause({ filter, word }: Clause, among: Chosen): Chosen {
    if (word !== undefined) return this.#withWord(searchTextOf([word]).trim() || word, among);
    return this.#kind === "capture" ? this.passing(rowTest(filter), among) : new Uint8Array(among.length);
  }

  #withWord(word: string, among: Chosen): Chosen {
    const wanted = numberIn(word);
    if (wanted === undefined) {
      const whole = this.#withText(`${word} `, among, " ");
      return whole.includes(1) ? whole : this.#withText(word, among);
    }
    if (this.#kind === "segment")
      return this.passing(({ start, length }) => wanted >= start && wanted < start + length, among);
    const found = this.passing(({ number }) => number === wanted, among);
    // Without `#`, it can also be an offset or a port.
    const texts = word.startsWith("#") ? [] : [`${wanted} `, `${grouped(wanted)} `];
    for (const text of new Set(texts)) this.#withText(text, among, " :", found);
    return found;
  }

  /**
   * @param before one of these characters must come first. A search for a text that begins with a space would be slow.
   * @param found gets the entries in addition to its own
   */
  #withText(text: string, among: Chosen, before?: string, found: Chosen = new Uint8Array(among.length)): Chosen {
    const [all, ends] = [this.#text, this.#ends];
    let index = 0;
    for (let at = all.indexOf(text); at >= 0;) {
      while (ends[index]! <= at) index++;
      const isMatch = before?.includes(all[at - 1]!) ?? true;
      if (isMatch && among[index]) found[index] = 1;
      at = all.indexOf(text, isMatch ? ends[index]! : at + 1);
    }
    return found;
  }
}

function rowTest({ error, api, ...filter }: TypedFilter): (entry: Entry) => boolean {
  const catalog = defaultCatalog();
  // The traffic can have an API key or an error code that kwire doesn't know.
  const apis = api?.map((name) => (/^\d+$/.test(name) ? name : resolveApi(catalog, name).name));
  const codes = error?.map((name) => `${findCopiedError(catalog, name)?.code ?? name}`);
  const matches = matcherOf({ ...filter, api: apis }, undefined, ({ places }: ListedRow) => unpackPlaces(places));
  const hasError = (row: ListedRow): boolean => !codes || row.errors.some(({ code }) => codes.includes(`${code}`));
  return ({ row }) => hasError(row!) && matches(row!);
}
