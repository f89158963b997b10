/** The key of a text for the next page. `theme.js` reads it too. */
export const PASTED = "pasted";

/** The window's event before a page opens. The workbench cancels it if that page is the workbench. */
export const OPEN_PAGE = "open-page";

/** Opens a page of the site in this tab. */
export function openPage(address: string): void {
  if (dispatchEvent(new CustomEvent(OPEN_PAGE, { detail: address, cancelable: true }))) location.assign(address);
}

/** Returns the text that this page was opened with, and removes it from the store. */
export function takeText(): string | null {
  const text = sessionStorage.getItem(PASTED);
  sessionStorage.removeItem(PASTED);
  return text;
}
