// Makes `dist/` smaller.
import { readFileSync, writeFileSync } from "node:fs";
import { listFilesBelow } from "../src/live/folders/index.ts";
import { ROOT } from "./lib/repository.mjs";

// The compiler indents with four spaces. These files have no text that spans lines.
for (const name of listFilesBelow(`${ROOT}dist`)) {
  if (!/^codecs.*\.js$|\.d\.ts$/.test(name)) continue;
  const text = readFileSync(`${ROOT}dist/${name}`, "utf8");
  writeFileSync(
    `${ROOT}dist/${name}`,
    text.replace(/^(?: {4})+/gm, ({ length }) => "\t".repeat(length / 4)),
  );
}
