import type { MessageSchema } from "../schema/index.ts";
import { Catalog, type CatalogFacts, type CatalogOptions } from "./catalog.ts";
import { catalogData, catalogParts } from "./catalog-data.ts";
import { MessageHistory, type SchemaForm } from "./message-history.ts";
import {
  type PackedCatalog,
  type PackedFacts,
  type PackedForm,
  type PackedHead,
  type PackedWords,
  packedPaths,
} from "./packed-catalog.ts";
import { unpackSchema, type Words } from "./unpack-schema.ts";

let partLines: readonly string[] | undefined;

/** Parses a line of `catalogParts`. Most of them are never needed. */
function partAt<T>(line: number): T {
  partLines ??= catalogParts.split("\n");
  return JSON.parse(partLines[line]!);
}

/** What only `defaultCatalog` adds to the schemas, so that a program with only codecs doesn't load it. */
export interface ShippedFacts extends CatalogFacts {
  textsAt?: <T>(line: number) => T | undefined;
  schemaTexts?: () => PackedFacts["schemaTexts"];
}

const facts: ShippedFacts = {};
let shipped: { packed: PackedCatalog; history: MessageHistory; facts: ShippedFacts; newest: Catalog } | undefined;

/** Unpacks the schemas that come with kwire, once. */
export function openShipped(): NonNullable<typeof shipped> {
  if (shipped) return shipped;
  const packed: PackedCatalog = JSON.parse(catalogData);
  const history = unpackHistory(packed);
  const release = packed.releases.at(-1)!;
  shipped = { packed, history, facts, newest: catalogAt(history, minor(release), { release, history, facts }) };
  return shipped;
}

/** Returns the same object as `defaultCatalog`, but only its schemas are sure to be loaded. */
export function schemaCatalog(): Catalog {
  return openShipped().newest;
}

/** In Kafka 2.3, today's header v1 was called v0. */
function headerAt(history: MessageHistory, release: string): MessageSchema {
  const hasToday = (schema: MessageSchema | undefined): schema is MessageSchema =>
    schema?.validVersions.contains(1) ?? false;
  const own = history.schemaAt("RequestHeader", release);
  return hasToday(own) ? own : history.forms("RequestHeader").find(({ schema }) => hasToday(schema))!.schema;
}

/** Makes a catalogue of the messages that a release has. */
export function catalogAt(history: MessageHistory, release: string, options: CatalogOptions): Catalog {
  const schemas = history
    .namesAt(release)
    .map((name) => (name === "RequestHeader" ? headerAt(history, release) : history.schemaAt(name, release)!));
  return new Catalog(schemas, options);
}

/** Returns the minor release: `3.9` for `3.9.2`. */
export function minor(release: string): string {
  return release.replace(/\.\d+$/, "");
}

function unpackHistory({ releases, early, messages }: PackedCatalog): MessageHistory {
  const past = new Map<string, () => SchemaForm[]>();
  const newest = new Map<string, SchemaForm>();
  for (const [i, message] of messages.entries()) {
    const packedPast = (): PackedForm[] => (message.pastAt === undefined ? [] : partAt(message.pastAt));
    const wordsOf = once((): Words | undefined => {
      const packed = facts.textsAt?.<PackedWords>(1 + i);
      if (!packed) return undefined;
      const sentenceAt = (sentence: number): string => facts.textsAt!(1 + messages.length + sentence)!;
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
export function once<T>(make: () => T): () => T {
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
    const readText = (): string | undefined => facts.schemaTexts?.()[this.#fieldsAt];
    this.#schema ??= unpackSchema(this.#head, this.#wordsOf, () => partAt(this.#fieldsAt), readText);
    return this.#schema;
  }
}
