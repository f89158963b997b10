type Properties<K extends keyof HTMLElementTagNameMap> = Partial<
  Omit<HTMLElementTagNameMap[K], "style" | "attributes">
> & {
  attributes?: Record<string, string>;
};

/** Makes an element. */
export function make<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  { attributes = {}, ...properties }: Properties<K> = {},
  ...children: (Node | string)[]
): HTMLElementTagNameMap[K] {
  const element = Object.assign(document.createElement(tag), properties);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/** Text with code in backticks as nodes. */
export function withCode(text: string): (Node | string)[] {
  return text.split("`").map((part, i) => (i % 2 === 1 ? make("code", {}, part) : part));
}

/** A button that does something. */
export function button(text: string, onClick: () => void, properties: Properties<"button"> = {}): HTMLButtonElement {
  const element = make("button", { type: "button", ...properties }, text);
  element.addEventListener("click", onClick);
  return element;
}

/** Creates a list to choose from. Calls back with the chosen value. */
export function choice(
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  chosen: string,
  onChange: (value: string) => void,
): HTMLLabelElement {
  const select = make("select");
  for (const [value, text] of options) select.add(new Option(text, value, false, value === chosen));
  select.addEventListener("change", () => onChange(select.value));
  return make("label", {}, `${label} `, select);
}

/** Creates radio buttons that look like a switch. Calls back with the index of the chosen one. */
export function switchOf(
  name: string,
  labels: readonly string[],
  chosen: number,
  onChange: (index: number) => void,
): HTMLElement {
  const box = make("fieldset", { className: "switch" }, make("legend", { className: "sr" }, name));
  for (const [index, label] of labels.entries()) {
    const input = make("input", { type: "radio", name, checked: index === chosen, onchange: () => onChange(index) });
    box.append(make("label", {}, input, label));
  }
  return box;
}

/** Lets the browser save a file. */
export function download(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content]));
  make("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}
