import type { Direction } from "../catalog/index.ts";
import type { ErrorCode, WireError } from "../error/index.ts";

/** A request, as its header names it. */
export interface SentRequest {
  correlationId: number;
  apiKey: number;
  apiVersion: number;
}

/** Bytes of one direction of a connection. In order, the pieces of a direction are all bytes that came. */
interface Bytes {
  /** `request` for bytes of the client, `response` for bytes of the server. */
  readonly direction: Direction;
  /** Position of the first byte in its direction. */
  readonly byteOffset: number;
  /** Includes the size of a frame. Often a view of a chunk, not a copy. */
  readonly bytes: Uint8Array;
}

/** A frame with a header. */
interface Frame extends Bytes {
  /** The same object in a request and its response: use it as the key of a map to remember more about a request. */
  readonly request: SentRequest;
  /** Undefined if the API or the version is unknown. The body can't be decoded then. */
  readonly headerVersion: number | undefined;
  /** Position of the body in `bytes`. */
  readonly bodyStart: number;
  /** Whether the end is missing: there is a gap in the stream, or nothing more came. */
  readonly isTruncated: boolean;
}

/** A request. */
export interface RequestPiece extends Frame {
  readonly kind: "request";
  /** Also null if a truncated frame ends before it. */
  readonly clientId: string | null;
  /** False for a Produce request with acks=0. */
  readonly hasResponse: boolean;
}

/** A response. */
export interface ResponsePiece extends Frame {
  readonly kind: "response";
  /** The version of the request, or 0 if the broker doesn't know that version of ApiVersions. */
  readonly apiVersion: number;
  /** Whether an earlier request still waits. Brokers respond in order, unless a capture lacks a response. */
  readonly isOutOfOrder: boolean;
}

/** A SASL token without a header. Tokens follow SaslHandshake v0. */
export interface TokenPiece extends Bytes {
  readonly kind: "token";
}

/** Bytes that aren't a frame, or only a part of one. */
export interface UnknownPiece extends Bytes {
  readonly kind: "unknown";
  /** Why a proxy passes everything on from here. Only the first such piece has it. */
  readonly error?: WireError;
  /** Why a reader of captures searches for the next frame from here. Only the first such piece has it. */
  readonly refused?: Refused | undefined;
}

/** Bytes that stood where a frame should begin, and why they aren't one. */
export interface Refused {
  direction: Direction;
  code: ErrorCode;
  reason: string;
  /** The position of the wrong field in the frame: 0 is its size. */
  at: number;
  /** A copy of the first bytes. */
  head: Uint8Array;
  /** How many bytes had arrived. */
  available: number;
}

/** A piece of a connection's bytes. */
export type Piece = RequestPiece | ResponsePiece | TokenPiece | UnknownPiece;
