// Gives each entry point its declaration file, and copies those that they need from `.cache/types/` to `dist/types/`.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ENTRY_POINTS } from "./lib/entry-points.ts";
import { ROOT } from "./lib/repository.mjs";

const RELATIVE_IMPORT = /\b(?:from |import[ (])"(\.[^"]+)\.[jt]s"/g;

function writeDeclaration(name: string, text: string): void {
  const path = `${ROOT}dist/${name}.d.ts`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

for (const { source, target } of ENTRY_POINTS) writeDeclaration(target, `export * from "../types/${source}.js";\n`);

const needed = new Set(ENTRY_POINTS.map(({ source }) => source));
for (const name of needed) {
  const text = readFileSync(`${ROOT}.cache/types/${name}.d.ts`, "utf8");
  writeDeclaration(`types/${name}`, text);
  for (const [, imported] of text.matchAll(RELATIVE_IMPORT)) needed.add(join(dirname(name), imported!));
}
