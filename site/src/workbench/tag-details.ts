import { TAGGED_FIELDS } from "../../../src/core/codec/index.ts";
import { type Edit, ghostsOf, idOf, type Place } from "../../../src/inspect/edit/index.ts";
import { button, make } from "./dom.ts";
import { handlePaste, readBytes } from "./typed-field.ts";
import { createFold } from "./view-options.ts";

/** The tagged fields that could be added, closed at first. */
export function tagDetails(place: Place, edit: (edit: Edit) => string | undefined): HTMLElement | undefined {
  const isList = place.node.of === TAGGED_FIELDS;
  const owner = isList ? place.parent : place;
  if (!owner?.node.children.some(({ of }) => of === TAGGED_FIELDS)) return undefined;
  const id = idOf(owner);
  const known = ghostsOf(owner);
  const tag = make("input", {
    defaultValue: known.length > 0 ? "900" : "100",
    inputMode: "numeric",
    ariaLabel: "Tag",
  });
  const data = make("input", { placeholder: "bytes as hex", ariaLabel: "Bytes of the unknown tagged field" });
  data.addEventListener("paste", (event) => handlePaste(event, (text) => readBytes(text, false)));
  data.addEventListener("input", () => data.setCustomValidity(""));
  const addUnknown = (): void => {
    const bytes = readBytes(data.value, false);
    const wrong =
      "wrong" in bytes ? bytes.wrong : edit({ kind: "add-tag", id, tag: Number(tag.value), data: bytes.value });
    tag.setCustomValidity(wrong ?? "");
    if (wrong) tag.reportValidity();
  };
  const box = createFold(`tags ${id}`, make("summary", {}, "Add a tagged field"));
  box.className = "tags";
  for (const { tag, name, type, standard } of known)
    box.append(
      make(
        "p",
        {},
        button(name, () => edit({ kind: "add-tag", id, tag }), { className: "link" }),
        ` ${type}, tag ${tag}. Left out because it's ${standard}.`,
      ),
    );
  box.append(
    make("p", { className: "does" }, "Unknown tag", tag, data, button("Add", addUnknown, { className: "button" })),
  );
  return box;
}
