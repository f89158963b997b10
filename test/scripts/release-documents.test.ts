import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { makeLinksAbsolute } from "../../scripts/lib/packed-documents.ts";
import { dateChangelog, toPublishedReadme } from "../../scripts/lib/release-documents.ts";
import { ROOT } from "../../scripts/lib/repository.mjs";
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

test("after the launch, the README's first screen has the site and a command for each job", () => {
  const readme = toPublishedReadme(readText("README.md"), published);
  const firstScreen = readme.split("\n![")[0]!;
  expect(firstScreen).toContain("[Open the site](https://example.org/kwire/)");
  expect(firstScreen.match(/(?<=`npx kafka-wire )\w+/g)).toEqual(["show", "explain", "test", "diagnose"]);
  expect(firstScreen).toContain("`npm install -g kafka-wire`");
  expect(firstScreen).toContain("With npx, type `npx kafka-wire` wherever you see `kwire`.");
  expect(readme).toContain("The package is called `kafka-wire`. The npm package `kwire` is a different project.");
  expect(readme).not.toMatch(/npm start|npm test|checkout|\.\/kwire|on npm yet|git\+URL/);
  expect(toPublishedReadme(readme, published)).toBe(readme);
});

const RUNS_OTHER_PACKAGE = /\b(?:npx|bunx|dlx|npm (?:exec|i|install)) (?:-\S+ )*kwire(?![\w-]|@file:)/;

test("no text suggests `npx kwire`, which runs another project's package", () => {
  const texts = [
    "*.md",
    "{docs,bench,catalog}/**/*.md",
    "catalog/**/*.json",
    ".github/**/*.{yml,md}",
    "{src,site/src,scripts,examples,adapters}/**/*.{ts,mjs,astro,md,txt,py,java,go,rs}",
  ];
  const files = globSync(texts, { cwd: ROOT, exclude: (path) => path.includes("node_modules") });
  expect(files).toContain("README.md");
  expect(files.filter((file) => RUNS_OTHER_PACKAGE.test(readText(file)))).toEqual([]);
});

test("without the site's address, the README stays as it is", () => {
  expect(toPublishedReadme(readText("README.md"), parseAddresses({ repository }))).toBe(readText("README.md"));
});

test.each(["# kwire", "```shell\nnpm start \n```\nType `./kwire` here."])(
  "the launch fails for the README %j",
  (readme) => {
    expect(() => toPublishedReadme(readme, published)).toThrow("README.md: couldn't replace");
  },
);

test.each(["Unreleased\n\nThe next release is 1.0.0.", "Unreleased", "1.0.0 - 2027-01-01"])(
  "the changelog's section %j gets the version and the date",
  (heading) => {
    const rest = "\n\n- A change.\n\n## 0.9.0 - 2026-01-01\n";
    expect(dateChangelog(`# Log\n\n## ${heading}${rest}`, "1.0.0", "2027-02-03")).toBe(
      `# Log\n\n## 1.0.0 - 2027-02-03${rest}`,
    );
  },
);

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
