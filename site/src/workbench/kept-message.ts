// The open message survives a reload of the tab. It never leaves the browser.
import { readShare, type Shared, shareFragment } from "../../../src/inspect/edit/index.ts";
import { resetAddress } from "./page.ts";

const STORE = "workbench";
const MAX_KEPT_BYTES = 16 << 20;

/** Keeps a message for a reload of the tab. */
export function keepMessage(message: Shared): void {
  try {
    sessionStorage.setItem(STORE, shareFragment(message, MAX_KEPT_BYTES));
  } catch {
    // The tab's storage is full or disabled. A reload then starts empty.
  }
}

/** Resets an address that names anything but the kept message. A reload would open that instead. */
export function dropOtherAddress(): void {
  if (location.hash.includes("=") && location.hash !== `#${sessionStorage.getItem(STORE)}`) resetAddress();
}

/**
 * Returns the message that the tab had before a reload.
 * @throws KwireError if it can't be read
 */
export function keptMessage(): Shared | undefined {
  const stored = sessionStorage.getItem(STORE);
  return stored === null ? undefined : readShare(stored, MAX_KEPT_BYTES);
}

/** Lets a reload start empty. */
export function forgetMessage(): void {
  sessionStorage.removeItem(STORE);
}
