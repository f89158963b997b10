import type { Catalog } from "../../../src/core/catalog/index.ts";
import { atVersion } from "../../../src/inspect/edit/index.ts";
import type { Editor } from "./editor.ts";

const MAX_LISTED = 4;

/** Converts an editor's message to another version, and says what it has dropped. */
export function convertVersion(catalog: Catalog, editor: Editor, version: number): void {
  const { doc, dropped } = atVersion(catalog, editor.doc, version);
  const more = dropped.length > MAX_LISTED ? ` and ${dropped.length - MAX_LISTED} more` : "";
  const lost = dropped.length > 0 ? ` Dropped ${dropped.slice(0, MAX_LISTED).join(", ")}${more}.` : "";
  editor.replace(doc, "version", `Converted to v${version}.${lost}`);
}
