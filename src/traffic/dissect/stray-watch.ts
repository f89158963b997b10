import type { KnownApis, PendingRequests, Piece, RequestPiece } from "../../core/conversation/index.ts";
import type { ClientConnection, Exchange } from "./exchange.ts";
import { type StrayBytes, StrayIdentifier } from "./stray-bytes.ts";

type Strays = NonNullable<ClientConnection["strays"]>;

/**
 * Watches a connection from its start for bytes that aren't messages. As long as the capture lacks nothing, they are a
 * mistake of their sender, not of the capture.
 */
export class StrayWatch {
  readonly #pending: PendingRequests;
  readonly #apis: KnownApis;
  readonly #identifier = new StrayIdentifier();
  #found: Strays | undefined;
  #isWhole = true;
  #hasRequest = false;

  constructor(pending: PendingRequests, apis: KnownApis) {
    this.#pending = pending;
    this.#apis = apis;
  }

  /** Says that bytes or requests are missing from now on. What it has found so far still holds. */
  stop(): void {
    this.#isWhole = false;
  }

  addRequest({ headerVersion, isTruncated, byteOffset }: RequestPiece): void {
    // Somewhere in the bytes of another protocol, a search can find what looks like a request.
    this.#hasRequest ||= headerVersion !== undefined && !isTruncated && byteOffset === 0;
  }

  addExchange(exchange: Exchange): void {
    this.#identifier.add(exchange);
  }

  /** Takes bytes that weren't read. */
  addUnread(piece: Piece, time: number): void {
    if (!this.#isWhole || piece.kind !== "unknown") return;
    const { direction, byteOffset, bytes, refused } = piece;
    const party = direction === "request" ? "client" : "broker";
    const known = this.#found?.[party];
    if (known) known.count += bytes.length;
    // After a request that wasn't read, a response to it isn't a mistake.
    else if (refused && !this.#found?.client) {
      const identity = this.#identifier.identify(refused, this.#pending, this.#apis);
      const isKafka = this.#hasRequest || identity.isKafka === true;
      this.#found ??= {};
      this.#found[party] = { largeSize: undefined, ...identity, isKafka, byteOffset, time, count: bytes.length };
    }
  }

  /**
   * Returns what it has found, except what has another explanation.
   * @param isOpen whether more bytes may have followed
   */
  proven(isOpen: boolean): Strays | undefined {
    if (!this.#found) return undefined;
    const isProven = ({ kind, largeSize, count }: StrayBytes): boolean => {
      // TCP may only show at the end that the capture lacks its request.
      if (kind === "unrequested-response") return this.#isWhole;
      return largeSize === undefined || (this.#isWhole && !isOpen && count < largeSize);
    };
    const proven = Object.entries(this.#found).filter(([, strays]) => isProven(strays));
    return proven.length > 0 ? Object.fromEntries(proven) : undefined;
  }
}
