import { readText } from "../source-file.ts";

/** The manual's addresses in release 0.8.0, from the site's root. A line of the file has a path, then its anchors. */
export const RELEASED_ADDRESSES: readonly string[] = readText("test/site/released-manual.txt")
  .trim()
  .split(/\r?\n/)
  .flatMap((line) => {
    const [path, ...ids] = line.split(" ");
    return [path!, ...ids.map((id) => `${path}#${id}`)];
  });
