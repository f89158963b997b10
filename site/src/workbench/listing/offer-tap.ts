import { button, make } from "../dom.ts";
import { byId } from "../page.ts";
import { go } from "../tab-history.ts";
import { loadListingStyles } from "./listing-styles.ts";
import { askTap } from "./tap-client.ts";

const OFFER_ID = "tap-offer";
const TIMEOUT_MS = 10_000;

/**
 * Puts a button for a tap on the workbench's first view, if that tap is still running.
 * @param token as it is in the tap's link
 */
export async function offerTap(token: string): Promise<void> {
  const setup = askTap("setup", decodeURIComponent(token), AbortSignal.timeout(TIMEOUT_MS));
  const [response] = await Promise.all([setup.catch(() => undefined), loadListingStyles()]);
  document.getElementById(OFFER_ID)?.remove();
  if (!response) return;
  const open = (): void => go({ kind: "list", source: { kind: "tap", id: token } }, `#tap=${token}`);
  const back = button("Back to the tap", open, { className: "button main" });
  byId("begin").prepend(make("p", { id: OFFER_ID }, "Your tap is still running.", back));
}
