import type { Direction } from "../catalog/index.ts";
import { Conversation, SpareBlocks } from "../conversation/index.ts";
import { checkBytes, type ElementLimit } from "../wire/index.ts";
import { type FrameSource, frameOf } from "./frame-of.ts";

/** Options of every frame reader. */
export interface ReaderOptions extends ElementLimit {
  /** Largest size of a frame: 100 MiB by default, as in brokers. */
  maxFrameBytes?: number;
  /**
   * Whether to return requests with an unknown API key. By default, they are an error, since most aren't Kafka. Their `api` is
   * undefined, and they can't be decoded.
   */
  allowUnknown?: boolean;
  /**
   * Whether frames share the same memory, which saves garbage collections. A frame and its decoded bytes are then only valid
   * until the next `push`. Once the reader reuses their memory, they are empty, and reading their records throws.
   * If you write them to a socket, wait for its callback before the next `push`. The reader keeps at most two unused blocks, each of up to 64 MiB. False by default.
   */
  reuseMemory?: boolean;
}

/** Splits a stream into frames. */
export interface FrameReader<Frame> {
  /**
   * Adds a chunk of a socket and returns the complete frames, one at a time, as you iterate. If you stop early, the
   * next call returns the rest.
   *
   * You can reuse the chunk's memory once your loop has ended, also after a `break`. Frames and their decoded bytes may
   * be views of that memory. To keep such bytes after that, or to transfer them, copy them with `new Uint8Array(bytes)`.
   * @throws WireError with the position in the stream if the bytes can't be a frame: after the frames before it, and again
   * at every later call. Close the connection then. TypeError at once if the chunk isn't a Uint8Array, for example the text of
   * a socket with an encoding
   */
  push(chunk: Uint8Array): Generator<Frame, void, undefined>;
  /**
   * Ends the stream.
   * @throws WireError `truncated` if it ends inside a frame, `leftover` if you didn't iterate over all frames
   */
  end(): void;
  /** Reads the next frames as SASL tokens without headers. After SaslHandshake v0, this happens automatically. */
  expectTokens(): void;
  /** Reads the next frames with headers again: authentication is over. */
  authenticated(): void;
}

/** Splits what a client receives into frames. Each response belongs to a request that you announced. */
export interface ClientReader<Frame> extends FrameReader<Frame> {
  /**
   * Announces a request that you send, before its response can come. A Produce request with acks=0 has no response, so none
   * is expected.
   * @param frame the request as `encodeFrame` returns it; of pieces, the first one is enough
   * @throws WireError if the bytes aren't a request, or another request with this correlation ID still waits
   */
  sent(frame: Uint8Array): void;
  /** Number of requests that still wait for a response. */
  readonly pending: number;
}

/**
 * Makes a reader for one connection.
 * @param source the APIs and codecs that it knows
 * @throws TypeError for an unknown role
 */
export function readerOf(role: "server" | "client", source: FrameSource, options: ReaderOptions): ClientReader<object> {
  if (role !== "server" && role !== "client")
    throw new TypeError(`expected "server" or "client", got ${JSON.stringify(role)}`);
  const { maxFrameBytes, allowUnknown = false } = options;
  const pool = options.reuseMemory ? new SpareBlocks() : undefined;
  const conversation = new Conversation({ apis: source, onFault: "stop", maxFrameBytes, allowUnknown, pool });
  const direction = role === "server" ? "request" : "response";
  return {
    push(chunk) {
      checkBytes(chunk);
      conversation.add(direction, chunk);
      return readFrames(source, conversation, direction, options);
    },
    end: () => void conversation.end(direction),
    expectTokens: () => conversation.expectTokens(direction, true),
    authenticated: () => conversation.expectTokens(direction, false),
    sent: (frame) => conversation.addSent(frame),
    get pending() {
      return conversation.pending.count;
    },
  };
}

function* readFrames(
  source: FrameSource,
  conversation: Conversation,
  direction: Direction,
  limit: ElementLimit,
): Generator<object, void, undefined> {
  try {
    // A conversation that stops has no unknown pieces.
    for (let piece = conversation.next(direction); piece; piece = conversation.next(direction))
      if (piece.kind !== "unknown") yield frameOf(source, piece, limit);
  } finally {
    conversation.detach(direction);
  }
}
