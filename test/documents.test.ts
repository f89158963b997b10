import { existsSync, readdirSync } from "node:fs";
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
