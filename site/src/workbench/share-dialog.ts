import type { Catalog } from "../../../src/core/catalog/index.ts";
import { payloadFactsOf } from "../../../src/core/trace/index.ts";
import { blankSecrets, idOf, placeOf, type Shared, shareFragment, type View } from "../../../src/inspect/edit/index.ts";
import { counted } from "../../../src/inspect/render/index.ts";
import { button, make } from "./dom.ts";
import { blankBroken } from "./mistakes/blank-broken.ts";
import type { Correction } from "./mistakes/correction.ts";

const MAX_LISTED = 8;

/**
 * Opens a dialog with a link that contains the message. It's in the fragment, which browsers don't send.
 * @param view the message to share
 * @param correction its mistakes, if they are known
 * @param rest the selected place, and what the reader expected
 * @param page the address of the workbench
 * @throws KwireError `limit` for a message that is too long for a link
 */
export function openShareDialog(
  catalog: Catalog,
  view: View,
  correction: Correction | undefined,
  rest: Omit<Shared, "doc">,
  page: string,
): void {
  const withoutSecrets = correction ? blankBroken(catalog, view.doc, correction) : blankSecrets(catalog, view);
  const keep = make("input", { type: "checkbox" });
  const choice = make("p", {}, make("label", {}, keep, " Include secrets"));
  const link = make("textarea", { readOnly: true, rows: 4, ariaLabel: "Link" });
  const said = make("output");
  const list = make("p", { className: "secrets" });
  const update = (): void => {
    const { doc, blanked } = keep.checked ? { doc: view.doc, blanked: [] } : withoutSecrets;
    link.value = `${page}#${shareFragment({ ...rest, doc, select: blanked.length > 0 ? outsidePayloads(view, rest.select) : rest.select })}`;
    const names = blanked.slice(0, MAX_LISTED).map(({ path, byteCount }) => `${path} (${counted(byteCount, "byte")})`);
    const more = blanked.length > names.length ? ` and ${blanked.length - names.length} more` : "";
    list.textContent = keep.checked
      ? "The link contains every byte as it is."
      : blanked.length > 0
        ? `Blanked: ${names.join(", ")}${more}.`
        : "No secrets found.";
    choice.hidden = !keep.checked && blanked.length === 0;
    said.textContent = `${link.value.length} characters`;
  };
  keep.addEventListener("change", update);
  const copy = button(
    "Copy link",
    async () => {
      link.select();
      try {
        await navigator.clipboard.writeText(link.value);
        said.textContent = "Copied";
      } catch {
        said.textContent = "Your browser doesn't allow copying here. Copy it by hand.";
      }
    },
    { className: "button main" },
  );
  const dialog = make(
    "dialog",
    { className: "share", ariaLabel: "Share" },
    make("h2", {}, "Share this message"),
    make("p", {}, "The link contains the message. Only people who get the link can see it."),
    choice,
    list,
    link,
    make(
      "p",
      {},
      copy,
      " ",
      button("Close", () => dialog.close(), { className: "button" }),
      " ",
      said,
    ),
  );
  dialog.addEventListener("close", () => dialog.remove());
  update();
  document.body.append(dialog);
  dialog.showModal();
  link.select();
}

/** The ID of a place inside a key or value has names from it, such as the keys of a map. */
function outsidePayloads(view: View, id: string | undefined): string | undefined {
  let place = id === undefined ? undefined : placeOf(view, id);
  while (place && payloadFactsOf(place.node)) place = place.parent;
  return place && idOf(place);
}
