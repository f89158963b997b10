import { BoundedMap } from "../../analysis/index.ts";
import type { Exchange, TrafficEvent } from "../../dissect/index.ts";
import type { SeenClient } from "./clients.ts";
import { Occurrences, timeOf } from "./occurrences.ts";

/** An open connection. */
export interface OpenConnection {
  client: SeenClient;
  opened: number;
  firstExchange: number;
  hasResponse: boolean;
  hasFailure: boolean;
  /** Whether a request has ended because the broker closed it. */
  isCutOff: boolean;
  /** Produce and Fetch requests. */
  dataRequests: number;
  /** Until when a long poll, a rebalance or a quota keeps the broker from responding. */
  busyUntil: number;
  /** The mechanism of its SaslHandshake. */
  mechanism: string | undefined;
}

/** Clients on one host whose IDs differ only in their numbers: `producer-1`, `producer-2`. */
export interface Family {
  client: SeenClient;
  /** Whether there is more than one ID. */
  isSeveral: boolean;
  opened: number;
  /** The times of the first requests on its first and its last connection. */
  firstOpened: number;
  lastOpened: number;
  producerIds: number;
  /** The connections that the client closed after a few Produce or Fetch requests, although nothing failed. */
  brief: Occurrences;
  /** How many of them came one after the other. One client with many brokers opens all at once. */
  rounds: number;
  roundEnd: number;
}

const MAX_ENTRIES = 20_000;
const FEW_REQUESTS = 5;

/** The open connections, and how long clients keep theirs. */
export class OpenConnections {
  readonly open: BoundedMap<number, OpenConnection> = new BoundedMap(MAX_ENTRIES);
  readonly families: BoundedMap<string, Family> = new BoundedMap(MAX_ENTRIES);

  of(exchange: Exchange, client: SeenClient): OpenConnection {
    return this.open.at(exchange.connection.id, () => {
      if (exchange.connection.hasStart) addOpening(this.#familyOf(client), timeOf(exchange));
      return {
        client,
        opened: timeOf(exchange),
        firstExchange: 0,
        hasResponse: false,
        hasFailure: false,
        isCutOff: false,
        dataRequests: 0,
        busyUntil: 0,
        mechanism: undefined,
      };
    });
  }

  /** Returns when the response to a request is due. */
  request(exchange: Exchange, connection: OpenConnection): number {
    // SyncGroup waits for the group's leader, without a limit of its own.
    const waitMs = exchange.apiName === "SyncGroup" ? Number.POSITIVE_INFINITY : exchange.maxWaitMs;
    const due = Math.max(timeOf(exchange), connection.busyUntil) + waitMs / 1000;
    if (waitMs > 0) connection.busyUntil = due;
    return due;
  }

  add(exchange: Exchange, connection: OpenConnection): void {
    const { apiName, outcome, throttleMs, maxWaitMs } = exchange;
    connection.firstExchange ||= exchange.number;
    connection.hasResponse ||= outcome === "response";
    if (maxWaitMs > 0 || throttleMs > 0 || apiName === "SyncGroup")
      connection.busyUntil = timeOf(exchange) + throttleMs / 1000;
    if (apiName === "SaslHandshake" && exchange.flaws.length === 0)
      connection.mechanism = String(exchange.sent.value.mechanism);
    if (apiName === "InitProducerId" && exchange.errors.length === 0) this.#familyOf(connection.client).producerIds++;
    if (apiName !== "Produce" && apiName !== "Fetch") return;
    if (outcome === "response" || outcome === "acks-0") connection.dataRequests++;
    else connection.hasFailure ||= apiName === "Produce";
    connection.hasFailure ||= exchange.errors.length > 0;
  }

  closed({ connection: { id, hasStart }, by, time }: TrafficEvent & { kind: "closed" }): void {
    const connection = this.open.get(id);
    this.open.delete(id);
    if (!connection || !hasStart || by !== "client" || connection.hasFailure) return;
    if (connection.dataRequests === 0 || connection.dataRequests > FEW_REQUESTS) return;
    const family = this.#familyOf(connection.client);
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
      opened: 0,
      firstOpened: 0,
      lastOpened: 0,
      producerIds: 0,
      brief: new Occurrences(),
      rounds: 0,
      roundEnd: 0,
    }));
    family.isSeveral ||= family.client.name !== client.name;
    return family;
  }
}

function addOpening(family: Family, time: number): void {
  if (family.opened++ === 0) family.firstOpened = time;
  family.lastOpened = Math.max(family.lastOpened, time);
}
