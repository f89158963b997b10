import { writeSync } from "node:fs";
import type { OutputStream } from "./output-stream.ts";

/**
 * Writes to a pipe or file, and returns when the bytes are written. Node's own streams would keep everything in memory
 * that a slow reader hasn't taken yet.
 */
export function blockingOutput(file: number, onError: (error: NodeJS.ErrnoException) => void): OutputStream {
  return {
    fd: file,
    write(content, done) {
      const bytes = typeof content === "string" ? Buffer.from(content) : content;
      try {
        for (let at = 0; at < bytes.length;) at += writeSome(file, bytes, at);
      } catch (error) {
        onError(error as NodeJS.ErrnoException);
      }
      done?.();
    },
  };
}

function writeSome(file: number, bytes: Uint8Array, at: number): number {
  try {
    return writeSync(file, bytes, at);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    // The pipe is full, and another program has made it non-blocking. Sleep for a millisecond.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    return 0;
  }
}
