import { authorization } from "./token.ts";

/** Returns the broker of `kwire serve --to`, if there is one. Without its link, nothing leaves the browser. */
export async function brokerAddress(): Promise<string | undefined> {
  const headers = authorization();
  if (!headers) return undefined;
  const response = await fetch("/broker/address", { headers }).catch(() => undefined);
  return response?.ok ? response.text() : undefined;
}
