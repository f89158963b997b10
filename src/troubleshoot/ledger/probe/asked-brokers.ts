import { BoundedMap, groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { addressOf } from "../../../traffic/analysis/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf, startOf, timeOf } from "../measures/occurrences.ts";

/** What a probe got at the address that a broker advertises. */
export interface AskedBroker {
  nodeId: number;
  hasResponded: boolean;
  /** Set if something else responds there. `nodeId` is undefined if only its errors show that. */
  stranger: (Sighting & { clusterId?: string; nodeId?: number }) | undefined;
  /** Whether it has shown that it is this broker. */
  isConfirmed: boolean;
  /** How many Metadata responses had come when it first denied all partitions that it should lead. */
  firstDenial: number | undefined;
  /** Each lasts from a request without a response to the next response, if there is one. */
  interruptions: { request: UnansweredRequest; end: number | undefined }[];
  /** The longest throttle time in its responses. */
  throttle: (Sighting & { ms: number; api: string }) | undefined;
  /** When its latest throttle time ends. */
  throttledUntil: number;
}

/** A request that got no response. */
export interface UnansweredRequest extends Sighting {
  nodeId: number | undefined;
  api: string;
  /** Whether a working broker can leave it unanswered: it needs the controller, or no client depends on it. */
  isOptional: boolean;
  /** Whether it was sent during a throttle time, when a broker doesn't read. */
  isThrottled: boolean;
  /** Whether the probe gave up waiting. Otherwise the broker closed the connection. */
  isTimeout: boolean;
}

/** The type of a broker in DescribeConfigs. */
export const BROKER_RESOURCE = 4;
const MAX_NODES = 500;
/** A shorter rest of a throttle time doesn't explain a timeout. */
const MIN_THROTTLE_SECONDS = 1;
const MAX_INTERRUPTIONS = 100;
const OPTIONAL_APIS: readonly (string | null)[] = [
  "DescribeQuorum",
  "ListPartitionReassignments",
  "DescribeLogDirs",
  "DescribeConfigs",
  "DescribeCluster",
  "DescribeClientQuotas",
  "DescribeProducers",
  "ListTransactions",
  "DescribeTransactions",
];

/** The brokers of a cluster, and who responds at their addresses. */
export class AskedBrokers {
  /** From the first Metadata response. */
  clusterId: string | undefined;
  /** With ZooKeeper, the broker that is the controller. With KRaft, any broker. */
  controllerId: number | undefined;
  /** The brokers in the latest Metadata, by node ID. */
  advertised: ReadonlyMap<number, { host: string; port: number }> = new Map();
  readonly all: BoundedMap<number, AskedBroker> = new BoundedMap(MAX_NODES);
  /** A request leaves this list if the broker responds to the same API later, or to the ListGroups of a later sample. */
  unanswered: UnansweredRequest[] = [];
  #metadataCount = 0;

  /** The node IDs that share an address, for each such address. */
  get sharers(): number[][] {
    return groupsOf(this.advertised, ([, node]) => addressOf(node))
      .filter((nodes) => nodes.length > 1)
      .map((nodes) => nodes.map(([id]) => id));
  }

  /** The requests that timed out, although the broker had no reason to wait. */
  get stalls(): UnansweredRequest[] {
    // The bootstrap address leads to one of the brokers, so it only counts if none of them was asked.
    return this.unanswered
      .filter(({ isTimeout, isOptional, isThrottled }) => isTimeout && !isOptional && !isThrottled)
      .filter(({ nodeId }) => nodeId !== undefined || this.all.size === 0);
  }

  /** Returns `broker 2 (kafka-2:9092)`. */
  nameOf(nodeId: number): string {
    const node = this.advertised.get(nodeId);
    return `broker ${nodeId}${node ? ` (${addressOf(node)})` : ""}`;
  }

  /** Whether a broker has responded at its address, and still does. */
  isWorking(nodeId: number): boolean {
    const broker = this.all.get(nodeId);
    const isLost =
      broker?.interruptions.some(({ end }) => end === undefined) ||
      this.stalls.some((request) => request.nodeId === nodeId);
    return broker?.hasResponded === true && !broker.stranger && !isLost;
  }

  /** Returns whether the response is from the cluster that the probe asks. */
  add(exchange: Exchange, nodeId: number | undefined): boolean {
    const broker = nodeId === undefined ? undefined : this.all.at(nodeId, newBroker);
    if (exchange.received) this.#addResponse(exchange, broker);
    else this.#addUnanswered(exchange, broker);
    if (broker && exchange.received) {
      broker.hasResponded = true;
      this.#addOwnId(exchange, broker);
      this.#addLeadership(exchange, broker);
    }
    const { request, response } = bodiesOf(exchange, "Metadata");
    if (!response) return true;
    const clusterId = response.clusterId?.slice(0, 100);
    this.clusterId ??= clusterId;
    if (clusterId !== undefined && clusterId !== this.clusterId) {
      if (broker) broker.stranger = { ...sightingOf(exchange), clusterId };
      return false;
    }
    if (request?.topics?.length !== 0) this.#metadataCount++;
    this.controllerId = response.controllerId;
    // A broker that is starting or stopping can list none.
    if (response.brokers.length === 0) return true;
    this.advertised = new Map(response.brokers.slice(0, MAX_NODES).map((node) => [node.nodeId, node]));
    return true;
  }

  #addUnanswered(exchange: Exchange, broker: AskedBroker | undefined): void {
    const { outcome, apiName } = exchange;
    const isTimeout = outcome === "closed-by-client";
    if (!isTimeout && outcome !== "closed-by-broker") return;
    const request = {
      ...sightingOf(exchange),
      nodeId: broker?.nodeId,
      api: apiName ?? "",
      isOptional: OPTIONAL_APIS.includes(apiName),
      isThrottled: isTimeout && startOf(exchange) + MIN_THROTTLE_SECONDS < (broker?.throttledUntil ?? 0),
      isTimeout,
    };
    if (this.unanswered.length < MAX_NODES) this.unanswered.push(request);
    if (!broker || (request.isOptional && isTimeout) || request.isThrottled) return;
    const { interruptions } = broker;
    if (interruptions.some(({ end }) => end === undefined)) return;
    if (interruptions.push({ request, end: undefined }) > MAX_INTERRUPTIONS) interruptions.shift();
  }

  #addResponse(exchange: Exchange, broker: AskedBroker | undefined): void {
    const { apiName, throttleMs } = exchange;
    const isOver = ({ nodeId, api }: UnansweredRequest): boolean =>
      nodeId === broker?.nodeId && (api === apiName || apiName === "ListGroups");
    this.unanswered = this.unanswered.filter((request) => !isOver(request));
    if (!broker) return;
    const interruption = broker.interruptions.at(-1);
    if (interruption) interruption.end ??= timeOf(exchange);
    if (throttleMs > 0) broker.throttledUntil = timeOf(exchange) + throttleMs / 1000;
    if (throttleMs > (broker.throttle?.ms ?? 0))
      broker.throttle = { ...sightingOf(exchange), ms: throttleMs, api: apiName ?? "" };
  }

  /** A broker only describes its own settings, and names itself if it is asked for another's. */
  #addOwnId(exchange: Exchange, broker: AskedBroker): void {
    for (const result of bodiesOf(exchange, "DescribeConfigs").response?.results ?? []) {
      if (result.resourceType !== BROKER_RESOURCE) continue;
      const [, own] = /^Unexpected broker id, expected (\d{1,10}) /.exec(result.errorMessage ?? "") ?? [];
      broker.isConfirmed ||= result.errorCode === 0;
      if (own !== undefined) broker.stranger ??= { ...sightingOf(exchange), nodeId: Number(own) };
    }
  }

  /** After an election, a former leader denies its partitions too. But the next Metadata doesn't name it again. */
  #addLeadership(exchange: Exchange, broker: AskedBroker): void {
    const entries = bodiesOf(exchange, "ListOffsets").response?.topics.flatMap(({ partitions }) => partitions) ?? [];
    if (entries.some(({ errorCode }) => errorCode === 0)) {
      broker.isConfirmed = true;
      if (broker.stranger?.nodeId === undefined && broker.stranger?.clusterId === undefined)
        broker.stranger = undefined;
    }
    const isDenial = entries.some(({ errorCode }) => errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER);
    if (broker.isConfirmed || !isDenial) return;
    broker.firstDenial ??= this.#metadataCount;
    if (broker.firstDenial < this.#metadataCount) broker.stranger ??= sightingOf(exchange);
  }
}

function newBroker(nodeId: number): AskedBroker {
  return {
    nodeId,
    hasResponded: false,
    stranger: undefined,
    isConfirmed: false,
    firstDenial: undefined,
    interruptions: [],
    throttle: undefined,
    throttledUntil: 0,
  };
}
