import { BoundedMap } from "../../core/collections/index.ts";
import { bodiesOf, type Exchange, type Outcome } from "../dissect/index.ts";
import { hasFailed, isStep } from "./failed.ts";
import { formatMicroseconds } from "./format-time.ts";
import { Latencies, type Percentiles } from "./latencies.ts";
import { apiTitle } from "./row-text.ts";

/** The numbers of some exchanges. */
export interface Figures {
  exchanges: number;
  failed: number;
  bytes: number;
  /** Without long polls, and without the time that a request was queued behind one. */
  latencyMs: Percentiles | null;
  /** The latency of requests that the broker may hold on purpose. */
  longPollMs: Percentiles | null;
}

/** How often an error code came, and the first partitions, topics or groups that had it. */
export interface ErrorFigures {
  name: string;
  exchanges: number;
  places: string[];
}

/** A client ID on a host. */
export interface ClientFigures {
  clientId: string | null;
  host: string;
  software: string | null;
  /** Each connection counts for the client ID of its first exchange. */
  connections: number;
  exchanges: number;
  failed: number;
  /** Both together, its requests, and their responses. */
  bytes: number;
  requestBytes: number;
  responseBytes: number;
  throttleMs: number;
  /** The versions that it used, by API. */
  versions: Record<string, number[]>;
}

/** A consumer group. */
export interface GroupFigures {
  group: string;
  exchanges: number;
  /** How often its generation or epoch rose after the first one seen. */
  rebalances: number;
  /** How often each client left it. */
  leaves: { clientId: string | null; count: number }[];
}

/** The totals of some traffic. Each list has the busiest entry first. */
export interface Summary extends Figures {
  /** The times of the first and the last request. */
  start: string | null;
  end: string | null;
  outcomes: Partial<Record<Outcome, number>>;
  apis: ({ api: string } & Figures)[];
  brokers: ({ broker: string } & Figures)[];
  hosts: { host: string; exchanges: number; failed: number; bytes: number }[];
  errors: ErrorFigures[];
  /** Error codes that are normal steps of the protocol. */
  steps: ErrorFigures[];
  groups: GroupFigures[];
  clients: ClientFigures[];
  /** Whether a list lacks entries, because there were too many. The totals are still right. */
  isShortened: boolean;
}

const MAX_ENTRIES = 10_000;
/** Entries with latencies take more memory. */
const MAX_TALLIES = 300;
const MAX_NAMED = 10;

class Tally {
  exchanges = 0;
  #failed = 0;
  #bytes = 0;
  readonly #latencies = new Latencies();
  readonly #longPolls = new Latencies();

  add({ latencyMs, queuedMs, maxWaitMs }: Exchange, failed: number, bytes: number): void {
    this.exchanges++;
    this.#failed += failed;
    this.#bytes += bytes;
    if (latencyMs !== null) (maxWaitMs > 0 ? this.#longPolls : this.#latencies).add(latencyMs - queuedMs);
  }

  get figures(): Figures {
    const latencyMs = this.#latencies.percentiles();
    const longPollMs = this.#longPolls.percentiles();
    return { exchanges: this.exchanges, failed: this.#failed, bytes: this.#bytes, latencyMs, longPollMs };
  }
}

/** Sums up exchanges in bounded memory. */
export class Summarizer {
  readonly #all = new Tally();
  readonly #outcomes: Summary["outcomes"] = {};
  readonly #apis = new BoundedMap<string, Tally>(MAX_TALLIES);
  readonly #brokers = new BoundedMap<string, Tally>(MAX_TALLIES);
  readonly #hosts = new BoundedMap<string, Summary["hosts"][number]>(MAX_ENTRIES);
  readonly #errors = new BoundedMap<string, ErrorFigures>(MAX_TALLIES);
  readonly #steps = new BoundedMap<string, ErrorFigures>(MAX_TALLIES);
  readonly #groups = new BoundedMap<string, GroupFigures & { generation: number }>(MAX_ENTRIES);
  readonly #clients = new BoundedMap<string, ClientFigures>(MAX_ENTRIES);
  /** The IDs of the connections so far, as bits. */
  #connections = new Uint8Array(1024);
  #start = Number.POSITIVE_INFINITY;
  #end = Number.NEGATIVE_INFINITY;

  add(exchange: Exchange): void {
    const { time, outcome } = exchange;
    const failed = Number(hasFailed(exchange));
    const bytes = exchange.requestBytes + (exchange.responseBytes ?? 0);
    if (time < this.#start) this.#start = time;
    if (time > this.#end) this.#end = time;
    this.#outcomes[outcome] = (this.#outcomes[outcome] ?? 0) + 1;
    this.#all.add(exchange, failed, bytes);
    this.#apis.at(apiTitle(exchange), () => new Tally()).add(exchange, failed, bytes);
    this.#brokers.at(exchange.broker, () => new Tally()).add(exchange, failed, bytes);
    this.#addClient(exchange, failed, bytes);
    if (exchange.errors.length > 0) this.#addErrors(exchange);
    for (const group of exchange.groups) this.#addGroup(exchange, group);
  }

  get summary(): Summary {
    const timeOf = (time: number): string | null => (Number.isFinite(time) ? formatMicroseconds(time) : null);
    const maps = [this.#apis, this.#brokers, this.#hosts, this.#errors, this.#groups, this.#clients];
    return {
      ...this.#all.figures,
      start: timeOf(this.#start),
      end: timeOf(this.#end),
      outcomes: this.#outcomes,
      apis: busiestFirst(Array.from(this.#apis, ([api, { figures }]) => ({ api, ...figures }))),
      brokers: busiestFirst(Array.from(this.#brokers, ([broker, { figures }]) => ({ broker, ...figures }))),
      hosts: busiestFirst(this.#hosts.values()),
      errors: busiestFirst(this.#errors.values()),
      steps: busiestFirst(this.#steps.values()),
      groups: busiestFirst(this.#groups.values()).map(({ generation: _, ...figures }) => figures),
      clients: busiestFirst(this.#clients.values()),
      isShortened: maps.some(({ isFull }) => isFull),
    };
  }

  #addClient(exchange: Exchange, failed: number, bytes: number): void {
    const { clientId, apiVersion } = exchange;
    const host = exchange.connection.client.address;
    const ofHost = this.#hosts.at(host, () => ({ host, exchanges: 0, failed: 0, bytes: 0 }));
    ofHost.exchanges++;
    ofHost.failed += failed;
    ofHost.bytes += bytes;
    const client = this.#clients.at(`${host} ${clientId ?? ""}`, () => ({
      clientId,
      host,
      software: null,
      connections: 0,
      exchanges: 0,
      failed: 0,
      bytes: 0,
      requestBytes: 0,
      responseBytes: 0,
      throttleMs: 0,
      versions: {},
    }));
    if (this.#isNew(exchange.connection.id)) client.connections++;
    client.exchanges++;
    client.failed += failed;
    client.bytes += bytes;
    client.requestBytes += exchange.requestBytes;
    client.responseBytes += exchange.responseBytes ?? 0;
    client.throttleMs += exchange.throttleMs;
    client.software ??= exchange.clientSoftware;
    if (exchange.sent.isUnknown) return;
    const used = client.versions[exchange.apiName!] ?? [];
    if (!used.includes(apiVersion)) client.versions[exchange.apiName!] = [...used, apiVersion].sort((a, b) => a - b);
  }

  /** Returns whether a connection comes for the first time. */
  #isNew(id: number): boolean {
    const at = id >>> 3;
    const bit = 1 << (id & 7);
    if (at >= this.#connections.length) {
      const before = this.#connections;
      this.#connections = new Uint8Array(2 * at);
      this.#connections.set(before);
    }
    if (this.#connections[at]! & bit) return false;
    this.#connections[at]! |= bit;
    return true;
  }

  #addErrors(exchange: Exchange): void {
    const seen = new Set<ErrorFigures>();
    for (const error of exchange.errors) {
      const { name, topic, partition, group } = error;
      const figures = (isStep(exchange, error) ? this.#steps : this.#errors).at(name, () => ({
        name,
        exchanges: 0,
        places: [],
      }));
      const place = topic === undefined ? group : partition === undefined ? topic : `${topic}-${partition}`;
      if (place !== undefined && figures.places.length < MAX_NAMED && !figures.places.includes(place))
        figures.places.push(place);
      seen.add(figures);
    }
    for (const figures of seen) figures.exchanges++;
  }

  #addGroup(exchange: Exchange, group: string): void {
    const { clientId } = exchange;
    const figures = this.#groups.at(group, () => ({ group, exchanges: 0, rebalances: 0, leaves: [], generation: 0 }));
    figures.exchanges++;
    const { request, response } = bodiesOf(exchange, "ConsumerGroupHeartbeat");
    const generation =
      response?.memberEpoch ??
      bodiesOf(exchange, "JoinGroup").response?.generationId ??
      bodiesOf(exchange, "Heartbeat").request?.generationId ??
      0;
    if (generation > figures.generation) {
      if (figures.generation > 0) figures.rebalances++;
      figures.generation = generation;
    }
    if (exchange.apiName !== "LeaveGroup" && (request?.memberEpoch ?? 0) >= 0) return;
    const known = figures.leaves.find((leave) => leave.clientId === clientId);
    if (known) known.count++;
    else if (figures.leaves.length < MAX_NAMED) figures.leaves.push({ clientId, count: 1 });
    figures.leaves.sort((a, b) => b.count - a.count);
  }
}

function busiestFirst<Entry extends { exchanges: number }>(entries: Iterable<Entry>): Entry[] {
  return [...entries].sort((a, b) => b.exchanges - a.exchanges);
}
