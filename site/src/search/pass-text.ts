// Takes a text to another page. It goes through the tab's own store, because it doesn't belong in an address.
import { PASTED } from "./hand-over.ts";

/**
 * Stores a text for the page that opens next.
 * @returns false if the store has no room, as for a log of several megabytes
 */
export function passText(text: string): boolean {
  try {
    sessionStorage.setItem(PASTED, text);
    return true;
  } catch {
    return false;
  }
}

/** Opens a new tab with the stored text. That tab gets a copy of the store, which a link's tab wouldn't. */
export function openTabWithText(address: string): void {
  open(address);
  sessionStorage.removeItem(PASTED);
}

/** Says what to do if {@link passText} fails. */
export function describeNoRoom(address: string): string {
  const page = address.endsWith("workbench/") ? "Workbench" : "Troubleshoot";
  return `The tab's storage has no room for this text. Open ${page}, and paste it there.`;
}
