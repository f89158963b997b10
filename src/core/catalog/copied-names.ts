// Looks up a catalogue's APIs, messages and errors by the names that people copy from code and logs.
import { KwireError } from "../error/index.ts";
import { createNameResolver, type KnownName, type NameMatch, type NameResolver } from "../names/index.ts";
import type { Api, Catalog } from "./catalog.ts";
import { clientNameData } from "./client-name-data.ts";
import type { ErrorCodeFact } from "./error-code-fact.ts";

let clientNames: Record<"apis" | "errors" | "lookAlikes", Record<string, string[]>> | undefined;
const resolvers = new WeakMap<Catalog, NameResolver<KnownName>>();

/** Lists the names of an API. Its key and the libraries' names belong to its newest name. */
export function nameApi(catalog: Catalog, { name, apiKey }: Api): KnownName {
  if (catalog.findApi(apiKey)?.name !== name) return { kind: "API", names: [name] };
  return { kind: "API", names: [name, String(apiKey), `key ${apiKey}`], clientNames: readClientNames().apis[name] };
}

/** Lists the names of an error. */
export function nameError({ name, code, formerNames }: ErrorCodeFact): KnownName {
  const names = [name, String(code), `code ${code}`, ...formerNames.map((former) => former.name)];
  const { errors, lookAlikes } = readClientNames();
  return { kind: "error", names, clientNames: errors[name], lookAlikes: lookAlikes[name] };
}

/**
 * Finds the catalogue's own name for an API or a message, and the version if the text has one.
 * A text with a direction means that message: `Kafka Fetch v12 Response` is FetchResponse.
 */
export function resolveMessageName(catalog: Catalog, text: string): { name: string; version?: number } | undefined {
  if (catalog.findApi(text) ?? catalog.findMessage(text)) return { name: text };
  const match = resolve(catalog, text).find(({ known }) => known.kind !== "error");
  if (!match) return undefined;
  const { known, direction, version } = match;
  const api = known.kind === "API" ? catalog.api(known.names[0]!) : undefined;
  const name = (direction && api?.[direction].name) ?? known.names[0]!;
  if (version === undefined) return { name };
  return { name, version: version === "latest" ? catalog.newestVersion(api?.request.name ?? name) : version };
}

/** Finds an API, also by one of its messages or versions. */
export function findCopiedApi(catalog: Catalog, text: string): Api | undefined {
  const { name } = resolveMessageName(catalog, text) ?? {};
  return name === undefined ? undefined : (catalog.findApi(name) ?? catalog.apiOf(catalog.message(name)));
}

/**
 * Like {@link findCopiedApi}, for a filter that takes all versions of an API.
 * @throws KwireError `unknown-message` with similar names, or if the text has a version
 */
export function resolveApi(catalog: Catalog, text: string): Api {
  const api = findCopiedApi(catalog, text) ?? catalog.api(text);
  if (resolveMessageName(catalog, text)?.version === undefined) return api;
  const hint = `this takes all versions, so write ${api.name}`;
  throw new KwireError(`expected an API without a version, got "${text}"`, { code: "unknown-message", hint });
}

/** Finds an error by its code, or by any name. */
export function findCopiedError(catalog: Catalog, text: string): ErrorCodeFact | undefined {
  const isError = ({ known, version }: NameMatch<KnownName>): boolean =>
    known.kind === "error" && version === undefined;
  return catalog.findError(text) ?? catalog.findError(resolve(catalog, text).find(isError)?.known.names[0] ?? "");
}

function resolve(catalog: Catalog, text: string): NameMatch<KnownName>[] {
  if (!resolvers.has(catalog)) {
    const apis = [...catalog.apis, ...catalog.pastApis].map((api) => nameApi(catalog, api));
    const schemas = [...catalog.messages.values(), ...catalog.pastMessages];
    const messages = schemas.map(({ name }) => ({ kind: "message", names: [name] }));
    resolvers.set(catalog, createNameResolver([...apis, ...messages, ...catalog.errors.map(nameError)]));
  }
  return resolvers.get(catalog)!(text);
}

function readClientNames(): NonNullable<typeof clientNames> {
  clientNames ??= JSON.parse(clientNameData);
  return clientNames!;
}
