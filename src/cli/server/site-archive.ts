import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { KwireError } from "../../core/error/index.ts";

const HASH_BYTES = 32;
const SIZE_BYTES = 4;

/**
 * Packs the files of a site. Pages are so alike that one stream is far smaller than a zip, which compresses each by itself.
 *
 * The bytes: a SHA-256 of the rest, because brotli has no checksum; the unpacked size as uint32; a brotli stream. That has a
 * line of JSON with each path and size, then the contents.
 */
export function packSite(files: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : 1));
  const index = JSON.stringify(sorted.map(([path, bytes]) => [path, bytes.length]));
  const plain = Buffer.concat([Buffer.from(`${index}\n`), ...sorted.map(([, bytes]) => bytes)]);
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  const rest = Buffer.concat([Buffer.alloc(SIZE_BYTES), brotliCompressSync(plain, { params })]);
  rest.writeUInt32BE(plain.length);
  return Buffer.concat([hash("sha256", rest, "buffer"), rest]);
}

/**
 * Unpacks a file that {@link packSite} wrote.
 * @throws KwireError `file` if it's missing or damaged
 */
export function readSiteArchive(path: string): Map<string, Uint8Array> {
  const rest = readChecked(path);
  // With smaller chunks, Node would join them and need twice the memory.
  const chunkSize = rest.readUInt32BE() + constants.Z_MIN_CHUNK;
  const plain = brotliDecompressSync(rest.subarray(SIZE_BYTES), { chunkSize });
  let start = plain.indexOf("\n") + 1;
  const files = new Map<string, Uint8Array>();
  for (const [name, size] of JSON.parse(plain.toString("utf8", 0, start)) as [string, number][]) {
    files.set(name, plain.subarray(start, start + size));
    start += size;
  }
  return files;
}

function readChecked(path: string): Buffer {
  let problem = "is damaged";
  try {
    const archive = readFileSync(path);
    const rest = archive.subarray(HASH_BYTES);
    if (hash("sha256", rest, "buffer").equals(archive.subarray(0, HASH_BYTES))) return rest;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    problem = code === "ENOENT" ? "is missing" : `can't be read (${code})`;
  }
  const reason = `the site archive ${problem}. Install kwire again, or in a checkout run npm run build.`;
  throw new KwireError(reason, { code: "file", location: path });
}
