import type { Peer } from "../../traffic/dissect/index.ts";
import type { ClusterNode } from "./addresses.ts";
import type { ChunkedFrame } from "./chunked-frame.ts";
import type { ConnectionObserver } from "./observer.ts";

/** Everything that a link needs from sockets and clocks. Callbacks must run later, not during the call. */
export interface LinkIo {
  /** The addresses of both ends, as text. */
  readonly addresses: Readonly<Record<Peer, string>>;
  readonly observer: ConnectionObserver | undefined;
  /** Whether the tap will never have a rule or a verdict. */
  readonly onlyWatches: boolean;
  /** The broker's node ID, if the tap knows it. */
  nodeId(): number | undefined;
  /** Writes a frame, and then frees it. */
  send(to: Peer, frame: ChunkedFrame): void;
  /** Tells the broker that no more requests come. */
  endRequests(): void;
  /** Closes both ends, after the bytes that were sent. What the client sends after that gets a reset. */
  close(): void;
  /** Takes the broker down for a time, or until its rule is removed. */
  startOutage(ms: number, ruleId: number): void;
  /** Kills the tap's program, which then starts again. */
  killProgram(): void;
  /** Sends SIGTERM to the tap's program, which then starts again. */
  stopProgram(): void;
  /** Notes that the client began a TLS handshake, and returns the fix. */
  refuseTls(): string;
  wait(ms: number, then: () => void): void;
  /** Writes the tap's addresses into the entries. */
  route(nodes: readonly ClusterNode[], then: () => void): void;
  /** Microseconds since 1970. */
  now(): number;
  /** Reports a problem of this connection. */
  warn(line: string): void;
  /** Reports something that needs saying only once. */
  readonly notice: (line: string) => void;
}
