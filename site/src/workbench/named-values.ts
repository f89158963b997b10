import { choice, make } from "./dom.ts";
import type { TypedField } from "./typed-field.ts";

/** Makes a menu of all named values of a field. Its input only suggests those that match its text. */
export function namedValuesMenu({ text, options }: TypedField, setValue: (text: string) => void): HTMLElement {
  const named = options.map(({ value, label }) => [value, label] as const);
  const isNamed = options.some(({ value }) => value === text);
  const menu = choice("Named values", isNamed ? named : [[text, "choose"], ...named], text, setValue);
  return make("p", { className: "does" }, menu);
}
