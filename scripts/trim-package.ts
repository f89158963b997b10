// Makes `dist/` smaller.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { ROOT } from "./lib/repository.mjs";

// The compiler indents with four spaces. These files have no text that spans lines.
for (const name of readdirSync(`${ROOT}dist`, { recursive: true, encoding: "utf8" })) {
  if (!/^codecs.*\.js$|\.d\.ts$/.test(name)) continue;
  const text = readFileSync(`${ROOT}dist/${name}`, "utf8");
  writeFileSync(
    `${ROOT}dist/${name}`,
    text.replace(/^(?: {4})+/gm, ({ length }) => "\t".repeat(length / 4)),
  );
}
