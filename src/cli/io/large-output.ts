import { closeSync, ftruncateSync, openSync, readSync, rmSync, statSync, writeFileSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import { holdSignals } from "./interruptible.ts";
import {
  checkOutput,
  explainWriteErrors,
  findStandardStream,
  isStream,
  nameDraft,
  type OutputKind,
  RECORDING,
  writeOutput,
  writeThroughDraft,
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

  /** Makes the file appear. A signal waits for that, so that it leaves no draft. */
  async finish(): Promise<void> {
    try {
      if (isStream(this.#path)) writeOutput(this.#path, this.#kind, this.#readChunks());
      else await holdSignals(() => writeThroughDraft(this.#path, this.#kind, (draft) => this.#moveTo(draft)));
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

  /** Moves the last piece first, and frees its space. So a disk with sparse files never has the whole output twice. */
  #moveTo(draft: number): void {
    writeAt(draft, Buffer.concat(this.#pending), this.#storedBytes);
    const buffer = Buffer.allocUnsafe(Math.min(BUFFER_BYTES, this.#storedBytes));
    for (let end = this.#storedBytes; end > 0; end -= buffer.length) {
      const start = Math.max(0, end - buffer.length);
      const piece = buffer.subarray(0, end - start);
      for (let at = 0; at < piece.length;) at += readSync(this.#unnamed!, piece, at, piece.length - at, start + at);
      ftruncateSync(this.#unnamed!, start);
      writeAt(draft, piece, start);
    }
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

function writeAt(file: number, bytes: Uint8Array, position: number): void {
  for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at, bytes.length - at, position + at);
}

function createUnnamedFile(neighbor: string): number {
  const path = nameDraft(neighbor);
  const file = openSync(path, "wx+", 0o600);
  rmSync(path);
  return file;
}
