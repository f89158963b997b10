import { readFileSync } from "node:fs";

/** The manual's addresses in release 0.8.0, from the site's root. A line of the file has a path, then its anchors. */
export const RELEASED_ADDRESSES: readonly string[] = readFileSync(
  new URL("released-manual.txt", import.meta.url),
  "utf8",
)
  .trim()
  .split(/\r?\n/)
  .flatMap((line) => {
    const [path, ...ids] = line.split(" ");
    return [path!, ...ids.map((id) => `${path}#${id}`)];
  });
