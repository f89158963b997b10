import { readSync } from "node:fs";
import { openFile } from "./open-file.ts";

/** Reads at most the first `maxBytes` of a file or a pipe. */
export function readStart(path: string, maxBytes: number): Uint8Array {
  const buffer = Buffer.allocUnsafe(maxBytes);
  using file = openFile(path, "r");
  let size = 0;
  let count: number;
  do {
    count = readSync(file.fd, buffer, size, maxBytes - size, null);
    size += count;
  } while (count > 0 && size < maxBytes);
  return new Uint8Array(buffer.subarray(0, size));
}
