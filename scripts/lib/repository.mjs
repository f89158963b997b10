// Plain JavaScript without dependencies: it runs before anything is installed, and on a Node that is too old.
import { fileURLToPath } from "node:url";

/** The root of the checkout, with a slash at its end. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The site as `kwire serve` reads it. A build writes this file last. */
export const SITE_ARCHIVE = `${ROOT}dist/site.bin`;

/** The major version in `engines` of package.json. */
const OLDEST_NODE = 26;

/** Ends the process on a Node that is too old, which would otherwise fail with an error about some syntax. */
export function requireNode() {
  if (Number.parseInt(process.versions.node, 10) >= OLDEST_NODE) return;
  console.error(`kwire: expected Node ${OLDEST_NODE} or later, got ${process.versions.node}.`);
  process.exit(1);
}
