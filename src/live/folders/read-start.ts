import { closeSync, openSync, readSync } from "node:fs";

/** Reads at most the first `maxBytes` of a file or a pipe. */
export function readStart(path: string, maxBytes: number): Uint8Array {
  const buffer = Buffer.allocUnsafe(maxBytes);
  const file = openSync(path, "r");
  try {
    let size = 0;
    let count: number;
    do {
      count = readSync(file, buffer, size, maxBytes - size, null);
      size += count;
    } while (count > 0 && size < maxBytes);
    return new Uint8Array(buffer.subarray(0, size));
  } finally {
    closeSync(file);
  }
}
