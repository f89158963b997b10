import { existsSync, statSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { manual } from "../site/src/manual/pages.ts";
import { renderPage } from "../site/src/manual/render-page.ts";
import { listFolder } from "../src/live/folders/index.ts";
import { filesBelow, readText } from "./source-file.ts";

const documents = [
  ...listFolder(".").filter((file) => file.endsWith(".md")),
  "catalog/README.md",
  "oracle/README.md",
  ...[".github", "bench", "docs", "site/src", "src", "test/core", "test/traffic"].flatMap((folder) =>
    filesBelow(folder, /\.md$/),
  ),
];

test.each(documents)("the links of %s lead to files that have what their text names", (document) => {
  const links = [...readText(document).matchAll(/\[([^\]]*)\]\(([^)#\s]+)[^)]*\)/g)];
  const broken = links.filter(([, text, target]) => {
    if (/^https?:/.test(target!)) return false;
    const file = posix.join(posix.dirname(document), target!);
    // A link's text can be a function or class: [`decode`](src/core/codec/decode.ts).
    const name = /^`(\w+)`$/.exec(text!)?.[1];
    return !existsSync(file) || (name !== undefined && !new RegExp(`\\b${name}\\b`).test(readText(file)));
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});

test("the manual links to no folder, because the site publishes only files", () => {
  const targets = manual.flatMap(({ files }) => files);
  expect(targets).toContain("examples/broker.pcap.gz");
  expect(targets.filter((path) => statSync(path).isDirectory())).toEqual([]);
});

test.each(documents)("the anchors that %s links to are headings", (document) => {
  const links = listLinks(document).filter(({ file, anchor }) => anchor && file.endsWith(".md"));
  expect(links.filter(({ file, anchor }) => !listAnchors(file).includes(anchor!))).toEqual([]);
});

test.each(documents)("%s has no link to a local server, which would be dead on GitHub", (document) => {
  const prose = readText(document).replace(/```.*?```|`[^`]*`/gs, "");
  expect(prose.match(/https?:\/\/(?:127\.|localhost|\[::1\])\S*/g)).toBeNull();
});

test("on the site, a link with a page in its title leads to that page", () => {
  const page = renderPage('# Title\n\n[Mistakes](install.md#open "/gotchas/#client-id")', "docs/a.md", "../../");
  expect(page.html).toContain('<a href="../../gotchas/#client-id">');
  expect(page.linkedMarkdown).toContain("(../../gotchas/#client-id)");
  expect(page.files).toEqual([]);
});

test.each(documents)("in %s, a link that opens the Install page on GitHub promises nothing else", (document) => {
  const links = readText(document).matchAll(/\[([^\][]*)\]\([^()\s]*install\.md[^()]*\)/g);
  expect(Array.from(links, ([, text]) => text!).filter((text) => !/install|kwire serve/i.test(text))).toEqual([]);
});

test("the manual links to no source of a page, which wouldn't help on GitHub", () => {
  const targets = manual.flatMap(({ file }) => listLinks(file).map((link) => link.file));
  expect(targets.filter((file) => file.startsWith("site/"))).toEqual([]);
});

/** Returns the links to files of the repository. */
function listLinks(document: string): { file: string; anchor: string | undefined }[] {
  return Array.from(
    readText(document).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?[ )]/g),
    ([, path, anchor]) => ({
      file: path ? posix.join(posix.dirname(document), path) : document,
      anchor,
    }),
  );
}

/** Returns the IDs that GitHub gives to the headings. */
function listAnchors(document: string): string[] {
  const headings = readText(document).match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
}
