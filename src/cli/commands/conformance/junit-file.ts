import { existsSync, statSync, writeFileSync } from "node:fs";
import type { KwireError } from "../../../core/error/index.ts";
import { fileError } from "../../io/input.ts";

/** Writes the file of `--junit`, if there is one. Returns the error if that fails. */
export function writeJunit(path: string | undefined, makeXml: () => string): KwireError | undefined {
  if (path === undefined) return undefined;
  try {
    writeFileSync(path, makeXml());
    return undefined;
  } catch (error) {
    return fileError(path, error as Error);
  }
}

/** Writes that the run didn't finish. If the process is killed, the file mustn't keep the results of an earlier run. */
export function resetJunit(path: string | undefined, makeXml: (error: Error) => string): KwireError | undefined {
  const file = path !== undefined && existsSync(path) ? statSync(path) : undefined;
  // A pipe or a terminal would get two documents.
  if (file && !file.isFile() && !file.isDirectory()) return undefined;
  return writeJunit(path, () => makeXml(new Error("the run didn't finish")));
}
