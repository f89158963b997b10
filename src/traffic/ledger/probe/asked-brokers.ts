import { BoundedMap, groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange } from "../../dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import { addressOf } from "../partitions/cluster.ts";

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
}

/** A request that got no response. */
export interface UnansweredRequest extends Sighting {
  nodeId: number | undefined;
  api: string;
  /** Whether the broker passes it on to the controller. */
  isForwarded: boolean;
  /** Whether the probe gave up waiting. Otherwise the broker closed the connection. */
  isTimeout: boolean;
}

/** The type of a broker in DescribeConfigs. */
export const BROKER_RESOURCE = 4;
const MAX_NODES = 500;
const FORWARDED_APIS: readonly (string | null)[] = ["DescribeQuorum", "ListPartitionReassignments"];

/** The brokers of a cluster, and who responds at their addresses. */
export class AskedBrokers {
  /** From the first Metadata response. */
  clusterId: string | undefined;
  /** With ZooKeeper, the broker that is the controller. With KRaft, any broker. */
  controllerId: number | undefined;
  /** The brokers in the latest Metadata, by node ID. */
  advertised: ReadonlyMap<number, { host: string; port: number }> = new Map();
  readonly all: BoundedMap<number, AskedBroker> = new BoundedMap(MAX_NODES);
  /** A request leaves this list if its retry gets a response on a new connection. */
  unanswered: UnansweredRequest[] = [];
  #metadataCount = 0;

  /** The node IDs that share an address, for each such address. */
  get sharers(): number[][] {
    return groupsOf(this.advertised, ([, node]) => addressOf(node))
      .filter((nodes) => nodes.length > 1)
      .map((nodes) => nodes.map(([id]) => id));
  }

  /** Returns `broker 2 (kafka-2:9092)`. */
  nameOf(nodeId: number): string {
    const node = this.advertised.get(nodeId);
    return `broker ${nodeId}${node ? ` (${addressOf(node)})` : ""}`;
  }

  /** Whether a broker has responded at its address, and to each request that is its own job. */
  isWorking(nodeId: number): boolean {
    const broker = this.all.get(nodeId);
    const isLost = this.unanswered.some((one) => one.nodeId === nodeId && !one.isForwarded);
    return broker?.hasResponded === true && !broker.stranger && !isLost;
  }

  /** Returns whether the response is from the cluster that the probe asks. */
  add(exchange: Exchange, nodeId: number | undefined): boolean {
    const { outcome, apiName } = exchange;
    const isTimeout = outcome === "closed-by-client";
    if ((isTimeout || outcome === "closed-by-broker") && this.unanswered.length < MAX_NODES)
      this.unanswered.push({
        ...sightingOf(exchange),
        nodeId,
        api: apiName ?? "",
        isForwarded: FORWARDED_APIS.includes(apiName),
        isTimeout,
      });
    if (outcome === "response")
      this.unanswered = this.unanswered.filter(
        (lost) => lost.isTimeout || lost.nodeId !== nodeId || lost.api !== apiName,
      );
    const broker = nodeId === undefined ? undefined : this.all.at(nodeId, newBroker);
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
    this.advertised = new Map(response.brokers.slice(0, MAX_NODES).map((node) => [node.nodeId, node]));
    return true;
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
  return { nodeId, hasResponded: false, stranger: undefined, isConfirmed: false, firstDenial: undefined };
}
