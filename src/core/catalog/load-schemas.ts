import { KwireError } from "../error/index.ts";
import type { MessageSchema } from "../schema/index.ts";
import { Catalog, type CatalogFacts, type CatalogOptions } from "./catalog.ts";
import { catalogData, catalogParts } from "./catalog-data.ts";
import { catalogWords } from "./catalog-words.ts";
import type { ErrorCodeFact } from "./error-code-fact.ts";
import { schemaUrl } from "./links.ts";
import { MessageHistory, type SchemaForm } from "./message-history.ts";
import type { NamedValues } from "./named-values.ts";
import {
  type PackedCatalog,
  type PackedError,
  type PackedFacts,
  type PackedForm,
  type PackedHead,
  type PackedWords,
  packedPaths,
} from "./packed-catalog.ts";
import { unpackSchema, type Words } from "./unpack-schema.ts";

/** The catalogue's texts, see {@link PackedWords}. A bundle can omit them and call {@link provideWords} later. */
let wordLines: readonly string[] | undefined;

/**
 * Adds the texts to the shipped catalogue, if the bundle of a page omits them to load faster.
 * @param text `catalogWords` of `catalog-words.ts`
 */
export function provideWords(text: string): void {
  wordLines ??= text.split("\n");
}

/** Parses a line of the texts; undefined until they are loaded. */
function textsAt<T>(line: number): T | undefined {
  if (!wordLines && catalogWords !== "") provideWords(catalogWords);
  return wordLines && JSON.parse(wordLines[line]!);
}

let partLines: readonly string[] | undefined;

/** Parses a line of `catalogParts`. Most of them are never needed. */
function partAt<T>(line: number): T {
  partLines ??= catalogParts.split("\n");
  return JSON.parse(partLines[line]!);
}

let shipped: { history: MessageHistory; facts: CatalogFacts; newest: Catalog } | undefined;

function openShipped(): NonNullable<typeof shipped> {
  if (shipped) return shipped;
  const packed: PackedCatalog = JSON.parse(catalogData);
  const history = unpackHistory(packed);
  const release = packed.releases.at(-1)!;
  const facts = shippedFacts(packed);
  const newest = catalogAt(history, minor(release), { release, history, facts });
  shipped = { history, facts, newest };
  return shipped;
}

/**
 * Returns the catalogue that comes with kwire: every message of the newest Kafka release it supports. It is loaded once
 * and cached.
 */
export function defaultCatalog(): Catalog {
  return openShipped().newest;
}

/**
 * Returns the shipped catalogue as it was in an older release, with only that release's messages.
 * @param name `2.8`, or any of its patches: `v2.8.1`
 * @throws KwireError `unknown-release`
 */
export function releaseCatalog(name: string): Catalog {
  const { history, facts } = openShipped();
  const { schemaReleases } = history;
  const release = /^v?(\d+\.\d+)(?:\.\d+)?$/.exec(name)?.[1] ?? name;
  if (!schemaReleases.includes(release)) {
    const hint = `kwire has schemas for ${schemaReleases[0]} to ${schemaReleases.at(-1)}`;
    throw new KwireError(`no schemas for Kafka ${release}`, { code: "unknown-release", hint });
  }
  return catalogAt(history, release, { release, facts });
}

/** In Kafka 2.3, today's header v1 was called v0. */
function headerAt(history: MessageHistory, release: string): MessageSchema {
  const hasToday = (schema: MessageSchema | undefined): schema is MessageSchema =>
    schema?.validVersions.contains(1) ?? false;
  const own = history.schemaAt("RequestHeader", release);
  return hasToday(own) ? own : history.forms("RequestHeader").find(({ schema }) => hasToday(schema))!.schema;
}

function catalogAt(history: MessageHistory, release: string, options: CatalogOptions): Catalog {
  const schemas = history
    .namesAt(release)
    .map((name) => (name === "RequestHeader" ? headerAt(history, release) : history.schemaAt(name, release)!));
  return new Catalog(schemas, options);
}

function shippedFacts({ releases, factsAt }: PackedCatalog): CatalogFacts {
  const files = once((): PackedFacts["files"] => partAt(factsAt.files));
  const fileOf = (name: string): string => files()[name] ?? `kafka-clients/common/message/${name}.json`;
  return {
    errors: once(() => partAt<PackedFacts["errors"]>(factsAt.errors).map(unpackError)),
    namedValues: once(() => Object.entries(partAt<PackedFacts["namedValues"]>(factsAt.namedValues)).map(unpackSet)),
    kips: once(() => partAt(factsAt.kips)),
    apiErrors: once(() => partAt(factsAt.apiErrors)),
    valueFields: once(() => partAt(factsAt.valueFields)),
    timeFields: once(() => partAt(factsAt.timeFields)),
    texts: once(() => textsAt(0)),
    artifactOf: (name) => fileOf(name).split("/", 1)[0],
    schemaUrl: (name, release) => {
      const tag = releases.find((tag) => tag === release || minor(tag) === release);
      return tag && schemaUrl(fileOf(name), tag);
    },
  };
}

function unpackError([code, name, retriable, about, since, lastSent, formerNames]: PackedError): ErrorCodeFact {
  return {
    code,
    name,
    retriable: retriable === 1,
    about,
    since: since ?? undefined,
    lastSent: lastSent ?? undefined,
    formerNames,
  };
}

function unpackSet([name, [about, isBits, values]]: [string, PackedFacts["namedValues"][string]]): NamedValues {
  return {
    name,
    about,
    isBits: isBits === 1,
    values: values.map(([value, name, about]) => ({ value, name, about })),
  };
}

/** Returns the minor release: `3.9` for `3.9.2`. */
function minor(release: string): string {
  return release.replace(/\.\d+$/, "");
}

function unpackHistory({ releases, early, messages }: PackedCatalog): MessageHistory {
  const past = new Map<string, () => SchemaForm[]>();
  const newest = new Map<string, SchemaForm>();
  for (const [i, message] of messages.entries()) {
    const packedPast = (): PackedForm[] => (message.pastAt === undefined ? [] : partAt(message.pastAt));
    const wordsOf = once((): Words | undefined => {
      const packed = textsAt<PackedWords>(1 + i);
      if (!packed) return undefined;
      const sentenceAt = (sentence: number): string => textsAt(1 + messages.length + sentence)!;
      return unpackWords([...packedPast(), message.newest], packed, sentenceAt);
    });
    const unpack = (form: PackedForm): SchemaForm => new ShippedForm(form, () => wordsOf() ?? NO_WORDS);
    const { name } = message.newest[2];
    newest.set(name, unpack(message.newest));
    past.set(
      name,
      once(() => packedPast().map(unpack)),
    );
  }
  return new MessageHistory({
    releases: [...Object.keys(early), ...releases.map(minor)],
    newest,
    past: (name) => past.get(name)?.() ?? [],
    early,
  });
}

/** Calls a function until it returns something, and keeps that. */
function once<T>(make: () => T): () => T {
  let made: T;
  return () => {
    made ??= make();
    return made;
  };
}

const NO_WORDS: Words = new Map();

function unpackWords(forms: readonly PackedForm[], words: PackedWords, sentenceAt: (index: number) => string): Words {
  const paths = ["", ...packedPaths(forms.map(([, , , fieldsAt]) => partAt(fieldsAt)))];
  return new Map(words.map((word, i) => [paths[i]!, typeof word === "number" ? sentenceAt(word) : word] as const));
}

/** Unpacks the schema on first use, because old forms are rarely needed. */
class ShippedForm implements SchemaForm {
  readonly first: string;
  readonly last: string;
  readonly #head: PackedHead;
  readonly #fieldsAt: number;
  readonly #wordsOf: () => Words;
  #schema: MessageSchema | undefined;

  constructor([first, last, head, fieldsAt]: PackedForm, wordsOf: () => Words) {
    this.first = first;
    this.last = last;
    this.#head = head;
    this.#fieldsAt = fieldsAt;
    this.#wordsOf = wordsOf;
  }

  get schema(): MessageSchema {
    this.#schema ??= unpackSchema(this.#head, this.#wordsOf, () => partAt(this.#fieldsAt));
    return this.#schema;
  }
}
