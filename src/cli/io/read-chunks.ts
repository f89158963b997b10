import { fstatSync, readSync } from "node:fs";
import { KwireError } from "../../core/error/index.ts";
import { allocate, plainBytes } from "../../core/wire/index.ts";
import { openFile } from "../../live/folders/index.ts";
import type { Chunks } from "../../traffic/dissect/index.ts";
import { fileError } from "./input.ts";
import { ignoreEcho } from "./interruptible.ts";
import { limitHeap } from "./limit-heap.ts";
import type { Terminal } from "./terminal.ts";

const CHUNK_BYTES = 1 << 19;
/** A file can grow while it's read. */
const MIN_CHUNK_BYTES = 1 << 12;
/** A shorter run can't fill much memory, and changing V8's settings takes time. */
export const LONG_RUN_S = 0.25;

/**
 * Reads a file, or with `-` standard input, piece by piece. The next piece can use the same memory.
 * @param start position in a file
 * @throws KwireError `file` if it can't be read
 */
export function readChunks(terminal: Terminal, path: string, what: string, start = 0): Chunks {
  return path === "-" ? readPipe(terminal, what) : readFromFile(terminal, path, start);
}

function* readFromFile(terminal: Terminal, path: string, start: number): Iterable<Uint8Array> {
  try {
    using file = openFile(path, "r");
    const stats = fstatSync(file.fd);
    const { size } = stats;
    // A large buffer for each of many small files would cause full garbage collections.
    const buffer = allocate(stats.isFile() ? Math.min(Math.max(size, MIN_CHUNK_BYTES), CHUNK_BYTES) : CHUNK_BYTES);
    let total = start;
    // A named pipe has no positions.
    const next = (): number => readSync(file.fd, buffer, 0, buffer.length, start === 0 ? null : total);
    for (let read = next(); read > 0; read = next()) {
      total += read;
      yield read === buffer.length ? buffer : buffer.subarray(0, read);
      terminal.showProgress(total, size);
      if (process.uptime() > LONG_RUN_S) limitHeap();
    }
  } catch (error) {
    if (error instanceof KwireError || !(error instanceof Error && "code" in error)) throw error;
    throw fileError(path, error as NodeJS.ErrnoException);
  }
}

/** Ctrl-C also stops the program that writes. So the first one is ignored: the pipe ends, and the output is complete. */
async function* readPipe(terminal: Terminal, what: string): AsyncIterable<Uint8Array> {
  const onInterrupt = (): void => {
    ignoreEcho("SIGINT");
    terminal.note("Waiting for the end of the input. Press Ctrl-C again to quit.");
  };
  if (!terminal.isInteractive) process.once("SIGINT", onInterrupt);
  try {
    for await (const chunk of terminal.chunks(what)) {
      yield plainBytes(chunk);
      if (process.uptime() > LONG_RUN_S) limitHeap();
    }
  } finally {
    process.off("SIGINT", onInterrupt);
  }
}
