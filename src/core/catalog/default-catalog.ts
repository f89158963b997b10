import { KwireError } from "../error/index.ts";
import type { MessageSchema } from "../schema/index.ts";
import { Catalog } from "./catalog.ts";
import { catalogFacts } from "./catalog-facts.ts";
import { catalogWords } from "./catalog-words.ts";
import type { ErrorCodeFact } from "./error-code-fact.ts";
import { schemaUrl } from "./links.ts";
import { catalogAt, minor, once, openShipped, type ShippedFacts } from "./load-schemas.ts";
import type { NamedValues } from "./named-values.ts";
import type { PackedCatalog, PackedError, PackedFacts } from "./packed-catalog.ts";

/** The catalogue's texts, see `PackedWords`. A bundle can omit them and call {@link provideWords} later. */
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

function openWithFacts(): ReturnType<typeof openShipped> {
  const shipped = openShipped();
  if (!shipped.facts.textsAt) Object.assign(shipped.facts, unpackFacts(shipped.packed));
  return shipped;
}

/**
 * Returns the catalogue that comes with kwire: every message of the newest Kafka release it supports. It is loaded once
 * and cached.
 */
export function defaultCatalog(): Catalog {
  return openWithFacts().newest;
}

/**
 * Returns the shipped catalogue as it was in an older release, with only that release's messages.
 * @param name `2.8`, or any of its patches: `v2.8.1`
 * @throws KwireError `unknown-release`
 */
export function releaseCatalog(name: string): Catalog {
  const { history, facts } = openWithFacts();
  const { schemaReleases } = history;
  const release = /^v?(\d+\.\d+)(?:\.\d+)?$/.exec(name)?.[1] ?? name;
  if (!schemaReleases.includes(release)) {
    const hint = `kwire has schemas for ${schemaReleases[0]} to ${schemaReleases.at(-1)}`;
    throw new KwireError(`no schemas for Kafka ${release}`, { code: "unknown-release", hint });
  }
  return catalogAt(history, release, { release, facts });
}

/**
 * Returns the shipped catalogue with more schemas. Each replaces the message with its name. An API with a new name
 * replaces the API with its key. The result has no `release`, because no Kafka release has these messages.
 */
export function extendCatalog(schemas: readonly MessageSchema[]): Catalog {
  const { newest, history, facts } = openWithFacts();
  const isOfApi = ({ type }: MessageSchema): boolean => type === "request" || type === "response";
  const names = new Set(schemas.map(({ name }) => name));
  const takesKey = (schema: MessageSchema): boolean =>
    isOfApi(schema) && newest.messages.get(schema.name)?.apiKey !== schema.apiKey;
  const takenKeys = new Set(schemas.filter(takesKey).map(({ apiKey }) => apiKey));
  const kept = [...newest.messages.values()].filter(
    (schema) => !names.has(schema.name) && !(isOfApi(schema) && takenKeys.has(schema.apiKey)),
  );
  return new Catalog([...kept, ...schemas], {
    history,
    facts: {
      ...facts,
      artifactOf: (name) => (newest.findMessage(name) ? facts.artifactOf!(name) : undefined),
      schemaUrl: (name, release) => (names.has(name) ? undefined : facts.schemaUrl!(name, release)),
    },
  });
}

function unpackFacts({ releases, factsAt }: PackedCatalog): ShippedFacts {
  const lines = once(() => catalogFacts.split("\n"));
  const parse = <Key extends keyof PackedFacts>(key: Key): PackedFacts[Key] => JSON.parse(lines()[factsAt[key]]!);
  const files = once(() => parse("files"));
  const fileOf = (name: string): string => files()[name] ?? `kafka-clients/common/message/${name}.json`;
  return {
    errors: once(() => parse("errors").map(unpackError)),
    namedValues: once(() => Object.entries(parse("namedValues")).map(unpackSet)),
    kips: once(() => parse("kips")),
    apiErrors: once(() => parse("apiErrors")),
    valueFields: once(() => parse("valueFields")),
    timeFields: once(() => parse("timeFields")),
    schemaTexts: once(() => parse("schemaTexts")),
    textsAt,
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
