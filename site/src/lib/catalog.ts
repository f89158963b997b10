import { type Api, type Catalog, defaultCatalog } from "kafka-wire/internal/catalog";
import { readCatalog, readExtendedCatalog } from "kafka-wire/internal/files";
import { renameOfApi } from "kafka-wire/internal/render";
import type { MessageSchema } from "kafka-wire/internal/schema";

/** The messages that the site is about. `KWIRE_SCHEMAS` replaces the shipped ones, and `KWIRE_ADD_SCHEMAS` adds to them. */
export const catalog: Catalog = open();

function open(): Catalog {
  const { KWIRE_SCHEMAS, KWIRE_ADD_SCHEMAS } = process.env;
  const path = KWIRE_SCHEMAS || KWIRE_ADD_SCHEMAS;
  if (!path) return defaultCatalog();
  const { catalog, warnings } = KWIRE_SCHEMAS ? readCatalog(path) : readExtendedCatalog(path);
  for (const warning of warnings) console.warn(warning);
  return catalog;
}

/** An API or any other message. It has a page for each version. */
export interface Subject {
  name: string;
  api: Api | undefined;
  /** Its message, or request and response. */
  schemas: readonly MessageSchema[];
  /** What it is for, with code in backticks. */
  about: string;
  /** In order, with the removed ones. */
  versions: readonly number[];
  /** The newest current version. If all were removed, the newest removed one. */
  newest: number;
  /** Whether a version is left under this name. */
  isLive: boolean;
  /** The next name of an API, and the release that introduced it. */
  rename: { api: Api; release: string } | undefined;
}

function subject(name: string, api: Api | undefined, ...schemas: MessageSchema[]): Subject {
  const [{ name: messageName, about = "" }] = schemas as [MessageSchema];
  const live = catalog.messages.get(messageName);
  return {
    name,
    api,
    schemas,
    about: (api && catalog.guideOf(name)?.purpose) ?? about,
    versions: catalog.versions(messageName),
    newest: catalog.newestVersion(messageName),
    isLive: live !== undefined && !live.validVersions.isEmpty,
    rename: api && renameOfApi(catalog, api),
  };
}

/** APIs by key, those under names of the past last. */
export const apis: readonly Subject[] = [...catalog.apis, ...catalog.pastApis]
  .map((api) => subject(api.name, api, api.request, api.response))
  .filter(({ versions }) => versions.length > 0);

/** The messages that are no request or response. */
export const otherMessages: readonly Subject[] = [...catalog.messages.values(), ...catalog.pastMessages]
  .filter((schema) => !catalog.apiOf(schema))
  .map((schema) => subject(schema.name, undefined, schema))
  .filter(({ versions }) => versions.length > 0);

export const subjects: readonly Subject[] = [...apis, ...otherMessages];
