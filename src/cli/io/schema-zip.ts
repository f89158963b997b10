import { type UnzipFileInfo, unzipSync } from "fflate";
import { KwireError } from "../../core/error/index.ts";
import { isAddedByMacos } from "../../core/text/index.ts";
import {
  MAX_FILE_BYTES,
  MAX_FILES,
  MAX_TOTAL_BYTES,
  pickSchemaFiles,
  type SchemaFile,
  schemaText,
} from "./schema-files.ts";

/** Maximum size of a jar, because it is read into memory as a whole. Kafka's are smaller. */
export const MAX_ARCHIVE_BYTES: number = 256 * 1024 * 1024;
const MAX_ENTRIES = 100_000;
/** Maximum packed size of all schemas together. This limits the work if an archive declares wrong sizes. */
const MAX_PACKED_BYTES = 2 * 1024 * 1024;

/**
 * Returns the schema files of a jar or zip. Only these are unpacked, after checking the sizes that the archive
 * declares. If a file is longer than declared, the rest is dropped.
 * @param path path of the archive, for names and errors
 * @throws KwireError `file` if it isn't a valid archive, `limit` if it has too many entries or schemas
 */
export function readSchemaZip(archive: Uint8Array, path: string): SchemaFile[] {
  const entries = listEntries(archive, path);
  const picked = pickSchemaFiles([...entries.keys()]);
  checkSizes(path, picked, entries);
  const wanted = new Set(picked);
  const files = unzip(archive, path, ({ name }) => wanted.has(name));
  return picked.map((name) => ({ name: `${path}!${name}`, text: schemaText(files[name]!, `${path}!${name}`) }));
}

function listEntries(archive: Uint8Array, path: string): Map<string, UnzipFileInfo> {
  const entries = new Map<string, UnzipFileInfo>();
  let count = 0;
  unzip(archive, path, (entry) => {
    if (++count > MAX_ENTRIES) throw tooMuch(path, `expected at most ${MAX_ENTRIES} entries`);
    if (!isAddedByMacos(entry.name)) entries.set(entry.name, entry);
    return false;
  });
  return entries;
}

function checkSizes(path: string, names: readonly string[], entries: ReadonlyMap<string, UnzipFileInfo>): void {
  if (names.length > MAX_FILES) throw tooMuch(path, `expected at most ${MAX_FILES} schemas, got ${names.length}`);
  let unpacked = 0;
  let packed = 0;
  for (const name of names) {
    const { size, originalSize } = entries.get(name)!;
    if (originalSize > MAX_FILE_BYTES)
      throw tooMuch(`${path}!${name}`, `expected at most ${MAX_FILE_BYTES} unpacked bytes, got ${originalSize}`);
    unpacked += originalSize;
    packed += size;
  }
  if (unpacked > MAX_TOTAL_BYTES)
    throw tooMuch(path, `expected schemas of at most ${MAX_TOTAL_BYTES} unpacked bytes, got ${unpacked}`);
  if (packed > MAX_PACKED_BYTES)
    throw tooMuch(path, `expected schemas of at most ${MAX_PACKED_BYTES} packed bytes, got ${packed}`);
}

function unzip(archive: Uint8Array, path: string, filter: (entry: UnzipFileInfo) => boolean) {
  try {
    return unzipSync(archive, { filter });
  } catch (error) {
    if (error instanceof KwireError) throw error;
    throw new KwireError("expected a valid jar or zip archive", { code: "file", location: path, cause: error });
  }
}

function tooMuch(location: string, reason: string): KwireError {
  return new KwireError(reason, { code: "limit", location });
}
