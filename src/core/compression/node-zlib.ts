import { plainBytes } from "../wire/index.ts";

/** The functions of Node's zlib that we use. Other runtimes may lack zstd. */
interface NodeZlib {
  gzipSync(bytes: Uint8Array, options: { chunkSize: number; level: number }): Uint8Array;
  gunzipSync: InflateSync;
  zstdCompressSync?: (bytes: Uint8Array, options: { chunkSize: number; params: Record<number, number> }) => Uint8Array;
  zstdDecompressSync?: InflateSync;
}

/** Decompresses everything at once, and returns how much input was used. */
export type InflateSync = (
  bytes: Uint8Array,
  options: { chunkSize: number; maxOutputLength: number; info: true },
) => object;

/** Maximum size of the output chunks. They are smaller if less output is expected. */
const LARGEST_CHUNK = 0x4_0000;
const SMALLEST_CHUNK = 64;

/** Returns Node's zlib; undefined in browsers. */
export function nodeZlib(): NodeZlib | undefined {
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => NodeZlib | undefined } };
  return process?.getBuiltinModule?.("node:zlib");
}

/** Returns a chunk size that usually holds the compressed bytes. Node takes small chunks from a fast pool. */
export function chooseChunkSize(uncompressed: Uint8Array): number {
  return Math.min(LARGEST_CHUNK, (uncompressed.length >>> 1) + 512);
}

/** Returns the chunk size for decompressing. With room for one more byte, zlib notices the end without another chunk. */
export function chooseInflateChunkSize(expected: number, maxBytes: number): number {
  return Math.max(SMALLEST_CHUNK, Math.min(LARGEST_CHUNK, expected, maxBytes) + 1);
}

/** Returns zlib's output with no other data in its `buffer`. Node's chunks are uninitialized, or part of a pool. */
function isolate(output: Uint8Array, chunkSize: number): Uint8Array {
  const { buffer, byteOffset, length } = output;
  if (buffer.byteLength === length) return plainBytes(output);
  if (buffer.byteLength !== chunkSize || byteOffset > 0 || length < chunkSize / 2) return new Uint8Array(output);
  return new Uint8Array(buffer).fill(0, length).subarray(0, length);
}

/**
 * Decompresses data that zlib accepts.
 * @param expected estimated size of the output
 * @returns the output and how much input was used; undefined on any error, because zlib doesn't say where it failed
 */
export function tryInflate(
  inflate: InflateSync,
  bytes: Uint8Array,
  maxBytes: number,
  expected: number,
): { bytes: Uint8Array; read: number } | undefined {
  const chunkSize = chooseInflateChunkSize(expected, maxBytes);
  const maxOutputLength = Math.min(maxBytes, 0x7fff_ffff);
  try {
    const answer = inflate(bytes, { chunkSize, maxOutputLength, info: true });
    const { buffer, engine } = answer as { buffer: Uint8Array; engine: { bytesWritten: number } };
    return { bytes: isolate(buffer, chunkSize), read: engine.bytesWritten };
  } catch {
    return undefined;
  }
}
