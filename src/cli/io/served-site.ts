import { type AddressKeys, parseAddresses } from "../../core/text/index.ts";
import { readManifest } from "../../live/package/index.ts";

/** The address of `kwire serve`, unless its port is taken. */
const SERVED_SITE = "http://127.0.0.1:4321/";

/** Returns the root of the hosted site: `KWIRE_URL`, or else the package's home page. An empty variable means none. */
export function findHostedSite({ homepage = "" }: AddressKeys = readManifest()): string | undefined {
  return parseAddresses({ homepage: process.env.KWIRE_URL ?? homepage }).homepage;
}

/** Returns where links lead, and the hint that follows their label if the reader must start that site first. */
export function findLinkedSite(): { root: string; hint: string } {
  const root = findHostedSite();
  return root ? { root, hint: "" } : { root: SERVED_SITE, hint: " (run kwire serve)" };
}

/** Writes a label and the address of one of the site's pages. */
export function formatSiteLink(label: string, page: string): string {
  const { root, hint } = findLinkedSite();
  return `${label}${hint}: ${root}${page}`;
}
