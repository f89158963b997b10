import { Inflate } from "fflate";
import { WireError } from "../error/index.ts";
import type { Inflated } from "./codec.ts";
import { corrupt, inflateInto } from "./output.ts";

/** A piece can grow 1,032 times, so small ones keep the output near its limit. */
const PIECE = 4096;

/** Reads deflate without a header or a checksum. Bytes after its end are ignored: some of Avro's libraries leave a few. */
export function inflateRaw(bytes: Uint8Array, maxBytes: number): Inflated {
  return inflateInto(maxBytes, bytes.length * 4, (output) => {
    const stream = new Inflate((chunk) => output.push(chunk));
    for (let at = 0; at < bytes.length; at += PIECE)
      try {
        stream.push(bytes.subarray(at, at + PIECE), at + PIECE >= bytes.length);
      } catch (error) {
        throw error instanceof WireError ? error : corrupt(`deflate: ${(error as Error).message}`, at);
      }
  });
}
