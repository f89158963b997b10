import { existsSync, readdirSync, statSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { readText } from "./source-file.ts";

const documents = [
  ...readdirSync(".").filter((file) => file.endsWith(".md")),
  "catalog/README.md",
  "oracle/README.md",
  ...readdirSync("docs")
    .filter((file) => file.endsWith(".md"))
    .map((file) => `docs/${file}`),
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
  const targets = documents
    .filter((document) => document.startsWith("docs/"))
    .flatMap((document) => Array.from(readText(document).matchAll(/\]\((\.\.\/[^)#\s]+)/g), ([, path]) => path!));
  expect(targets).toContain("../examples/broker.pcap.gz");
  expect(targets.filter((path) => statSync(posix.join("docs", path)).isDirectory())).toEqual([]);
});
