import type { ConnectionInfo, ConnectionReader, SideIndex } from "../capture/index.ts";
import type { Conversation, Piece } from "../conversation/index.ts";
import { foreignProtocol, KafkaConnection, newConversation, type Sharing } from "./kafka-connection.ts";

const SIDES = [0, 1] as const;

/** A side that may be the client. */
interface Candidate {
  /** Reads the side as if it were the client. */
  conversation: Conversation;
  /** Bytes that this conversation has passed over. */
  skippedBytes: number;
}

/**
 * Finds out what a connection speaks, and which side is the client. That is the side that opened the connection. If the
 * capture begins later, it is the side that sends a request. Ports don't matter.
 */
export class CapturedConnection implements ConnectionReader {
  readonly #sharing: Sharing;
  readonly #info: ConnectionInfo;
  /** Only if the capture doesn't have the start of the connection. */
  #candidates: (Candidate | undefined)[] = [];
  /** Whether the capture has the first bytes. */
  #hasStart: boolean;
  #kafka: KafkaConnection | undefined;
  #foreign: string | undefined;
  #firstTime: number | undefined;
  #lastTime = Number.NaN;

  constructor(sharing: Sharing, info: ConnectionInfo) {
    this.#sharing = sharing;
    this.#info = info;
    this.#hasStart = info.hasStart;
  }

  get heldBytes(): number {
    return this.#kafka?.heldBytes ?? this.#queuedAt(0) + this.#queuedAt(1);
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    if (this.#kafka) return this.#kafka.data(side, bytes, time);
    this.#firstTime ??= time;
    this.#lastTime = time;
    this.#foreign ??= foreignProtocol(bytes);
    if (this.#isForeign) return this.#sharing.counts.addForeign(this.#foreign!, bytes.length);
    if (this.#hasStart) {
      this.#kafka = new KafkaConnection(this.#sharing, this.#info, 0, newConversation(this.#sharing));
      return this.#kafka.data(side, bytes, time);
    }
    this.#look(side, [...this.#candidateAt(side).conversation.push("request", bytes)], time);
  }

  gap(side: SideIndex, size: number, time: number): void {
    if (this.#kafka) return this.#kafka.gap(side, size, time);
    this.#sharing.counts.addLoss("missing", size, this.#info, side, time);
    if (this.#isForeign) return;
    this.#hasStart = false;
    this.#look(side, this.#candidateAt(side).conversation.gap("request", size), time);
  }

  end(): void {
    for (const side of SIDES) {
      const pieces = this.#candidates[side]?.conversation.end("request");
      if (pieces) this.#look(side, pieces, this.#lastTime);
    }
    if (this.#kafka) return this.#kafka.end();
    for (const side of SIDES) {
      if (this.#foreign === undefined) this.#addUnread(side, this.#skippedAt(side));
      else this.#sharing.counts.addForeign(this.#foreign, this.#skippedAt(side));
    }
  }

  /** In the middle of a connection, text that looks like another protocol can be the value of a record. */
  get #isForeign(): boolean {
    return this.#foreign === "TLS" || (this.#foreign !== undefined && this.#hasStart);
  }

  #addUnread(side: SideIndex, count: number): void {
    this.#sharing.counts.addLoss("unread", count, this.#info, side, this.#firstTime ?? Number.NaN);
  }

  #skippedAt(side: SideIndex): number {
    return this.#candidates[side]?.skippedBytes ?? 0;
  }

  #queuedAt(side: SideIndex): number {
    return this.#candidates[side]?.conversation.queuedBytes ?? 0;
  }

  #candidateAt(side: SideIndex): Candidate {
    if (!this.#candidates[side]) {
      const conversation = newConversation(this.#sharing);
      conversation.skipStart();
      this.#candidates[side] = { conversation, skippedBytes: 0 };
    }
    return this.#candidates[side];
  }

  /** Looks for a request, which identifies the client. The broker's bytes so far belong to earlier requests. */
  #look(side: SideIndex, pieces: readonly Piece[], time: number): void {
    const client = this.#candidateAt(side);
    if (!pieces.some(({ kind }) => kind === "request")) {
      for (const { bytes } of pieces) client.skippedBytes += bytes.length;
      return;
    }
    const broker = side === 0 ? 1 : 0;
    this.#addUnread(side, client.skippedBytes);
    this.#addUnread(broker, this.#skippedAt(broker) + this.#queuedAt(broker));
    this.#candidates = [];
    this.#kafka = new KafkaConnection(this.#sharing, this.#info, side, client.conversation);
    for (const piece of pieces) this.#kafka.take(piece, time);
  }
}
