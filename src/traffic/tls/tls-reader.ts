import type { ConnectionEnd, ConnectionReader, SideIndex } from "../capture/index.ts";
import { Alert } from "./alert.ts";
import type { KeyLog } from "./key-log.ts";
import { Session } from "./session.ts";
import { Unreadable } from "./unreadable.ts";

/** The result of a TLS connection. */
export interface TlsOutcome {
  /** Why it wasn't read to its end. */
  problem: string | undefined;
  /** Bytes that the next reader didn't get: the handshake, headers, tags, and everything after a problem. */
  keptBytes: number;
  /** The alert that ended it before the broker had sent data. */
  alert?: ConnectionEnd["tlsAlert"];
  /** With a problem, the protocols that the client offered in ALPN. */
  protocols?: readonly string[];
}

/** Limits what is held until a key fits. Each packet counts with its bookkeeping. */
const MAX_HANDSHAKE_BYTES = 1 << 20;
const PACKET_COST = 256;
const UNKNOWN_END = {
  how: "capture-ended",
  by: undefined,
  isRefused: false,
  isOneWay: false,
  isHangUp: false,
} as const;

/** Decrypts a connection from its start. If it isn't TLS or no key fits, the next reader gets the original bytes. */
export class TlsReader implements ConnectionReader {
  readonly #keys: KeyLog;
  readonly #next: ConnectionReader;
  readonly #onEnd: (outcome: TlsOutcome) => void;
  readonly #outcome: TlsOutcome = { problem: undefined, keptBytes: 0 };
  #state: Session | "new" | "passing" | "stopped" = "new";
  #held: Parameters<ConnectionReader["data"]>[] = [];
  #heldBytes = 0;
  #hasBrokerData = false;

  constructor(keys: KeyLog, next: ConnectionReader, onEnd: (outcome: TlsOutcome) => void) {
    this.#keys = keys;
    this.#next = next;
    this.#onEnd = onEnd;
  }

  get heldBytes(): number {
    return this.#heldBytes + (this.#state instanceof Session ? this.#state.heldBytes : 0) + (this.#next.heldBytes ?? 0);
  }

  get successor(): ConnectionReader | undefined {
    return this.#state === "passing" ? this.#next : undefined;
  }

  data(side: SideIndex, bytes: Uint8Array, time: number): void {
    // As the first byte of a Kafka request, 0x16 would announce 369 MB.
    if (this.#state === "new") this.#state = side === 0 && bytes[0] === 0x16 ? new Session(this.#keys) : "passing";
    if (this.#state === "passing") return this.#next.data(side, bytes, time);
    this.#outcome.keptBytes += bytes.length;
    if (this.#state === "stopped") return;
    try {
      this.#decrypt(this.#state, side, bytes, time);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      if (error instanceof Alert && !this.#hasBrokerData) this.#outcome.alert = { by: error.by, name: error.alert };
      this.#giveUp(error.message, time);
    }
  }

  gap(side: SideIndex, size: number, time: number): void {
    if (this.#state === "new") this.#state = "passing";
    if (this.#state instanceof Session && this.#state.hasDecrypted) this.#next.gap(side, size, time);
    this.#giveUp("the capture lacks a record", time);
    if (this.#state === "passing") this.#next.gap(side, size, time);
  }

  end(ending: ConnectionEnd): void {
    if (this.#state instanceof Session && !this.#state.hasDecrypted)
      this.#giveUp("the handshake is incomplete", ending.time);
    if (this.#state instanceof Session && this.#state.isInsideRecord && ending.how !== "capture-ended") {
      // A wrong length makes all later bytes look like the start of one record.
      const isExplained = ending.isHangUp && !this.#state.findWrongLength();
      if (!isExplained) this.#giveUp("the connection ends inside a record", ending.time);
    }
    if (this.#state !== "stopped") this.#next.end({ ...ending, tlsAlert: this.#outcome.alert });
    this.#onEnd(this.#outcome);
  }

  #decrypt(session: Session, side: SideIndex, bytes: Uint8Array, time: number): void {
    if (!session.hasDecrypted) {
      this.#held.push([side, new Uint8Array(bytes), time]);
      this.#heldBytes += bytes.length + PACKET_COST;
      if (this.#heldBytes > MAX_HANDSHAKE_BYTES) throw new Unreadable("the handshake is too long");
    } else if (this.#heldBytes > 0) this.#release();
    for (const plain of session.push(side, bytes)) {
      this.#outcome.keptBytes -= plain.length;
      this.#hasBrokerData ||= side === 1;
      if (plain.length > 0) this.#next.data(side, plain, time);
    }
  }

  #giveUp(reason: string, time: number): void {
    const session = this.#state;
    if (!(session instanceof Session)) return;
    this.#outcome.problem = `${session.description}, ${reason}`;
    this.#outcome.protocols = session.protocols;
    this.#state = session.hasDecrypted ? "stopped" : "passing";
    // Nothing is known about the rest, so the broker mustn't get the blame for requests that still wait.
    if (session.hasDecrypted) this.#next.end({ ...UNKNOWN_END, time, tlsAlert: this.#outcome.alert });
    else {
      for (const [side, bytes, sentAt] of this.#held) this.#next.data(side, bytes, sentAt);
      this.#outcome.keptBytes = 0;
    }
    this.#release();
  }

  #release(): void {
    this.#held = [];
    this.#heldBytes = 0;
  }
}
