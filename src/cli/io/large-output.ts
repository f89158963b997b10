import { closeSync, openSync, readSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import {
  checkOutput,
  explainWriteErrors,
  findStandardStream,
  isStream,
  nameDraft,
  type OutputKind,
  RECORDING,
  writeOutput,
} from "./output-file.ts";

const BUFFER_BYTES = 1 << 20;

/**
 * An output file that is made piece by piece, and only appears once it is complete. Until then, its bytes are in a file
 * without a name, so neither an error nor a signal leaves them on the disk.
 */
export class LargeOutput {
  size = 0;
  readonly #path: string;
  readonly #kind: OutputKind;
  #unnamed: number | undefined;
  #pending: Uint8Array[] = [];
  #storedBytes = 0;

  /** @throws KwireError `file` if kwire may not write it */
  constructor(path: string, kind: OutputKind) {
    checkOutput(path, kind);
    this.#path = path;
    this.#kind = kind;
  }

  /** Adds bytes, which must not change afterwards. */
  write(bytes: Uint8Array): void {
    this.#pending.push(bytes);
    this.size += bytes.length;
    if (this.size - this.#storedBytes >= BUFFER_BYTES) explainWriteErrors(this.#path, () => this.#store());
  }

  /** Makes the file appear. */
  finish(): void {
    try {
      writeOutput(this.#path, this.#kind, this.#readChunks());
    } finally {
      this.discard();
    }
  }

  /** Drops what was written. */
  discard(): void {
    if (this.#unnamed !== undefined) closeSync(this.#unnamed);
    this.#unnamed = undefined;
  }

  #store(): void {
    this.#unnamed ??= createUnnamedFile(isStream(this.#path) ? join(tmpdir(), "kwire") : this.#path);
    writeFileSync(this.#unnamed, Buffer.concat(this.#pending));
    this.#pending = [];
    this.#storedBytes = this.size;
  }

  *#readChunks(): Iterable<Uint8Array> {
    const buffer = Buffer.allocUnsafe(Math.min(BUFFER_BYTES, this.#storedBytes));
    for (let position = 0; position < this.#storedBytes;) {
      const count = readSync(this.#unnamed!, buffer, 0, buffer.length, position);
      position += count;
      yield buffer.subarray(0, count);
    }
    yield Buffer.concat(this.#pending);
  }
}

/**
 * Begins a recording that only appears once it is complete.
 * @throws KwireError `file` if kwire may not write it
 */
export function createRecording(path: string): LargeOutput {
  const recording = new LargeOutput(path, RECORDING);
  if (findStandardStream(path) === undefined || statSync(path).isCharacterDevice()) return recording;
  throw new KwireError("kwire prints its own text there", { code: "file", location: path, hint: "Choose a file." });
}

function createUnnamedFile(neighbor: string): number {
  const path = nameDraft(neighbor);
  const file = openSync(path, "wx+", 0o600);
  rmSync(path);
  return file;
}
