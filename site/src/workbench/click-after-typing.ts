// Leaving an input applies its text, which replaces or moves buttons. A press that did so would never become a click.
import { hasPendingText } from "./editing-dom.ts";

/** Lets a button or link apply the text of an editor's input, and then do its job. A second call changes nothing. */
export function applyTextOnClick(): void {
  addEventListener("mousedown", keepFocus);
  addEventListener("click", applyText, { capture: true });
}

function keepFocus(event: MouseEvent): void {
  if (findPressed(event)) event.preventDefault();
}

function applyText(event: MouseEvent): void {
  const pressed = findPressed(event);
  if (!pressed) return;
  const { validity } = document.activeElement as HTMLInputElement;
  const wasValid = validity.valid;
  pressed.focus({ preventScroll: true });
  if (validity.valid || !wasValid) return;
  // The reader hasn't seen yet that the text was refused, and would send or share the old value.
  event.preventDefault();
  event.stopPropagation();
}

/** Returns the button or link under the pointer, if an editor's input has text that isn't applied yet. */
function findPressed({ target }: MouseEvent): HTMLElement | null {
  const input = document.activeElement;
  const isTyping = hasPendingText(input) && input.matches(".panel input, .tree input");
  return isTyping ? (target as Element).closest<HTMLElement>("button, a") : null;
}
