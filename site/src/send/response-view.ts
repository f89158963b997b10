import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { grouped } from "../../../src/core/text/index.ts";
import { type Doc, hideCredentials, idOf, placesIn, rootOf, type View } from "../../../src/inspect/edit/index.ts";
import { errorCodesOf, errorCodesText } from "../../../src/inspect/render/index.ts";
import { make, withCode } from "../workbench/dom.ts";
import { Editor } from "../workbench/editor.ts";
import { loadAvailableCodecs } from "../workbench/listing/available-codecs.ts";
import { createMistakeList } from "../workbench/mistakes/mistake-list.ts";
import { areSecretsShown, createSecretsNote } from "../workbench/shown-secrets.ts";
import { titleOf } from "../workbench/subjects.ts";
import { loadWords } from "../workbench/words.ts";

/**
 * Returns a response's bytes and tree without its credentials, and lines that give its first error and say whether the bytes fit.
 * @param request its frame, whose password an error message can quote
 * @param hasPlaceholders whether the request had some. An error's usual causes would then blame the cluster
 */
export async function responseView(
  doc: Doc,
  request: Uint8Array,
  hasPlaceholders: boolean,
): Promise<{ summary: HTMLElement; editor: Editor }> {
  await Promise.all([loadWords(), loadAvailableCodecs()]);
  const catalog = defaultCatalog();
  const sent = { subject: { ...doc.subject, direction: "request" }, bytes: request, locks: [] } as const;
  const blanked = hideCredentials(catalog, doc, sent);
  const bytes = (areSecretsShown() ? undefined : blanked) ?? doc.bytes;
  const editor = new Editor(catalog, { ...doc, bytes }, { changed() {} }, firstErrorIn);
  const summary = make("div", { role: "status" });
  const drawSummary = (): void => {
    const secrets = blanked && (areSecretsShown() ? "shown" : "hidden");
    summary.replaceChildren(
      ...errorLines(editor.view, hasPlaceholders),
      make("p", {}, `${titleOf(doc.subject)}. ${describeDecoding(editor.view)}`),
      createSecretsNote(secrets, () => {
        editor.replace(doc, "secrets", "");
        drawSummary();
      }),
      createMistakeList(editor, secrets),
    );
  };
  drawSummary();
  return { summary, editor };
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
