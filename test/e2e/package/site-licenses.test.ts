import { expect, test } from "vitest";
import { readText } from "../../source-file.ts";

test("the site has the licenses of what its pages and workers bundle, and links them", () => {
  const licenses = readText("site/dist/licenses.txt");
  for (const name of ["IBM Plex", "uplot", "minisearch", "fflate", "@noble/ciphers"])
    expect(licenses).toMatch(new RegExp(`^${name}\\n\\n[^]{0,100}Copyright`, "m"));
  expect(licenses).toContain(readText("NOTICE"));
  expect(readText("site/dist/Vote/v2/index.html")).toContain('href="../../licenses.txt"');
});
