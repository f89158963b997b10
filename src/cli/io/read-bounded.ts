import { closeSync, openSync, readSync } from "node:fs";
import { KwireError } from "../../core/error/index.ts";
import { joinBytes } from "../../core/wire/index.ts";

const CHUNK_BYTES = 1 << 16;

/**
 * Reads a whole file, or everything that comes through a pipe. Stops as soon as there is too much: /dev/zero has no end.
 * @throws KwireError `limit` for more than `maxBytes`; an error of `node:fs` if the file cannot be read
 */
export function readBounded(path: string, maxBytes: number): Uint8Array {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const buffer = new Uint8Array(CHUNK_BYTES);
  const file = openSync(path, "r");
  try {
    for (;;) {
      const read = readSync(file, buffer);
      if (read === 0) return joinBytes(chunks);
      size += read;
      if (size > maxBytes)
        throw new KwireError(`expected at most ${maxBytes} bytes`, { code: "limit", location: path });
      chunks.push(buffer.slice(0, read));
    }
  } finally {
    closeSync(file);
  }
}
