import { BoundedMap } from "../../../core/collections/index.ts";
import { addressOf, Latencies } from "../../../traffic/analysis/index.ts";
import {
  bodiesOf,
  type ClientConnection,
  type Exchange,
  type StrayBytes,
  type TrafficEvent,
} from "../../../traffic/dissect/index.ts";
import { Occurrences, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import { BOOTSTRAP_APIS, type SeenClient } from "./clients.ts";
import type { OpenConnection } from "./connections.ts";
import { Silences } from "./silences.ts";

/** An address that clients connect to, or try to. */
export interface Broker {
  address: string;
  /** The time of its last response; 0 if it has sent none. */
  lastResponse: number;
  /** Whether it got more than the requests that find brokers. */
  hasWorked: boolean;
  /** Of requests that it doesn't hold on purpose. */
  latencies: Latencies;
  slowest: Series;
  silences: Silences;
  /** Attempts to connect that got a reset, or no reply for a while. */
  refusals: Occurrences;
  refusedHosts: Set<string>;
  /** The attempts without any reply, which is what a firewall does. */
  unanswered: Occurrences;
  /** When it last accepted a connection. */
  lastAccepted: number;
  /** The attempts since its last response that got a reset, or that it closed without a response. */
  failing: Occurrences | undefined;
  /** The longest time of such attempts that a response has ended. */
  outage: { attempts: Occurrences; end: number; exchange: number } | undefined;
  /** TLS handshakes that it closed without a reply, and plain requests that it replied to with TLS. */
  mismatches: Record<"tls-client" | "plain-client", { attempts: Occurrences; who: string } | undefined>;
  speaksTls: boolean;
  /** TLS handshakes that ended with an alert, by its sender and its name. */
  rejections: BoundedMap<string, Rejection>;
  /** Bytes that aren't messages, by their sender and their kind. */
  strays: BoundedMap<string, Strays>;
  /** The versions in its last ApiVersions response. Empty if the capture has none. */
  versions: readonly { apiKey: number; minVersion: number; maxVersion: number }[];
  /** Its last Metadata response. */
  metadata: { addresses: string[]; clusterId: string | undefined; exchange: number; time: number } | undefined;
  /** The clients that asked it for the brokers of a topic, and got them. */
  askers: BoundedMap<SeenClient, Occurrences>;
}

/** TLS handshakes that one side ended with the same alert. */
export interface Rejection {
  by: "client" | "broker";
  alert: string;
  attempts: Occurrences;
  /** The addresses of the first clients. */
  hosts: Set<string>;
}

/** Connections on which the same side sent the same kind of bytes that aren't messages. */
export interface Strays {
  by: "client" | "broker";
  first: StrayBytes;
  /** The client of the first connection, if it has sent a request, and its address. */
  client: SeenClient | undefined;
  host: string;
  connections: Occurrences;
  byteCount: number;
}

const MAX_BROKERS = 500;
const MAX_NAMED = 20;
const MAX_APIS = 300;
/** TCP has repeated the SYN twice by then. */
const CONNECT_SECONDS = 3;

/** The brokers: whether they can be reached, what they advertise, and how fast they respond. */
export class Brokers {
  readonly all: BoundedMap<string, Broker> = new BoundedMap(MAX_BROKERS);
  /** Whether the traffic is from packets, and not from the tap. */
  hasPackets = false;

  at(address: string): Broker {
    return this.all.get(address) ?? this.#add(address);
  }

  #add(address: string): Broker {
    return this.all.at(address, () => ({
      address,
      lastResponse: 0,
      hasWorked: false,
      latencies: new Latencies(),
      slowest: new Series(200),
      silences: new Silences(),
      refusals: new Occurrences(),
      refusedHosts: new Set(),
      unanswered: new Occurrences(),
      lastAccepted: 0,
      failing: undefined,
      outage: undefined,
      mismatches: { "tls-client": undefined, "plain-client": undefined },
      speaksTls: false,
      rejections: new BoundedMap(MAX_NAMED),
      strays: new BoundedMap(MAX_NAMED),
      versions: [],
      metadata: undefined,
      askers: new BoundedMap(MAX_NAMED),
    }));
  }

  add(exchange: Exchange, client: SeenClient): void {
    const { latencyMs, maxWaitMs, queuedMs, number, connection } = exchange;
    const broker = this.at(exchange.broker);
    const time = timeOf(exchange);
    broker.hasWorked ||= !BOOTSTRAP_APIS.has(exchange.apiName);
    this.hasPackets ||= connection.tcp !== undefined;
    broker.silences.end(exchange);
    if (connection.foreign.broker === "TLS" && connection.foreign.client === undefined)
      addMismatch(broker, "plain-client", client.name, time, number);
    if (!exchange.received) return;
    broker.lastResponse = Math.max(broker.lastResponse, time || 1);
    const { failing, outage } = broker;
    if (failing && time > failing.last) {
      if (!outage || failing.seconds > outage.attempts.seconds)
        broker.outage = { attempts: failing, end: time, exchange: number };
      broker.failing = undefined;
    }
    if (latencyMs !== null && maxWaitMs === 0) {
      broker.latencies.add(latencyMs - queuedMs);
      broker.slowest.add(time, latencyMs - queuedMs, number, true);
    }
    if (exchange.apiName === "ApiVersions" && exchange.errors.length === 0)
      broker.versions = bodiesOf(exchange, "ApiVersions").response?.apiKeys.slice(0, MAX_APIS) ?? broker.versions;
    const { request, response } = bodiesOf(exchange, "Metadata");
    if (!response) return;
    const addresses = response.brokers.slice(0, MAX_BROKERS).map(addressOf);
    broker.metadata = { addresses, clusterId: response.clusterId?.slice(0, 40), exchange: number, time };
    if (request?.topics?.length && exchange.errors.length === 0)
      broker.askers.at(client, () => new Occurrences()).add(exchange);
  }

  opened({ connection, time }: TrafficEvent & { kind: "opened" }): void {
    const broker = connection.hasStart ? this.all.get(connection.broker.text) : undefined;
    if (broker) broker.lastAccepted = Math.max(broker.lastAccepted, time / 1e6 || 0);
  }

  /** @param now the latest time so far, in seconds */
  refused({ connection, how, time }: TrafficEvent & { kind: "refused" }, now: number): void {
    if (how === "silence" && !(now - time / 1e6 > CONNECT_SECONDS)) return;
    const broker = this.#unproven(connection.broker.text);
    if (!broker) return;
    broker.refusals.addAt(time / 1e6 || 0);
    if (how === "silence") broker.unanswered.addAt(time / 1e6);
    else addFailing(broker, time / 1e6, 0);
    if (broker.refusedHosts.size < MAX_NAMED) broker.refusedHosts.add(connection.client.address);
  }

  closed({ connection, by, time }: TrafficEvent & { kind: "closed" }, open: OpenConnection | undefined): void {
    const { foreign, sentBytes, missingBytes, client } = connection;
    this.all.get(connection.broker.text)?.silences.closed(connection.id, time / 1e6);
    if (open && by === "broker" && open.waiting > 0 && missingBytes === 0 && !foreign.broker)
      addFailing(this.at(open.broker), time / 1e6, open.lastExchange);
    if (connection.tlsAlert) this.#addRejection(connection, time / 1e6 || 0);
    if (connection.strays) this.#addStrays(connection, open?.client);
    const broker = foreign.client === "TLS" ? this.#unproven(connection.broker.text) : undefined;
    if (!broker) return;
    if (foreign.broker === "TLS") broker.speaksTls = true;
    else if (by === "broker" && sentBytes.broker + missingBytes === 0)
      addMismatch(broker, "tls-client", client.address, time / 1e6 || 0, 0);
  }

  #addRejection({ broker, client, tlsAlert }: ClientConnection, time: number): void {
    const { by, name: alert } = tlsAlert!;
    const create = (): Rejection => ({ by, alert, attempts: new Occurrences(), hosts: new Set() });
    const rejection = this.#unproven(broker.text)?.rejections.at(`${by} ${alert}`, create);
    rejection?.attempts.addAt(time);
    if (rejection && rejection.hosts.size < MAX_NAMED) rejection.hosts.add(client.address);
  }

  #addStrays({ broker, client: { address: host }, strays }: ClientConnection, client: SeenClient | undefined): void {
    for (const by of ["client", "broker"] as const) {
      const first = strays![by];
      if (!first) continue;
      const key = `${by === "client" ? (client?.key ?? host) : by} ${first.kind} ${first.isKafka}`;
      const create = (): Strays => ({ by, first, client, host, connections: new Occurrences(), byteCount: 0 });
      const seen = this.#unproven(broker.text)?.strays.at(key, create);
      if (!seen) continue;
      seen.connections.addAt(first.time / 1e6 || 0, first.exchange);
      seen.byteCount += first.count;
    }
  }

  /** Addresses that may not be Kafka leave room for those that are. */
  #unproven(address: string): Broker | undefined {
    if (this.all.size < MAX_BROKERS / 2 || this.all.has(address)) return this.at(address);
    this.all.isFull = true;
    return undefined;
  }
}

function addFailing(broker: Broker, time: number, exchange: number): void {
  if (broker.lastResponse === 0 || !(time >= broker.lastResponse)) return;
  broker.failing ??= new Occurrences();
  broker.failing.addAt(time, exchange);
}

function addMismatch(
  { mismatches }: Broker,
  kind: keyof Broker["mismatches"],
  who: string,
  time: number,
  exchange: number,
): void {
  mismatches[kind] ??= { attempts: new Occurrences(), who };
  mismatches[kind].attempts.addAt(time, exchange);
}
