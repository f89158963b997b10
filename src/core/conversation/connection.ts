import type { API_KEYS, Direction } from "../catalog/index.ts";
import type { ErrorCode } from "../error/index.ts";
import { int32At } from "../wire/index.ts";
import { hasNoAcks, int16At, readRequestHeader, responseBodyStart } from "./header.ts";
import { PendingRequests } from "./pending-requests.ts";
import type { Piece, RequestPiece, ResponsePiece, SentRequest } from "./pieces.ts";

/** Typed by the catalogue, so the numbers are right. Importing its values would load all of it. */
const KEYS: Pick<typeof API_KEYS, "Produce" | "SaslHandshake" | "ApiVersions"> = {
  Produce: 0,
  SaslHandshake: 17,
  ApiVersions: 18,
};
const UNSUPPORTED_VERSION = 35;

/**
 * Number of bytes that are needed to recognize a frame: those before a request's client ID, or up to a response's
 * correlation ID.
 */
export const HEAD_SIZE: Readonly<Record<Direction, number>> = { request: 14, response: 8 };

/** Facts about APIs that a conversation needs. You can pass a `Catalog`. */
export interface KnownApis {
  /** Returns undefined if no API has the key. */
  findApi(apiKey: number): unknown;
  /** Returns undefined if the API or the version is unknown. */
  findHeaderVersion(direction: Direction, apiKey: number, apiVersion: number): number | undefined;
}

/** Options for reading a connection. */
export interface ConnectionOptions {
  apis: KnownApis;
  /** Whether the reader is the client or the server. If not, it sees all requests, and finds out when SASL tokens end. */
  takesPart: boolean;
  maxFrameBytes: number;
  maxResponseBytes: number;
  /** Whether a request with an unknown API key is a frame. */
  allowUnknown: boolean;
}

/** Reason why bytes aren't a frame. */
export interface Refusal {
  kind: "refusal";
  code: ErrorCode;
  reason: string;
  /** Position in the frame. */
  at: number;
}

/** Reads the frames of a connection, and remembers what later frames depend on. */
export class Connection {
  readonly pending: PendingRequests = new PendingRequests();
  /** Whether the next frames are SASL tokens without headers. */
  #requestsAreTokens = false;
  #responsesAreTokens = false;
  /** Whether a client ID was null or empty. */
  #hasBlankId = false;
  readonly #options: ConnectionOptions;

  constructor(options: ConnectionOptions) {
    this.#options = options;
  }

  /** Says whether the next frames of a direction are SASL tokens without headers. */
  expectTokens(direction: Direction, isExpected: boolean): void {
    if (direction === "request") this.#requestsAreTokens = isExpected;
    else this.#responsesAreTokens = isExpected;
  }

  /** Checks the first bytes of a frame, at least 4. So other bytes are noticed before a whole frame has arrived. */
  check(direction: Direction, head: Uint8Array): Refusal | undefined {
    const { apis, allowUnknown, takesPart } = this.#options;
    const maxFrameBytes = this.#limitOf(direction);
    const size = int32At(head, 0);
    if (size < 0) return refusalOf("malformed", 0, `expected the size of a frame, got ${size}`);
    // The condition is also true if the limit is NaN.
    if (!(size <= maxFrameBytes))
      return refusalOf("limit", 0, `expected a frame of at most ${maxFrameBytes} bytes, got ${size}`);
    if (this.#isToken(direction, head)) return undefined;
    const smallest = smallestSize(direction);
    if (size < smallest)
      return refusalOf("malformed", 0, `expected at least ${smallest} bytes for a ${direction}, got ${size}`);
    if (direction === "response") return this.#checkCorrelationId(head);
    const apiKey = int16At(head, 4);
    if (head.length < 6 || apis.findApi(apiKey) !== undefined) return undefined;
    if (allowUnknown && (takesPart || head.length < HEAD_SIZE.request || this.#hasClientId(head, 0, size)))
      return undefined;
    return refusalOf("unknown-message", 4, `unknown API key ${apiKey}`);
  }

  /**
   * Reads a frame that `check` accepts. Its end may be missing.
   * @param owner the request of a response with a wrong correlation ID
   */
  read(direction: Direction, byteOffset: number, bytes: Uint8Array, owner?: SentRequest): Piece | Refusal {
    const piece = this.peek(direction, byteOffset, bytes, owner);
    if (piece.kind === "request" || piece.kind === "response") this.remember(piece);
    return piece;
  }

  /** Like `read`, but it has no effect on later frames. */
  peek(direction: Direction, byteOffset: number, bytes: Uint8Array, owner?: SentRequest): Piece | Refusal {
    if (this.#isToken(direction, bytes)) return { kind: "token", direction, byteOffset, bytes };
    if (bytes.length < 4 + smallestSize(direction)) return refusalOf("truncated", 0, "expected a whole header");
    if (direction === "request") return this.#readRequest(byteOffset, bytes);
    const request = owner ?? this.pending.find(int32At(bytes, 4));
    return request ? this.#readResponse(byteOffset, bytes, request) : this.#checkCorrelationId(bytes)!;
  }

  /** Gives a frame from `peek` its effect on later frames. */
  remember(piece: RequestPiece | ResponsePiece): void {
    const { request, direction } = piece;
    this.expectTokens(direction, request.apiKey === KEYS.SaslHandshake && request.apiVersion === 0);
    if (piece.kind === "response") return this.pending.remove(request);
    if (!piece.clientId && !piece.isTruncated) this.#hasBlankId = true;
    if (piece.hasResponse && !this.#options.takesPart) this.pending.add(request);
  }

  /** Remembers a request that you send as the client, if it will have a response. Its end may be missing. */
  addSent(frame: Uint8Array): Refusal | undefined {
    this.#requestsAreTokens = false;
    const piece = this.read("request", 0, frame);
    if (piece.kind !== "request") return piece.kind === "refusal" ? piece : undefined;
    const { correlationId } = piece.request;
    if (!piece.hasResponse) return undefined;
    if (this.pending.find(correlationId))
      return refusalOf(
        "invalid-value",
        8,
        `expected a new correlation ID, got ${correlationId}, which still waits for a response`,
      );
    this.pending.add(piece.request);
    return undefined;
  }

  /**
   * Returns the end of the frame that seems to begin at a position, or 0. This is stricter than `check`: the API and its
   * version are known, and so is the client ID's form.
   * @param allowsBlankId whether the client ID may be the first one that is null or empty
   */
  frameEnd(direction: Direction, bytes: Uint8Array, start: number, allowsBlankId = false): number {
    const size = int32At(bytes, start);
    if (size < smallestSize(direction) || size > this.#limitOf(direction)) return 0;
    const isExpected =
      direction === "request"
        ? this.#isKnownRequest(bytes, start, size, allowsBlankId)
        : this.pending.find(int32At(bytes, start + 4)) !== undefined;
    return isExpected ? start + 4 + size : 0;
  }

  #limitOf(direction: Direction): number {
    return direction === "request" ? this.#options.maxFrameBytes : this.#options.maxResponseBytes;
  }

  #isKnownRequest(bytes: Uint8Array, start: number, size: number, allowsBlankId: boolean): boolean {
    const apiKey = int16At(bytes, start + 4);
    const apiVersion = int16At(bytes, start + 6);
    return (
      this.#hasClientId(bytes, start, size, allowsBlankId) &&
      this.#options.apis.findHeaderVersion("request", apiKey, apiVersion) !== undefined
    );
  }

  /** Whether there is a client ID. It must be text and end inside the frame. */
  #hasClientId(bytes: Uint8Array, start: number, size: number, allowsBlankId = false): boolean {
    const length = int16At(bytes, start + 12);
    // Zeros and -1 are everywhere, but few clients have a blank ID.
    if (length < -1 || length > size - 10 || (length <= 0 && !allowsBlankId && !this.#hasBlankId)) return false;
    const end = Math.min(start + 14 + length, bytes.length);
    for (let at = start + 14; at < end; at++) if (bytes[at]! < 0x20 || bytes[at] === 0x7f) return false;
    return true;
  }

  /** A client or server says when authentication ends. Otherwise, the first frame with a header shows it. */
  #isToken(direction: Direction, bytes: Uint8Array): boolean {
    if (!(direction === "request" ? this.#requestsAreTokens : this.#responsesAreTokens)) return false;
    return this.#options.takesPart || this.frameEnd(direction, bytes, 0) === 0;
  }

  #checkCorrelationId(head: Uint8Array): Refusal | undefined {
    const correlationId = int32At(head, 4);
    if (head.length < 8 || this.pending.find(correlationId)) return undefined;
    const { oldest } = this.pending;
    const reason = oldest
      ? `expected correlation ID ${oldest.correlationId}, got ${correlationId}`
      : `no request waits for this response: correlation ID ${correlationId}`;
    return refusalOf("malformed", 4, reason);
  }

  #readRequest(byteOffset: number, bytes: Uint8Array): Piece | Refusal {
    const apiKey = int16At(bytes, 4);
    const apiVersion = int16At(bytes, 6);
    const headerVersion = this.#options.apis.findHeaderVersion("request", apiKey, apiVersion);
    // Check the whole client ID, not only its first bytes.
    const refusal = headerVersion === undefined && this.check("request", bytes);
    if (refusal) return refusal;
    const isTruncated = bytes.length < 4 + int32At(bytes, 0);
    // Unknown versions are new ones, and their headers have a client ID at least.
    const header = readRequestHeader(bytes, headerVersion ?? 1);
    if (!header && !isTruncated) return refusalOf("malformed", 12, "expected the header to end inside the frame");
    const { bodyStart, clientId } = header ?? { bodyStart: bytes.length, clientId: null };
    const request: SentRequest = { correlationId: int32At(bytes, 8), apiKey, apiVersion };
    const hasResponse = apiKey !== KEYS.Produce || !hasNoAcks(bytes, bodyStart, apiVersion);
    return {
      kind: "request",
      direction: "request",
      byteOffset,
      bytes,
      request,
      clientId,
      hasResponse,
      headerVersion,
      bodyStart,
      isTruncated,
    };
  }

  #readResponse(byteOffset: number, bytes: Uint8Array, request: SentRequest): Piece | Refusal {
    const apiVersion = request.apiKey === KEYS.ApiVersions && isVersion0(bytes) ? 0 : request.apiVersion;
    const headerVersion = this.#options.apis.findHeaderVersion("response", request.apiKey, apiVersion);
    const bodyStart = responseBodyStart(bytes, headerVersion ?? 0);
    if (bodyStart === undefined) return refusalOf("malformed", 8, "expected the header to end inside the frame");
    const isTruncated = bytes.length < 4 + int32At(bytes, 0);
    return {
      kind: "response",
      direction: "response",
      byteOffset,
      bytes,
      request,
      apiVersion,
      isOutOfOrder: this.pending.count > 1 && this.pending.oldest !== request,
      headerVersion,
      bodyStart,
      isTruncated,
    };
  }
}

/** The smallest header: API key, version and correlation ID, or the correlation ID alone. */
function smallestSize(direction: Direction): number {
  return direction === "request" ? 8 : 4;
}

/** Makes a refusal. */
export function refusalOf(code: ErrorCode, at: number, reason: string): Refusal {
  return { kind: "refusal", code, at, reason };
}

/**
 * Whether an ApiVersions response is v0 because the broker doesn't know the version of the request: error 35, and then
 * entries of 6 bytes fill the frame.
 * @source KIP-511
 */
function isVersion0(frame: Uint8Array): boolean {
  return int16At(frame, 8) === UNSUPPORTED_VERSION && int32At(frame, 0) === 10 + 6 * int32At(frame, 10);
}
