// Small choices in a view, such as an open fold or the order of a table. They belong to the current visit.
import { make } from "./dom.ts";

/** The options that the reader has changed, by key. */
export type ViewOptions = Readonly<Record<string, unknown>>;

const CHANGED = "options-changed";

let current: ViewOptions = {};

/** Returns all options, to store them with their visit. */
export function allOptions(): ViewOptions {
  return current;
}

/** Takes the options of another visit, and draws the elements that follow them. */
export function useOptions(options: ViewOptions = {}): void {
  if (options === current) return;
  current = options;
  for (const element of document.querySelectorAll("[data-has-options]")) element.dispatchEvent(new Event(CHANGED));
}

/** Returns what the reader has chosen, or else the default. */
export function optionOf<Value>(key: string, standard: Value): Value {
  return (current[key] as Value | undefined) ?? standard;
}

/** Notes a choice of the reader. The value must be JSON. */
export function setOption(key: string, value: unknown): void {
  current = { ...current, [key]: value };
}

/** Draws an element again when another visit brings other options, as long as it's in the page. */
export function followOptions(element: HTMLElement, draw: () => void): void {
  element.dataset.hasOptions = "";
  element.addEventListener(CHANGED, draw);
}

/** Creates a fold that stays as the reader has left it. Append its content. */
export function createFold(key: string, summary: HTMLElement, isOpenAtFirst = false): HTMLDetailsElement {
  const fold = make("details", {}, summary);
  const draw = (): void => {
    fold.open = optionOf(`fold ${key}`, isOpenAtFirst);
  };
  // The event "toggle" comes later, maybe in another visit.
  summary.addEventListener("click", () => setOption(`fold ${key}`, !fold.open));
  followOptions(fold, draw);
  draw();
  return fold;
}
