/** `theme.js` reads this key too. */
const PASTED = "pasted";

/** Opens a page with a text. The text goes through the tab's own store, because it doesn't belong in an address. */
export function openWithText(address: string, text: string): void {
  sessionStorage.setItem(PASTED, text);
  location.assign(address);
}

/** Like {@link openWithText}, in a new tab. That gets a copy of the store, which a link's tab wouldn't. */
export function openTabWithText(address: string, text: string): void {
  sessionStorage.setItem(PASTED, text);
  open(address);
  sessionStorage.removeItem(PASTED);
}

/** Returns the text that this page was opened with, and removes it from the store. */
export function takeText(): string | null {
  const text = sessionStorage.getItem(PASTED);
  sessionStorage.removeItem(PASTED);
  return text;
}
