import type { Direction } from "../catalog/index.ts";
import { WireError } from "../error/index.ts";
import { checkBytes, int32At } from "../wire/index.ts";
import { Connection, type ConnectionOptions, type Refusal, refusalOf } from "./connection.ts";
import { FOREIGN_BYTES, recognizeForeign } from "./foreign.ts";
import { FrameSearch, type Probe } from "./frame-search.ts";
import type { Lenience } from "./lenience.ts";
import type { BlockSource } from "./memory-pool.ts";
import type { PendingRequests } from "./pending-requests.ts";
import type { Piece, RequestPiece, ResponsePiece } from "./pieces.ts";
import { Side } from "./side.ts";

/** The default of the broker's `socket.request.max.bytes`. */
const MAX_FRAME_BYTES = 104_857_600;
/** Guessed frames can overlap. Without a limit, checking them could take quadratic time. */
const CHECKS_PER_BYTE = 16;

/** Behaviour if the next bytes can't be a frame. */
export type OnFault =
  /** Throw an error with the position, now and at every later call. For a client or a server. */
  | "stop"
  /** Skip to the next frame. For a capture, which may have gaps. */
  | "search"
  /** Return all later bytes of both directions as they arrive, the waiting ones at once. For a proxy. */
  | "pass";

/** Options of a conversation. */
export interface ConversationOptions extends Pick<ConnectionOptions, "apis"> {
  onFault: OnFault;
  /** Largest size of a frame: 100 MiB by default, as in brokers. */
  maxFrameBytes?: number | undefined;
  /** Largest size of a response, if that differs. Clients have no limit. */
  maxResponseBytes?: number | undefined;
  /** Whether a request with an unknown API key is a frame; true by default. */
  allowUnknown?: boolean | undefined;
  /**
   * With a pool, you can reuse the memory of a chunk after you have asked for all its pieces. Pieces are then only valid
   * until the next chunk of any conversation with this pool.
   */
  pool?: BlockSource | undefined;
  /** Checks the body of a frame that a search has found, because other bytes often look like a header. */
  isPlausible?: ((frame: RequestPiece | ResponsePiece) => boolean) | undefined;
  /** Makes it find the frames of a peer that gets a size or a correlation ID wrong. */
  lenience?: Lenience | undefined;
}

/**
 * Splits both directions of a connection into frames, and matches responses to requests. It reads only headers.
 *
 * It handles everything that changes how a connection is read: SASL tokens without headers, requests without a
 * response, and the response that brokers send as v0 if they don't know the version of an ApiVersions request.
 */
export class Conversation {
  readonly #connection: Connection;
  readonly #requests: Side;
  readonly #responses: Side;
  readonly #onFault: OnFault;
  readonly #isPlausible: ConversationOptions["isPlausible"];
  readonly #lenience: Lenience | undefined;
  readonly #reusesChunks: boolean;
  /** Set after a refusal if the conversation stops at refusals. */
  #error: WireError | undefined;
  /** Set after a refusal if the conversation passes everything on. */
  #isPassing = false;

  constructor(options: ConversationOptions) {
    const {
      apis,
      onFault,
      maxFrameBytes = MAX_FRAME_BYTES,
      maxResponseBytes = maxFrameBytes,
      allowUnknown = true,
      pool,
    } = options;
    this.#connection = new Connection({
      apis,
      takesPart: onFault === "stop",
      maxFrameBytes,
      maxResponseBytes,
      allowUnknown,
    });
    this.#onFault = onFault;
    this.#isPlausible = options.isPlausible;
    this.#lenience = options.lenience;
    this.#reusesChunks = pool !== undefined;
    this.#requests = new Side("request", pool);
    this.#responses = new Side("response", pool);
  }

  /**
   * Announces a request that you send as the client.
   * @param frame its bytes; the end may be missing
   * @throws WireError if the bytes aren't a request, or another request with this correlation ID waits for its response
   */
  addSent(frame: Uint8Array): void {
    checkBytes(frame);
    const refusal = this.#connection.addSent(frame);
    if (refusal)
      throw new WireError(refusal.reason, { code: refusal.code, byteOffset: refusal.at, message: "sent request" });
  }

  /** Requests without a response yet. */
  get pending(): PendingRequests {
    return this.#connection.pending;
  }

  /** The lenience of the options. */
  get lenience(): Lenience | undefined {
    return this.#lenience;
  }

  /** Number of bytes that aren't in a piece yet. */
  get queuedBytes(): number {
    return this.#requests.queue.length + this.#responses.queue.length;
  }

  /** Says that the next bytes of a direction begin a frame, and returns the pieces before them. */
  restart(direction: Direction): Piece[] {
    const pieces = this.end(direction);
    Object.assign(this.#sideOf(direction), { search: undefined, missing: 0 });
    return pieces;
  }

  /** Says that a direction pauses. Returns the frame at its front if that is whole, but its size counts itself. */
  pause(direction: Direction): Piece | undefined {
    const side = this.#sideOf(direction);
    return side.frameSize === side.queue.length + 4 ? this.#lenience?.cutEarly(this.#connection, side) : undefined;
  }

  /** Whether it is unknown where the next frame of a direction begins. */
  isSearching(direction: Direction): boolean {
    return this.#sideOf(direction).search !== undefined;
  }

  /** Says that the start of the connection is missing, so the first bytes may be inside a frame. */
  skipStart(): void {
    for (const side of [this.#requests, this.#responses]) side.search = new FrameSearch(0);
  }

  /** Says whether the next frames of a direction are SASL tokens without headers. */
  expectTokens(direction: Direction, isExpected: boolean): void {
    this.#connection.expectTokens(direction, isExpected);
  }

  /**
   * Adds bytes and returns the pieces that are complete, one at a time, as you iterate. If you stop early, the next
   * call returns the rest.
   * @throws WireError after the last frame, if the conversation stops there; TypeError if the chunk isn't a Uint8Array
   */
  push(direction: Direction, chunk: Uint8Array): Generator<Piece, void, undefined> {
    checkBytes(chunk);
    this.add(direction, chunk);
    return this.#pieces(direction);
  }

  /** Adds bytes. With {@link next}, it does the same as {@link push} without the cost of an iterator for each packet. */
  add(direction: Direction, chunk: Uint8Array): void {
    const side = this.#sideOf(direction);
    // Ignore input after an error.
    if (!this.#error) side.queue.push(chunk);
    side.chunkBytes = chunk.length;
    side.checkBudget += CHECKS_PER_BYTE * chunk.length;
  }

  /**
   * Passes over the first bytes of a chunk, as far as they belong to frames that you don't want. Their bodies aren't put
   * together. It stops at anything unusual, so {@link add} the rest.
   * @param isWanted gets a frame as far as the chunk has it
   * @returns the number of bytes
   */
  passOver(
    direction: Direction,
    chunk: Uint8Array,
    isWanted: (frame: RequestPiece | ResponsePiece) => boolean,
  ): number {
    const side = this.#sideOf(direction);
    if (side.queue.length > 0 || side.search) return 0;
    const connection = this.#connection;
    let at = side.missing;
    while (at + side.headSize <= chunk.length) {
      const end = connection.frameEnd(direction, chunk, at, true);
      if (end === 0) {
        // The size of the frame before may have counted itself.
        if (at >= 4 && connection.frameEnd(direction, chunk, at - 4, true) > 0) at -= 4;
        break;
      }
      const bytes = at === 0 && end >= chunk.length ? chunk : chunk.subarray(at, end);
      const piece = connection.peek(direction, side.byteOffset + at, bytes);
      if (!(piece.kind === "request" || (piece.kind === "response" && !piece.isOutOfOrder)) || isWanted(piece)) break;
      connection.remember(piece);
      at = end;
    }
    const count = Math.min(at, chunk.length);
    side.missing = at - count;
    side.byteOffset += count;
    return count;
  }

  /** Returns the next piece; undefined if it isn't complete. */
  next(direction: Direction): Piece | undefined {
    if (this.#error) throw this.#error;
    const side = this.#sideOf(direction);
    let piece = this.#next(side);
    if (this.#isPassing) piece ??= this.#next(side === this.#requests ? this.#responses : this.#requests);
    if (!piece && this.#reusesChunks) side.queue.detach();
    return piece;
  }

  /** Copies the bytes that aren't in a piece yet, so that you can reuse the memory of their chunks. */
  detach(direction: Direction): void {
    this.#sideOf(direction).queue.detach();
  }

  /**
   * Skips bytes that are missing in a capture. If the gap is inside a frame, the frame's size shows where the next one
   * starts.
   * @returns the pieces before the gap
   */
  gap(direction: Direction, size: number): Piece[] {
    const pieces = this.end(direction);
    const side = this.#sideOf(direction);
    side.byteOffset += size;
    side.missing -= size;
    if (side.missing >= 0) return pieces;
    side.missing = 0;
    side.search = new FrameSearch(0);
    return pieces;
  }

  /**
   * Ends a direction and returns the pieces that are left.
   * @throws WireError if the conversation stops at refusals and bytes are left: `truncated` inside a frame, `leftover` if
   * you didn't iterate over all frames
   */
  end(direction: Direction): Piece[] {
    const side = this.#sideOf(direction);
    const refusal = this.#onFault === "stop" && !this.#error && this.#refusalAtEnd(side);
    if (refusal) this.#stop(side, refusal);
    const pieces = [...this.#pieces(direction)];
    while (side.queue.length > 0) {
      pieces.push(this.#truncated(side));
      for (const piece of this.#pieces(direction)) pieces.push(piece);
    }
    return pieces;
  }

  #sideOf(direction: Direction): Side {
    return direction === "request" ? this.#requests : this.#responses;
  }

  *#pieces(direction: Direction): Generator<Piece, void, undefined> {
    for (let piece = this.next(direction); piece; piece = this.next(direction)) yield piece;
  }

  #next(side: Side): Piece | undefined {
    while (side.queue.length > 0) {
      if (this.#isPassing) return side.takeUnknown(Number.POSITIVE_INFINITY);
      if (side.missing > 0) {
        const piece = side.takeUnknown(side.missing);
        side.missing -= piece.bytes.length;
        return piece;
      }
      if (side.search) {
        const { skipped, found } = this.#advance(side, side.search);
        if (found) side.search = undefined;
        if (skipped > 0) return side.takeUnknown(skipped);
        if (!found) return undefined;
      }
      const piece = this.#cut(side);
      if (piece?.kind !== "refusal") return piece;
      if (this.#onFault === "search") side.refuse(piece);
      else if (this.#onFault === "stop") this.#stop(side, piece);
      else {
        this.#isPassing = true;
        return { error: errorOf(side, piece), ...side.takeUnknown(Number.POSITIVE_INFINITY) };
      }
    }
    return undefined;
  }

  #advance(side: Side, search: FrameSearch): { skipped: number; found: boolean } {
    const bytes = side.queue.peek(Number.POSITIVE_INFINITY);
    return search.advance(bytes, this.#probe(side, bytes));
  }

  #probe(side: Side, bytes: Uint8Array): Probe {
    const { direction, byteOffset, chunkBytes } = side;
    const check = this.#isPlausible;
    return {
      headSize: side.headSize,
      // The start of a packet is only enough evidence together with the body.
      packetStart: check ? bytes.length - chunkBytes : -1,
      endOf: (start, beginsPacket) => this.#connection.frameEnd(direction, bytes, start, beginsPacket),
      isPlausible: (start, end) => {
        if (!check) return true;
        const frame = bytes.subarray(start, end);
        if (frame.length > side.checkBudget) return false;
        side.checkBudget -= frame.length;
        const piece = this.#connection.peek(direction, byteOffset + start, frame);
        return (piece.kind === "request" || piece.kind === "response") && check(piece);
      },
    };
  }

  /** Returns the frame at the front; undefined if it isn't complete. */
  #cut(side: Side): Piece | Refusal | undefined {
    const { direction, queue } = side;
    if (this.#reusesChunks && queue.length < side.frameSize) return undefined;
    const head = queue.peek(side.headSize);
    if (head.length < 4) return undefined;
    const owner = this.#lenience?.ownerOf(this.#connection, side, head);
    const refusal = !owner && this.#connection.check(direction, head);
    if (refusal) return refusal;
    const size = 4 + int32At(head, 0);
    if (head.length === side.headSize) side.frameSize = size;
    queue.expect(size);
    if (this.#reusesChunks && queue.length < size) return undefined;
    const bytes = queue.peek(size);
    if (bytes.length < size) return undefined;
    const shorter = this.#lenience?.cutBeforeNext(this.#connection, side, bytes);
    if (shorter) return shorter;
    const piece = this.#connection.read(direction, side.byteOffset, bytes, owner);
    if (piece.kind !== "refusal") side.skip(size);
    return piece;
  }

  /** Returns the incomplete frame at the front. If other frames follow inside it, its size was wrong. */
  #truncated(side: Side): Piece {
    const { direction, byteOffset, queue } = side;
    const rest = queue.peek(Number.POSITIVE_INFINITY);
    if (side.search) {
      const start = side.search.findTruncated(this.#probe(side, rest));
      side.search = undefined;
      if (start !== 0) return side.takeUnknown(start ?? rest.length);
    }
    const piece = this.#connection.read(direction, byteOffset, rest);
    const { skipped, found } = this.#advance(side, new FrameSearch(1));
    if (!found && rest.length >= 4) side.missing = 4 + int32At(rest, 0) - rest.length;
    const bytes = side.take(found ? skipped : rest.length);
    if (piece.kind === "refusal") return { kind: "unknown", direction, byteOffset, bytes };
    return "bodyStart" in piece
      ? { ...piece, bytes, bodyStart: Math.min(piece.bodyStart, bytes.length) }
      : { ...piece, bytes };
  }

  /** Says why a direction can't end here. */
  #refusalAtEnd({ direction, queue, headSize }: Side): Refusal | undefined {
    const { length } = queue;
    if (length === 0) return undefined;
    if (length < 4)
      return refusalOf(
        "truncated",
        0,
        `unexpected end of input: expected 4 bytes for the size of a frame, got ${length}`,
      );
    const head = queue.peek(headSize);
    const size = 4 + int32At(head, 0);
    const refusal = this.#connection.check(direction, head);
    if (refusal) return refusal;
    if (size <= length)
      return refusalOf("leftover", 0, `${length} bytes are left: iterate over all frames that push() returns`);
    return refusalOf("truncated", 0, `unexpected end of input: expected ${size} bytes for a frame, got ${length}`);
  }

  #stop(side: Side, refusal: Refusal): never {
    this.#error = errorOf(side, refusal);
    throw this.#error;
  }
}

function errorOf({ queue, byteOffset }: Side, { code, reason, at }: Refusal): WireError {
  const foreign = recognizeForeign(queue.peek(FOREIGN_BYTES));
  return new WireError(foreign ? `${reason}: this is ${foreign.what}, not Kafka` : reason, {
    code,
    byteOffset: byteOffset + at,
    message: "stream",
    hint: foreign?.advice,
  });
}
