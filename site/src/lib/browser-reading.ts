import { type Catalog, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { type Doc, idOf, openDoc, placesIn, rootOf } from "../../../src/inspect/edit/index.ts";

/** Whether the browser finds the same fields in a message as the site's catalog. It only has Kafka's schemas, also on a fork's site. */
export function isReadableInBrowser(catalog: Catalog, doc: Doc): boolean {
  if (catalog === defaultCatalog()) return true;
  try {
    return listFields(defaultCatalog(), doc) === listFields(catalog, doc);
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return false;
  }
}

function listFields(catalog: Catalog, doc: Doc): string {
  const places = [...placesIn(rootOf(openDoc(catalog, doc)))];
  return places.map((place) => `${idOf(place)} ${place.node.end}`).join();
}
