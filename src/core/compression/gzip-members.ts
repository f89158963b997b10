import { Z_NO_FLUSH, Z_OK, Z_STREAM_END, ZStream, zlibInflate, zlibInflateInit2, zlibInflateReset } from "pako";
import { crc32 } from "../wire/index.ts";
import { corrupt, type Output } from "./output.ts";

/** A member ends with the CRC-32 and the size of its content. */
export const TRAILER_SIZE = 8;
const FIXED_HEADER_SIZE = 10;
const FLAGS = { checksum: 2, extra: 4, name: 8, comment: 16 };
/** zlib's `windowBits` for deflate data with a 32 KiB window and no header. */
const RAW_DEFLATE = -15;
const CHUNK_SIZE = 0x4000;

/**
 * Reads gzip as Kafka does: it parses each header and trailer itself, and leaves the data between them to zlib.
 * Bytes after a member are ignored, unless they begin with a valid header.
 * @throws WireError `malformed` or `limit`
 * @source Java 25, `GZIPInputStream`. Java 17 also ignores a valid header if at most 8 bytes follow it.
 */
export function readMembers(bytes: Uint8Array, output: Output): void {
  let dataStart = readHeader(bytes, 0);
  if (dataStart === undefined) throw corrupt("gzip: expected a whole header", 0);
  const stream = new ZStream();
  zlibInflateInit2(stream, RAW_DEFLATE);
  stream.input = bytes;
  stream.output = new Uint8Array(CHUNK_SIZE);
  while (dataStart !== undefined) {
    const outputStart = output.length;
    const end: number = readDeflate(stream, dataStart, output) + TRAILER_SIZE;
    checkTrailer(bytes, end, output.bytes.subarray(outputStart, output.length));
    dataStart = readHeader(bytes, end);
  }
}

/** Whether gzip's magic number and the method deflate are at this position. */
export function startsMember(bytes: Uint8Array, start: number): boolean {
  return bytes[start] === 0x1f && bytes[start + 1] === 0x8b && bytes[start + 2] === 8;
}

/** @throws WireError `malformed` unless the bytes before `end` are the trailer of this content */
function checkTrailer(bytes: Uint8Array, end: number, content: Uint8Array): void {
  if (end > bytes.length) throw corrupt("gzip: unexpected end of input", bytes.length);
  const trailer = new DataView(bytes.buffer, bytes.byteOffset + end - TRAILER_SIZE, TRAILER_SIZE);
  if (trailer.getUint32(0, true) !== crc32(content) || trailer.getUint32(4, true) !== content.length >>> 0)
    throw corrupt("gzip: wrong checksum or size", end - TRAILER_SIZE);
}

/** Returns the end of the header; undefined if there is no valid one. */
function readHeader(bytes: Uint8Array, start: number): number | undefined {
  if (!startsMember(bytes, start)) return undefined;
  const flags = bytes[start + 3]!;
  const uint16At = (at: number): number => bytes[at]! | (bytes[at + 1]! << 8);
  let at = start + FIXED_HEADER_SIZE;
  if (flags & FLAGS.extra) at += 2 + uint16At(at);
  for (const text of [FLAGS.name, FLAGS.comment]) if (flags & text) at = bytes.indexOf(0, at) + 1 || Infinity;
  const end = flags & FLAGS.checksum ? at + 2 : at;
  if (end > bytes.length) return undefined;
  const isIntact = end === at || uint16At(at) === (crc32(bytes.subarray(start, at)) & 0xffff);
  if (!isIntact && start === 0) throw corrupt("gzip: wrong checksum of the header", at);
  return isIntact ? end : undefined;
}

/** Returns the position after the deflate data. */
function readDeflate(stream: ZStream, start: number, output: Output): number {
  zlibInflateReset(stream);
  stream.next_in = start;
  stream.avail_in = stream.input.length - start;
  for (;;) {
    stream.next_out = 0;
    stream.avail_out = CHUNK_SIZE;
    const status = zlibInflate(stream, Z_NO_FLUSH);
    output.push(stream.output.subarray(0, stream.next_out));
    if (status === Z_STREAM_END) return stream.next_in;
    if (status !== Z_OK) throw corrupt(`gzip: ${stream.msg || "unexpected end of input"}`, stream.next_in - 1);
  }
}
