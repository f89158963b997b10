// The tab remembers its tap while you visit other pages. The token goes when the tab closes.
const STORE = "tap";

/** Remembers the tap that this tab shows, by the token in its link. */
export function keepTap(token: string): void {
  sessionStorage.setItem(STORE, token);
}

/** Offers the way back to the tap that this tab has shown, if there is one. */
export function offerKeptTap(): void {
  const token = sessionStorage.getItem(STORE);
  if (token) void import("./listing/offer-tap.ts").then(({ offerTap }) => offerTap(token));
}
