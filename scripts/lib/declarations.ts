import { readFileSync } from "node:fs";
import { posix } from "node:path";

const RELATIVE_IMPORT = /\b(?:from |import[ (])"(\.[^"]+)\.[jt]s"/g;

/** Reads some declaration files of a folder, and all that they import. Names have no extension: `public/wire`. */
export function readDeclarations(folder: string, names: readonly string[]): Map<string, string> {
  const texts = new Map<string, string>();
  const needed = new Set(names);
  for (const name of needed) {
    const text = readFileSync(`${folder}/${name}.d.ts`, "utf8");
    texts.set(name, text);
    for (const [, imported] of text.matchAll(RELATIVE_IMPORT)) needed.add(posix.join(posix.dirname(name), imported!));
  }
  return texts;
}
