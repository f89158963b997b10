import type { Direction } from "../../core/catalog/index.ts";
import {
  Conversation,
  KERBEROS_TOKEN,
  Lenience,
  type MemoryPool,
  type Piece,
  recognizeForeign,
} from "../../core/conversation/index.ts";
import type { ConnectionEnd, ConnectionInfo, ConnectionReader, SideIndex } from "../capture/index.ts";
import type { ByteCounts } from "./byte-counts.ts";
import type { Dissector } from "./dissector.ts";
import { isPlausible } from "./is-plausible.ts";
import { type CutOff, KafkaConnection } from "./kafka-connection.ts";
import { lateResponseOf } from "./late-response.ts";
import { StrayWatch } from "./stray-watch.ts";

/** What the connections of a capture share. */
export interface Sharing {
  dissector: Dissector;
  pool: MemoryPool;
  counts: ByteCounts;
}

/** Clients accept responses of any size. This is five times the default of `fetch.max.bytes`. */
const MAX_RESPONSE_BYTES = 1 << 28;

/** Reads a TCP connection whose client is known, and accounts for each of its bytes. */
export class CapturedConnection implements ConnectionReader {
  readonly #sharing: Sharing;
  readonly #info: ConnectionInfo;
  readonly #clientSide: SideIndex;
  readonly #conversation: Conversation;
  readonly #lenience: Lenience;
  readonly #kafka: KafkaConnection;
  /** Undefined if the capture lacks the start. */
  readonly #strays: StrayWatch | undefined;
  /** The other protocol that the connection began with. */
  #foreign: string | undefined;
  /** Whether the broker's bytes may still belong to requests from before the capture. */
  #isCatchingUp: boolean;
  /** The time of the last bytes. Messages that are incomplete at the end get it. */
  #lastTime = Number.NaN;
  #lastDirection: Direction = "request";
  #mayLackMessages = false;

  /** @param conversation may have read requests before: pass them to {@link take} */
  constructor(sharing: Sharing, info: ConnectionInfo, clientSide: SideIndex, conversation: Conversation) {
    const { endpoints, time, hasStart, senders } = info;
    this.#sharing = sharing;
    this.#info = info;
    this.#clientSide = clientSide;
    this.#conversation = conversation;
    this.#isCatchingUp = !hasStart;
    this.#lenience = conversation.lenience!;
    this.#lenience.isInStep = hasStart;
    const connection = sharing.dissector.open(endpoints[clientSide], endpoints[1 - clientSide]!, time, hasStart);
    connection.tcp = senders && { client: senders[clientSide], broker: senders[1 - clientSide]! };
    this.#kafka = new KafkaConnection(sharing.dissector, connection);
    this.#kafka.onGiveUp = (request) => {
      conversation.pending.remove(request);
      this.#strays?.stop();
      this.#loseStep();
    };
    if (!hasStart) return;
    const strays = new StrayWatch(conversation.pending, sharing.dissector.apis);
    this.#strays = strays;
    this.#kafka.onEnd = (exchange) => strays.addExchange(exchange);
  }

  get heldBytes(): number {
    return this.#conversation.queuedBytes + this.#kafka.heldBytes;
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    const conversation = this.#conversation;
    const direction = this.#directionOf(side);
    const { sentBytes } = this.#kafka.connection;
    if (direction !== this.#lastDirection) this.#pause(this.#lastDirection);
    this.#lastDirection = direction;
    if (sentBytes.client === 0 || sentBytes.broker === 0) this.#recognize(side, bytes);
    if (direction === "request") sentBytes.client += bytes.length;
    else sentBytes.broker += bytes.length;
    this.#lastTime = time;
    if (this.#foreign !== undefined) return this.#sharing.counts.addForeign(this.#foreign, bytes.length);
    if (this.#isCatchingUp && direction === "response") this.#catchUp(bytes, time);
    const { wantsOnlyNames, decoder } = this.#sharing.dissector;
    const start =
      wantsOnlyNames && !this.#isCatchingUp ? conversation.passOver(direction, bytes, decoder.namesTopicIds) : 0;
    if (start === bytes.length) return;
    conversation.add(direction, start === 0 ? bytes : bytes.subarray(start));
    for (let piece = conversation.next(direction); piece; piece = conversation.next(direction)) this.take(piece, time);
  }

  gap(side: SideIndex, size: number, time: number): void {
    this.#sharing.counts.addLoss("missing", size, this.#info, side, time);
    this.#kafka.connection.missingBytes += size;
    this.#strays?.stop();
    this.#loseStep();
    for (const piece of this.#conversation.gap(this.#directionOf(side), size)) this.take(piece, time);
    if (side !== this.#clientSide) this.#kafka.missResponses();
  }

  end(ending: ConnectionEnd): void {
    const { how, by, time, isOneWay, tlsAlert } = ending;
    for (const direction of ["request", "response"] as const) {
      this.#pause(direction);
      const isInStep = !this.#conversation.isSearching(direction);
      const pieces = this.#conversation.end(direction);
      for (const piece of pieces) {
        const isLast = isInStep && piece === pieces.at(-1);
        this.take(piece, this.#lastTime, isLast ? this.#cutOffBy(ending, piece) : undefined);
      }
    }
    const { proxyHeader } = this.#info;
    if (proxyHeader) {
      const { foreign, sentBytes } = this.#kafka.connection;
      this.#sharing.counts.addForeign(proxyHeader.name, proxyHeader.size);
      sentBytes.client += proxyHeader.size;
      // A broker that doesn't expect the header closes the connection without a response.
      if (by === 1 && sentBytes.broker === 0) foreign.client = proxyHeader.name;
    }
    if (isOneWay) this.#kafka.missResponses();
    if (!isOneWay) this.#reportStrays(ending);
    if (how === "dropped") this.#sharing.counts.droppedConnections++;
    if (tlsAlert) this.#kafka.connection.tlsAlert = { by: this.#partyOf(tlsAlert.by), name: tlsAlert.name };
    this.#kafka.close({ how, by: by === undefined ? undefined : this.#partyOf(by), time });
  }

  #reportStrays({ how }: ConnectionEnd): void {
    const { connection } = this.#kafka;
    const strays = this.#strays?.proven(how === "capture-ended");
    if (!strays || connection.tcp?.broker.hasSyn === false) return;
    connection.strays = strays;
    for (const party of ["client", "broker"] as const)
      if (strays[party]?.isKafka) this.#sharing.counts.explainLoss(connection[party], strays[party].text);
  }

  /** Returns what explains that the last piece of a direction is incomplete. */
  #cutOffBy({ how, by, isHangUp }: ConnectionEnd, piece: Piece): CutOff | undefined {
    if (how === "capture-ended") return "capture";
    // A few bytes without a whole header are only the start of a message if one was expected.
    const isAwaited = piece.direction === "response" && this.#conversation.pending.count > 0;
    return isHangUp && (piece.kind !== "unknown" || isAwaited) ? this.#partyOf(by!) : undefined;
  }

  take(piece: Piece, time: number, cutOff?: CutOff): void {
    const { counts } = this.#sharing;
    const { kind, direction, bytes } = piece;
    this.#lastTime = time;
    if (kind === "response") this.#isCatchingUp = false;
    if (kind === "request") this.#strays?.addRequest(piece);
    if (this.#kafka.take(piece, time, cutOff)) counts.frames += bytes.length;
    else if (cutOff || (this.#isCatchingUp && direction === "response")) counts.atEdges += bytes.length;
    else {
      counts.addLoss("unread", bytes.length, this.#info, this.#directionOf(0) === direction ? 0 : 1, time);
      this.#strays?.addUnread(piece, time);
      this.#loseStep();
    }
    if (kind === "request" && !piece.hasResponse) this.#lenience.unansweredApi = piece.request.apiKey;
  }

  /** Takes the frame that a side has ended with, if it only waits for more bytes because its size counts itself. */
  #pause(direction: Direction): void {
    const piece = this.#conversation.pause(direction);
    if (piece) this.take(piece, this.#lastTime);
  }

  /** Goes on at a packet if it is the first response to a request in the capture. */
  #catchUp(packet: Uint8Array, time: number): void {
    const response = lateResponseOf(packet, this.#conversation.pending);
    if (!response || (response === "wrong-id" && this.#mayLackMessages)) return;
    for (const piece of this.#conversation.restart("response")) this.take(piece, time);
    this.#isCatchingUp = false;
    this.#lenience.isInStep = !this.#mayLackMessages;
  }

  /** From now on, a response with an unknown correlation ID may belong to a request that doesn't wait. */
  #loseStep(): void {
    this.#mayLackMessages = true;
    this.#lenience.isInStep = false;
  }

  /** Looks at the first bytes of a side. In the middle of a connection, they could be the value of a record. */
  #recognize(side: SideIndex, bytes: Uint8Array): void {
    const { foreign, sentBytes, hasStart, missingBytes } = this.#kafka.connection;
    const party = this.#partyOf(side);
    if (!hasStart || missingBytes > 0 || sentBytes[party] > 0) return;
    foreign[party] = foreignProtocol(bytes);
    if (foreign.client !== KERBEROS_TOKEN) this.#foreign ??= foreign[party];
    else this.#conversation.expectTokens(this.#directionOf(side), true);
  }

  #directionOf(side: SideIndex): Direction {
    return side === this.#clientSide ? "request" : "response";
  }

  #partyOf(side: SideIndex): "client" | "broker" {
    return side === this.#clientSide ? "client" : "broker";
  }
}

/** Reads the frames of a capture, which may have gaps. */
export function newConversation({ dissector, pool }: Sharing): Conversation {
  const { catalog } = dissector.options;
  return new Conversation({
    apis: dissector.apis,
    onFault: "search",
    maxResponseBytes: MAX_RESPONSE_BYTES,
    pool,
    isPlausible: (frame) => isPlausible(catalog, frame, dissector.decoder.decode(frame, true)),
    lenience: new Lenience((frame) => dissector.mistakes.fits(frame)),
  });
}

/** Names the protocol of a connection's first bytes, if it is known and isn't Kafka. */
export function foreignProtocol(bytes: Uint8Array): string | undefined {
  if (bytes.length < 3) return undefined;
  // A TLS record: its type, then version 3.
  if (bytes[0]! >= 0x14 && bytes[0]! <= 0x17 && bytes[1] === 3 && bytes[2]! <= 4) return "TLS";
  return recognizeForeign(bytes)?.what;
}
