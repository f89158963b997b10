import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll } from "vitest";

/** The certificates and stores of `data/make-stores.sh`. Paths have slashes, so they can be written into Java's files. */
export const STORES: string = fileURLToPath(new URL("data/stores", import.meta.url)).replaceAll("\\", "/");

/** Makes a folder that is removed after the tests of a file. `file` writes into it, and returns the path. */
export function temporaryFiles(): { folder: string; file(content: string | Uint8Array, name?: string): string } {
  const folder = mkdtempSync(join(tmpdir(), "kwire-client-")).replaceAll("\\", "/");
  afterAll(() => rmSync(folder, { recursive: true }));
  let count = 0;
  const file = (content: string | Uint8Array, name = `${++count}`): string => {
    writeFileSync(`${folder}/${name}`, content);
    return `${folder}/${name}`;
  };
  return { folder, file };
}
