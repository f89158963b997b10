import { openSync, ReadStream, statSync } from "node:fs";
import type { Readable } from "node:stream";
import { plainBytes } from "../../core/wire/index.ts";
import { fileError } from "./input.ts";
import { ignoreEcho } from "./interruptible.ts";
import { limitHeap } from "./limit-heap.ts";
import { LONG_RUN_S, readChunks } from "./read-chunks.ts";
import type { Terminal } from "./terminal.ts";

/** Ctrl-C usually stops the program that writes too. It gets this long for its last packets. */
const GRACE_MS = 1000;
/** After the answer, kwire waits this long in all for a pipe, and takes at most this many more bytes. */
const QUIET_MS = 250;
const BYTES_AFTER_ANSWER = 1 << 24;

/** Like {@link readChunks}, but timers run while a named pipe is quiet, and Ctrl-C ends a pipe even if its writer goes on. */
export async function* readLive(terminal: Terminal, path: string, what: string): AsyncIterable<Uint8Array> {
  const pipe = await openPipe(terminal, path, what);
  yield* pipe ? untilInterrupt(pipe) : readChunks(terminal, path, what);
}

/** Returns a reader like {@link readLive}. Once you have your answer, it only takes what arrives in a pipe at once. */
export function readUntilQuiet(hasAnswer: () => boolean): typeof readChunks {
  return async function* (terminal, path, what) {
    const pipe = await openPipe(terminal, path, what);
    // Standard input can be a file, which has an end.
    if (!pipe || pipe instanceof ReadStream) return yield* readChunks(terminal, path, what);
    const chunks = untilInterrupt(pipe);
    let waitedMs = 0;
    let extraBytes = 0;
    try {
      while (extraBytes < BYTES_AFTER_ANSWER) {
        const isExtra = hasAnswer();
        const waitStart = performance.now();
        const next = await (isExtra ? Promise.race([chunks.next(), waitFor(QUIET_MS - waitedMs)]) : chunks.next());
        if (!next || next.done) return;
        if (isExtra) waitedMs += performance.now() - waitStart;
        if (isExtra) extraBytes += next.value.length;
        yield next.value;
      }
      terminal.warn("kwire didn't wait for the checksum of this long pipe. To check it, pass a file.");
    } finally {
      pipe.destroy();
      await chunks.return();
    }
  };
}

/** Lets the event loop read once more at the end, because a busy machine may have paused this process all that time. */
function waitFor(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(() => setImmediate(resolve), Math.max(ms, 0)).unref());
}

/** Returns undefined for a file, and for standard input if it is a terminal. */
async function openPipe(terminal: Terminal, path: string, what: string): Promise<Readable | undefined> {
  if (path === "-") return terminal.isInteractive ? undefined : terminal.chunks(what);
  if (!isNamedPipe(path)) return undefined;
  const { Socket } = await import("node:net");
  try {
    return new Socket({ fd: openSync(path, "r"), readable: true, writable: false });
  } catch (error) {
    throw fileError(path, error as NodeJS.ErrnoException);
  }
}

function isNamedPipe(path: string): boolean {
  try {
    return statSync(path).isFIFO();
  } catch {
    // Reading the file reports it.
    return false;
  }
}

async function* untilInterrupt(pipe: Readable): AsyncGenerator<Uint8Array, void> {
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
