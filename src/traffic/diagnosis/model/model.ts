import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap } from "../../analysis/index.ts";
import type { Exchange, TopicNames, TrafficEvent } from "../../dissect/index.ts";
import { Brokers } from "./brokers.ts";
import { Clients } from "./clients.ts";
import { OpenConnections } from "./connections.ts";
import { Consumers } from "./consumers.ts";
import { Failures } from "./failures.ts";
import { Groups } from "./groups.ts";
import { timeOf } from "./occurrences.ts";
import { Partitions } from "./partitions.ts";
import { Producers } from "./producers.ts";

const GROUP_APIS: ReadonlySet<string | null> = new Set([
  "JoinGroup",
  "SyncGroup",
  "Heartbeat",
  "LeaveGroup",
  "OffsetCommit",
  "ConsumerGroupHeartbeat",
]);

/** What one pass over the events remembers, in bounded memory. Checks read it. All times are in seconds since 1970. */
export class TrafficModel {
  readonly catalog: Catalog;
  readonly clients: Clients = new Clients();
  readonly connections: OpenConnections = new OpenConnections();
  readonly brokers: Brokers = new Brokers();
  readonly groups: Groups = new Groups();
  readonly failures: Failures;
  readonly partitions: Partitions;
  readonly consumers: Consumers;
  readonly producers: Producers;
  /** The rules with which the tap changed exchanges, by their number. */
  readonly injected: BoundedMap<number, string> = new BoundedMap(20_000);
  exchanges = 0;
  hasShareFetch = false;
  start = 0;
  end = 0;

  /** @param names those that the source of the events fills */
  constructor(catalog: Catalog, names: TopicNames) {
    this.catalog = catalog;
    this.failures = new Failures(catalog, names);
    this.partitions = new Partitions(names);
    this.producers = new Producers(this.partitions);
    this.consumers = new Consumers(this.partitions, (partition, records, exchange) =>
      this.producers.resends.addFetched(partition, records, exchange),
    );
  }

  /** The kinds of things of which there were too many to follow all. */
  get overflows(): string[] {
    const { clients, connections, brokers, groups, failures, partitions, consumers, producers } = this;
    const parts = {
      clients: [clients.all, connections.families, producers.all],
      connections: [connections.open],
      addresses: [brokers.all],
      "group members": [groups.all, groups.members],
      errors: [failures.all],
      partitions: [partitions.all, partitions.topics, partitions.shrunk, consumers.all],
      transactions: [producers.transactions, producers.transactionStarts],
      "unanswered batches": [producers.resends],
    };
    return Object.entries(parts).flatMap(([name, maps]) => (maps.some(({ isFull }) => isFull) ? [name] : []));
  }

  add(event: TrafficEvent): void {
    const time = "exchange" in event ? timeOf(event.exchange) : event.time / 1e6;
    if (time > 0) {
      this.start = Math.min(this.start || time, time);
      this.end = Math.max(this.end, time);
    }
    if (event.kind === "request") this.#addRequest(event.exchange);
    else if (event.kind === "exchange") this.#addExchange(event.exchange);
    else if (event.kind === "refused") this.brokers.refused(event, this.end);
    else if (event.kind === "closed") {
      this.brokers.closed(event);
      this.connections.closed(event);
    }
  }

  #addRequest(exchange: Exchange): void {
    const client = this.clients.of(exchange);
    const connection = this.connections.of(exchange, client);
    const due = Math.max(this.connections.request(exchange, connection), client.throttles?.until ?? 0);
    this.brokers.at(exchange.broker).silences.begin(exchange, due, connection.hasResponse);
    if (exchange.apiName === "Produce") this.producers.request(exchange, client);
  }

  #addExchange(exchange: Exchange): void {
    const { apiName, injected } = exchange;
    const client = this.clients.of(exchange);
    const connection = this.connections.of(exchange, client);
    this.exchanges++;
    this.hasShareFetch ||= apiName === "ShareFetch";
    if (injected !== undefined) this.injected.at(exchange.number, () => injected);
    this.clients.add(exchange, client);
    this.connections.add(exchange, connection);
    this.brokers.add(exchange, client);
    this.failures.add(exchange, client, connection);
    if (apiName === "Produce") this.producers.addProduce(exchange, client);
    else if (apiName === "Fetch") this.consumers.addFetch(exchange, client);
    // The names in a damaged message could be anything.
    else if (exchange.flaws.length > 0) return;
    else if (apiName === "Metadata") this.partitions.addMetadata(exchange);
    else if (apiName === "OffsetCommit") this.consumers.addCommit(exchange, client);
    else if (apiName === "InitProducerId" || apiName === "EndTxn") this.producers.addTransaction(exchange, client);
    if (GROUP_APIS.has(apiName)) this.groups.add(exchange, client);
  }
}
