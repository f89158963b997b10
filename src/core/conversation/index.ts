/**
 * Splits both directions of a connection into frames, matches responses to requests, and recognizes other protocols.
 * @module
 */

export { Connection, type KnownApis } from "./connection.ts";
export { Conversation, type OnFault } from "./conversation.ts";
export { type Foreign, KERBEROS_TOKEN, recognizeForeign } from "./foreign.ts";
export { inVersion } from "./in-version.ts";
export { Lenience } from "./lenience.ts";
export { MemoryPool } from "./memory-pool.ts";
export type { PendingRequests } from "./pending-requests.ts";
export type { Piece, Refused, RequestPiece, ResponsePiece, SentRequest, TokenPiece } from "./pieces.ts";
export { SpareBlocks } from "./spare-blocks.ts";
