// Plain JavaScript without dependencies: it runs on Node 20, before anything is installed.
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The root of the checkout, with a slash at its end. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The Node that the repository brings along as the npm package `node`. */
export const NODE = join(ROOT, "node_modules/node/bin", process.platform === "win32" ? "node.exe" : "node");

/** The site as `kwire serve` reads it. A build writes this file last. */
export const SITE_ARCHIVE = `${ROOT}dist/site.bin`;
