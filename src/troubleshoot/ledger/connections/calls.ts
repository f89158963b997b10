import { BoundedMap } from "../../../core/collections/index.ts";
import type { Mistake } from "../../../core/mistakes/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import { isUnheard, Occurrences, startOf, timeOf } from "../measures/occurrences.ts";
import { Sample } from "../measures/sample.ts";
import type { SeenClient } from "./clients.ts";
import type { OpenConnection } from "./connections.ts";

/** The requests of one API that a client sends to a broker, and what became of them. */
export interface Call {
  client: SeenClient;
  broker: string;
  api: string;
  /** The topic or the group of the last request that had one. */
  topic: string | undefined;
  group: string | undefined;
  requests: Occurrences;
  /** How many of them got a response that the capture has in full. */
  answered: number;
  /** How many of them were a fetch that got records. */
  fruitful: number;
  /** The time of the last response that the client got. */
  lastHeard: number;
  /** The time of the last one that the capture has in full. */
  lastWhole: number;
  slow: SlowResponses | undefined;
  /** The connections on which such a request was the first without a response: the first and the latest ones. */
  hangs: Hang[];
  hangCount: number;
  /** The exchanges with a malformed message that no mistake explains, although no byte is missing. */
  malformed: { request?: Occurrences; response?: Occurrences } | undefined;
  mistakes: SeenMistake[] | undefined;
}

/** The messages of one direction that have the same kind of mistake. */
export interface SeenMistake {
  first: Mistake;
  messages: Occurrences;
}

/** The responses that took long, apart from what the broker may wait on purpose. */
export interface SlowResponses {
  responses: Occurrences;
  latencies: Sample;
  /** How many of them TCP delayed by sending bytes again. */
  resent: number;
}

/** A connection on which a client waited in vain. */
export interface Hang {
  since: number;
  /** When the client gave up, or the capture ended. */
  until: number;
  /** How long the broker may have held the request on purpose. */
  allowedSeconds: number;
  hasGivenUp: boolean;
  /** Whether the wait ended right after the response to an earlier request. The client may have reacted to that. */
  endsAtResponse: boolean;
  /** Whether the capture has neither the start of the connection nor a response on it. A lost response then leaves no gap. */
  isFirstSeen: boolean;
  /** How long the connection had been silent before the request. */
  idleSeconds: number;
  /** How often TCP sent the request again for lack of an ACK. */
  resends: number;
  requestBytes: number;
  /** The size of the response, if only its start had arrived. */
  begunBytes: number | undefined;
  exchange: number;
}

const MAX_CALLS = 50_000;
const MAX_HANGS = 6;
/** A broker on another continent responds sooner. */
const SLOW_MS = 250;
/** A client that closes sooner is shutting down, and hasn't waited. */
const MIN_HANG_SECONDS = 0.1;

/** The fate of each request: how long it took, or why it got no response. */
export class Calls {
  readonly all: BoundedMap<string, Call> = new BoundedMap(MAX_CALLS);
  readonly #byConnection = new WeakMap<OpenConnection, Map<number, Call>>();

  /**
   * @param isFruitful whether it is a fetch that got records
   * @param now the latest time so far
   */
  add(exchange: Exchange, client: SeenClient, connection: OpenConnection, isFruitful: boolean, now: number): void {
    const { outcome, flaws, topics, groups } = exchange;
    const call = this.#of(exchange, client, connection);
    call.requests.addAt(startOf(exchange), exchange.number);
    call.topic = topics[0] ?? call.topic;
    call.group = groups[0] ?? call.group;
    if (isFruitful) call.fruitful++;
    if (flaws.length > 0) addMalformed(call, exchange);
    if (exchange.mistakes.length > 0) addMistakes(call, exchange);
    if (outcome === "response" && !isUnheard(exchange)) addResponse(call, exchange);
    else if (outcome !== "acks-0" && outcome !== "not-captured" && !connection.hasHung) {
      connection.hasHung = true;
      addHang(call, exchange, connection, now);
    }
  }

  /** The APIs that a connection has had so far. */
  apisOf(connection: OpenConnection): string[] {
    return Array.from(this.#byConnection.get(connection)?.values() ?? [], ({ api }) => api);
  }

  #of(exchange: Exchange, client: SeenClient, connection: OpenConnection): Call {
    const known = this.#byConnection.get(connection)?.get(exchange.apiKey);
    return known?.client === client ? known : this.#lookUp(exchange, client, connection);
  }

  #lookUp(exchange: Exchange, client: SeenClient, connection: OpenConnection): Call {
    const own = this.#byConnection.get(connection) ?? new Map<number, Call>();
    const { broker, apiName, apiKey } = exchange;
    const call = this.all.at(`${client.key} ${broker} ${apiKey}`, () => ({
      client,
      broker,
      api: apiName ?? `API ${apiKey}`,
      topic: undefined,
      group: undefined,
      requests: new Occurrences(),
      answered: 0,
      fruitful: 0,
      lastHeard: 0,
      lastWhole: 0,
      slow: undefined,
      hangs: [],
      hangCount: 0,
      malformed: undefined,
      mistakes: undefined,
    }));
    if (!this.all.isFull) this.#byConnection.set(connection, own.set(apiKey, call));
    return call;
  }
}

function addResponse(call: Call, exchange: Exchange): void {
  const { latencyMs, queuedMs, maxWaitMs, apiName, connection, time } = exchange;
  call.lastHeard = Math.max(call.lastHeard, timeOf(exchange));
  if (exchange.flaws.length === 0) {
    call.answered++;
    call.lastWhole = Math.max(call.lastWhole, timeOf(exchange));
  }
  // SyncGroup waits for the group's leader. An unknown request may be a long poll.
  if (latencyMs === null || apiName === "SyncGroup" || exchange.flaws.some(({ kind }) => kind === "unknown")) return;
  const ownMs = Math.max(latencyMs - queuedMs - maxWaitMs, 0);
  if (ownMs < SLOW_MS) return;
  call.slow ??= { responses: new Occurrences(), latencies: new Sample(), resent: 0 };
  const { slow } = call;
  const { tcp } = connection;
  slow.responses.add(exchange);
  slow.latencies.add(timeOf(exchange), ownMs, exchange.number);
  if (tcp && (tcp.client.lastResend > time || tcp.broker.lastResend > time)) slow.resent++;
}

function addHang(call: Call, exchange: Exchange, open: OpenConnection, now: number): void {
  const { connection, outcome, apiName, maxWaitMs, number, flaws, responseBytes } = exchange;
  const resends = (connection.tcp?.client.resends ?? 0) - open.resends;
  // TCP doesn't repeat bytes because a capture lacks them. Apart from that, a gap may hide the response.
  if (
    resends === 0 &&
    (connection.missingBytes > 0 || outcome === "closed-by-broker" || flaws.some(({ kind }) => kind !== "cut-off"))
  )
    return;
  const closedAt = connection.tcp?.client.closedAt;
  const since = startOf(exchange);
  const until = closedAt !== undefined ? closedAt / 1e6 : exchange.received ? timeOf(exchange) : now;
  if (!(until - since >= MIN_HANG_SECONDS)) return;
  const hang = {
    since,
    until,
    allowedSeconds: apiName === "SyncGroup" ? Number.POSITIVE_INFINITY : maxWaitMs / 1000,
    hasGivenUp: outcome === "closed-by-client" || outcome === "response",
    endsAtResponse: open.lastEnded > since && Math.abs(until - open.lastEnded) < MIN_HANG_SECONDS,
    isFirstSeen: !connection.hasStart && !open.hasResponse && flaws.length === 0,
    idleSeconds: Math.max(since - open.lastEnded, 0),
    resends,
    requestBytes: exchange.requestBytes,
    begunBytes: (flaws.length > 0 && responseBytes) || undefined,
    exchange: number,
  };
  call.hangCount++;
  if (call.hangs.push(hang) > MAX_HANGS) call.hangs.splice(1, 1);
}

function addMalformed(call: Call, exchange: Exchange): void {
  for (const { kind, direction } of exchange.connection.missingBytes === 0 ? exchange.flaws : []) {
    if (kind !== "malformed" || exchange.mistakes.some((mistake) => mistake.direction === direction)) continue;
    call.malformed ??= {};
    call.malformed[direction] ??= new Occurrences();
    call.malformed[direction].add(exchange);
  }
}

function addMistakes(call: Call, exchange: Exchange): void {
  const keyOf = (mistake: Mistake): string => `${mistake.direction} ${"of" in mistake ? mistake.of : mistake.kind}`;
  call.mistakes ??= [];
  for (const mistake of exchange.mistakes) {
    let seen = call.mistakes.find(({ first }) => keyOf(first) === keyOf(mistake));
    if (!seen) {
      seen = { first: mistake, messages: new Occurrences() };
      call.mistakes.push(seen);
    }
    seen.messages.addAt(mistake.direction === "request" ? startOf(exchange) : timeOf(exchange), exchange.number);
  }
}
