// Makes `dist/` smaller.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { rolldown } from "rolldown";
import { ROOT } from "./lib/repository.mjs";

// Only browsers use these libraries, and only a thirtieth of their 1.5 MB.
const ciphers = `${ROOT}dist/traffic/tls/noble-ciphers.js`;
const licenses = ["ciphers", "hashes"].map(
  (name) => `@noble/${name}\n\n${readFileSync(`${ROOT}node_modules/@noble/${name}/LICENSE`, "utf8")}`,
);
const bundle = await rolldown({ input: ciphers });
await bundle.write({ file: ciphers, minify: true, postBanner: `/*\n${licenses.join("\n")}*/` });

// The compiler indents with four spaces. These files have no text that spans lines.
for (const name of readdirSync(`${ROOT}dist`, { recursive: true, encoding: "utf8" })) {
  if (!/^codecs.*\.js$|\.d\.ts$/.test(name)) continue;
  const text = readFileSync(`${ROOT}dist/${name}`, "utf8");
  writeFileSync(
    `${ROOT}dist/${name}`,
    text.replace(/^(?: {4})+/gm, ({ length }) => "\t".repeat(length / 4)),
  );
}
