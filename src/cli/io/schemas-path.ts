/** Reads message schemas from files, directories, Kafka checkouts and jars. Needs Node. @module */

import { statSync } from "node:fs";
import { join } from "node:path";
import { Catalog, defaultCatalog, extendCatalog } from "../../core/catalog/index.ts";
import { formatSchemaProblem, KwireError, SchemaError, type SchemaProblem } from "../../core/error/index.ts";
import { checkHeaderVersions, type MessageSchema, parseSchema } from "../../core/schema/index.ts";
import { listFolderEntries } from "../../live/folders/index.ts";
import { readBounded } from "./read-bounded.ts";
import {
  MAX_FILE_BYTES,
  MAX_FILES,
  MAX_TOTAL_BYTES,
  mayHoldSchemas,
  pickSchemaFiles,
  type SchemaFile,
  schemaText,
} from "./schema-files.ts";
import { MAX_ARCHIVE_BYTES, readSchemaZip } from "./schema-zip.ts";

/**
 * Maximum number of files and folders. A Kafka checkout has about 15,000, so a path with more is probably a home
 * directory.
 */
const MAX_VISITED = 200_000;

/**
 * Returns the message schemas at a path, with Kafka's own descriptions, sorted by file name. The path is one of these:
 *
 * - a schema file
 * - a directory with `.json` files
 * - a Kafka checkout, or any directory that contains `src/main/resources/common/message` or similar folders
 * - a jar or zip
 *
 * @throws SchemaError with all problems if a schema is invalid or two have the same name; KwireError `file` if there is
 * no schema or the path can't be read, `limit` if there are far more files than in Kafka
 */
export function readSchemas(path: string): { schemas: MessageSchema[]; warnings: string[] } {
  const schemas: MessageSchema[] = [];
  const problems: SchemaProblem[] = [];
  const fileByName = new Map<string, string>();
  for (const { name: file, text } of readSchemaFiles(path)) {
    const parsed = parseSchema(text, file, { mode: "load" });
    for (const problem of parsed.problems) problems.push(problem);
    if (!parsed.schema) continue;
    const { name } = parsed.schema;
    const other = fileByName.get(name);
    if (other !== undefined) problems.push(nameTaken(file, name, other));
    fileByName.set(name, file);
    schemas.push(parsed.schema);
  }
  const errors = problems.filter(({ severity }) => severity === "error");
  if (errors.length > 0) throw new SchemaError(errors);
  const headerErrors = checkHeaderVersions(schemas, [...schemas, ...missingHeaders(schemas)]);
  if (headerErrors.length > 0) throw new SchemaError(headerErrors);
  return { schemas, warnings: problems.map(formatSchemaProblem) };
}

/** Messages that every frame needs. A folder with a few schemas doesn't have them. */
const HEADERS = ["RequestHeader", "ResponseHeader"];

/** Returns kwire's own schemas of the headers that aren't among these. */
export function missingHeaders(schemas: readonly MessageSchema[]): MessageSchema[] {
  const missing = HEADERS.filter((name) => !schemas.some((schema) => schema.name === name));
  return missing.map((name) => defaultCatalog().message(name));
}

/**
 * Returns a catalogue of the message schemas at a path. It has kwire's error codes, and kwire's headers if the path has
 * none.
 * @throws as {@link readSchemas}
 */
export function readCatalog(path: string): { catalog: Catalog; warnings: string[] } {
  const { schemas, warnings } = readSchemas(path);
  const facts = { errors: () => defaultCatalog().errors };
  return { catalog: new Catalog([...schemas, ...missingHeaders(schemas)], { facts }), warnings };
}

/**
 * Returns the shipped catalogue with the message schemas at a path.
 * @throws as {@link readSchemas}
 */
export function readExtendedCatalog(path: string): { catalog: Catalog; warnings: string[] } {
  const { schemas, warnings } = readSchemas(path);
  const catalog = extendCatalog(schemas);
  for (const schema of schemas)
    if ((schema.type === "request" || schema.type === "response") && !catalog.apiOf(schema))
      warnings.push(
        `${path}: expected one request and one response with API key ${schema.apiKey}, like ${schema.name}`,
      );
  return { catalog, warnings };
}

/** Reads the files that {@link readSchemas} parses. */
export function readSchemaFiles(path: string): SchemaFile[] {
  const files = readFiles(path);
  if (files.length === 0) throw noSchemas(path);
  return files;
}

function nameTaken(file: string, name: string, other: string): SchemaProblem {
  const text = `${other} already has a message ${name}`;
  return { severity: "error", file, line: 1, column: 1, path: "/name", text };
}

function noSchemas(path: string): KwireError {
  return new KwireError("no message schemas found", {
    code: "file",
    location: path,
    hint: "kwire looks for src/main/resources/{common/message,common/metadata,message}/*.json, the same folders in a jar, and *.json at the top",
  });
}

function readFiles(path: string): SchemaFile[] {
  try {
    if (statSync(path).isDirectory()) return readDirectory(path);
    const bytes = readRegular(path, MAX_ARCHIVE_BYTES);
    return isZip(path, bytes) ? readSchemaZip(bytes, path) : [schemaFile(path, bytes)];
  } catch (error) {
    if (error instanceof KwireError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === "ENOENT" ? "no such file or directory" : message;
    throw new KwireError(reason, { code: "file", location: path, cause: error });
  }
}

function isZip(path: string, bytes: Uint8Array): boolean {
  return /\.(?:jar|zip)$/i.test(path) || (bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3 && bytes[3] === 4);
}

/** Reading a named pipe would wait until another program writes to it. */
function readRegular(path: string, maxBytes: number): Uint8Array {
  if (!statSync(path).isFile()) throw new KwireError("expected a regular file", { code: "file", location: path });
  return readBounded(path, maxBytes);
}

function schemaFile(path: string, bytes: Uint8Array): SchemaFile {
  if (bytes.length > MAX_FILE_BYTES)
    throw tooMuch(path, `expected a schema of at most ${MAX_FILE_BYTES} bytes, got ${bytes.length}`);
  return { name: path, text: schemaText(bytes, path) };
}

function readDirectory(root: string): SchemaFile[] {
  const paths = pickSchemaFiles(listJsonFiles(root));
  if (paths.length > MAX_FILES) throw tooMuch(root, `expected at most ${MAX_FILES} schemas, got ${paths.length}`);
  let size = 0;
  return paths.map((name) => {
    const path = join(root, name);
    const bytes = readRegular(path, MAX_FILE_BYTES);
    size += bytes.length;
    if (size > MAX_TOTAL_BYTES) throw tooMuch(root, `expected schemas of at most ${MAX_TOTAL_BYTES} bytes in total`);
    return schemaFile(path, bytes);
  });
}

/** Returns the paths in a directory, with `/`. Symbolic links to folders aren't followed. */
function listJsonFiles(root: string): string[] {
  const found: string[] = [];
  let visited = 0;
  const visit = (folder: string): void => {
    for (const entry of listFolderEntries(join(root, folder))) {
      if (++visited > MAX_VISITED) throw tooMuch(root, `expected at most ${MAX_VISITED} files and folders in it`);
      const path = `${folder}${entry.name}`;
      if (!entry.isDirectory()) {
        if (path.endsWith(".json")) found.push(path);
      } else if (mayHoldSchemas(entry.name)) visit(`${path}/`);
    }
  };
  visit("");
  return found;
}

function tooMuch(location: string, reason: string): KwireError {
  return new KwireError(reason, { code: "limit", location });
}
