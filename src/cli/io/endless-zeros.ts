import { KwireError } from "../../core/error/index.ts";
import { MAX_INPUT_BYTES } from "./input.ts";

/**
 * Passes on the chunks of a pipe. Logs and segments can have long runs of zeros, so only a limit can stop `/dev/zero`.
 * @throws KwireError `limit` for more zeros in a row than the largest segment has bytes
 */
export async function* limitZeros(
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  location?: string,
): AsyncGenerator<Uint8Array> {
  let zeroCount = 0;
  for await (const chunk of chunks) {
    zeroCount = isZeros(chunk) ? zeroCount + chunk.length : 0;
    if (zeroCount > MAX_INPUT_BYTES)
      throw new KwireError(`expected at most ${MAX_INPUT_BYTES} zeros in a row`, { code: "limit", location });
    yield chunk;
  }
}

/** Whether all bytes are 0. Comparing each byte with the next one is much faster than a loop. */
export function isZeros(bytes: Uint8Array): boolean {
  return !bytes[0] && Buffer.compare(bytes.subarray(1), bytes.subarray(0, -1)) === 0;
}
