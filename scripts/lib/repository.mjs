// Plain JavaScript without dependencies: it runs before anything is installed, and on a Node that is too old.
import { fileURLToPath } from "node:url";

/** The root of the checkout, with a slash at its end. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The site as `kwire serve` reads it. A build writes this file last. */
export const SITE_ARCHIVE = `${ROOT}dist/site.bin`;
