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

/**
 * Calls back when a part is pressed and then replaced before the click. That happens when the press takes the focus from an
 * input whose value was changed.
 */
export function onLostClick(
  box: HTMLElement,
  partAt: (event: Event) => HTMLElement | undefined,
  then: (part: HTMLElement) => void,
): void {
  let pressed: HTMLElement | undefined;
  const release = (): void => {
    if (pressed && !pressed.isConnected) then(pressed);
  };
  box.addEventListener("pointerdown", (event) => {
    pressed = partAt(event);
    // The edit can move the box away from the pointer.
    addEventListener("pointerup", release, { once: true });
  });
  box.addEventListener("pointercancel", () => removeEventListener("pointerup", release));
}

/** Whether an element is a text input whose text differs from the one that it was given. */
export function hasPendingText(element: EventTarget | null): element is HTMLInputElement {
  return element instanceof HTMLInputElement && element.type === "text" && element.value !== element.defaultValue;
}

/** Replaces the content of a box. If the focus was inside, it goes to the control with the same label, or to the box. */
export function replaceKeepingFocus(box: HTMLElement, children: readonly Node[]): void {
  const focused = box.querySelector(":focus");
  box.replaceChildren(...children);
  if (!focused) return;
  const controls = [...box.querySelectorAll<HTMLElement>("input, select, button, summary")];
  const successor = controls.find((control) => readLabel(control) === readLabel(focused)) ?? box;
  successor.focus({ preventScroll: true });
  if (successor instanceof HTMLInputElement) successor.select();
}

function readLabel(control: Element): string | null {
  return control.ariaLabel ?? (control.closest("label") ?? control).textContent;
}

/** Lets the browser save a file. */
export function download(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content]));
  make("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}
