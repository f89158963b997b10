import { KwireError } from "../../core/error/index.ts";
import { checkBytes, plainBytes } from "../../core/wire/index.ts";
import type { CaptureFile } from "../dissect/index.ts";

/**
 * A file: its path (only in Node), a `File` or `Blob`, its bytes, or a stream of them.
 * A stream may reuse a chunk's memory when it is asked for the next chunk.
 */
export type Source = string | Blob | Uint8Array | AsyncIterable<Uint8Array>;

const READ_BYTES = 1 << 20;
/** Everything in a chunk waits in memory for the loop, and a compressed chunk can grow a thousand times. */
const CHUNK_BYTES = 1 << 15;

/**
 * Prepares a source for reading.
 * @throws KwireError `file` if a path can't be opened
 */
export async function openSource(source: Source): Promise<CaptureFile> {
  if (typeof source === "string") return openPath(source);
  if (source instanceof Uint8Array)
    return {
      name: "bytes",
      isPipe: false,
      size: () => source.length,
      chunks: (start) => small([source.subarray(start)]),
    };
  if (!(source instanceof Blob)) return { name: "stream", isPipe: true, size: () => 0, chunks: () => small(source) };
  const name = "name" in source ? String(source.name) : "blob";
  return { name, isPipe: false, size: () => source.size, chunks: (start) => small(slices(source, start)) };
}

async function openPath(name: string): Promise<CaptureFile> {
  const fs = globalThis.process?.getBuiltinModule?.("node:fs");
  if (!fs) throw new TypeError("expected a File, bytes or a stream, got a path. Paths only work in Node");
  const fail = (cause: unknown): never => {
    throw new KwireError((cause as Error).message, { code: "file", location: name, cause });
  };
  const stats = await fs.promises.stat(name).catch(fail);
  return {
    name,
    isPipe: !stats.isFile(),
    size: () => stats.size,
    async *chunks(start) {
      try {
        yield* small(fs.createReadStream(name, { start: start || undefined, highWaterMark: READ_BYTES }));
      } catch (error) {
        fail(error);
      }
    },
  };
}

async function* slices(blob: Blob, start: number): AsyncIterable<Uint8Array> {
  for (let at = start; at < blob.size; at += READ_BYTES)
    yield new Uint8Array(await blob.slice(at, at + READ_BYTES).arrayBuffer());
}

async function* small(chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  for await (const chunk of chunks) {
    checkBytes(chunk);
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES) yield plainBytes(chunk).subarray(at, at + CHUNK_BYTES);
  }
}
