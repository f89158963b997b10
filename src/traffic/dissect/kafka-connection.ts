import { API_KEYS } from "../../core/catalog/index.ts";
import { ShortMap } from "../../core/collections/index.ts";
import type { Piece, RequestPiece, ResponsePiece, SentRequest } from "../../core/conversation/index.ts";
import type { Dissector } from "./dissector.ts";
import type { ClientConnection, Closing, Exchange, Outcome } from "./exchange.ts";
import { FetchSession } from "./fetch-session.ts";
import { type CapturedMessage, type DissectedMessage, isDamaged, sizeOnWire } from "./message.ts";
import { addFlaws, newExchange } from "./new-exchange.ts";

/** If more bytes of requests wait for responses, the oldest don't wait any longer. A capture of one direction has none. */
const MAX_WAITING_BYTES = 1 << 25;
/** The memory of a request that waits, and of each of its elements, apart from its bytes. */
const EXCHANGE_BYTES = 2048;
const ELEMENT_BYTES = 128;
/** Each connection can always have this many pending requests. It's the default of `max.in.flight.requests.per.connection`. */
const IN_FLIGHT = 5;
/** The default of the Java client's `request.timeout.ms`. */
const REQUEST_TIMEOUT_MS = 30_000;
/** A writer repeats its mistake. So until one is found, only the records of some exchanges of a connection are checked. */
const CHECKED_FIRST = 200;
const CHECKED_EVERY = 31;

/** What ended a message early, although no packet is missing: the end of the capture, or the side that hung up. */
export type CutOff = "capture" | "client" | "broker";

/** Pairs the requests and responses of one connection, and reports them as events. */
export class KafkaConnection {
  readonly connection: ClientConnection;
  /** Gets each request that doesn't wait any longer because too many do. */
  onGiveUp: ((request: SentRequest) => void) | undefined;
  /** Gets each exchange that has ended. */
  onEnd: ((exchange: Exchange) => void) | undefined;
  readonly #dissector: Dissector;
  /** Requests that wait for their response, the oldest first. */
  readonly #waiting = new ShortMap<SentRequest, Exchange>();
  #waitingBytes = 0;
  #sessionBytes = 0;
  #session: FetchSession | undefined;
  /** When the last long poll got its response. A broker works on one request of a connection at a time. */
  #pollEnd = Number.NEGATIVE_INFINITY;
  /** How many requests there were, and how many of them came before the last gap in the responses. */
  #requestCount = 0;
  #beforeGap = 0;
  #hasSelfCount = false;

  constructor(dissector: Dissector, connection: ClientConnection) {
    this.#dissector = dissector;
    this.connection = connection;
  }

  get heldBytes(): number {
    return this.#waitingBytes + this.#sessionBytes;
  }

  /**
   * Reads a piece of the conversation.
   * @returns false if it is neither a message nor a token
   */
  take(piece: Piece, time: number, cutOff?: CutOff): boolean {
    if (piece.kind === "unknown" || piece.kind === "token") return piece.kind === "token";
    const { wantsOnlyNames, decoder, facts } = this.#dissector;
    if (wantsOnlyNames) {
      if (decoder.namesTopicIds(piece)) facts.learnNames(decoder.decode(piece));
    } else if (piece.kind === "request") this.#takeRequest(piece, time, cutOff);
    else if (this.#waiting.get(piece.request)) this.#takeResponse(piece, time, cutOff);
    else return false;
    return true;
  }

  /** Says that bytes of the broker are missing. They may have had the response to any request that waits. */
  missResponses(): void {
    this.#beforeGap = this.#requestCount;
  }

  /** Frees the memory of the requests that wait. Their responses won't be taken. */
  dropWaiting(): void {
    for (const [request] of this.#waiting.entries()) this.#giveUp(request, "not-captured");
  }

  /** Ends the requests that wait, and reports the end of the connection. */
  close(closing: Closing): void {
    let allowedMs = REQUEST_TIMEOUT_MS;
    for (const [request, exchange] of this.#waiting.entries()) {
      allowedMs += exchange.maxWaitMs;
      const isLate =
        (closing.time - exchange.time) / 1000 > Math.max(allowedMs, Number(exchange.sent.value.timeoutMs ?? 0));
      this.#giveUp(
        request,
        closing.by
          ? `closed-by-${closing.by}`
          : closing.how !== "capture-ended"
            ? "not-captured"
            : isLate
              ? "no-response"
              : "waiting",
      );
    }
    this.#dissector.options.onEvent({ kind: "closed", connection: this.connection, ...closing });
  }

  #takeRequest(piece: RequestPiece, time: number, cutOff: CutOff | undefined): void {
    const dissector = this.#dissector;
    const sent = this.#decode(piece, this.#requestCount + 1);
    const exchange = newExchange(dissector.options.catalog, this.connection, piece, sent, time);
    // Until it ends, an exchange has its number on the connection.
    exchange.number = ++this.#requestCount;
    exchange.injected = dissector.injected;
    addFlaws(exchange, "request", sent, explains(cutOff, sent));
    exchange.mistakes = dissector.mistakes.find(piece, sent);
    dissector.facts.add(exchange, sent);
    this.#waiting.add(piece.request, exchange);
    this.#addWaitingBytes(memoryOf(exchange));
    dissector.options.onEvent({ kind: "request", exchange });
    if (!piece.hasResponse) return this.#finish(piece.request, exchange, "acks-0");
    if (dissector.waitingBytes <= MAX_WAITING_BYTES) return;
    for (const [oldest] of this.#waiting.entries()) {
      if (dissector.waitingBytes <= MAX_WAITING_BYTES / 2 || this.#waiting.size <= IN_FLIGHT) return;
      this.onGiveUp?.(oldest);
      this.#giveUp(oldest, this.connection.sentBytes.broker === 0 ? "not-captured" : "no-response");
    }
  }

  #takeResponse(piece: ResponsePiece, time: number, cutOff: CutOff | undefined): void {
    const exchange = this.#waiting.get(piece.request)!;
    const received = this.#decode(piece, exchange.number);
    if (!Number.isNaN(time - exchange.time)) {
      exchange.latencyMs = Math.max(time - exchange.time, 0) / 1000;
      exchange.queuedMs = Math.max(Math.min(this.#pollEnd, time) - exchange.time, 0) / 1000;
      if (exchange.maxWaitMs > 0) this.#pollEnd = time;
    }
    exchange.responseBytes = sizeOnWire(piece);
    exchange.received = received;
    exchange.injected ??= this.#dissector.injected;
    const { notes } = this.#dissector;
    if (notes.probe ?? this.connection.probeNote) {
      this.connection.probeNote = notes.probe;
      notes.probe = undefined;
    }
    exchange.throttleMs = isDamaged(received) ? 0 : Number(received.value.throttleTimeMs ?? 0);
    addFlaws(exchange, "response", received, explains(cutOff, received));
    const mistakes = this.#dissector.mistakes.find(piece, received);
    if (mistakes.length > 0) exchange.mistakes = [...exchange.mistakes, ...mistakes];
    this.#dissector.facts.add(exchange, received);
    const isHangUp = cutOff !== undefined && cutOff !== "capture" && explains(cutOff, received);
    this.#finish(piece.request, exchange, isHangUp ? `closed-by-${cutOff}` : "response");
  }

  /** @param number that of the request on its connection */
  #decode(piece: CapturedMessage, number: number): DissectedMessage {
    const { options, copies, decoder } = this.#dissector;
    let frame = piece;
    if (options.bytes === "owned") frame = { ...piece, bytes: new Uint8Array(piece.bytes) };
    else if (options.bytes === "borrowed" && piece.kind === "request")
      frame = { ...piece, bytes: copies.copy(piece.bytes) };
    const checksRecords = this.#hasSelfCount || number <= CHECKED_FIRST || number % CHECKED_EVERY === 0;
    const message = decoder.decode(frame, false, checksRecords);
    if (message.selfCount) this.#hasSelfCount = true;
    if (options.bytes) message.frame = frame;
    return message;
  }

  #addWaitingBytes(count: number): void {
    this.#waitingBytes += count;
    this.#dissector.waitingBytes += count;
  }

  #giveUp(request: SentRequest, outcome: Outcome): void {
    const exchange = this.#waiting.get(request)!;
    this.#finish(request, exchange, exchange.number <= this.#beforeGap ? "not-captured" : outcome);
  }

  #finish(request: SentRequest, exchange: Exchange, outcome: Outcome): void {
    const dissector = this.#dissector;
    this.#waiting.delete(request);
    this.#addWaitingBytes(-memoryOf(exchange));
    exchange.number = ++dissector.exchangeCount;
    exchange.outcome = outcome;
    if (exchange.unnamedTopics.length > 0) {
      dissector.ownTopics?.add(exchange);
      dissector.facts.rename(exchange);
    }
    if (exchange.apiKey === API_KEYS.Fetch) {
      this.#session ??= new FetchSession();
      this.#session.follow(exchange, dissector.names);
      this.#sessionBytes = this.#session.size * ELEMENT_BYTES;
    }
    this.onEnd?.(exchange);
    dissector.options.onEvent({ kind: "exchange", exchange });
    if (dissector.options.bytes === "borrowed") dissector.copies.giveBack(exchange.sent.frame!.bytes);
  }
}

/** If all fields are there or one of them is wrong, a hang-up only followed from that. */
function explains(cutOff: CutOff | undefined, { isComplete, isValidStart }: DissectedMessage): boolean {
  return cutOff === "capture" ? !isComplete : cutOff !== undefined && isValidStart;
}

/** The size field of a truncated request may be wrong. */
function memoryOf({ sent, requestBytes }: Exchange): number {
  const bytes = sent.isTruncated ? Math.min(requestBytes, MAX_WAITING_BYTES / 32) : requestBytes;
  return EXCHANGE_BYTES + sent.elementCount * ELEMENT_BYTES + bytes;
}
