// What an editor needs when an edit replaces its elements. It's apart from `dom.ts`, which every page loads.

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
