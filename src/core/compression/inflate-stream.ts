import {
  Z_BUF_ERROR,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  ZStream,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
} from "pako";
import { KwireError } from "../error/index.ts";
import { plainBytes, toHex } from "../wire/index.ts";
import { corrupt } from "./output.ts";
import { FrameStream } from "./zstd/frame-stream.ts";

/** Inflates a compressed file piece by piece, in little memory. */
export interface InflateStream {
  /** @throws WireError `malformed` or `limit` */
  push(chunk: Uint8Array): void;
  /** @throws WireError `malformed` if the file isn't complete */
  end(): void;
  /** The first wrong checksum or length so far, as a phrase about the file. It doesn't stop the reading. */
  readonly mismatch: string | undefined;
}

/** The first four bytes of a zstd file, in hex: a frame, or a skippable frame such as those of pzstd. */
export const ZSTD_START: RegExp = /^(?:28b52ffd|5.2a4d18)/;

/** zlib's `windowBits` for a window of 32 KiB, with gzip's header and trailer. */
const GZIP_WINDOW_BITS = 31;
const OUTPUT_SIZE = 0x4_0000;
/** A file may end with zeros, and with this many other bytes, such as a line break. */
const MAX_STRAY_BYTES = 3;
/** The fields of a member's trailer, by zlib's message for a wrong one. */
const TRAILER_FIELDS: Record<string, { name: string; bytesAfter: number }> = {
  "incorrect data check": { name: "checksum", bytesAfter: 4 },
  "incorrect length check": { name: "length", bytesAfter: 0 },
};

/**
 * Recognizes a compressed file by its first four bytes. Returns undefined if it is neither gzip nor zstd.
 * @param onData gets the content. The bytes are valid until it returns
 */
export function inflateStream(head: Uint8Array, onData: (bytes: Uint8Array) => void): InflateStream | undefined {
  if (head[0] === 0x1f && head[1] === 0x8b) return new GzipStream(onData);
  if (ZSTD_START.test(toHex(head.subarray(0, 4)))) return new FrameStream(onData);
  return undefined;
}

/** Returns the error for an {@link InflateStream.mismatch}. */
export function damagedFileError(mismatch: string, location?: string): KwireError {
  return new KwireError(`the file is damaged: ${mismatch}`, {
    code: "malformed",
    location,
    hint: "what was read may be wrong. Get another copy",
  });
}

class GzipStream implements InflateStream {
  mismatch: string | undefined;
  readonly #onData: (bytes: Uint8Array) => void;
  readonly #stream = new ZStream();
  #isInMember = true;
  /** How many bytes of a trailer are still to come after its wrong checksum. */
  #skip = 0;
  #isPastMembers = false;
  #strayCount = 0;

  constructor(onData: (bytes: Uint8Array) => void) {
    this.#onData = onData;
    zlibInflateInit2(this.#stream, GZIP_WINDOW_BITS);
    this.#stream.output = new Uint8Array(OUTPUT_SIZE);
  }

  push(chunk: Uint8Array): void {
    let at = 0;
    while (at < chunk.length) {
      if (this.#isInMember) at = this.#readMember(chunk, at);
      else if (this.#startsMember(chunk[at]!)) this.#isInMember = true;
      else this.#skipByte(chunk[at++]!);
    }
  }

  end(): void {
    if (this.#isInMember) throw corrupt("gzip: unexpected end of input");
  }

  /** Returns the position after the member, or the end of the chunk. */
  #readMember(chunk: Uint8Array, start: number): number {
    const stream = this.#stream;
    stream.input = plainBytes(chunk);
    stream.next_in = start;
    stream.avail_in = chunk.length - start;
    let status: number;
    do {
      stream.next_out = 0;
      stream.avail_out = OUTPUT_SIZE;
      status = zlibInflate(stream, Z_NO_FLUSH);
      if (stream.next_out > 0) this.#onData(stream.output.subarray(0, stream.next_out));
    } while (status === Z_OK && stream.avail_out === 0);
    if (status === Z_OK || status === Z_BUF_ERROR) return stream.next_in;
    if (status !== Z_STREAM_END) this.#noteMismatch(stream.msg);
    zlibInflateReset(stream);
    this.#isInMember = false;
    return stream.next_in;
  }

  /** @throws WireError `malformed` unless zlib's message is about a trailer */
  #noteMismatch(message: string): void {
    const field = TRAILER_FIELDS[message];
    if (!field) throw corrupt(`gzip: ${message}`);
    this.mismatch ??= `its gzip ${field.name} doesn't match its content`;
    this.#skip = field.bytesAfter;
  }

  #startsMember(byte: number): boolean {
    return byte === 0x1f && this.#skip === 0 && !this.#isPastMembers;
  }

  #skipByte(byte: number): void {
    if (this.#skip > 0) return void this.#skip--;
    this.#isPastMembers = true;
    if (byte !== 0) this.#strayCount++;
    if (this.#strayCount > MAX_STRAY_BYTES) throw corrupt("gzip: expected the end of the file, got other data");
  }
}
