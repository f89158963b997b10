import { make } from "./dom.ts";
import { handlePaste, type TypedField } from "./typed-field.ts";

/** Something to type or choose a value with. */
export interface ValueControl {
  control: HTMLInputElement | HTMLSelectElement;
  /** What goes after the control: its suggestions, and the format of typed bytes. */
  extras: HTMLElement[];
}

let listCount = 0;

/** Makes the control for a value. */
export function valueControl(name: string, { text, options, hasOnlyOptions, read }: TypedField): ValueControl {
  const items = options.map(({ value, label }) => new Option(label, value, false, value === text));
  if (hasOnlyOptions) return { control: make("select", { ariaLabel: name }, ...items), extras: [] };
  const control = make("input", { defaultValue: text, spellcheck: false, autocomplete: "off", ariaLabel: name });
  if (items.length > 0) {
    const list = make("datalist", { id: `named-values-${++listCount}` }, ...items);
    control.setAttribute("list", list.id);
    return { control, extras: [list] };
  }
  const format = make("small", { className: "soft", ariaLive: "polite" });
  const showFormat = (): void => {
    const name = read(control.value).format;
    format.textContent = name ? ` as ${name}` : "";
    if (name) control.title = 'Type text in quotes, or hex after 0x: "a\\0b\\n" or 0x6100620a';
  };
  control.addEventListener("input", showFormat);
  control.addEventListener("paste", (event) => handlePaste(event, read));
  showFormat();
  return { control, extras: [format] };
}
