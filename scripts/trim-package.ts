// Makes `dist/` smaller.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { rolldown } from "rolldown";
import { ROOT } from "./lib/repository.mjs";

/** Bundles libraries into the only file that imports them, so that the package doesn't depend on them. */
async function inline(path: string, libraries: readonly string[]): Promise<void> {
  const file = `${ROOT}dist/${path}`;
  const licenses = libraries.map((name) => `${name}\n\n${readFileSync(`${ROOT}node_modules/${name}/LICENSE`, "utf8")}`);
  const bundle = await rolldown({
    input: file,
    platform: "browser",
    external: (module, from) =>
      from === undefined ? false : resolve(from) === resolve(file) && module.startsWith("."),
  });
  await bundle.write({ file, minify: true, postBanner: `/*\n${licenses.join("\n")}*/` });
}

// Only browsers use these libraries, and only a thirtieth of their 1.5 MB.
await inline("traffic/tls/noble-ciphers.js", ["@noble/ciphers", "@noble/hashes"]);

// The compiler indents with four spaces. These files have no text that spans lines.
for (const name of readdirSync(`${ROOT}dist`, { recursive: true, encoding: "utf8" })) {
  if (!/^codecs.*\.js$|\.d\.ts$/.test(name)) continue;
  const text = readFileSync(`${ROOT}dist/${name}`, "utf8");
  writeFileSync(
    `${ROOT}dist/${name}`,
    text.replace(/^(?: {4})+/gm, ({ length }) => "\t".repeat(length / 4)),
  );
}
