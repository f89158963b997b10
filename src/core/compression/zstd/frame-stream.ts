import { joinBytes } from "../../wire/index.ts";
import { corrupt, Output } from "../output.ts";
import { readUint32LE } from "../words.ts";
import { readBlock } from "./frame.ts";
import type { FrameState } from "./frame-state.ts";
import { LARGEST_HEADER, MAX_BLOCK, readFrameHeader, SKIPPABLE_MAGIC } from "./header.ts";
import { newHuffmanTable } from "./huffman.ts";
import { inputOf } from "./input.ts";
import { newDescribedTables } from "./sequences.ts";
import { Xxhash64 } from "./xxhash64.ts";

const NOTHING: Uint8Array = new Uint8Array(0);

/** A frame that isn't complete. */
interface OpenFrame {
  state: FrameState;
  window: number;
  /** Undefined if the frame has no checksum. */
  checksum: Xxhash64 | undefined;
  /** How much content is still to come, if the header says so. */
  bytesLeft: number | undefined;
  /** Whether only the checksum is missing. */
  isLast: boolean;
}

/** Inflates zstd frames piece by piece. It holds a block and the window, however long a frame is. */
export class FrameStream {
  /** The first wrong checksum or length so far, as a phrase about the file. */
  mismatch: string | undefined;
  readonly #onData: (bytes: Uint8Array) => void;
  #rest: Uint8Array = NOTHING;
  /** How many bytes of a skippable frame are still to come. */
  #skip = 0;
  #frame: OpenFrame | undefined;

  /** @param onData gets the content. The bytes are valid until it returns */
  constructor(onData: (bytes: Uint8Array) => void) {
    this.#onData = onData;
  }

  /** @throws WireError `malformed`; `limit` if the window is too large */
  push(chunk: Uint8Array): void {
    this.#rest = this.#rest.length === 0 ? chunk : joinBytes([this.#rest, chunk]);
    this.#read(false);
    // The chunk's memory may be used again.
    this.#rest = this.#rest.slice();
  }

  /** @throws WireError `malformed` if the last frame isn't complete */
  end(): void {
    this.#read(true);
    if (this.#frame || this.#skip > 0 || this.#rest.length > 0) throw corrupt("zstd: unexpected end of input");
  }

  #read(isEnd: boolean): void {
    while (this.#rest.length > 0) {
      const size = this.#frame ? this.#readPart(this.#frame) : this.#readStart(isEnd);
      if (size === 0) return;
      this.#rest = this.#rest.subarray(size);
    }
  }

  /** Reads the header of a frame, or a piece of a skippable one. @returns its size, or 0 if more bytes are needed */
  #readStart(isEnd: boolean): number {
    const bytes = this.#rest;
    if (this.#skip > 0) {
      const size = Math.min(this.#skip, bytes.length);
      this.#skip -= size;
      return size;
    }
    if (bytes.length < LARGEST_HEADER && !isEnd) return 0;
    const { view } = inputOf(bytes.subarray(0, LARGEST_HEADER));
    if (view.getUint32(0, true) >>> 4 === SKIPPABLE_MAGIC) {
      this.#skip = view.getUint32(4, true);
      return 8;
    }
    const { end, window, hasChecksum, contentSize } = readFrameHeader(bytes, 0);
    const state: FrameState = {
      input: inputOf(NOTHING),
      output: new Output(Number.POSITIVE_INFINITY, 2 * MAX_BLOCK),
      start: 0,
      maxBlock: Math.min(window, MAX_BLOCK),
      huffman: newHuffmanTable(),
      described: newDescribedTables(),
      tables: [],
      offsets: [1, 4, 8],
    };
    const checksum = hasChecksum ? new Xxhash64() : undefined;
    this.#frame = { state, window, checksum, bytesLeft: contentSize, isLast: false };
    return end;
  }

  /** Reads a block, or the checksum after the last one. @returns its size, or 0 if more bytes are needed */
  #readPart(frame: OpenFrame): number {
    const bytes = this.#rest;
    if (frame.isLast) {
      if (bytes.length < 4) return 0;
      const stored = readUint32LE(bytes, 0);
      if (stored !== frame.checksum!.finish()) this.mismatch ??= "its zstd checksum doesn't match its content";
      this.#frame = undefined;
      return 4;
    }
    if (bytes.length < 3) return 0;
    const word = bytes[0]! | (bytes[1]! << 8) | (bytes[2]! << 16);
    const type = (word >> 1) & 3;
    const content = word >> 3;
    const size = 3 + (type === 1 ? 1 : Math.min(content, MAX_BLOCK + 1));
    if (bytes.length < size) return 0;
    this.#inflate(frame, bytes.subarray(3, size), type, content);
    frame.isLast = (word & 1) === 1;
    if (frame.isLast && frame.bytesLeft) this.mismatch ??= "its zstd length doesn't match its content";
    if (frame.isLast && !frame.checksum) this.#frame = undefined;
    return size;
  }

  #inflate(frame: OpenFrame, block: Uint8Array, type: number, size: number): void {
    const { state, window } = frame;
    const { output } = state;
    // Keep the window only. Moving it when there is as much again makes each byte move once.
    if (output.length > 2 * Math.max(window, MAX_BLOCK)) {
      output.bytes.copyWithin(0, output.length - window, output.length);
      output.length = window;
    }
    const before = output.length;
    state.input = inputOf(block);
    // zstd passes over a compressed block without content.
    if (type !== 2 || size > 0) readBlock(state, 0, type, size);
    const content = output.bytes.subarray(before, output.length);
    frame.checksum?.add(content);
    if (frame.bytesLeft !== undefined) frame.bytesLeft -= content.length;
    if (content.length > 0) this.#onData(content);
  }
}
