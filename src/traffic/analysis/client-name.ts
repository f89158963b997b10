import type { ExchangeRow } from "../dissect/index.ts";

/** Returns the name that reports give the client of an exchange: its client ID, or else its address without the port. */
export function clientNameOf({ clientId, client }: Pick<ExchangeRow, "clientId" | "client">): string {
  return clientId || client.replace(/^\[|\]?:\d+$/g, "");
}
