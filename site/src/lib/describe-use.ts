/** The versions of an API in one release. */
export interface Versions {
  lowest: number;
  highest: number;
}

/** Returns the version that a client and a broker use: `v12`. Without one, it's `lost` if the client has the API, or else `none`. */
export function describeUse(client: Versions | undefined, broker: Versions | undefined): string {
  if (!client) return "none";
  const highest = Math.min(client.highest, broker?.highest ?? -1);
  return highest >= Math.max(client.lowest, broker?.lowest ?? 0) ? `v${highest}` : "lost";
}
