import { existsSync, readdirSync, statSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { PAGES } from "../site/src/manual/contents.ts";
import { filesBelow, readText } from "./source-file.ts";

const documents = [
  ...readdirSync(".").filter((file) => file.endsWith(".md")),
  "catalog/README.md",
  "oracle/README.md",
  ...["docs", "bench", "src"].flatMap((folder) => filesBelow(folder, /\.md$/)),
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
  const targets = PAGES.flatMap(({ file }) => listLinks(file).map((link) => link.file));
  expect(targets).toContain("examples/broker.pcap.gz");
  expect(targets.filter((path) => statSync(path).isDirectory())).toEqual([]);
});

test.each(documents)("the anchors that %s links to are headings", (document) => {
  const links = listLinks(document).filter(({ file, anchor }) => anchor && file.endsWith(".md"));
  expect(links.filter(({ file, anchor }) => !listAnchors(file).includes(anchor!))).toEqual([]);
});

/** Returns the links to files of the repository. */
function listLinks(document: string): { file: string; anchor: string | undefined }[] {
  return Array.from(readText(document).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]+))?\)/g), ([, path, anchor]) => ({
    file: path ? posix.join(posix.dirname(document), path) : document,
    anchor,
  }));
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
