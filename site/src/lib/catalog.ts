import { readCatalog, readExtendedCatalog } from "../../../src/cli/io/schemas-path.ts";
import { type Catalog, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { listSubjects, type PageSubject } from "../../../src/inspect/specification/index.ts";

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
export type Subject = PageSubject;

export const subjects: readonly Subject[] = listSubjects(catalog);

/** APIs by key, those under names of the past last. */
export const apis: readonly Subject[] = subjects.filter(({ api }) => api);

/** The messages that are no request or response. */
export const otherMessages: readonly Subject[] = subjects.filter(({ api }) => !api);

/** The APIs in the order of their keys, under their current names. */
export const apisByKey = apis.filter(({ rename }) => !rename).toSorted((a, b) => a.api!.apiKey - b.api!.apiKey);
