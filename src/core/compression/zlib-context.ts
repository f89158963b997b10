/**
 * Each call of Node's zlib makes a stream, a native context and an output buffer. For a small batch, making and collecting
 * those takes as long as the work. No public function runs an existing context synchronously, so this module uses the
 * private properties `_handle` and `_writeState`.
 *
 * The risk: if Node changes the parameters of `writeSync`, its native code aborts the process, and nothing can catch that.
 * So only the major releases that CI tests take this path.
 * @module
 */

import { allocateText, plainBytes } from "../wire/index.ts";
import { nodeZlib } from "./node-zlib.ts";

/** Only add a release together with its row in `test/e2e/package/runtimes.test.ts`. */
export const TESTED_NODE_MAJORS: readonly number[] = [26];
/** The flag that ends a stream, by the function that creates it: `Z_FINISH` and `ZSTD_e_end`. */
const FINISH = { createGunzip: 4, createZstdCompress: 2, createZstdDecompress: 2 };
const CAPACITY = 1 << 21;

type Factory = "createGunzip" | "createZstdCompress" | "createZstdDecompress";

interface ZlibStream {
  _handle?: {
    writeSync?(
      flush: number,
      input: Uint8Array,
      from: number,
      size: number,
      output: Uint8Array,
      to: number,
      room: number,
    ): void;
  };
  /** The unused bytes of the output, and those of the input. */
  _writeState?: Uint32Array;
  destroyed: boolean;
  on(event: "error", listener: () => void): ZlibStream;
  reset(): void;
  destroy(): void;
}

interface OutputSizes {
  /** If this estimate doesn't fit, the context doesn't try. */
  expected: number;
  maxBytes: number;
  /** The same as for the public function, because zstd chooses its method by the room that it gets. */
  chunkSize: number;
}

/** A Buffer, like the results of the public functions. */
let output: Uint8Array | undefined;

/**
 * A context of Node's zlib that is used again and again. It leaves all errors to the public functions. The library keeps
 * three. The one that reads zstd holds up to 8 MiB, and the one that writes zstd about 35 MiB at the highest levels.
 */
export class ZlibContext {
  readonly #factory: Factory;
  readonly #options: object | undefined;
  readonly #isAllowed = isTestedNode();
  #stream: ZlibStream | undefined;

  constructor(factory: Factory, options?: object) {
    this.#factory = factory;
    this.#options = options;
  }

  /** Converts the whole input, and returns a view of shared memory; undefined if you must use the public function. */
  run(input: Uint8Array, { expected, maxBytes, chunkSize }: OutputSizes): Uint8Array | undefined {
    // After a finished frame, Node writes nothing for an empty input.
    if (input.length === 0) return undefined;
    const stream = this.#isAllowed && expected <= Math.min(maxBytes, CAPACITY - chunkSize) ? this.#open() : undefined;
    const state = stream?._writeState;
    if (!state || !stream._handle?.writeSync || !Number.isInteger(chunkSize)) return undefined;
    output ??= allocateText(CAPACITY);
    const bytes = plainBytes(input);
    let unread = bytes.length;
    for (let size = 0; size + chunkSize <= CAPACITY;) {
      stream._handle.writeSync(FINISH[this.#factory], bytes, bytes.length - unread, unread, output, size, chunkSize);
      size += chunkSize - state[0]!;
      unread = state[1]!;
      // An error destroys the stream.
      if (stream.destroyed || size > maxBytes) break;
      if (state[0] === 0) continue;
      if (unread > 0) break;
      // zstd starts the next frame by itself, and a reset would replace its context.
      if (this.#factory === "createGunzip") stream.reset();
      return output.subarray(0, size);
    }
    this.close();
    return undefined;
  }

  /** Frees the native memory. */
  close(): void {
    this.#stream?.destroy();
    this.#stream = undefined;
  }

  #open(): ZlibStream | undefined {
    const create = (nodeZlib() as Partial<Record<Factory, (options?: object) => ZlibStream>> | undefined)?.[
      this.#factory
    ];
    if (!create) return undefined;
    this.#stream ??= create(this.#options).on("error", () => {});
    return this.#stream;
  }
}

function isTestedNode(): boolean {
  const { process } = globalThis as { process?: { versions?: Record<string, string | undefined> } };
  const { node = "", uv, bun, deno, electron } = process?.versions ?? {};
  // Other runtimes claim a version of Node too. Most of them have no libuv.
  return Boolean(uv) && !bun && !deno && !electron && TESTED_NODE_MAJORS.includes(Number.parseInt(node, 10));
}
