import { authorization } from "./token.ts";

/** Names the broker of `kwire serve --to` in the top bar. Without its link, nothing leaves the browser. */
export async function showBroker(): Promise<void> {
  const headers = authorization();
  if (!headers) return;
  const response = await fetch("/broker/address", { headers }).catch(() => undefined);
  if (!response?.ok) return;
  const label = document.createElement("span");
  label.className = "broker";
  label.title = "The button Send on a request's page sends to this broker";
  label.textContent = `Broker ${await response.text()}`;
  document.getElementById("search-button")!.before(label);
}
