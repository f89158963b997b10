import { defaultCatalog } from "kafka-wire/internal/catalog";
import { loadCodecs } from "kafka-wire/internal/compression";
import { type Doc, idOf, openDoc, placesIn, rootOf, type View } from "kafka-wire/internal/edit";
import { errorCodesOf, errorCodesText } from "kafka-wire/internal/render";
import { grouped } from "kafka-wire/internal/text";
import { make, withCode } from "../workbench/dom.ts";
import { Editor } from "../workbench/editor.ts";
import { titleOf } from "../workbench/subjects.ts";
import { loadWords } from "../workbench/words.ts";

/** Returns a response's bytes and tree, and lines that give its first error and say whether the bytes fit. */
export async function responseView(doc: Doc): Promise<{ summary: HTMLElement; editor: Editor }> {
  await Promise.all([loadWords(), loadCodecs(openDoc(defaultCatalog(), doc).missing)]);
  const editor = new Editor(defaultCatalog(), doc, { changed() {} }, firstErrorIn);
  const fits = `All ${grouped(doc.bytes.length)} bytes fit.`;
  const decoding = make("p", {}, `${titleOf(doc.subject)}. ${editor.view.error?.message ?? fits}`);
  return { summary: make("div", { role: "status" }, ...errorLines(editor.view), decoding), editor };
}

function errorLines({ root }: View): HTMLElement[] {
  const found = errorCodesOf(root);
  if (!found) return [];
  const catalog = defaultCatalog();
  const error = catalog.findError(found.code);
  const href = `${document.body.dataset.root ?? ""}errors/#${error?.name ?? ""}`;
  const link = make("a", { href, target: "_blank" }, errorCodesText(catalog, found));
  return [make("p", { className: "failed" }, link, ". ", ...withCode(error?.about ?? ""))];
}

/** Returns the ID of the first error code, unless the bytes themselves are wrong. */
function firstErrorIn(view: View): string | undefined {
  const found = view.error ? undefined : errorCodesOf(view.root);
  if (!found) return undefined;
  for (const place of placesIn(rootOf(view))) if (place.node === found.node) return idOf(place);
  return undefined;
}
