import { existsSync } from "node:fs";
import type { RequestListener } from "node:http";
import { join } from "node:path";
import { findPackagePath } from "../../live/package/index.ts";
import type { LocalServer } from "./local-server.ts";
import { readSiteArchive } from "./site-archive.ts";
import { readSiteFolder } from "./site-folder.ts";
import { siteListener } from "./site-listener.ts";

/**
 * Serves the site that the package has.
 * @throws KwireError if its archive is missing or damaged
 */
export function packagedSite(): RequestListener {
  return siteListener(readPackagedSite());
}

/**
 * Returns the files of the package's site by their paths. In a checkout, `npm start` leaves them in a folder.
 * @throws KwireError if its archive is missing or damaged
 */
export function readPackagedSite(root: string = findPackagePath()): Map<string, Uint8Array> {
  const archive = join(root, "dist/site.bin");
  const folder = join(root, "site/dist");
  // A build writes the service worker last.
  return !existsSync(archive) && existsSync(join(folder, "sw.js")) ? readSiteFolder(folder) : readSiteArchive(archive);
}

/**
 * Opens a page of a server. A machine without a browser isn't an error: the link is on the screen.
 * @param page from the site's root. It can have a token, which stays off the browser's command line.
 */
export async function openBrowser(server: LocalServer, page = ""): Promise<void> {
  const link = page === "" ? server.url : server.oneTimeLinkTo(page);
  const { default: open } = await import("open");
  const browser = await open(link).catch(() => undefined);
  browser?.on("error", () => {});
}
