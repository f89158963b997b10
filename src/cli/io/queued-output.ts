import { write } from "node:fs";
import type { OutputStream } from "./output-stream.ts";

const RETRY_MS = 10;
/** How long to wait at the end for a reader that takes nothing. Each queued megabyte adds a second. */
const PATIENCE_MS = 3000;
const BYTES_PER_MS = 1000;
/** Small pieces are joined up to this size. Half of a longer queue is written at once, to keep up with a busy event loop. */
const BATCH_BYTES = 1 << 18;

/**
 * Writes in the background, so that a full pipe, a stopped terminal or a slow disk can't block the event loop. The queue
 * has no limit of its own: check `writableLength` before you write.
 */
export class QueuedOutput implements OutputStream {
  writableLength = 0;
  readonly #target: OutputStream;
  readonly #onError: (error: NodeJS.ErrnoException) => void;
  #queue: Uint8Array[] = [];
  #writing: Promise<void> | undefined;
  #hasFailed = false;

  /** @param onError gets the first error. Later output is discarded. */
  constructor(target: OutputStream, onError: (error: NodeJS.ErrnoException) => void) {
    this.#target = target;
    this.#onError = onError;
  }

  get isTTY(): boolean | undefined {
    return this.#target.isTTY;
  }

  get columns(): number | undefined {
    return this.#target.columns;
  }

  write(content: string | Uint8Array, done?: () => void): void {
    this.keep(Buffer.from(content));
    done?.();
  }

  /** Like `write`, for bytes that won't change. */
  keep(bytes: Uint8Array): void {
    if (this.#hasFailed) return;
    this.#queue.push(bytes);
    this.writableLength += bytes.length;
    this.#writing ??= this.#drain();
  }

  /** Waits as long as the reader takes bytes. Returns false if it stopped early: a blocked write then keeps the process alive. */
  async isRead(): Promise<boolean> {
    for (let before = Number.POSITIVE_INFINITY; this.writableLength > 0 && this.writableLength < before;) {
      before = this.writableLength;
      const ms = PATIENCE_MS + before / BYTES_PER_MS;
      await Promise.race([this.#writing, new Promise((resolve) => setTimeout(resolve, ms).unref())]);
    }
    return this.writableLength === 0;
  }

  async #drain(): Promise<void> {
    try {
      do {
        const bytes = this.#nextBatch();
        for (let at = 0; at < bytes.length;) {
          const count = await this.#writeSome(bytes.subarray(at));
          at += count;
          this.writableLength -= count;
        }
      } while (this.#queue.length > 0);
    } catch (error) {
      this.#hasFailed = true;
      this.#queue = [];
      this.writableLength = 0;
      this.#onError(error as NodeJS.ErrnoException);
    }
    this.#writing = undefined;
  }

  #nextBatch(): Uint8Array {
    let count = 0;
    let size = 0;
    while (count < this.#queue.length && size < Math.max(BATCH_BYTES, this.writableLength / 2))
      size += this.#queue[count++]!.length;
    const parts = this.#queue.splice(0, count);
    return count === 1 ? parts[0]! : Buffer.concat(parts);
  }

  #writeSome(bytes: Uint8Array): Promise<number> {
    const { fd, isTTY } = this.#target;
    return new Promise((resolve, reject) => {
      // Only Node's stream gives a Windows console its own encoding, and there it doesn't block.
      if (fd === undefined || (isTTY && process.platform === "win32"))
        return this.#target.write(bytes, (error) => (error ? reject(error) : resolve(bytes.length)));
      write(fd, bytes, (error, count) => {
        if (!error) resolve(count);
        else if (error.code === "EAGAIN") setTimeout(resolve, RETRY_MS, 0);
        else reject(error);
      });
    });
  }
}
