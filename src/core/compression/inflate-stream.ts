import { Gunzip } from "fflate";
import { WireError } from "../error/index.ts";
import { corrupt } from "./output.ts";
import { FrameStream } from "./zstd/frame-stream.ts";

/** Inflates a compressed file piece by piece, in little memory. */
export interface InflateStream {
  /** @throws WireError `malformed` or `limit` */
  push(chunk: Uint8Array): void;
  /** @throws WireError `malformed` if the file isn't complete */
  end(): void;
}

/** gzip inflates up to 1032 times, so what comes out of a piece stays small. */
const PIECE = 16_384;

/**
 * Recognizes a compressed file by its first four bytes. Returns undefined if it is neither gzip nor zstd.
 * @param onData gets the content. The bytes are valid until it returns
 */
export function inflateStream(head: Uint8Array, onData: (bytes: Uint8Array) => void): InflateStream | undefined {
  if (head[0] === 0x1f && head[1] === 0x8b) return new GzipStream(onData);
  if (head[0] === 0x28 && head[1] === 0xb5 && head[2] === 0x2f && head[3] === 0xfd) return new FrameStream(onData);
  return undefined;
}

class GzipStream implements InflateStream {
  readonly #gunzip: Gunzip;
  #ended = false;
  /** An error of `onData`, which isn't one of gzip. */
  #thrown: { error: unknown } | undefined;

  constructor(onData: (bytes: Uint8Array) => void) {
    this.#gunzip = new Gunzip((chunk, isFinal) => {
      this.#ended = isFinal;
      try {
        if (chunk.length > 0) onData(chunk);
      } catch (error) {
        this.#thrown = { error };
        throw error;
      }
    });
  }

  push(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length; at += PIECE) this.#push(chunk.subarray(at, at + PIECE), false);
  }

  end(): void {
    this.#push(new Uint8Array(0), true);
    if (!this.#ended) throw corrupt("gzip: unexpected end of input");
  }

  #push(piece: Uint8Array, isFinal: boolean): void {
    try {
      this.#gunzip.push(piece, isFinal);
    } catch (error) {
      if (this.#thrown) throw this.#thrown.error;
      throw error instanceof WireError ? error : corrupt(`gzip: ${(error as Error).message}`);
    }
  }
}
