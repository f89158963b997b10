import type { Conversation, Piece } from "../../core/conversation/index.ts";
import type { ConnectionEnd, ConnectionInfo, ConnectionReader, SideIndex } from "../capture/index.ts";
import { CapturedConnection, foreignProtocol, newConversation, type Sharing } from "./captured-connection.ts";

const SIDES = [0, 1] as const;

/**
 * Finds out which side of a connection is the client, and then hands the connection on. The client is the side that
 * opened it. If the capture begins later, it is the side that sends a request. Ports don't matter.
 */
export class ClientFinder implements ConnectionReader {
  readonly #sharing: Sharing;
  readonly #info: ConnectionInfo;
  /** Each reads a side as if it were the client. */
  #candidates: (Conversation | undefined)[] = [];
  #skippedBytes = 0;
  readonly #hasSent: [boolean, boolean] = [false, false];
  #found: CapturedConnection | undefined;
  #foreign: string | undefined;
  #lastTime = Number.NaN;

  constructor(sharing: Sharing, info: ConnectionInfo) {
    this.#sharing = sharing;
    this.#info = info;
  }

  get heldBytes(): number {
    return this.#found?.heldBytes ?? this.#queuedAt(0) + this.#queuedAt(1);
  }

  get successor(): ConnectionReader | undefined {
    return this.#found;
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    const found = this.#found ?? this.#fromStart();
    if (found) return found.data(side, bytes, time);
    this.#lastTime = time;
    // A keepalive of TCP can have one byte (RFC 1122, 4.2.3.6).
    this.#hasSent[side] ||= bytes.length > 1;
    this.#foreign ??= foreignProtocol(bytes);
    // Text that looks like another protocol can be the value of a record.
    if (this.#foreign === "TLS") this.#skippedBytes += bytes.length;
    else this.#look(side, [...this.#candidateAt(side).push("request", bytes)], time);
  }

  gap(side: SideIndex, size: number, time: number): void {
    const found = this.#found ?? this.#fromStart();
    if (found) return found.gap(side, size, time);
    this.#sharing.counts.addLoss("missing", size, this.#info, side, time);
    this.#look(side, this.#candidateAt(side).gap("request", size), time);
  }

  end(ending: ConnectionEnd): void {
    const { dissector, counts } = this.#sharing;
    const { endpoints, time } = this.#info;
    if (ending.isRefused && !this.#found)
      return dissector.refuse(endpoints[0], endpoints[1], time, ending.by === 1 ? "reset" : "silence");
    for (const side of SIDES)
      this.#look(side, this.#candidates[side]?.end("request") ?? [], this.#lastTime, ending.how === "capture-ended");
    const found = this.#found ?? this.#fromStart();
    if (found) found.end(ending);
    else if (this.#foreign === "TLS")
      counts.addTls(
        { problem: "TLS, the capture lacks the start of the connection", keptBytes: this.#skippedBytes },
        this.#info,
      );
    else {
      // The side that the capture lacks has sent bytes too: the other one has confirmed them.
      const hasSent = ending.isOneWay ? ([true, true] as const) : this.#hasSent;
      counts.addUnidentified({ endpoints, bytes: this.#skippedBytes, protocol: this.#foreign, hasSent });
    }
  }

  #fromStart(): CapturedConnection | undefined {
    if (this.#info.hasStart)
      this.#found = new CapturedConnection(this.#sharing, this.#info, 0, newConversation(this.#sharing));
    return this.#found;
  }

  #queuedAt(side: SideIndex): number {
    return this.#candidates[side]?.queuedBytes ?? 0;
  }

  #candidateAt(side: SideIndex): Conversation {
    if (!this.#candidates[side]) {
      this.#candidates[side] = newConversation(this.#sharing);
      this.#candidates[side].skipStart();
    }
    return this.#candidates[side];
  }

  /** Looks for a request, which identifies the client. All bytes before it belong to earlier exchanges. */
  #look(side: SideIndex, pieces: readonly Piece[], time: number, isCutOff = false): void {
    for (const piece of pieces) {
      if (!this.#found && piece.kind === "request") {
        this.#sharing.counts.atEdges += this.#skippedBytes + this.#queuedAt(side === 0 ? 1 : 0);
        this.#found = new CapturedConnection(this.#sharing, this.#info, side, this.#candidateAt(side));
        this.#candidates = [];
      }
      if (this.#found) this.#found.take(piece, time, isCutOff && piece === pieces.at(-1) ? "capture" : undefined);
      else this.#skippedBytes += piece.bytes.length;
    }
  }
}
