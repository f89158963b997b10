import type { TokenPiece } from "../../core/conversation/index.ts";
import type { Mistake } from "../../core/mistakes/index.ts";
import type { ConnectionEnd, Endpoint, TcpSender } from "../capture/index.ts";
import type { DissectedMessage } from "./message.ts";
import type { ProbeNote } from "./probe-note.ts";
import type { StrayBytes } from "./stray-bytes.ts";

/** One end of a connection. */
export type Peer = "client" | "broker";

/** A connection to a broker. */
export interface ClientConnection {
  /** Identifies the connection. Use it as a key, not this object: a file can be read twice. */
  id: number;
  client: Endpoint;
  broker: Endpoint;
  /** Whether its first bytes were seen. */
  hasStart: boolean;
  /** Name and version of the client's library. Empty if it hasn't told them. */
  software: string;
  /** What each side began with, if that is known and isn't Kafka: `TLS`, `an HTTP request`. */
  foreign: { client?: string | undefined; broker?: string | undefined };
  /** The alert with which a side refused the TLS handshake, such as `unknown_ca`. It is set when the connection ends. */
  tlsAlert?: { by: Peer; name: string } | undefined;
  /** Bytes of a side that aren't messages, if the capture proves that. They are set when the connection ends. */
  strays?: Partial<Record<Peer, StrayBytes>> | undefined;
  /** The bytes that each side has sent so far, as far as they were seen. */
  sentBytes: { client: number; broker: number };
  /** How many more bytes were sent, but are missing in the capture. */
  missingBytes: number;
  /** In a filtered copy of a capture, what the filters have left out. */
  leftOut?: "clients" | "exchanges" | undefined;
  /** The note of a probe on the latest response. */
  probeNote?: ProbeNote | undefined;
  /** What TCP shows of each side. The tap has no packets, so its connections lack it. */
  tcp?: { client: TcpSender; broker: TcpSender } | undefined;
}

/**
 * How a request ended.
 *
 * - `response`: it got one.
 * - `acks-0`: a Produce request that gets none.
 * - `waiting`: the capture ends while it waits, and its time isn't up.
 * - `closed-by-broker`, `closed-by-client`: the connection ended first, or in the middle of the response.
 * - `not-captured`: the capture lacks bytes that the broker sent.
 * - `no-response`: none came in time, or none could be read.
 */
export type Outcome =
  "response" | "acks-0" | "waiting" | "closed-by-broker" | "closed-by-client" | "not-captured" | "no-response";

/** An error code in a response, and the entry that has it. */
export interface EntryError {
  code: number;
  /** The name, such as `NOT_LEADER_OR_FOLLOWER`. For an unknown code, its number. */
  name: string;
  topic: string | undefined;
  partition: number | undefined;
  group: string | undefined;
}

/** The facts of a request and its response. */
export interface ExchangeFacts {
  /** Counts from 1, in the order in which exchanges end. */
  number: number;
  /** When the whole request was there, in microseconds since 1970. NaN if the capture has no times. */
  time: number;
  /** From there until the whole response was there. */
  latencyMs: number | null;
  /** Address and port: `10.0.0.7:51234`. */
  client: string;
  broker: string;
  apiKey: number;
  /** Null if the key is unknown. */
  apiName: string | null;
  apiVersion: number;
  correlationId: number;
  clientId: string | null;
  /** Name and version of the client's library, if it has told them on this connection. */
  clientSoftware: string | null;
  /** The topics in both messages. A topic whose name isn't known appears as its ID. */
  topics: readonly string[];
  groups: readonly string[];
  errors: readonly EntryError[];
  outcome: Outcome;
  /** How long the client has to pause, because it exceeded a quota. */
  throttleMs: number;
  /** Sizes on the wire. */
  requestBytes: number;
  responseBytes: number | null;
}

/** All that filters, tables and summaries need. It is plain data, so you can keep it or send it to another thread. */
export interface ExchangeRow extends ExchangeFacts {
  /** The topics that a Fetch request asks for through its session, as far as they are known. */
  sessionTopics: readonly string[] | undefined;
  /** The IDs among all those topics. */
  unnamedTopics: readonly string[];
  /** How long the broker may hold the request on purpose. 0 unless it is a long poll. */
  maxWaitMs: number;
  /** The part of the latency in which an earlier long poll blocked the connection. */
  queuedMs: number;
  /** Faults in the bytes of the messages. */
  flaws: readonly Flaw[];
  /** What its client or its broker got wrong. A mistake can be the cause of a flaw. */
  mistakes: readonly Mistake[];
  /** The rule with which the tap changed it. */
  injected: string | undefined;
}

/** A fault in the bytes of a message. `cut-off` is a message in which the capture or the connection ends. */
export interface Flaw {
  kind: "unknown" | "malformed" | "truncated" | "cut-off" | "leftover" | "too-large";
  direction: "request" | "response";
  leftoverBytes: number;
}

/** A request, with its response if there is one. */
export interface Exchange extends ExchangeRow {
  connection: ClientConnection;
  sent: DissectedMessage;
  received: DissectedMessage | undefined;
}

/** How a connection ended, and which side ended it. */
export interface Closing {
  how: ConnectionEnd["how"];
  by: Peer | undefined;
  time: number;
}

/** What happens between clients and brokers. Times are in microseconds since 1970. */
export type TrafficEvent =
  /** The connection was accepted. Without `hasStart`, it was open before and its first request has been found. */
  | { kind: "opened"; connection: ClientConnection; time: number }
  /** An attempt to connect got a reset, or no reply. */
  | { kind: "refused"; connection: ClientConnection; time: number; how: "reset" | "silence" }
  /** The last event of a connection that was opened. */
  | ({ kind: "closed"; connection: ClientConnection } & Closing)
  /** A request is complete. Its bytes are valid during this event. The same object comes again as an exchange. */
  | { kind: "request"; exchange: Exchange }
  /** The response is complete, and its bytes are valid during this event. Or it is clear that none will come. */
  | { kind: "exchange"; exchange: Exchange };

/** Returns the row of an exchange, without the messages that take most of its memory. */
export function rowOf({ connection: _, sent: _sent, received: _received, ...row }: Exchange): ExchangeRow {
  return row;
}

/** The request, and the response if there is one. */
export function messagesOf({ sent, received }: Exchange): DissectedMessage[] {
  return received ? [sent, received] : [sent];
}

/** Gets live traffic as the events of a capture. Their frames are valid during the event. Don't change them. */
export interface TrafficListener {
  add(event: TrafficEvent): void;
  /** Gets the SASL tokens that follow SaslHandshake v0. They aren't messages. */
  addToken?(connection: ClientConnection, token: TokenPiece, time: number): void;
  /** Gets the size of a response without an event. Its request was dropped to save memory. */
  skipResponse?(connection: ClientConnection, size: number): void;
}
