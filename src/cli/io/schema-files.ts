import { KwireError } from "../../core/error/index.ts";
import { decodeStrictly } from "../../core/text/index.ts";

/** A schema's text and its source: `clients.jar!common/message/FetchRequest.json`. */
export interface SchemaFile {
  name: string;
  text: string;
}

/** Maximum number of schemas. Kafka 4.4.0 has 287, so a path with more isn't Kafka. */
export const MAX_FILES = 5_000;

/** Maximum size of a schema. The longest one in Kafka 4.4.0 has 30 KiB. */
export const MAX_FILE_BYTES: number = 1024 * 1024;

/** Maximum size of all schemas together. Those of Kafka 4.4.0 have 1 MiB. */
export const MAX_TOTAL_BYTES: number = 16 * 1024 * 1024;

/** Folders of a Kafka checkout that are skipped, because they are large or only have schemas for tests. */
const SKIPPED = new Set(["node_modules", "build", "target", "out", "bin", "test", "integration-test"]);

/** Folders with schemas: in a module of Kafka's sources, and at the top of a jar. */
const SCHEMA_FOLDER = /^(?:(?:.*\/)?src\/main\/resources\/)?(?:common\/)?(?:message|metadata)\/[^/]+\.json$/;

/** Whether to look for schemas in a folder with this name. */
export function mayHoldSchemas(folder: string): boolean {
  return !folder.startsWith(".") && !SKIPPED.has(folder);
}

/**
 * Returns the schema files among the paths, in order: those in Kafka's own folders for them, or if there are none,
 * every `.json` file at the top.
 * @param paths relative to the directory or archive, with `/`
 */
export function pickSchemaFiles(paths: readonly string[]): string[] {
  const inFolders = paths.filter((path) => SCHEMA_FOLDER.test(path) && !isSkipped(path));
  const picked = inFolders.length > 0 ? inFolders : paths.filter((path) => /^[^/]+\.json$/.test(path));
  return picked.sort();
}

function isSkipped(path: string): boolean {
  return path
    .split("/")
    .slice(0, -1)
    .some((folder) => !mayHoldSchemas(folder));
}

/** Returns the text of a schema file. A UTF-8 byte order mark stays, because Kafka's generator rejects it. */
export function schemaText(bytes: Uint8Array, file: string): string {
  const mark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? "\ufeff" : "";
  try {
    return mark + decodeStrictly(bytes);
  } catch (error) {
    const { reason, code, hint } = error as KwireError;
    throw new KwireError(reason, { code, hint, location: file });
  }
}
