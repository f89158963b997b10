import { brokerAddress } from "./broker-address.ts";

/** Names the broker of `kwire serve --to` in the top bar. */
export async function showBroker(): Promise<void> {
  const address = await brokerAddress();
  if (address === undefined) return;
  const label = document.createElement("span");
  label.className = "broker";
  label.title = "The button Send on a request's page sends to this broker";
  label.textContent = `Broker ${address}`;
  document.getElementById("search-button")!.before(label);
}
