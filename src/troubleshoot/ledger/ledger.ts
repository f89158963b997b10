import type { Catalog } from "../../core/catalog/index.ts";
import { BoundedMap } from "../../core/collections/index.ts";
import type { Exchange, TopicNames, TrafficEvent } from "../../traffic/dissect/index.ts";
import { Brokers } from "./connections/brokers.ts";
import { Calls } from "./connections/calls.ts";
import { Clients, type SeenClient } from "./connections/clients.ts";
import { type OpenConnection, OpenConnections } from "./connections/connections.ts";
import { Failures } from "./connections/failures.ts";
import { Gaps } from "./connections/gaps.ts";
import { DamagedBatches } from "./damage/damaged-batches.ts";
import { Assignments } from "./groups/assignments.ts";
import { Commits } from "./groups/commits.ts";
import { noteClosedConnection } from "./groups/full-commits.ts";
import { type PartitionReading, readingsOf } from "./groups/group-readings.ts";
import { Groups } from "./groups/groups.ts";
import { twinsOf } from "./groups/topic-twins.ts";
import { startOf, timeOf } from "./measures/occurrences.ts";
import { ClusterLayout } from "./partitions/cluster.ts";
import type { Partition } from "./partitions/partition.ts";
import { Partitions } from "./partitions/partitions.ts";
import { SeenQuorum } from "./partitions/quorum.ts";
import type { ClusterDirectory } from "./probe/cluster-directory.ts";
import { isProbe } from "./probe/probe-client.ts";
import { ProbeFacts } from "./probe/probe-facts.ts";
import { Activities } from "./profiles/activities.ts";
import { Readers } from "./reads/fetches.ts";
import { ShareBreaches } from "./reads/share-breaches.ts";
import { Producers } from "./writes/producers.ts";

interface LedgerOptions {
  /** Whether the caller sets what brokers did with each write, as the tap does. */
  seesBrokers?: boolean;
  /** Leaves `activities` empty, which saves time. `gaps` then finds fewer blackouts. */
  skipsActivities?: boolean;
  /** Leaves `damage` empty, which saves time too. */
  skipsDamage?: boolean;
}

/**
 * What became of records and requests, from one pass over the events and in bounded memory. It has facts, and doesn't
 * judge them. All times are in seconds since 1970. To sample the keys of compressed batches, call `loadCodecs` first.
 */
export class Ledger {
  readonly catalog: Catalog;
  readonly clients: Clients = new Clients();
  readonly connections: OpenConnections = new OpenConnections();
  readonly calls: Calls = new Calls();
  readonly gaps: Gaps = new Gaps();
  readonly brokers: Brokers = new Brokers();
  readonly cluster: ClusterLayout = new ClusterLayout();
  readonly quorum: SeenQuorum = new SeenQuorum();
  readonly groups: Groups = new Groups();
  readonly assignments: Assignments;
  readonly failures: Failures;
  readonly partitions: Partitions;
  readonly producers: Producers;
  readonly readers: Readers;
  readonly shareBreaches: ShareBreaches;
  readonly damage: DamagedBatches;
  readonly commits: Commits;
  readonly probe: ProbeFacts;
  readonly activities: Activities;
  /** The rules with which the tap changed exchanges, by their number. */
  readonly injected: BoundedMap<number, string> = new BoundedMap(20_000);
  /** What the cluster has said about topic IDs and groups, if the user has named one. */
  directory: ClusterDirectory | undefined;
  /** Without those of a probe. */
  exchanges = 0;
  /** Whether any request or response could be decoded. */
  hasReadable = false;
  start = 0;
  end = 0;
  #readings: PartitionReading[] | undefined;
  #twins: Map<Partition, Partition> | undefined;
  /** The same as `activities`, unless they are skipped. */
  readonly #followed: Activities | undefined;
  /** The same as `damage`, unless it is skipped. */
  readonly #checked: DamagedBatches | undefined;

  /** @param names those that the source of the events fills */
  constructor(catalog: Catalog, names: TopicNames, options: LedgerOptions = {}) {
    const { seesBrokers = false, skipsActivities, skipsDamage } = options;
    this.catalog = catalog;
    this.assignments = new Assignments(catalog, names, this.groups);
    this.failures = new Failures(catalog, names);
    this.partitions = new Partitions(names);
    this.producers = new Producers(this.partitions, seesBrokers);
    this.readers = new Readers(this.partitions, this.producers.deliveries, this.groups, this.assignments);
    this.shareBreaches = new ShareBreaches(this.partitions, this.readers);
    this.damage = new DamagedBatches(this.partitions);
    if (!skipsDamage) this.#checked = this.damage;
    this.commits = new Commits(this.partitions, this.readers);
    this.probe = new ProbeFacts(catalog, this.cluster, this.partitions);
    this.activities = new Activities(this.producers, this.gaps);
    if (!skipsActivities) {
      this.#followed = this.activities;
      this.readers.listeners.push(this.activities.addFetched.bind(this.activities));
      this.assignments.onBegin = this.activities.addAssignment.bind(this.activities);
    }
    this.producers.transactions.onEnd = (id, state, exchange) => this.commits.addEnd(id, state, exchange);
  }

  /** How each group reads each partition. */
  get readings(): readonly PartitionReading[] {
    this.#readings ??= readingsOf(this, this.twins);
    return this.#readings;
  }

  /** For partitions whose topic only has an ID, the partition with the name that fits. */
  get twins(): ReadonlyMap<Partition, Partition> {
    this.#twins ??= twinsOf(this.partitions, this.readers, this.commits);
    return this.#twins;
  }

  /** The kinds of things of which there were too many to follow all. */
  get overflows(): string[] {
    const { clients, connections, calls, brokers, cluster, groups, assignments, failures, partitions, producers } =
      this;
    const { writes, transactions, deliveries } = producers;
    const parts = {
      clients: [clients.all, connections.families, producers.all, calls.all],
      connections: [connections.open],
      addresses: [brokers.all],
      "group members": [groups.all, groups.members, assignments, assignments.handovers.all],
      groups: [this.probe.groups],
      errors: [failures.all, this.shareBreaches.all],
      partitions: [partitions, cluster.topics, cluster.troubled, writes, writes.all, this.readers.all, this.commits],
      "partitions of groups": [this.readers.groupRewinds, assignments.latestGroups],
      "partitions with damaged batches": [this.damage.sent, this.damage.fetched],
      "batches with odd timestamps": [producers.timestamps.all],
      transactions: [transactions.all, transactions.starts],
      "unanswered batches": [deliveries],
      "partitions of idempotent producers": [deliveries.reusedSequences],
    };
    return Object.entries(parts).flatMap(([name, maps]) => (maps.some(({ isFull }) => isFull) ? [name] : []));
  }

  add(event: TrafficEvent): void {
    const time = "exchange" in event ? timeOf(event.exchange) : event.time / 1e6;
    this.#readings = undefined;
    this.#twins = undefined;
    if (time > 0) {
      this.start = Math.min(this.start || time, time);
      this.end = Math.max(this.end, time);
    }
    if ("exchange" in event && isProbe(event.exchange)) {
      if (event.kind === "exchange") this.probe.add(event.exchange);
    } else if (event.kind === "request") this.#addRequest(event.exchange);
    else if (event.kind === "exchange") this.#addExchange(event.exchange);
    else if (event.kind === "opened") this.brokers.opened(event);
    else if (event.kind === "refused") this.brokers.refused(event, this.end);
    else {
      const open = this.connections.open.get(event.connection.id);
      if (event.connection.missingBytes > (open?.missingBytes ?? 0) || event.how === "dropped")
        this.#addLastGap(event, open);
      this.brokers.closed(event, open);
      if (open && event.by === "client") noteClosedConnection(open, time);
      if (open) this.failures.closed(event, open);
      if (open) this.#followed?.closed(event, open);
      this.connections.closed(event);
    }
  }

  #addRequest(exchange: Exchange): void {
    const { apiName } = exchange;
    const open = this.connections.open.get(exchange.connection.id);
    const client = this.clients.of(exchange, open?.client);
    const connection = open ?? this.connections.begin(exchange, client);
    const due = Math.max(this.connections.request(exchange, connection), client.throttles?.until ?? 0);
    this.brokers.at(exchange.broker).silences.begin(exchange, due, connection.hasResponse);
    if (apiName === "Produce") {
      this.producers.request(exchange, client);
      this.#checked?.addRequest(this.producers.lastSent, exchange);
    } else if (apiName === "JoinGroup" || apiName === "SyncGroup") this.assignments.request(exchange);
    else if (apiName === "EndTxn" || apiName === "InitProducerId") this.producers.transactions.request(exchange);
    this.gaps.addRequest(startOf(exchange), !open && !exchange.connection.hasStart && this.activities.all.has(client));
    // A client beyond the limit would stay in memory with its activity, however long its ID is.
    if (!this.clients.all.isFull || this.clients.all.get(client.key) === client)
      this.#followed?.request(exchange, client, connection);
  }

  #addExchange(exchange: Exchange): void {
    const { injected, flaws } = exchange;
    const open = this.connections.open.get(exchange.connection.id);
    const client = this.clients.of(exchange, open?.client);
    const connection = open ?? this.connections.begin(exchange, client);
    this.exchanges++;
    this.hasReadable ||= hasReadableMessage(exchange);
    if (injected !== undefined) this.injected.at(exchange.number, () => injected);
    this.#addGap(exchange, client, connection);
    const throttledUntil = client.throttles?.until ?? 0;
    this.clients.add(exchange, client);
    this.brokers.add(exchange, client);
    this.failures.add(exchange, client, connection);
    this.quorum.add(exchange);
    if (exchange.errors.length > 0) this.producers.transactions.addFailure(exchange);
    const isFruitful = this.#addFetch(exchange, client, connection);
    if (exchange.apiName === "Produce") this.#addProduce(exchange, client);
    // The names in a damaged message could be anything.
    else if (flaws.length === 0) this.#addOther(exchange, client);
    if (exchange.apiName === "JoinGroup" || exchange.apiName === "SyncGroup") this.assignments.forget(exchange);
    if (exchange.apiName === "EndTxn" || exchange.apiName === "InitProducerId")
      this.producers.transactions.forget(exchange);
    this.calls.add(exchange, client, connection, isFruitful, this.end);
    this.#followed?.add(exchange, client, connection, throttledUntil, this.end);
    this.connections.add(exchange, connection);
  }

  #addProduce(exchange: Exchange, client: SeenClient): void {
    this.producers.addProduce(exchange, client);
    this.#checked?.addProduce(this.producers.lastEnded, exchange);
  }

  /** Returns whether it is a fetch that got records. */
  #addFetch(exchange: Exchange, client: SeenClient, connection: OpenConnection): boolean {
    const { apiName } = exchange;
    if (apiName === "Fetch" || apiName === "ShareFetch") this.#checked?.addFetch(exchange, client);
    if (apiName === "Fetch") return this.readers.addFetch(exchange, client, connection);
    if (apiName !== "ShareFetch" && apiName !== "ShareAcknowledge") return false;
    this.shareBreaches.add(exchange, client);
    return this.readers.addShared(exchange, client);
  }

  #addOther(exchange: Exchange, client: SeenClient): void {
    switch (exchange.apiName) {
      case "Metadata":
        this.cluster.addMetadata(exchange);
        return this.partitions.addTopics(exchange);
      case "CreateTopics":
      case "DeleteTopics":
        return this.partitions.addTopics(exchange);
      case "FindCoordinator":
        return this.cluster.addCoordinators(exchange);
      case "ListOffsets":
        return this.partitions.addListOffsets(exchange);
      case "OffsetCommit":
        this.commits.addCommit(exchange, client);
        return this.groups.add(exchange, client);
      case "TxnOffsetCommit":
        return this.commits.addPending(exchange, client);
      case "OffsetFetch":
        return this.commits.addFetched(exchange);
      case "InitProducerId":
      case "EndTxn":
        return this.producers.transactions.add(exchange, client, this.gaps.lastIn({ client }));
      case "JoinGroup":
      case "SyncGroup":
      case "Heartbeat":
      case "LeaveGroup":
      case "ConsumerGroupHeartbeat":
      case "StreamsGroupHeartbeat":
        this.groups.add(exchange, client);
        return this.assignments.add(exchange, client);
    }
  }

  #addGap(exchange: Exchange, client: SeenClient, connection: OpenConnection): void {
    const { apiName, broker, outcome, flaws } = exchange;
    const lacksBytes = exchange.connection.missingBytes > connection.missingBytes;
    const isUnread = flaws.some(({ kind }) => kind !== "leftover" && kind !== "cut-off") && apiName !== "ApiVersions";
    // After a lost packet, a connection is read late. A failed write can then come after its retry, which hides that retry.
    const isOutOfOrder =
      connection.missingBytes > 0 && apiName === "Produce" && exchange.errors.length > 0 && timeOf(exchange) < this.end;
    if (!lacksBytes && !isUnread && !isOutOfOrder && outcome !== "not-captured") return;
    // Missing bytes can be whole messages since the last exchange. Otherwise only this exchange is affected.
    const apis = lacksBytes ? [apiName, ...this.calls.apisOf(connection)] : [apiName];
    const from = Math.min(startOf(exchange), lacksBytes ? connection.lastEnded : this.end);
    this.gaps.add({ host: client.host, client, broker, apis, from, to: timeOf(exchange) }, this.end);
    connection.lastGap = exchange.number;
  }

  /** Takes bytes that are missing after the last exchange of a connection. */
  #addLastGap({ connection, time }: TrafficEvent & { kind: "closed" }, open: OpenConnection | undefined): void {
    this.gaps.add(
      {
        host: connection.client.address,
        client: open?.client,
        broker: connection.broker.text,
        apis: open ? this.calls.apisOf(open) : [],
        from: open?.lastEnded ?? this.start,
        to: time / 1e6 || this.end,
      },
      this.end,
    );
  }
}

function hasReadableMessage({ flaws, received }: Exchange): boolean {
  const unread = flaws.filter(({ kind }) => kind !== "leftover");
  return unread.length < (received ? 2 : 1) && !unread.some(({ kind }) => kind === "unknown");
}
