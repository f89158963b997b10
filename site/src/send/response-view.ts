import { defaultCatalog } from "kafka-wire/internal/catalog";
import type { Doc } from "kafka-wire/internal/edit";
import { Editor } from "../workbench/editor.ts";
import { titleOf } from "../workbench/subjects.ts";

/** Returns a response's bytes and tree, and a line that says whether they fit. */
export function responseView(doc: Doc): { summary: string; editor: Editor } {
  const editor = new Editor(defaultCatalog(), doc, { changed() {} });
  const fits = `All ${doc.bytes.length.toLocaleString("en")} bytes fit.`;
  return { summary: `${titleOf(doc.subject)}. ${editor.view.error?.message ?? fits}`, editor };
}
