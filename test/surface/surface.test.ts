// surface.txt has what programs and scripts depend on, so that a removal shows in a diff. Each removed line needs an
// upgrade step in CHANGELOG.md.
// To rewrite the file: npm test -- test/surface --update
import { expect, test } from "vitest";
import { listExports } from "./list-exports.ts";
import { listFlags } from "./list-flags.ts";
import { listJsonKeys } from "./list-json-keys.ts";

test("surface.txt lists the exports, the flags and the JSON keys", async () => {
  const sections = [listExports(), await listFlags(), await listJsonKeys()];
  const lines = sections.flatMap((section) => [...new Set(section)].sort());
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("surface.txt");
});
