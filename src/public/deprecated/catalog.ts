import * as today from "../../core/catalog/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";

type Options = NonNullable<ConstructorParameters<typeof today.Catalog>[1]>;
type Plain = {
  [Key in "errors" | "kips" | "namedValues" | "valueFields" | "timeFields"]?: ReturnType<
    NonNullable<today.CatalogFacts[Key]>
  >;
};

/** @deprecated Pass functions in `facts`. */
export interface CatalogFacts extends Options, Plain {
  /** @deprecated Use `facts.artifactOf`. */
  artifacts?: ReadonlyMap<string, string>;
  /** @deprecated Use `facts.apiErrors`. */
  apiErrors?: Readonly<Record<string, readonly (string | readonly [name: string, versions: string])[]>>;
}

/** A set of message schemas, with their APIs, versions and errors. */
export type Catalog = today.Catalog;
/** A set of message schemas, with their APIs, versions and errors. */
export const Catalog: new (schemas: Iterable<MessageSchema>, options?: CatalogFacts) => Catalog =
  // With a subclass, `defaultCatalog() instanceof Catalog` would be false.
  /* @__PURE__ */ new Proxy(today.Catalog, {
    construct: (base, [schemas, options], target) => Reflect.construct(base, [schemas, optionsOf(options)], target),
  });

function optionsOf({ release, history, facts, artifacts, apiErrors = {}, ...plain }: CatalogFacts = {}): Options {
  const packed = Object.entries(apiErrors).map(([api, errors]) => [api, errors.map((error) => [error].flat())]);
  const values = Object.entries({ ...plain, apiErrors: Object.fromEntries(packed) });
  const getters = Object.fromEntries(values.flatMap(([key, value]) => (value ? [[key, () => value]] : [])));
  return { release, history, facts: facts ?? { ...getters, artifactOf: (name) => artifacts?.get(name) } };
}

/** @deprecated Use `catalog.history`. */
export interface HistoryFacts extends Omit<today.HistoryFacts, "newest" | "past"> {
  forms: ReadonlyMap<string, readonly today.SchemaForm[]>;
}

/** @deprecated Use `catalog.history`. */
export type MessageHistory = today.MessageHistory;
/** @deprecated Use `catalog.history`. */
export const MessageHistory: new (facts: HistoryFacts) => MessageHistory = /* @__PURE__ */ new Proxy(
  today.MessageHistory,
  {
    construct(base, [{ forms, ...rest }]: [HistoryFacts], target) {
      const newest = new Map(Array.from(forms, ([name, all]) => [name, all.at(-1)]));
      const past = (name: string) => forms.get(name)?.slice(0, -1) ?? [];
      return Reflect.construct(base, [{ ...rest, newest, past }], target);
    },
  },
) as never;

/** @deprecated Use `kwire compat --json`. */
export type NoVersionReason = `only the ${"server" | "client"} has it` | "no version in common";
/** @deprecated Use `kwire compat --json`. */
export type Negotiated = Omit<today.Negotiated, "reason"> & { reason: NoVersionReason | undefined };

/** @deprecated Use `negotiate` of `kafka-wire/messages`. */
export function negotiate(
  history: today.ApiHistory,
  client: today.ApiVersionRanges,
  server: today.ApiVersionRanges,
): Negotiated[] {
  return today
    .negotiate(history, client, server)
    .map((row) => ({ ...row, reason: row.reason?.replace("supports", "has") }) as Negotiated);
}

/** Returns rows of `negotiate` with today's reasons. */
export function reworded(rows: readonly Negotiated[]): today.Negotiated[] {
  return rows.map((row) => ({ ...row, reason: row.reason?.replace("has", "supports") }) as today.Negotiated);
}

/** @deprecated Use `kwire compat`. */
export function cautions(rows: readonly Negotiated[]): string[] {
  return today.cautions(reworded(rows));
}
