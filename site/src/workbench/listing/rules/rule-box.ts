import { make, withCode } from "../../dom.ts";
import type { Suggestion } from "./suggest.ts";

const LIST_ID = "rule-suggestions";

/** A text box with a list of suggestions. The focus stays in the box, and the arrow keys move in the list. */
export class RuleBox {
  readonly input: HTMLInputElement = make("input", {
    type: "text",
    role: "combobox",
    ariaLabel: "Rule or scenario",
    ariaExpanded: "false",
    ariaAutoComplete: "list",
    placeholder: "Rule, such as Produce disconnect times=1",
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: false,
    attributes: { "aria-controls": LIST_ID, autocorrect: "off" },
  });
  readonly list: HTMLElement = make("ul", { id: LIST_ID, role: "listbox", ariaLabel: "Suggestions", hidden: true });
  readonly #suggest: (text: string, cursor: number) => Suggestion[];
  #shown: Suggestion[] = [];
  /** The index of the marked suggestion, or -1. */
  #active = -1;

  constructor(suggest: (text: string, cursor: number) => Suggestion[]) {
    const { input, list } = this;
    this.#suggest = suggest;
    input.addEventListener("input", () => this.#open());
    input.addEventListener("click", () => this.#open());
    input.addEventListener("blur", () => this.close());
    input.addEventListener("keydown", (event) => {
      if (!event.isComposing && this.#press(event.key)) event.preventDefault();
    });
    // Otherwise Tab would stop at a list that scrolls.
    list.tabIndex = -1;
    // A press would take the focus from the box, which closes the list before the click.
    list.addEventListener("mousedown", (event) => event.preventDefault());
  }

  close(): void {
    this.#show([]);
  }

  /** Returns whether it has used the key. */
  #press(key: string): boolean {
    const chosen = this.#shown[this.#active];
    if (key === "ArrowDown" || key === "ArrowUp") this.#move(key === "ArrowDown" ? 1 : -1);
    else if (key === "Enter" && chosen) this.#choose(chosen);
    else if (key === "Escape" && this.#shown.length > 0) this.close();
    else {
      // The suggestions are for the word that the cursor leaves.
      if (["ArrowLeft", "ArrowRight", "Home", "End"].includes(key)) this.close();
      return false;
    }
    return true;
  }

  #open(): void {
    const { value, selectionStart, readOnly } = this.input;
    if (!readOnly) this.#show(this.#suggest(value, selectionStart ?? value.length));
  }

  #show(suggestions: Suggestion[]): void {
    this.#shown = suggestions;
    this.#active = -1;
    this.list.replaceChildren(...suggestions.map((suggestion, i) => this.#optionOf(suggestion, i)));
    this.list.hidden = suggestions.length === 0;
    this.list.scrollTop = 0;
    this.input.ariaExpanded = String(suggestions.length > 0);
    this.input.removeAttribute("aria-activedescendant");
  }

  #optionOf(suggestion: Suggestion, index: number): HTMLElement {
    return make(
      "li",
      { id: `${LIST_ID}-${index}`, role: "option", ariaSelected: "false", onclick: () => this.#choose(suggestion) },
      make("b", {}, suggestion.label),
      " ",
      make("span", {}, ...withCode(suggestion.help)),
    );
  }

  #move(step: 1 | -1): void {
    if (this.#shown.length === 0) this.#open();
    const count = this.#shown.length;
    if (count === 0) return;
    this.list.children[this.#active]?.setAttribute("aria-selected", "false");
    this.#active = step > 0 ? (this.#active + 1) % count : (this.#active > 0 ? this.#active : count) - 1;
    const option = this.list.children[this.#active]!;
    option.ariaSelected = "true";
    option.scrollIntoView({ block: "nearest" });
    this.input.setAttribute("aria-activedescendant", option.id);
  }

  #choose({ text, cursor }: Suggestion): void {
    this.input.value = text;
    this.input.setSelectionRange(cursor, cursor);
    // A browser doesn't scroll to a cursor that a script has moved.
    if (cursor === text.length) this.input.scrollLeft = this.input.scrollWidth;
    this.input.dispatchEvent(new Event("input"));
  }
}
