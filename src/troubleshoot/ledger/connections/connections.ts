import { BoundedMap } from "../../../core/collections/index.ts";
import { hasFailed } from "../../../traffic/analysis/index.ts";
import { bodiesOf, type Exchange, type ExchangeRow, rowOf, type TrafficEvent } from "../../../traffic/dissect/index.ts";
import { isTooLate, Occurrences, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { BOOTSTRAP_APIS, type SeenClient } from "./clients.ts";

/** An open connection. */
export interface OpenConnection {
  client: SeenClient;
  broker: string;
  opened: number;
  firstExchange: number;
  hasResponse: boolean;
  hasFailure: boolean;
  /** Whether a request has ended because the broker closed it. */
  isCutOff: boolean;
  /** Whether a request has ended without a response. */
  hasHung: boolean;
  /** How many of its requests wait for a response. */
  waiting: number;
  /** Those of them that its client still waits for, the oldest first. The capture may have lost the response to the others. */
  awaited: Exchange[];
  /** When its last request was sent. */
  lastRequest: number;
  /** When its last exchange ended. */
  lastEnded: number;
  /** Its last exchange, if that was a Produce request with acks=0. */
  acks0: ExchangeRow | undefined;
  /** The number of its last exchange. */
  lastExchange: number;
  /** How often TCP had sent bytes of the client again by then. */
  resends: number;
  /** How many bytes were missing at its last exchange. */
  missingBytes: number;
  /** The number of the last exchange at which messages were missing or couldn't be read, or 0. */
  lastGap: number;
  /** Produce and Fetch requests. */
  dataRequests: number;
  /** Whether it has got Metadata, and whether it has had an error or a request that isn't part of a client's start. */
  hasMetadata: boolean;
  isBeyondBootstrap: boolean;
  /** Until when a long poll, a rebalance or a quota keeps the broker from responding. */
  busyUntil: number;
  /** The mechanism of its SaslHandshake. */
  mechanism: string | undefined;
  /** Its login, if the broker has given that a lifetime. */
  session: { end: number; seconds: number } | undefined;
}

/** Clients on one host whose IDs differ only in their numbers: `producer-1`, `producer-2`. */
export interface Family {
  client: SeenClient;
  /** Whether there is more than one ID. */
  isSeveral: boolean;
  /** The first exchange of each connection whose start is in the capture. */
  opened: Occurrences;
  /** How many of those are open now, and the most that were open at once. */
  open: number;
  mostOpen: number;
  /** The first brokers that they go to. */
  brokers: Set<string>;
  /** The first connections that a broker closed while nothing happened on them, each with its last exchange. */
  idleCloses: (Sighting & { broker: string; idleSeconds: number })[];
  producerIds: number;
  /** The connections that the client closed after a few Produce or Fetch requests, although nothing failed. */
  brief: Occurrences;
  /** How many of them came one after the other. One client with many brokers opens all at once. */
  rounds: number;
  roundEnd: number;
  /** The connections that the client closed after it had only found the brokers, without an error. */
  bootstraps: Occurrences;
  /** In how many different seconds it closed those. */
  bootstrapSeconds: number;
}

const MAX_ENTRIES = 20_000;
const FEW_REQUESTS = 5;
const MAX_BROKERS = 100;
const MAX_IDLE_CLOSES = 20;
const MIN_IDLE_SECONDS = 2;

/** The open connections, and how long clients keep theirs. */
export class OpenConnections {
  readonly open: BoundedMap<number, OpenConnection> = new BoundedMap(MAX_ENTRIES);
  readonly families: BoundedMap<string, Family> = new BoundedMap(MAX_ENTRIES);

  begin(exchange: Exchange, client: SeenClient): OpenConnection {
    return this.open.at(exchange.connection.id, () => ({
      client,
      broker: exchange.broker,
      opened: timeOf(exchange),
      firstExchange: 0,
      hasResponse: false,
      hasFailure: false,
      isCutOff: false,
      hasHung: false,
      waiting: 0,
      awaited: [],
      lastRequest: 0,
      lastEnded: timeOf(exchange),
      acks0: undefined,
      lastExchange: 0,
      resends: 0,
      missingBytes: 0,
      lastGap: 0,
      dataRequests: 0,
      hasMetadata: false,
      isBeyondBootstrap: false,
      busyUntil: 0,
      mechanism: undefined,
      session: undefined,
    }));
  }

  /** Returns when the response to a request is due. */
  request(exchange: Exchange, connection: OpenConnection): number {
    // SyncGroup waits for the group's leader, without a limit of its own.
    const waitMs = exchange.apiName === "SyncGroup" ? Number.POSITIVE_INFINITY : exchange.maxWaitMs;
    const due = Math.max(timeOf(exchange), connection.busyUntil) + waitMs / 1000;
    connection.waiting++;
    connection.lastRequest = startOf(exchange);
    if (waitMs > 0) connection.busyUntil = due;
    return due;
  }

  add(exchange: Exchange, connection: OpenConnection): void {
    const { apiName, outcome, throttleMs, maxWaitMs } = exchange;
    if (connection.firstExchange === 0 && exchange.connection.hasStart)
      addOpening(this.#familyOf(connection.client), exchange);
    connection.firstExchange ||= exchange.number;
    if (isTooLate(exchange)) {
      connection.waiting--;
      return;
    }
    connection.lastExchange = exchange.number;
    connection.lastEnded = Math.max(connection.lastEnded, timeOf(exchange));
    if (outcome !== "acks-0") connection.resends = exchange.connection.tcp?.client.resends ?? 0;
    connection.missingBytes = exchange.connection.missingBytes;
    connection.acks0 = outcome === "acks-0" ? rowOf(exchange) : undefined;
    if (outcome === "response" || outcome === "acks-0") connection.waiting--;
    connection.hasResponse ||= outcome === "response";
    if (maxWaitMs > 0 || throttleMs > 0 || apiName === "SyncGroup")
      connection.busyUntil = timeOf(exchange) + throttleMs / 1000;
    if (apiName === "SaslHandshake" && exchange.flaws.length === 0)
      connection.mechanism = String(exchange.sent.value.mechanism);
    if (apiName === "SaslAuthenticate") connection.session = sessionOf(exchange);
    if (apiName === "InitProducerId" && exchange.errors.length === 0) this.#familyOf(connection.client).producerIds++;
    connection.hasMetadata ||= apiName === "Metadata" && outcome === "response";
    connection.isBeyondBootstrap ||= !BOOTSTRAP_APIS.has(apiName) || hasFailed(exchange);
    if (apiName !== "Produce" && apiName !== "Fetch") return;
    if (outcome === "response" || outcome === "acks-0") connection.dataRequests++;
    else connection.hasFailure ||= apiName === "Produce";
    connection.hasFailure ||= exchange.errors.length > 0;
  }

  closed({ connection: { id, hasStart, missingBytes }, by, time }: TrafficEvent & { kind: "closed" }): void {
    const connection = this.open.get(id);
    this.open.delete(id);
    if (!connection) return;
    const family = this.#familyOf(connection.client);
    if (hasStart && connection.firstExchange > 0) family.open--;
    if (
      by === "broker" &&
      connection.waiting === 0 &&
      missingBytes === 0 &&
      family.idleCloses.length < MAX_IDLE_CLOSES
    ) {
      const { broker, lastEnded, lastExchange } = connection;
      const idleSeconds = time / 1e6 - lastEnded;
      if (idleSeconds >= MIN_IDLE_SECONDS)
        family.idleCloses.push({ broker, idleSeconds, time: time / 1e6, exchange: lastExchange });
    }
    if (!hasStart || by !== "client" || connection.hasFailure) return;
    if (connection.hasMetadata && !connection.isBeyondBootstrap) {
      if (Math.floor(time / 1e6) > family.bootstraps.last) family.bootstrapSeconds++;
      family.bootstraps.addAt(time / 1e6 || 0, connection.firstExchange);
    }
    if (connection.dataRequests === 0 || connection.dataRequests > FEW_REQUESTS) return;
    if (connection.opened >= family.roundEnd) {
      family.rounds++;
      family.roundEnd = time / 1e6 || 0;
    }
    family.brief.addAt(time / 1e6 || 0, connection.firstExchange);
  }

  #familyOf(client: SeenClient): Family {
    const key = `${client.host} ${client.name.replace(/[\da-f-]{8,}|\d+/g, "#")}`;
    const family = this.families.at(key, () => ({
      client,
      isSeveral: false,
      opened: new Occurrences(),
      open: 0,
      mostOpen: 0,
      brokers: new Set(),
      idleCloses: [],
      producerIds: 0,
      brief: new Occurrences(),
      rounds: 0,
      roundEnd: 0,
      bootstraps: new Occurrences(),
      bootstrapSeconds: 0,
    }));
    family.isSeveral ||= family.client.name !== client.name;
    return family;
  }
}

function addOpening(family: Family, exchange: Exchange): void {
  const { opened, brokers } = family;
  family.mostOpen = Math.max(family.mostOpen, ++family.open);
  opened.addAt(startOf(exchange), exchange.number);
  if (brokers.size < MAX_BROKERS) brokers.add(exchange.broker);
}

function sessionOf(exchange: Exchange): OpenConnection["session"] {
  const seconds = Number(bodiesOf(exchange, "SaslAuthenticate").response?.sessionLifetimeMs ?? 0) / 1000;
  return seconds > 0 ? { end: startOf(exchange) + seconds, seconds } : undefined;
}
