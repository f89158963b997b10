import { statSync } from "node:fs";
import { basename, join } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { readRuleLines } from "../../../live/faults/index.ts";
import { listFolder } from "../../../live/folders/index.ts";
import type { ClientCheck } from "../check.ts";
import { toCheck } from "./case-check.ts";
import { parseCase } from "./case-file.ts";

const EXTENSION = ".case";

/**
 * Reads a case file, or those in a folder.
 * @throws KwireError `file`, or `usage` with the wrong line
 */
export function readCases(fileOrFolder: string): ClientCheck[] {
  const paths = listFiles(fileOrFolder);
  if (paths.length === 0)
    throw new KwireError(`expected files that end with ${EXTENSION}, got none`, {
      code: "file",
      location: fileOrFolder,
    });
  return paths.map((path) => {
    const faultCase = parseCase(readRuleLines(path), path);
    const name = basename(path).replace(/\.case$/i, "");
    faultCase.id ||= `case/${name.replaceAll(/[^\w.+-]/g, "-")}`;
    return { ...toCheck(faultCase), path };
  });
}

function listFiles(path: string): string[] {
  try {
    if (!statSync(path).isDirectory()) return [path];
    const names = listFolder(path).filter((name) => name.toLowerCase().endsWith(EXTENSION) && !name.startsWith("."));
    return names
      .sort()
      .map((name) => join(path, name))
      .filter((file) => statSync(file).isFile());
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const reason = code === "ENOENT" ? "no such file or folder" : `it can't be read (${code})`;
    throw new KwireError(reason, { code: "file", location: path, cause });
  }
}
