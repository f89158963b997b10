import { type Direction, defaultCatalog } from "../../core/catalog/index.ts";
import {
  Connection,
  type RequestPiece,
  type ResponsePiece,
  recognizeForeign,
  type SentRequest,
  type TokenPiece,
} from "../../core/conversation/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys, errorCodes } from "../../core/messages/index.ts";
import { startsLikeTls } from "../../live/net/index.ts";
import { frameCodecOf, MessageDecoder } from "../../traffic/dissect/index.ts";
import { ChunkedFrame } from "./chunked-frame.ts";

/** A frame and what its header says. The piece may have only the first bytes. */
export interface Framed<Kind = RequestPiece | ResponsePiece | TokenPiece> {
  piece: Kind;
  frame: ChunkedFrame;
}

const HEAD_BYTES = 512;

let decoder: MessageDecoder | undefined;

/** Makes the reader for the headers of one connection. */
export function createHeaders(): Connection {
  return new Connection({
    apis: defaultCatalog(),
    takesPart: false,
    allowUnknown: true,
    maxFrameBytes: 100 << 20,
    maxResponseBytes: 256 << 20,
  });
}

/** Makes the error that ends a connection because of what one side sent. */
export function badFrame(direction: Direction, reason: string): KwireError {
  return new KwireError(`bad ${direction}: ${reason}`, { code: "malformed" });
}

/**
 * @param onTls runs if the peer uses TLS, and returns the fix
 * @throws KwireError if the bytes can't be the start of a frame
 */
export function checkHead(headers: Connection, direction: Direction, head: Uint8Array, onTls: () => string): void {
  const refusal = headers.check(direction, head);
  if (!refusal) return;
  const foreign = recognizeForeign(head);
  if (!foreign) throw badFrame(direction, refusal.reason);
  const advice = startsLikeTls(head) ? onTls() : foreign.advice;
  throw badFrame(direction, `expected Kafka, got ${foreign.what}. ${advice}`);
}

/** Reads a header. The frame is only joined if the header or `acks` could be beyond its first bytes. */
export function readHead(headers: Connection, direction: Direction, frame: ChunkedFrame): Framed["piece"] {
  let head = frame.head(HEAD_BYTES);
  if (head.length < frame.size && !isEnough(headers.peek(direction, 0, head))) head = frame.whole();
  const piece = headers.read(direction, 0, head);
  if (piece.kind === "refusal") throw badFrame(direction, piece.reason);
  return piece as Framed["piece"];
}

function isEnough(piece: ReturnType<Connection["peek"]>): boolean {
  if (piece.kind !== "request" && piece.kind !== "response") return false;
  if (piece.bodyStart > HEAD_BYTES / 4) return false;
  // In Produce, this byte starts the length of the transactional ID.
  const first = piece.bytes[piece.bodyStart]!;
  return piece.kind === "response" || (piece.headerVersion === 1 ? first === 0 || first === 0xff : first < 0x80);
}

/** Decodes a body in bounded memory. Returns undefined if it is unknown, malformed or too large. */
export function decodeBody({ piece, frame }: Framed<RequestPiece | ResponsePiece>): StructValue | undefined {
  if (piece.headerVersion === undefined) return undefined;
  decoder ??= new MessageDecoder(defaultCatalog());
  const message = decoder.decode(
    piece.isTruncated ? { ...piece, bytes: frame.whole(), isTruncated: false } : piece,
    true,
  );
  return message.isComplete && !message.isTooLarge ? message.value : undefined;
}

/** Returns a frame with the same header and another body. */
export function withBody(piece: RequestPiece | ResponsePiece, body: StructValue): ChunkedFrame {
  const { apiVersion } = piece.kind === "response" ? piece : piece.request;
  const bytes = frameCodecOf(piece.request.apiKey, piece.kind, apiVersion).encode(body as never);
  const head = Buffer.from(piece.bytes.subarray(0, piece.bodyStart));
  head.writeInt32BE(head.length + bytes.length - 4);
  return new ChunkedFrame([head, bytes], head.length + bytes.length);
}

/** Makes a response of the tap's own. */
export function responseTo(request: SentRequest, body: StructValue): Framed<ResponsePiece> {
  const { apiKey, correlationId } = request;
  // KIP-511: this error comes as v0, with the versions to try instead.
  const isFallback = apiKey === apiKeys.ApiVersions && body.errorCode === errorCodes.UNSUPPORTED_VERSION;
  if (isFallback) {
    const { highest } = defaultCatalog().api(apiKey).versions;
    body.apiKeys = [{ apiKey, minVersion: 0, maxVersion: Math.min(Math.max(0, request.apiVersion - 1), highest) }];
  }
  const codec = frameCodecOf(apiKey, "response", isFallback ? 0 : request.apiVersion);
  const bytes = codec.encodeFrame({ correlationId }, body as never);
  const { apiVersion, headerVersion } = codec;
  return {
    frame: new ChunkedFrame([bytes]),
    piece: {
      kind: "response",
      direction: "response",
      byteOffset: 0,
      bytes,
      request,
      apiVersion,
      headerVersion,
      bodyStart: 8 + headerVersion,
      isOutOfOrder: false,
      isTruncated: false,
    },
  };
}

/** Returns the first half of a frame, but at least its size and 4 more bytes. */
export function firstHalf(frame: ChunkedFrame): ChunkedFrame {
  return new ChunkedFrame([frame.whole().subarray(0, 4 + (frame.size >> 1))]);
}
