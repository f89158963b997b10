import { Gunzip, type GzipOptions, gzipSync } from "fflate";
import { WireError } from "../error/index.ts";
import { type CompressionCodec, completeCodec, type Inflated, type InflateOptions } from "./codec.ts";
import { checkTrailer, readMembers, startsMember, TRAILER_SIZE } from "./gzip-members.ts";
import { chooseChunkSize, chooseInflateChunkSize, nodeZlib, tryInflate } from "./node-zlib.ts";
import { copyToNewMemory, corrupt, inflateInto, type Output } from "./output.ts";
import { readUint32LE } from "./words.ts";
import { ZlibContext } from "./zlib-context.ts";

export { inflateRaw } from "./deflate.ts";

/** Size of the chunks. They are small, so that the place of an error is known. */
const SMALL_PIECE = 4096;
const LARGE_PIECE = 0x1_0000;
/** Maximum ratio between output and input. */
const MAX_RATIO = 1032;
const DEFAULT_LEVEL = 6;
/** Maximum length of a header. The library reads an incomplete one again with every chunk, which takes quadratic time. */
const MAX_HEADER = 0x1_0000;
/** Size of a header without a name, plus the trailer. */
const SMALLEST = 10 + TRAILER_SIZE;
/** Only the decompressor is reused. A reused compressor's output can depend on its previous input. */
const decompressor = new ZlibContext("createGunzip");

/**
 * Reads and writes gzip like Java's GZIPInputStream, which also checks the checksum and size. Uses Node's zlib.
 * Browsers use pako, a port of zlib.
 */
export const gzip: CompressionCodec = completeCodec({
  inflate: (bytes, options) => inflateByNode(bytes, options) ?? inflate(bytes, options.maxBytes),
  deflateTransient: (bytes, level = DEFAULT_LEVEL) =>
    nodeZlib()?.gzipSync(bytes, { chunkSize: chooseChunkSize(bytes), level }) ??
    gzipSync(bytes, { mtime: 0, level } as GzipOptions),
});

function inflateByNode(bytes: Uint8Array, { maxBytes, keep = copyToNewMemory }: InflateOptions): Inflated | undefined {
  const zlib = nodeZlib();
  if (!zlib || bytes.length < SMALLEST) return undefined;
  const expected = readUint32LE(bytes, bytes.length - 4);
  const shared = decompressor.run(bytes, { expected, maxBytes, chunkSize: chooseInflateChunkSize(expected, maxBytes) });
  if (shared) return { bytes: keep(shared), error: undefined };
  const inflated = tryInflate(zlib.gunzipSync, bytes, maxBytes, expected);
  return inflated?.read === bytes.length ? { bytes: inflated.bytes, error: undefined } : undefined;
}

/** If Kafka would refuse the data, a more lenient library tries to read it. If that works, the reason is a flaw. */
function inflate(bytes: Uint8Array, maxBytes: number): Inflated {
  const strict = inflateInto(maxBytes, bytes.length * 4, (output) => readMembers(bytes, output));
  if (strict.error?.code !== "malformed") return strict;
  const readLeniently = (pieceSize: number): Inflated =>
    inflateInto(maxBytes, bytes.length * 4, (output) => gunzip(bytes, output, pieceSize));
  // The output of a large chunk can't exceed the limit. Small chunks find the place of an error, and the output before it.
  const piece = Math.max(SMALL_PIECE, Math.min(LARGE_PIECE, Math.floor(maxBytes / MAX_RATIO)));
  const lenient = readLeniently(piece);
  if (!lenient.error) return { ...lenient, flaw: strict.error };
  return piece > SMALL_PIECE ? readLeniently(SMALL_PIECE) : lenient;
}

/** @source RFC 1950: the method deflate, a window of at most 32 KiB, and two bytes that are a multiple of 31 */
function isZlib([method = 0, flags = 0]: Uint8Array): boolean {
  return (method & 0x8f) === 8 && (method * 256 + flags) % 31 === 0;
}

function gunzip(bytes: Uint8Array, output: Output, pieceSize: number): void {
  if (isZlib(bytes)) throw corrupt("expected gzip data, got zlib data, which has another header and trailer", 0);
  if (!startsMember(bytes, 0)) throw corrupt("expected gzip data", 0);
  if (bytes.length < SMALLEST)
    throw corrupt(`gzip: expected at least ${SMALLEST} bytes, got ${bytes.length}`, bytes.length);
  let ended = false;
  let unread = 0;
  const stream = new Gunzip((chunk, final) => {
    unread = 0;
    if (chunk.length > 0) output.push(chunk);
    ended ||= final;
  });
  let hasSeveralMembers = false;
  stream.onmember = () => {
    hasSeveralMembers = true;
  };
  for (let at = 0; at < bytes.length; at += pieceSize) {
    const piece = bytes.subarray(at, at + pieceSize);
    // The library calls back for every chunk, except inside a header.
    unread += piece.length;
    try {
      stream.push(piece, at + pieceSize >= bytes.length);
    } catch (error) {
      throw error instanceof WireError ? error : corrupt(`gzip: ${(error as Error).message}`, at);
    }
    if (unread > MAX_HEADER) throw corrupt(`gzip: expected a header of at most ${MAX_HEADER} bytes`, at);
  }
  if (!ended) throw corrupt("gzip: unexpected end of input", bytes.length);
  // With several members, a wrong trailer is only a flaw, because earlier releases read such data.
  if (!hasSeveralMembers) checkTrailer(bytes, bytes.length, output.bytes.subarray(0, output.length));
}
