import { amountOf } from "../../../../../src/core/text/index.ts";
import { button, make } from "../../dom.ts";
import type { TapRule } from "./rule-terms.ts";

/** The rules of a tap, each with its hits and a button that removes it. */
export class RuleList {
  readonly element: HTMLElement = make("ul", { className: "rules", ariaLabel: "Rules" });
  readonly #removed = make("ul", { className: "removed-rules", ariaLabel: "Removed rules" });
  readonly #items = new Map<number, HTMLElement>();
  readonly #onRemove: (rule: TapRule) => void;
  readonly #lastStop: HTMLElement;

  /** @param lastStop gets the focus when the only rule goes while it has the focus */
  constructor(onRemove: (rule: TapRule) => void, lastStop: HTMLElement) {
    this.#onRemove = onRemove;
    this.#lastStop = lastStop;
  }

  /** Changes only what differs, so the focus and selected text stay. */
  show(rules: readonly TapRule[]): void {
    const ids = new Set(rules.map(({ id }) => id));
    for (const id of this.#items.keys()) if (!ids.has(id)) this.#drop(id);
    for (const rule of rules) {
      const item = this.#items.get(rule.id) ?? this.#add(rule);
      const count = item.firstElementChild!;
      const text = amountOf(rule.hits, "hit");
      if (count.textContent !== text) count.textContent = text;
      item.classList.toggle("unhit", rule.hits === 0);
    }
  }

  /** Keeps the count of a rule that you have removed, below the others. */
  showRemoved({ rule, hits }: TapRule): void {
    if (hits === 0) return;
    this.#removed.prepend(make("li", {}, `Removed after ${amountOf(hits, "hit")}: `, make("code", {}, rule)));
    this.element.after(this.#removed);
  }

  setDisabled(isDisabled: boolean): void {
    for (const control of this.element.querySelectorAll("button")) control.disabled = isDisabled;
  }

  #add(rule: TapRule): HTMLElement {
    const remove = button("×", () => this.#onRemove(rule), { ariaLabel: `Remove ${rule.rule}`, title: "Remove" });
    const item = make("li", {}, make("b"), " ", make("code", {}, rule.rule), remove);
    this.#items.set(rule.id, item);
    this.element.append(item);
    return item;
  }

  #drop(id: number): void {
    const item = this.#items.get(id)!;
    const neighbor = item.nextElementSibling ?? item.previousElementSibling;
    if (item.contains(document.activeElement)) (neighbor?.querySelector("button") ?? this.#lastStop).focus();
    item.remove();
    this.#items.delete(id);
  }
}
