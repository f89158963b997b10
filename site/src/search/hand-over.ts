/** `theme.js` reads this key too. */
const PASTED = "pasted";

/** The window's event before a page opens. The workbench cancels it if that page is the workbench. */
export const OPEN_PAGE = "open-page";

/** Opens a page of the site in this tab. */
export function openPage(address: string): void {
  if (dispatchEvent(new CustomEvent(OPEN_PAGE, { detail: address, cancelable: true }))) location.assign(address);
}

/** Opens a page with a text. The text goes through the tab's own store, because it doesn't belong in an address. */
export function openWithText(address: string, text: string): void {
  sessionStorage.setItem(PASTED, text);
  openPage(address);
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
