import type { ConnectionInfo, ConnectionReader, SideIndex } from "../capture/index.ts";
import type { Conversation, Piece } from "../conversation/index.ts";
import { foreignProtocol, KafkaConnection, newConversation, type Sharing } from "./kafka-connection.ts";

/** How many bytes of each side are kept until one of them turns out to be the client. */
const MAX_KEPT_BYTES = 1 << 18;

/** What one side has sent so far. */
interface Candidate {
  /** Reads the side as if it were the client. */
  conversation: Conversation;
  /** Bytes that this conversation has passed over. */
  skippedBytes: number;
  kept: { bytes: Uint8Array; time: number }[];
  keptBytes: number;
  /** Bytes that are no longer kept. */
  droppedBytes: number;
}

/**
 * Finds out what a connection speaks, and which side is the client. That is the side that opened the connection. If the
 * capture begins later, it is the side that sends a request. Ports don't matter.
 */
export class CapturedConnection<Kept> implements ConnectionReader {
  readonly #sharing: Sharing<Kept>;
  readonly #info: ConnectionInfo;
  /** Only if the capture doesn't have the start of the connection. */
  #candidates: readonly [Candidate, Candidate] | undefined;
  #kafka: KafkaConnection<Kept> | undefined;
  #foreign: string | undefined;
  #firstTime: number | undefined;

  constructor(sharing: Sharing<Kept>, info: ConnectionInfo) {
    this.#sharing = sharing;
    this.#info = info;
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    if (this.#kafka) return this.#kafka.data(side, bytes, time);
    this.#firstTime ??= time;
    this.#foreign ??= foreignProtocol(bytes);
    if (this.#isForeign) return this.#sharing.counts.addForeign(this.#foreign!, bytes.length);
    if (this.#info.hasStart) {
      this.#kafka = new KafkaConnection(this.#sharing, this.#info, 0, newConversation(this.#sharing));
      return this.#kafka.data(side, bytes, time);
    }
    const candidate = this.#candidateAt(side);
    candidate.kept.push({ bytes: bytes.slice(), time });
    candidate.keptBytes += bytes.length;
    this.#look(side, [...candidate.conversation.push("request", bytes)], time);
    if (!this.#kafka && candidate.keptBytes > MAX_KEPT_BYTES) this.#drop(candidate, MAX_KEPT_BYTES / 2);
  }

  gap(side: SideIndex, size: number, time: number): void {
    if (this.#kafka) return this.#kafka.gap(side, size, time);
    this.#sharing.counts.addLoss("missing", size, this.#info, side, time);
    if (!this.#isForeign) this.#look(side, this.#candidateAt(side).conversation.gap("request", size), time);
  }

  end(): void {
    const candidates = this.#candidates;
    for (const side of [0, 1] as const)
      if (candidates && !this.#kafka) this.#look(side, candidates[side].conversation.end("request"), Number.NaN);
    if (this.#kafka) return this.#kafka.end();
    for (const [side, { keptBytes, droppedBytes }] of candidates?.entries() ?? []) {
      if (this.#foreign === undefined) this.#addUnread(side as SideIndex, keptBytes + droppedBytes);
      else this.#sharing.counts.addForeign(this.#foreign, keptBytes + droppedBytes);
    }
  }

  /** In the middle of a connection, text that looks like another protocol can be the value of a record. */
  get #isForeign(): boolean {
    return this.#foreign === "TLS" || (this.#foreign !== undefined && this.#info.hasStart);
  }

  #addUnread(side: SideIndex, count: number): void {
    this.#sharing.counts.addLoss("unread", count, this.#info, side, this.#firstTime ?? Number.NaN);
  }

  #candidateAt(side: SideIndex): Candidate {
    const newCandidate = (): Candidate => {
      const conversation = newConversation(this.#sharing);
      return { conversation, skippedBytes: 0, kept: [], keptBytes: 0, droppedBytes: 0 };
    };
    this.#candidates ??= [newCandidate(), newCandidate()];
    return this.#candidates[side];
  }

  /** Looks for a request, which decides who is who. */
  #look(side: SideIndex, pieces: readonly Piece[], time: number): void {
    const [client, broker] = [this.#candidateAt(side), this.#candidateAt(side === 0 ? 1 : 0)];
    if (!pieces.some((piece) => piece.kind === "request" && piece.headerVersion !== undefined)) {
      for (const { bytes } of pieces) client.skippedBytes += bytes.length;
      return;
    }
    const kafka = new KafkaConnection(this.#sharing, this.#info, side, client.conversation);
    this.#kafka = kafka;
    this.#addUnread(side, client.skippedBytes);
    this.#addUnread(side === 0 ? 1 : 0, broker.droppedBytes);
    for (const piece of pieces) kafka.take(piece, time);
    for (const { bytes, time } of broker.kept) kafka.data(side === 0 ? 1 : 0, bytes, time);
    this.#candidates = undefined;
  }

  /** Drops the oldest bytes of a side until at most `limit` are left. */
  #drop(candidate: Candidate, limit: number): void {
    while (candidate.keptBytes > limit) {
      const { bytes } = candidate.kept.shift()!;
      candidate.keptBytes -= bytes.length;
      candidate.droppedBytes += bytes.length;
    }
  }
}
