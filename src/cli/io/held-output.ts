import { Writer } from "../../core/wire/index.ts";
import type { Terminal } from "./terminal.ts";

/** Short pieces are joined up to this size, because each piece costs memory and a system call. */
const PIECE_BYTES = 1 << 16;

/** Keeps output and warnings until it's clear that the input is valid. */
export class HeldOutput {
  /** A string is a warning. */
  readonly #pieces: (Uint8Array | string)[] = [];
  #writer = new Writer();

  write(bytes: Uint8Array): void {
    this.#writer.raw(bytes);
    if (this.#writer.length >= PIECE_BYTES) this.#endPiece();
  }

  warn(text: string): void {
    this.#endPiece();
    this.#pieces.push(text);
  }

  /** Writes everything, in its order. */
  async release(terminal: Terminal): Promise<void> {
    this.#endPiece();
    for (const piece of this.#pieces) {
      if (typeof piece === "string") terminal.warn(piece);
      else if (piece.length > 0) await terminal.write(piece);
    }
  }

  #endPiece(): void {
    this.#pieces.push(this.#writer.finish());
    this.#writer = new Writer();
  }
}
