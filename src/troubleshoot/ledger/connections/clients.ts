import { BoundedMap } from "../../../core/collections/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import { type FrameworkUse, frameworkIn, type Library, libraryNamed } from "../../advice/index.ts";
import { Occurrences, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";

/** A client ID on a host. */
export interface SeenClient extends FrameworkUse {
  key: string;
  /** The client ID, or the host if it has none. */
  name: string;
  host: string;
  library: Library | undefined;
  /** Whether only its versions suggest that library. */
  isLibraryGuessed: boolean;
  /** What it calls itself in ApiVersions. That can be a wrapper of its library. */
  software: string | undefined;
  /** Whether several members of a group have used this client ID at the same time. */
  hasSeveralMembers: boolean;
  /** Whether it has named different libraries. Its library is then unknown. */
  hasSeveralLibraries: boolean;
  /** The address of the broker that last responded to it. */
  broker: string | undefined;
  /** Whether it logs in with SASL. */
  isSecured: boolean;
  /** The group that it last worked in. */
  group: string | undefined;
  /** The times of its first and last exchange, in seconds since 1970. */
  first: number;
  last: number;
  /** Whether it has sent more than it needs to find the brokers. */
  hasWorked: boolean;
  /** When it last got some work done. */
  lastWork: number;
  /** When it last asked for records, or 0. */
  lastFetch: number;
  /** When it last closed a connection. Infinite if one was still open when the capture ended. */
  lastClose: number;
  /** Its latest commit that took in all the records that it had fetched from a partition. */
  fullCommit: FullCommit | undefined;
  /** Such a commit right before it closed. */
  closingCommit: FullCommit | undefined;
  apiVersionsVersion: number;
  metadataVersion: number;
  throttles:
    | { responses: Occurrences; series: Series; totalMs: number; maxMs: number; until: number; api: string }
    | undefined;
}

/** A commit that raised an offset over all the records that its client had fetched, or all up to the last marker. */
export interface FullCommit extends Sighting {
  /** The partition may only get its topic's name later. */
  partition: { readonly topic: string };
  /** Whether its offset is the one after that transaction marker. */
  isPastMarker: boolean;
}

const MAX_CLIENTS = 20_000;

/** A client can send these to any broker. */
export const BOOTSTRAP_APIS: ReadonlySet<string | null> = new Set([
  "ApiVersions",
  "SaslHandshake",
  "SaslAuthenticate",
  "Metadata",
  "FindCoordinator",
  "InitProducerId",
  "GetTelemetrySubscriptions",
]);

/** A client that has stopped still sends these. */
const IDLE_APIS: ReadonlySet<string | null> = new Set([
  ...BOOTSTRAP_APIS,
  "LeaveGroup",
  "OffsetCommit",
  "PushTelemetry",
]);

/** The clients, with their libraries and quotas. */
export class Clients {
  readonly all: BoundedMap<string, SeenClient> = new BoundedMap(MAX_CLIENTS);

  /** @param likely the client that has used the same connection */
  of(exchange: Exchange, likely: SeenClient | undefined): SeenClient {
    const host = exchange.connection.client.address;
    const name = exchange.clientId || host;
    return likely?.name === name ? likely : this.#at(host, name, exchange);
  }

  #at(host: string, name: string, exchange: Exchange): SeenClient {
    const key = `${host} ${name}`;
    const time = timeOf(exchange);
    return this.all.at(key, () => ({
      key,
      name,
      host,
      library: libraryNamed(exchange.clientSoftware, exchange.clientId),
      isLibraryGuessed: false,
      software: exchange.clientSoftware ?? undefined,
      ...frameworkIn(name),
      hasSeveralMembers: false,
      hasSeveralLibraries: false,
      broker: undefined,
      isSecured: false,
      group: undefined,
      first: time,
      last: time,
      hasWorked: false,
      lastWork: 0,
      lastFetch: 0,
      lastClose: 0,
      fullCommit: undefined,
      closingCommit: undefined,
      apiVersionsVersion: -1,
      metadataVersion: -1,
      throttles: undefined,
    }));
  }

  add(exchange: Exchange, client: SeenClient): void {
    const { apiName, throttleMs } = exchange;
    const time = timeOf(exchange);
    client.last = Math.max(client.last, time);
    client.hasWorked ||= !BOOTSTRAP_APIS.has(apiName);
    if (!IDLE_APIS.has(apiName) && exchange.errors.length === 0)
      client.lastWork = Math.max(client.lastWork, startOf(exchange));
    client.isSecured ||= apiName === "SaslHandshake";
    if (exchange.received) client.broker = exchange.broker;
    identify(client, exchange);
    if (throttleMs <= 0) return;
    client.throttles ??= {
      responses: new Occurrences(),
      series: new Series(),
      totalMs: 0,
      maxMs: 0,
      until: 0,
      api: "",
    };
    const { throttles } = client;
    const until = Math.max(throttles.until, time + throttleMs / 1000);
    throttles.responses.add(exchange);
    throttles.series.add(time, throttleMs, exchange.number, true);
    // Pauses on several connections overlap.
    throttles.totalMs += 1000 * (until - Math.max(throttles.until, time));
    throttles.until = until;
    if (throttleMs > throttles.maxMs) {
      throttles.maxMs = throttleMs;
      throttles.api = apiName ?? "";
    }
  }
}

function identify(client: SeenClient, { apiName, apiVersion, clientSoftware }: Exchange): void {
  if (apiName === "ApiVersions") client.apiVersionsVersion = Math.max(client.apiVersionsVersion, apiVersion);
  if (apiName === "Metadata") client.metadataVersion = apiVersion;
  if (clientSoftware !== null) {
    if (apiName !== "ApiVersions") return;
    const library = libraryNamed(clientSoftware, null);
    client.hasSeveralLibraries ||= library !== libraryNamed(client.software ?? clientSoftware, null);
    client.library = client.hasSeveralLibraries ? undefined : library;
    client.isLibraryGuessed = false;
    client.software = clientSoftware;
    return;
  }
  // kafkajs doesn't tell its name, but this mix of versions is its own. kafka-go differs only in ApiVersions.
  const startsLikeKafkajs = client.apiVersionsVersion === 2 && client.metadataVersion === 6;
  const worksLikeKafkajs = (apiName === "Produce" && apiVersion === 7) || (apiName === "Fetch" && apiVersion === 11);
  if (!startsLikeKafkajs || !worksLikeKafkajs || client.library || client.hasSeveralLibraries) return;
  client.library = "kafkajs";
  client.isLibraryGuessed = true;
}

/** Returns the library that a client names itself, as its software or with that library's default client ID. */
export function statedLibraryOf({ library, isLibraryGuessed }: SeenClient): Library | undefined {
  return isLibraryGuessed ? undefined : library;
}
