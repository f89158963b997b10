import type { RequestListener } from "node:http";
import { createRequire } from "node:module";
import { join } from "node:path";
import { readSiteArchive } from "./site-archive.ts";
import { siteListener } from "./site-listener.ts";

/**
 * Serves the site that the package has.
 * @throws KwireError if its archive is missing or damaged
 */
export function packagedSite(): RequestListener {
  return siteListener(readPackagedSite());
}

/**
 * Returns the files of the package's site by their paths.
 * @throws KwireError if its archive is missing or damaged
 */
export function readPackagedSite(): Map<string, Uint8Array> {
  const manifest = createRequire(import.meta.url).resolve("kafka-wire/package.json");
  return readSiteArchive(join(manifest, "../dist/site.bin"));
}

/** Opens a page. A machine without a browser isn't an error: the link is on the screen. */
export async function openBrowser(link: string): Promise<void> {
  const { default: open } = await import("open");
  const browser = await open(link).catch(() => undefined);
  browser?.on("error", () => {});
}
