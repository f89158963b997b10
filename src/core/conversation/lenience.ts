import { int32At } from "../wire/index.ts";
import type { Connection } from "./connection.ts";
import type { RequestPiece, ResponsePiece, SentRequest } from "./pieces.ts";
import type { Side } from "./side.ts";

/** The bytes of a frame's size. */
const SIZE_BYTES = 4;
/** A frame that follows one with a wrong size is only looked for up to this size. Most other bytes are a larger number. */
const MAX_FOLLOWER_BYTES = 1 << 24;

/** Whether the body of a frame fits its layout to the last byte. If the frame is truncated, whether it still can. */
export type BodyCheck = (frame: RequestPiece | ResponsePiece) => boolean;

/**
 * Finds the frames of a peer that makes a mistake in their first bytes: a wrong correlation ID, or a size that counts
 * itself. Only the body can prove that.
 */
export class Lenience {
  /** Whether the next response must belong to the oldest request that waits, because no request or response is missing. */
  isInStep = false;
  /** The API of a request without a response, if there was one. Some brokers respond to it nevertheless. */
  unansweredApi: number | undefined;
  #hasWrongIds = false;
  readonly #fits: BodyCheck;

  constructor(fits: BodyCheck) {
    this.#fits = fits;
  }

  /** Returns the request that the frame at the front responds to, if it has another correlation ID. */
  ownerOf(connection: Connection, side: Side, head: Uint8Array): SentRequest | undefined {
    if (side.direction === "request" || !this.isInStep || head.length < side.headSize) return undefined;
    const { pending } = connection;
    const { oldest } = pending;
    const id = int32At(head, SIZE_BYTES);
    if (!oldest || oldest.correlationId === id || oldest.apiKey === this.unansweredApi) return undefined;
    if (connection.check("response", head.subarray(0, SIZE_BYTES))) return undefined;
    const size = SIZE_BYTES + int32At(head, 0);
    const bytes = side.queue.peek(size);
    // Without a byte of the rest, there is nothing to check yet.
    if (bytes.length === side.headSize && size > bytes.length) return oldest;
    const fitsAs = (request: SentRequest): boolean => {
      const piece = connection.peek("response", side.byteOffset, bytes, request);
      return piece.kind === "response" && this.#fits(piece);
    };
    // An ID that is off by one can be that of the next request. So can that of a response that is out of order.
    const named = this.#hasWrongIds ? undefined : pending.find(id);
    if ((named && fitsAs(named)) || !fitsAs(oldest)) return undefined;
    this.#hasWrongIds ||= bytes.length === size;
    return oldest;
  }

  /** Takes the frame at the front without its last 4 bytes, if these are the size of the next frame. */
  cutBeforeNext(connection: Connection, side: Side, frame: Uint8Array): RequestPiece | ResponsePiece | undefined {
    if (side.queue.length === frame.length || side.frameSize === 0) return undefined;
    const start = frame.length - SIZE_BYTES;
    const size = int32At(frame, start);
    if (size < SIZE_BYTES || size > MAX_FOLLOWER_BYTES) return undefined;
    const bytes = side.queue.peek(start + side.headSize);
    return connection.frameEnd(side.direction, bytes, start, true) === 0 ? undefined : this.cutEarly(connection, side);
  }

  /** Takes the frame at the front without the last 4 bytes that its size claims, if its body is whole without them. */
  cutEarly(connection: Connection, side: Side): RequestPiece | ResponsePiece | undefined {
    const { direction, byteOffset, queue, frameSize } = side;
    const bytes = queue.peek(frameSize - SIZE_BYTES);
    const piece = connection.peek(direction, byteOffset, bytes);
    if (piece.kind !== "request" && piece.kind !== "response") return undefined;
    const whole = { ...piece, isTruncated: false };
    if (!this.#fits(whole)) return undefined;
    connection.remember(whole);
    side.skip(bytes.length);
    return whole;
  }
}
