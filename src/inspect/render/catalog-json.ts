import { type Api, type ApiError, type Catalog, headerVersionOf } from "../../core/catalog/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";
import { findReleases } from "./first-releases.ts";
import { schemaObject } from "./schema-json.ts";

/**
 * Returns the whole catalogue as an object for JSON. It has releases, error codes, KIPs, and the guide and errors of
 * each API. Each message has its schema with Kafka's own properties, its older forms (newest first), and the releases,
 * header, note and KIPs of each version.
 */
export function catalogObject(catalog: Catalog): Record<string, unknown> {
  const schemas = [...catalog.messages.values(), ...catalog.pastMessages];
  return {
    release: catalog.release,
    releases: catalog.history?.releases,
    errors: catalog.errors,
    kips: kipNumbers(catalog, schemas).map((number) => catalog.kip(number)),
    apis: catalog.apis.map((api) => apiObject(catalog, api)),
    messages: schemas.map((schema) => messageObject(catalog, schema)),
  };
}

function kipNumbers(catalog: Catalog, schemas: readonly MessageSchema[]): number[] {
  const numbers = schemas.flatMap(({ name }) =>
    catalog.versions(name).flatMap((version) => catalog.kipsOf(name, version)),
  );
  return [...new Set(numbers)].sort((a, b) => a - b);
}

function apiObject(catalog: Catalog, { name, apiKey }: Api): Record<string, unknown> {
  const errors = catalog.errorsOf(name).map(apiErrorObject);
  return { name, apiKey, ...catalog.guideOf(name), errors };
}

/** Returns an error of an API as an object for JSON. */
export function apiErrorObject({ api, error, versions, releases, cause, action }: ApiError): Record<string, unknown> {
  const { name, code, retriable } = error;
  return { api, name, code, retriable, versions: versions && String(versions), releases, cause, action };
}

function messageObject(catalog: Catalog, schema: MessageSchema): Record<string, unknown> {
  const { name } = schema;
  const forms = catalog.history?.forms(name) ?? [];
  const former = catalog.history?.formerName(name);
  const later = catalog.history?.laterName(name);
  return {
    name,
    ...(former === undefined ? {} : { formerName: former }),
    ...(later === undefined ? {} : { laterName: later }),
    artifact: catalog.artifactOf(name),
    url: catalog.schemaUrl(name, catalog.newestVersion(name)),
    versions: Object.fromEntries(
      catalog.versions(name).map((version) => [version, versionObject(catalog, schema, version)]),
    ),
    schema: schemaObject(schema),
    past: forms
      .slice(0, -1)
      .toReversed()
      .map(({ first, last, schema }) => ({ first, last, schema: schemaObject(schema) })),
  };
}

function versionObject(catalog: Catalog, schema: MessageSchema, version: number): Record<string, unknown> {
  const { name, type } = schema;
  const kips = catalog.kipsOf(name, version);
  const api = catalog.apiOf(schema);
  const isPart = api && (type === "request" || type === "response");
  return {
    ...findReleases(catalog, name, version),
    ...(isPart ? { header: headerVersionOf(catalog, api, type, version) } : {}),
    note: catalog.versionNote(name, version),
    ...(kips.length > 0 ? { kips } : {}),
  };
}
