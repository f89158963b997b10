import { existsSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import type { PayloadSchemas } from "../../../core/payload/index.ts";
import { readSmallFile } from "../../../live/client/index.ts";
import { listFolderEntries } from "../../../live/folders/index.ts";

const SCHEMA_FILE = /\.(?:avsc|proto|json|protoset|desc|binpb)$/i;
const MAX_ENTRIES = 50_000;
const MAX_BYTES = 64 << 20;
const MAX_IMPORTS = 1_000;
const IMPORT = /^[^\0]{1,300}\.proto$/;

/**
 * Adds the schema files in a folder and below it.
 * @throws KwireError `file`
 */
export function addFolder(schemas: PayloadSchemas, folder: string): void {
  const paths = schemaFilesIn(folder);
  if (paths.length === 0) throw fileError(folder, "expected files such as 1.avsc, 2.proto or 3.json, got none");
  let size = 0;
  for (const path of paths) {
    const content = readSmallFile(path);
    size += content.length;
    if (size > MAX_BYTES) throw fileError(folder, "expected at most 64 MiB of schemas, got more");
    schemas.addFile(relative(folder, path), content);
  }
}

/**
 * Sets the schema of values without an ID. A `.proto` file may import files by their path from its own folder, or from one
 * around it.
 * @throws KwireError `file` or `schema`
 */
export function setValueSchema(schemas: PayloadSchemas, path: string, message: string | undefined): void {
  const roots = [dirname(resolve(path))];
  for (const root of roots) if (dirname(root) !== root) roots.push(dirname(root));
  let importCount = 0;
  schemas.setValueSchema(path, readSmallFile(path), message, (name) => {
    if (!IMPORT.test(name) || name.includes("..") || ++importCount > MAX_IMPORTS) return undefined;
    const imported = roots.map((root) => join(root, name)).find((candidate) => existsSync(candidate));
    return imported === undefined ? undefined : readSmallFile(imported);
  });
}

/** Files in the folder itself come last, so that their IDs win. Links to folders aren't followed. */
function schemaFilesIn(folder: string): string[] {
  if (!existsSync(folder)) {
    const hint = /^[\w.-]+:\d+/.test(folder) ? "a URL begins with http:// or https://" : undefined;
    throw fileError(folder.slice(folder.lastIndexOf("@") + 1), "no such folder", hint);
  }
  if (!statSync(folder).isDirectory())
    throw fileError(folder, "expected a folder or a URL, got a file", "for one schema, use --value-schema");
  const paths: string[] = [];
  const folders = [folder];
  let count = 0;
  for (const parent of folders)
    for (const entry of entriesOf(parent)) {
      if (++count > MAX_ENTRIES) throw fileError(folder, "expected a folder of schemas, got more than 50,000 files");
      if (entry.name.startsWith(".") || entry.name === "node_modules") continue;
      if (entry.isDirectory()) folders.push(join(parent, entry.name));
      else if (SCHEMA_FILE.test(entry.name)) paths.push(join(parent, entry.name));
    }
  return paths.reverse();
}

function entriesOf(folder: string): { name: string; isDirectory(): boolean }[] {
  try {
    return listFolderEntries(folder);
  } catch (error) {
    throw fileError(folder, `cannot read the folder (${(error as NodeJS.ErrnoException).code})`);
  }
}

function fileError(location: string, reason: string, hint?: string): KwireError {
  return new KwireError(reason, { code: "file", location, hint });
}
