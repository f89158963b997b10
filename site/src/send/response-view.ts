import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { grouped } from "../../../src/core/text/index.ts";
import { type Doc, idOf, placesIn, rootOf, type View } from "../../../src/inspect/edit/index.ts";
import { errorCodesOf, errorCodesText } from "../../../src/inspect/render/index.ts";
import { make, withCode } from "../workbench/dom.ts";
import { Editor } from "../workbench/editor.ts";
import { loadAvailableCodecs } from "../workbench/listing/available-codecs.ts";
import { createMistakeList } from "../workbench/mistakes/mistake-list.ts";
import { titleOf } from "../workbench/subjects.ts";
import { loadWords } from "../workbench/words.ts";

/**
 * Returns a response's bytes and tree, and lines that give its first error and say whether the bytes fit.
 * @param hasPlaceholders whether the request had some. An error's usual causes would then blame the cluster
 */
export async function responseView(
  doc: Doc,
  hasPlaceholders: boolean,
): Promise<{ summary: HTMLElement; editor: Editor }> {
  await Promise.all([loadWords(), loadAvailableCodecs()]);
  const editor = new Editor(defaultCatalog(), doc, { changed() {} }, firstErrorIn);
  const decoding = make("p", {}, `${titleOf(doc.subject)}. ${describeDecoding(editor.view)}`);
  return {
    summary: make(
      "div",
      { role: "status" },
      ...errorLines(editor.view, hasPlaceholders),
      decoding,
      createMistakeList(editor),
    ),
    editor,
  };
}

function describeDecoding({ doc, error, missing }: View): string {
  if (error) return error.message;
  if (missing.length > 0)
    return `The records weren't checked, because the code for ${missing.join(" and ")} hasn't loaded.`;
  return `All ${grouped(doc.bytes.length)} bytes fit.`;
}

function errorLines({ root }: View, hasPlaceholders: boolean): HTMLElement[] {
  const found = errorCodesOf(root);
  if (!found) return [];
  const catalog = defaultCatalog();
  const error = catalog.findError(found.code);
  const href = `${document.body.dataset.root ?? ""}errors/#${error?.name ?? ""}`;
  const link = make("a", { href, target: "_blank" }, errorCodesText(catalog, found));
  const about = hasPlaceholders ? "" : (error?.about ?? "");
  return [make("p", { className: "failed" }, link, ". ", ...withCode(about))];
}

/** Returns the ID of the first error code, unless the bytes themselves are wrong. */
function firstErrorIn(view: View): string | undefined {
  const found = view.error ? undefined : errorCodesOf(view.root);
  if (!found) return undefined;
  for (const place of placesIn(rootOf(view))) if (place.node === found.node) return idOf(place);
  return undefined;
}
