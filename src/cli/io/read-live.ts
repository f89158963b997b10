import { openSync, statSync } from "node:fs";
import type { Readable } from "node:stream";
import { plainBytes } from "../../core/wire/index.ts";
import type { Chunks } from "../../traffic/dissect/index.ts";
import { fileError } from "./input.ts";
import { ignoreEcho } from "./interruptible.ts";
import { limitHeap } from "./limit-heap.ts";
import { LONG_RUN_S, readChunks } from "./read-chunks.ts";
import type { Terminal } from "./terminal.ts";

/** Ctrl-C usually stops the program that writes too. It gets this long for its last packets. */
const GRACE_MS = 1000;

/** Like {@link readChunks}, but timers run while a named pipe is quiet, and Ctrl-C ends a pipe even if its writer goes on. */
export function readLive(terminal: Terminal, path: string, what: string): Chunks {
  if (path === "-")
    return terminal.isInteractive ? readChunks(terminal, path, what) : untilInterrupt(terminal.chunks(what));
  return isNamedPipe(path) ? readNamedPipe(path) : readChunks(terminal, path, what);
}

function isNamedPipe(path: string): boolean {
  try {
    return statSync(path).isFIFO();
  } catch {
    // Reading the file reports it.
    return false;
  }
}

async function* readNamedPipe(path: string): AsyncIterable<Uint8Array> {
  const { Socket } = await import("node:net");
  let fd: number;
  try {
    fd = openSync(path, "r");
  } catch (error) {
    throw fileError(path, error as NodeJS.ErrnoException);
  }
  yield* untilInterrupt(new Socket({ fd, readable: true, writable: false }));
}

async function* untilInterrupt(pipe: Readable): AsyncIterable<Uint8Array> {
  let grace: NodeJS.Timeout | undefined;
  const onInterrupt = (): void => {
    ignoreEcho("SIGINT");
    grace = setTimeout(() => pipe.destroy(), GRACE_MS);
  };
  process.once("SIGINT", onInterrupt);
  try {
    for await (const chunk of pipe) {
      yield plainBytes(chunk);
      if (process.uptime() > LONG_RUN_S) limitHeap();
    }
  } catch (error) {
    if (!grace || (error as NodeJS.ErrnoException).code !== "ERR_STREAM_PREMATURE_CLOSE") throw error;
  } finally {
    clearTimeout(grace);
    process.off("SIGINT", onInterrupt);
  }
}
