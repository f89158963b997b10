import type { ConnectionInfo, ConnectionReader, SideIndex } from "../capture/index.ts";
import type { Direction } from "../catalog/index.ts";
import {
  Conversation,
  type KnownApis,
  type MemoryPool,
  type Piece,
  type RequestPiece,
  type ResponsePiece,
  recognizeForeign,
  type SentRequest,
} from "../conversation/index.ts";
import type { ByteCounts } from "./byte-counts.ts";
import { type ClientConnection, type Exchange, sizeOnWire } from "./exchange.ts";
import { isPlausible } from "./is-plausible.ts";
import type { Skimmer } from "./skim.ts";

/** What the connections of a capture share. */
export interface Sharing {
  apis: KnownApis;
  skimmer: Skimmer;
  pool: MemoryPool;
  counts: ByteCounts;
  /** Bytes of all requests that wait for a response. */
  waiting: { bytes: number };
  /** How many exchanges have ended. */
  exchangeCount: number;
  /** Memory for the requests that wait. Undefined if their bytes aren't needed. */
  copies: MemoryPool | undefined;
  onExchange: (exchange: Exchange) => void;
}

/** If more bytes of requests wait for responses, the oldest don't wait any longer. A capture of one direction has none. */
const MAX_WAITING_BYTES = 1 << 25;
/** The memory of a request that waits, apart from its bytes. */
const EXCHANGE_BYTES = 2048;
/** Each connection can always have this many pending requests. It's the default of `max.in.flight.requests.per.connection`. */
const IN_FLIGHT = 5;
/** The first three bytes show which protocol it is. */
const SIGNATURE = 3;

/** Reads a connection, once it is known which side is the client. */
export class KafkaConnection implements ConnectionReader {
  readonly #sharing: Sharing;
  readonly #conversation: Conversation;
  readonly #info: ConnectionInfo;
  readonly #clientSide: SideIndex;
  readonly #connection: ClientConnection;
  /** The time of the last bytes. Messages that are incomplete at the end get it. */
  #lastTime = Number.NaN;
  /** Requests that wait for their response, the oldest first. */
  readonly #waiting = new Map<SentRequest, Exchange>();

  /** @param conversation may have read requests before */
  constructor(sharing: Sharing, info: ConnectionInfo, clientSide: SideIndex, conversation: Conversation) {
    const { endpoints } = info;
    this.#info = info;
    this.#sharing = sharing;
    this.#conversation = conversation;
    this.#clientSide = clientSide;
    this.#connection = { client: endpoints[clientSide], broker: endpoints[clientSide === 0 ? 1 : 0], software: "" };
  }

  get heldBytes(): number {
    let bytes = this.#conversation.queuedBytes;
    for (const exchange of this.#waiting.values()) bytes += memoryOf(exchange);
    return bytes;
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    this.#lastTime = time;
    const conversation = this.#conversation;
    const direction = this.#directionOf(side);
    conversation.add(direction, bytes);
    for (let piece = conversation.next(direction); piece; piece = conversation.next(direction)) this.take(piece, time);
  }

  gap(side: SideIndex, size: number, time: number): void {
    this.#sharing.counts.addLoss("missing", size, this.#info, side, time);
    for (const piece of this.#conversation.gap(this.#directionOf(side), size)) this.take(piece, time);
  }

  end(): void {
    for (const direction of ["request", "response"] as const)
      for (const piece of this.#conversation.end(direction)) this.take(piece, this.#lastTime);
    for (const exchange of this.#waiting.values()) this.#finish(exchange);
  }

  /** Reads a piece of the conversation. */
  take(piece: Piece, time: number): void {
    const { counts } = this.#sharing;
    this.#lastTime = time;
    if (piece.kind === "unknown" || (piece.kind === "response" && !this.#waiting.has(piece.request))) {
      const side = this.#directionOf(0) === piece.direction ? 0 : 1;
      return counts.addLoss("unread", piece.bytes.length, this.#info, side, time);
    }
    counts.frames += piece.bytes.length;
    if (piece.kind === "request") this.#takeRequest(piece, time);
    else if (piece.kind === "response") this.#takeResponse(piece, time);
  }

  #takeRequest(piece: RequestPiece, time: number): void {
    const { request, clientId, hasResponse } = piece;
    const { waiting, skimmer, copies } = this.#sharing;
    const exchange: Exchange = {
      number: 0,
      connection: this.#connection,
      request,
      clientId,
      time,
      latencyMs: undefined,
      requestBytes: sizeOnWire(piece),
      responseBytes: undefined,
      hasResponse,
      sent: skimmer.skim(piece),
      received: undefined,
    };
    if (copies) exchange.sent.frame = { ...piece, bytes: copies.copy(piece.bytes) };
    if (exchange.sent.software !== "") this.#connection.software = exchange.sent.software;
    this.#waiting.set(request, exchange);
    waiting.bytes += memoryOf(exchange);
    if (!hasResponse) return this.#finish(exchange);
    if (waiting.bytes <= MAX_WAITING_BYTES) return;
    for (const oldest of this.#waiting.values()) {
      if (waiting.bytes <= MAX_WAITING_BYTES / 2 || this.#waiting.size <= IN_FLIGHT) return;
      this.#conversation.pending.remove(oldest.request);
      this.#finish(oldest);
    }
  }

  #takeResponse(piece: ResponsePiece, time: number): void {
    const exchange = this.#waiting.get(piece.request)!;
    exchange.latencyMs = Number.isNaN(time - exchange.time) ? undefined : Math.max(time - exchange.time, 0) / 1000;
    exchange.responseBytes = sizeOnWire(piece);
    exchange.received = this.#sharing.skimmer.skim(piece);
    if (this.#sharing.copies) exchange.received.frame = piece;
    this.#finish(exchange);
  }

  #finish(exchange: Exchange): void {
    this.#waiting.delete(exchange.request);
    this.#sharing.waiting.bytes -= memoryOf(exchange);
    exchange.number = ++this.#sharing.exchangeCount;
    this.#sharing.onExchange(exchange);
    this.#sharing.copies?.giveBack(exchange.sent.frame!.bytes);
  }

  #directionOf(side: SideIndex): Direction {
    return side === this.#clientSide ? "request" : "response";
  }
}

/** The size field of a truncated request may be wrong. */
function memoryOf({ sent, requestBytes }: Exchange): number {
  return EXCHANGE_BYTES + (sent.isTruncated ? Math.min(requestBytes, MAX_WAITING_BYTES / 32) : requestBytes);
}

/** Reads the frames of a capture, which may have gaps. */
export function newConversation({ apis, pool, skimmer }: Sharing): Conversation {
  return new Conversation({ apis, onFault: "search", pool, isPlausible: (frame) => isPlausible(skimmer, frame) });
}

/** Names the protocol of a connection's first bytes, if it is known and isn't Kafka. */
export function foreignProtocol(bytes: Uint8Array): string | undefined {
  if (bytes.length < SIGNATURE) return undefined;
  if (isTls(bytes)) return "TLS";
  return recognizeForeign(bytes)?.what;
}

/** A TLS record: its type, then version 3. */
function isTls(bytes: Uint8Array): boolean {
  return bytes[0]! >= 0x14 && bytes[0]! <= 0x17 && bytes[1] === 3 && bytes[2]! <= 4;
}
