import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { KwireError } from "../error/index.ts";
import { plainBytes } from "../wire/index.ts";
import { fileError } from "./input.ts";
import type { Terminal } from "./terminal.ts";

const CHUNK_BYTES = 1 << 18;
const LONG_INPUT = 1 << 23;
/** Short input can fill the heap too, with many connections. */
const LARGE_HEAP = 1 << 25;

/**
 * Reads a file, or with `-` standard input, piece by piece. The next piece can use the same memory.
 * @param start position in a file
 * @throws KwireError `file` if it can't be read
 */
export async function* readChunks(
  terminal: Terminal,
  path: string,
  what: string,
  start = 0,
): AsyncIterable<Uint8Array> {
  let total = 0;
  let isLimited = false;
  for await (const chunk of path === "-" ? readPipe(terminal, what) : readFromFile(terminal, path, start)) {
    total += chunk.length;
    if (!isLimited && total > CHUNK_BYTES && (total > LONG_INPUT || process.memoryUsage().heapUsed > LARGE_HEAP)) {
      isLimited = true;
      limitHeap();
    }
    yield chunk;
  }
}

/** On long input, V8 would grow its space for new objects to more than 100 MB, and let garbage pile up. */
function limitHeap(): void {
  process.getBuiltinModule("node:v8").setFlagsFromString("--semi-space-growth-factor=1 --heap-growing-percent=50");
}

function* readFromFile(terminal: Terminal, path: string, start: number): Iterable<Uint8Array> {
  const buffer = new Uint8Array(CHUNK_BYTES);
  let file: number | undefined;
  try {
    file = openSync(path, "r");
    const { size } = fstatSync(file);
    let total = start;
    // A named pipe has no positions.
    const next = (): number => readSync(file!, buffer, 0, buffer.length, start === 0 ? null : total);
    for (let read = next(); read > 0; read = next()) {
      total += read;
      yield read === buffer.length ? buffer : buffer.subarray(0, read);
      terminal.showProgress(total, size);
    }
  } catch (error) {
    if (error instanceof KwireError || !(error instanceof Error && "code" in error)) throw error;
    throw fileError(path, error as NodeJS.ErrnoException);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Ctrl-C also stops the program that writes. So the first one is ignored: the pipe ends, and the output is complete. */
async function* readPipe(terminal: Terminal, what: string): AsyncIterable<Uint8Array> {
  const onInterrupt = (): void => terminal.note("Waiting for the end of the input. Press Ctrl-C again to quit.");
  if (!terminal.isInteractive) process.once("SIGINT", onInterrupt);
  try {
    for await (const chunk of terminal.chunks(what)) yield plainBytes(chunk);
  } finally {
    process.off("SIGINT", onInterrupt);
  }
}
