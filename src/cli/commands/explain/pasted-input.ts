import { createReadStream } from "node:fs";
import { damagedFileError, inflateStream } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { grouped } from "../../../core/text/index.ts";
import { isZeros, limitZeros } from "../../io/endless-zeros.ts";
import { fileError, findInputSize, joinInput, STANDARD_INPUT, START_BYTES, type StartCheck } from "../../io/input.ts";
import type { Terminal } from "../../io/terminal.ts";

/** So few compressed bytes are inflated at once that their content stays small. */
const COMPRESSED_PIECE = 4096;

/** A file or a pipe that is read once. It keeps its bytes until it's known to be a long log. */
export class PastedInput {
  /** The number of bytes so far. */
  length = 0;
  /** The length of a file. Undefined for a pipe. */
  readonly size: number | undefined;
  isCompressed = false;
  isKept = true;
  /** Says where a compressed file broke off. */
  damage: string | undefined;
  /** Says that a compressed file was read to its end, and has a wrong checksum or length. */
  checksumError: KwireError | undefined;
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #file: string;
  readonly #location: string;
  readonly #checkStart: StartCheck;
  #kept: Uint8Array[] = [];
  /** A log that was truncated in place can start with gigabytes of zeros. They are only counted. */
  #zeroCount = 0;

  /** @param file `-` is standard input */
  constructor(terminal: Terminal, file: string, checkStart: StartCheck) {
    const source = file === "-" ? terminal.chunks("bytes or text") : chunksOf(file);
    this.size = findInputSize(terminal, file);
    this.#chunks = source[Symbol.asyncIterator]();
    this.#file = file;
    this.#location = file === "-" ? STANDARD_INPUT : file;
    this.#checkStart = checkStart;
  }

  /** Returns the bytes piece by piece: inflated if they are gzip or zstd, and without whole pieces of zeros at the start. */
  async *content(): AsyncGenerator<Uint8Array> {
    let hasStarted = false;
    const chunks = this.#inflated();
    for await (const chunk of this.size === undefined ? limitZeros(chunks, this.#location) : chunks) {
      hasStarted ||= !isZeros(chunk);
      if (hasStarted) yield chunk;
    }
  }

  /** Reads the rest, and returns all bytes as they are. */
  whole(): Promise<Uint8Array> {
    return joinInput(this.#fromStart(), this.#file, this.size, this.#checkStart);
  }

  /** Stops keeping the bytes. */
  forget(): void {
    this.isKept = false;
    this.#kept = [];
  }

  /** Returns the error for an input beyond a limit. */
  tooLong(expected: string): KwireError {
    return new KwireError(`expected ${expected}`, { code: "limit", location: this.#location });
  }

  /** Returns the error for a compressed file that broke off. */
  incomplete(): KwireError {
    return new KwireError("the file is truncated or damaged", { code: "malformed", location: this.#location });
  }

  async #read(): Promise<Uint8Array | undefined> {
    const { value: chunk } = await this.#chunks.next();
    if (!chunk) return undefined;
    if (this.#zeroCount === this.length && isZeros(chunk)) this.#zeroCount += chunk.length;
    else if (this.isKept) this.#kept.push(chunk);
    this.length += chunk.length;
    return chunk;
  }

  async *#fromStart(): AsyncGenerator<Uint8Array> {
    const zeros = new Uint8Array(Math.min(this.#zeroCount, START_BYTES));
    for (let left = this.#zeroCount; left > 0; left -= zeros.length) yield zeros.subarray(0, left);
    yield* this.#kept;
    this.forget();
    for (let chunk = await this.#read(); chunk; chunk = await this.#read()) yield chunk;
  }

  async *#inflated(): AsyncGenerator<Uint8Array> {
    let chunk = await this.#read();
    const output: Uint8Array[] = [];
    const inflater = chunk && inflateStream(chunk, (bytes) => output.push(bytes.slice()));
    this.isCompressed = inflater !== undefined;
    if (!inflater) {
      for (; chunk; chunk = await this.#read()) yield chunk;
      return;
    }
    try {
      for (; chunk; chunk = await this.#read())
        for (let at = 0; at < chunk.length; at += COMPRESSED_PIECE) {
          inflater.push(chunk.subarray(at, at + COMPRESSED_PIECE));
          yield* output.splice(0);
        }
      inflater.end();
      if (inflater.mismatch) this.checksumError = damagedFileError(inflater.mismatch, this.#location);
    } catch (error) {
      if (!(error instanceof KwireError) || error.code === "file") throw error;
      this.damage = `The file is truncated or damaged within its first ${grouped(this.length)} bytes (${error.reason}). The rest of the log is missing.`;
    }
    yield* output;
  }
}

async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(file);
  } catch (error) {
    throw fileError(file, error as Error);
  }
}
