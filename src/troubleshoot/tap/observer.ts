import type { RequestPiece, ResponsePiece, TokenPiece } from "../../core/conversation/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import type { WriteObserver } from "../verdict/index.ts";

/** Watches a tap from the clients' side. A `Dissector` takes the same arguments. Times are in microseconds since 1970. */
export interface TapObserver {
  /** @param broker the address that the cluster advertises, which can be a host name */
  open(client: Endpoint, broker: Endpoint, time: number): ConnectionObserver;
  /** The tap couldn't reach the broker. */
  refuse(client: Endpoint, broker: Endpoint, time: number, how: "reset" | "silence"): void;
  /** A rule keeps a port closed, so the tap doesn't see who tries to connect. Called repeatedly during the outage. */
  outage?(time: number): void;
}

/** Watches one connection. If it throws, the connection is closed. */
export interface ConnectionObserver {
  /** Can get calls after `close`. */
  writes?: WriteObserver | undefined;
  /**
   * Gets each frame as the client sent or got it. The bytes are valid during the call. Don't change them.
   * @param rule the rule that hit the exchange, `sequence guard` or `session guard`. For Fetch and Metadata, only the response may have it.
   */
  frame(piece: RequestPiece | ResponsePiece | TokenPiece, time: number, rule: string | undefined): void;
  /** Gets the broker's own response to a ShareFetch, before any fault. The bytes are valid during the call. */
  offer?: ((group: string, response: StructValue, time: number) => void) | undefined;
  /** If the tap closes a connection, that counts as the broker. */
  close(closing: {
    how: "closed" | "reset" | "capture-ended";
    by: "client" | "broker" | undefined;
    time: number;
  }): void;
}
