import type { Catalog } from "../../../src/core/catalog/index.ts";
import { grouped } from "../../../src/core/text/index.ts";
import { kindOf } from "../../../src/core/trace/index.ts";
import { spacedHex } from "../../../src/core/wire/index.ts";
import {
  bytesAt,
  type Edit,
  type Editing,
  editingOf,
  idOf,
  type Place,
  type View,
} from "../../../src/inspect/edit/index.ts";
import { describe, formatOffset, nameOf, typeOf } from "../../../src/inspect/render/index.ts";
import { describeNullable } from "../message/nullable.ts";
import { button, make, withCode } from "./dom.ts";
import { replaceKeepingFocus } from "./editing-dom.ts";
import { provideFormats, typedFieldOf } from "./typed-field.ts";
import { valueControl } from "./value-input.ts";
import { loadWords } from "./words.ts";

const MAX_HEX = 8;

let later: typeof import("./later.ts") | undefined;

/** Loads the panel's descriptions, rarer parts and formats of bytes. The workbench's first load has no room for them. */
export async function loadPanelParts(): Promise<void> {
  [later] = await Promise.all([import("./later.ts").catch(() => undefined), loadWords()]);
  if (!later) return;
  provideFormats(later);
  later.applyTextOnClick();
}

/** What the panel tells its owner. */
export interface PanelEvents {
  /** Makes an edit and returns what was wrong with it. */
  edit(edit: Edit): string | undefined;
  /** Sets a value as it was typed, and returns what was wrong with it. */
  setValue(place: Place, text: string): string | undefined;
  lock(id: string, locked: boolean): void;
  select(place: Place): void;
  /** Puts an input over the first byte of the selected field. */
  editBytes(): void;
}

/** The selected field: its value, type and bytes, what it means, and what can be done with it. */
export class FieldPanel {
  readonly element: HTMLElement = make("section", { className: "panel", ariaLabel: "Selected field", tabIndex: 0 });
  readonly #catalog: Catalog;
  readonly #events: PanelEvents;

  constructor(catalog: Catalog, events: PanelEvents) {
    this.#catalog = catalog;
    this.#events = events;
  }

  /** @param wrong what is wrong with the field, if anything */
  show(view: View, place: Place, wrong: string | undefined): void {
    const { node, parent } = place;
    const editing = editingOf(this.#catalog, view, place);
    const about = describe(node, parent?.node);
    const setValue = (text: string): unknown => this.#events.setValue(place, text);
    const parts = [
      this.#title(place),
      this.#facts(view, place, editing),
      editing.input === "choice" && later?.namedValuesMenu(typedFieldOf(place, editing), setValue),
      wrong && make("p", { className: "why" }, wrong),
      about && make("p", { className: "soft" }, ...withCode(about)),
      this.#actions(place, editing),
      editing.input === "bits" && later?.bitBoxes(editing, setValue),
      later?.tagDetails(place, (edit) => this.#events.edit(edit)),
      later?.anatomyDetails(this.#catalog, view, place),
    ];
    const shownParts = parts.filter((part) => part instanceof HTMLElement);
    replaceKeepingFocus(this.element, shownParts);
  }

  #title(place: Place): HTMLElement {
    const around = place.parent ?? place.inside;
    const title = make("p", {}, make("b", { className: "name" }, nameOf(place.node)));
    if (around)
      title.append(
        make("span", { className: "soft" }, " in "),
        button(nameOf(around.node), () => this.#events.select(around), { className: "link" }),
      );
    return title;
  }

  #facts(view: View, place: Place, editing: Editing): HTMLElement {
    const { node, inside } = place;
    const facts = make("dl");
    const add = (label: HTMLElement | string, ...value: (HTMLElement | string)[]): void =>
      facts.append(make("div", {}, make("dt", {}, label), make("dd", {}, ...value)));
    if (editing.input !== undefined) add("Value", this.#value(place, editing));
    if (typeOf(node))
      add("Type", make("code", {}, typeOf(node)), " ", make("small", { className: "soft" }, describeNullable(node)));
    const size = node.end - node.start;
    const first = bytesAt(view, place).subarray(node.start, Math.min(node.end, node.start + MAX_HEX));
    const shown = spacedHex(first) + (size > MAX_HEX ? " …" : "");
    const code = make("code", {}, shown || "none");
    const at = make("code", {}, `0x${formatOffset(node.start)}`);
    const bytes =
      inside || size === 0
        ? code
        : button("", () => this.#events.editBytes(), { className: "link", title: "Edit the bytes" });
    if (bytes !== code) bytes.append(code);
    add(size > MAX_HEX ? `${grouped(size)} bytes` : "Bytes", bytes, " at ", at);
    return facts;
  }

  #value(place: Place, editing: Editing): HTMLElement {
    const field = typedFieldOf(place, editing);
    const { control, extras } = valueControl(`Value of ${nameOf(place.node)}`, field);
    const form = make("form", {}, control, ...extras);
    const apply = (): void => {
      if (control.value === field.text) return;
      const wrong = this.#events.setValue(place, control.value);
      control.setCustomValidity(wrong ?? "");
      if (wrong) control.reportValidity();
    };
    control.addEventListener("input", () => control.setCustomValidity(""));
    control.addEventListener("change", apply);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      apply();
    });
    const { range } = editing;
    if (range) control.title = `${range.lowest} to ${range.highest}`;
    return form;
  }

  #actions(place: Place, editing: Editing): HTMLElement | undefined {
    const { node } = place;
    const items: HTMLElement[] = [];
    const add = (text: string, edit: Edit, pressed?: boolean): void => {
      const state = pressed === undefined ? {} : { ariaPressed: String(pressed) };
      items.push(button(text, () => this.#events.edit(edit), { className: "button", ...state }));
    };
    const id = idOf(place);
    for (const { form, current } of editing.forms)
      add(form === "present" ? "value" : form, { kind: form, id }, current);
    const hasRecords = typeOf(node) === "[]Record" || kindOf(node) === "record-batch";
    if (editing.canAdd) add(hasRecords ? "Add a record" : "Add an element", { kind: "add-element", id });
    if (editing.canRemove === "element") add("Remove this element", { kind: "remove-element", id });
    if (editing.canRemove === "tag") add("Remove this tagged field", { kind: "remove-tag", id });
    if (editing.derived) {
      const box = make("input", { type: "checkbox", checked: editing.locked });
      box.addEventListener("change", () => this.#events.lock(id, box.checked));
      items.push(
        make("label", { title: "Keeps these bytes when other fields change, even if they're wrong" }, box, " Lock"),
      );
    }
    return items.length === 0 ? undefined : make("div", { className: "does" }, ...items);
  }
}
