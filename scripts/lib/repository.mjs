// Plain JavaScript, because `./kwire` loads it at each start, and Node needs time to strip types.
import { fileURLToPath } from "node:url";

/** The root of the checkout, with a slash at its end. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The site as `kwire serve` reads it. A build writes this file last. */
export const SITE_ARCHIVE = `${ROOT}dist/site.bin`;
