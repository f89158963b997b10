import { type Api, type Catalog, defaultVersionOf } from "../../core/catalog/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";
import { renameOfApi } from "../render/index.ts";

/** An API or any other message. It has a page for each version. */
export interface PageSubject {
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
  /** The version that a link without one opens: the newest one that Kafka writes. */
  defaultVersion: number;
  /** Whether a version is left under this name. */
  isLive: boolean;
  /** The next name of an API, and the release that introduced it. */
  rename: { api: Api; release: string } | undefined;
}

function toSubject(catalog: Catalog, name: string, api: Api | undefined, ...schemas: MessageSchema[]): PageSubject {
  const [{ name: messageName, about = "" }] = schemas as [MessageSchema];
  const live = catalog.messages.get(messageName);
  return {
    name,
    api,
    schemas,
    about: (api && catalog.guideOf(name)?.purpose) ?? about,
    versions: catalog.versions(messageName),
    newest: catalog.newestVersion(messageName),
    defaultVersion: defaultVersionOf(catalog, messageName),
    isLive: live !== undefined && !live.validVersions.isEmpty,
    rename: api && renameOfApi(catalog, api),
  };
}

/** Lists the APIs by key, then those under names of the past, then the other messages. */
export function listSubjects(catalog: Catalog): PageSubject[] {
  const apis = [...catalog.apis, ...catalog.pastApis];
  const messages = [...catalog.messages.values(), ...catalog.pastMessages].filter((schema) => !catalog.apiOf(schema));
  return [
    ...apis.map((api) => toSubject(catalog, api.name, api, api.request, api.response)),
    ...messages.map((schema) => toSubject(catalog, schema.name, undefined, schema)),
  ].filter(({ versions }) => versions.length > 0);
}
