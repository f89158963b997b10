import type { Direction } from "../catalog/index.ts";
import { ByteQueue } from "./byte-queue.ts";
import { HEAD_SIZE, type Refusal } from "./connection.ts";
import { FrameSearch } from "./frame-search.ts";
import type { BlockSource } from "./memory-pool.ts";
import type { Refused, UnknownPiece } from "./pieces.ts";

/** Enough for a header with the start of its client ID. */
const REFUSED_BYTES = 32;

/** One direction of a connection. */
export class Side {
  readonly direction: Direction;
  readonly headSize: number;
  readonly queue: ByteQueue;
  /** Position of the queue's first byte in the stream. */
  byteOffset = 0;
  /** Set while looking for the next frame. */
  search: FrameSearch | undefined;
  /** Number of missing bytes in a truncated frame. They may still arrive. */
  missing = 0;
  /** Size of the frame at the front once its head is checked, otherwise 0. */
  frameSize = 0;
  /** Size of the last chunk. */
  chunkBytes = 0;
  /** How many bytes of guessed frames may still be checked. */
  checkBudget = 0;
  #refused: Refused | undefined;

  constructor(direction: Direction, pool: BlockSource | undefined) {
    this.queue = new ByteQueue(pool);
    this.direction = direction;
    this.headSize = HEAD_SIZE[direction];
  }

  take(size: number): Uint8Array {
    const bytes = this.queue.peek(size);
    this.skip(bytes.length);
    return bytes;
  }

  /** Removes bytes that you have peeked at. */
  skip(size: number): void {
    this.queue.skip(size);
    this.frameSize = 0;
    this.byteOffset += size;
  }

  /** Gives up the frame at the front, and begins to search for the next one. */
  refuse({ code, reason, at }: Refusal): void {
    const { direction, queue } = this;
    const head = new Uint8Array(queue.peek(REFUSED_BYTES));
    this.#refused = { direction, code, reason, at, head, available: queue.length };
    this.search = new FrameSearch(1);
  }

  takeUnknown(size: number): UnknownPiece {
    const { direction, byteOffset } = this;
    const refused = this.#refused;
    this.#refused = undefined;
    return { kind: "unknown", direction, byteOffset, bytes: this.take(size), ...(refused && { refused }) };
  }
}
