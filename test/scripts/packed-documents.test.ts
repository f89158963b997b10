import { expect, test } from "vitest";
import { makeLinksAbsolute, rewriteReadme } from "../../scripts/lib/packed-documents.ts";
import { PAGES } from "../../site/src/manual/contents.ts";
import { fillAddresses } from "../../site/src/manual/fill-addresses.ts";
import { parseAddresses } from "../../src/core/text/index.ts";
import { readText } from "../source-file.ts";

const repository = "https://example.com/jo/kwire";
const published = parseAddresses({ repository, homepage: "https://example.org/kwire" });

test.each([
  "https://github.com/OWNER/NAME/",
  { url: "git+https://github.com/OWNER/NAME.git" },
  "git+ssh://git@github.com/OWNER/NAME.git",
  "git@github.com:OWNER/NAME.git",
  "github:OWNER/NAME",
  "OWNER/NAME",
])("the repository %j has a web page", (written) => {
  expect(parseAddresses({ repository: written }).repository).toBe("https://github.com/OWNER/NAME");
});

test("the packed README installs from npm, and needs no checkout", () => {
  const readme = rewriteReadme(readText("README.md"), published);
  expect(readme).toContain("```shell\nnpm install -g kafka-wire\nkwire serve ");
  expect(readme).toContain("The package is called `kafka-wire`. The npm package `kwire` is a different project.");
  expect(readme).not.toMatch(/npm start|npm test|\.\/kwire|on npm yet|git\+URL/);
});

test.each(["npm start", "In a checkout"])("packing fails if the README's passage %j changes", (passage) => {
  expect(() => rewriteReadme(readText("README.md").replace(passage, "x"), published)).toThrow("README.md: expected");
});

test.each(["README.md", "CHANGELOG.md"])("the packed %s has no relative link", (file) => {
  expect(makeLinksAbsolute(readText(file), published, "v1").match(/\]\((?!https:|#)\S*/g)).toBeNull();
});

test.each([
  ["[`a`](docs/install.md#systems)", "[`a`](https://example.org/kwire/docs/install/#systems)"],
  ['[a](docs/install.md "/rules/")', "[a](https://example.org/kwire/rules/)"],
  ["[a](NOTICE)", `[a](${repository}/blob/v1/NOTICE)`],
  ["![a](docs/vote.png)", `![a](${repository}/raw/v1/docs/vote.png)`],
  ...["[a](#b)", "[a](https://example.net)", "`a[b](c)`", "```ts\na[b](c)\n```"].map((text) => [text, text]),
])("in the package, %j is %j", (written, packed) => {
  expect(makeLinksAbsolute(written, published, "v1")).toBe(packed);
});

test("with both addresses, the manual has no placeholder", () => {
  const hasPlaceholder = (file: string) =>
    /git\+URL|`URL` is|isn't on (?:the )?npm/.test(fillAddresses(readText(file), published));
  expect(PAGES.map(({ file }) => file).filter(hasPlaceholder)).toEqual([]);
});

test("the page Install only gains npm with both addresses, and only once", () => {
  const page = readText("docs/install.md");
  expect(fillAddresses(page, parseAddresses({}))).toBe(page);
  expect(fillAddresses(page, parseAddresses({ repository })).match(/^## .*/gm)).toEqual(page.match(/^## .*/gm));
  expect(fillAddresses(fillAddresses(page, published), published).match(/^## From npm/gm)).toHaveLength(1);
});
