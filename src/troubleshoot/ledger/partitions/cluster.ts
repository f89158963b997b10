import { BoundedMap } from "../../../core/collections/index.ts";
import { addressOf } from "../../../traffic/analysis/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, timeOf } from "../measures/occurrences.ts";

/** A topic as Metadata describes it. */
export interface ListedTopic {
  /** When it was last seen without an error. */
  last: number;
  /** The node ID of each partition's leader, or -1. */
  leaders: number[];
  /** The earlier leaders of the partitions whose leader has changed. */
  formerLeaders: Map<number, Set<number>> | undefined;
  /** When it last got more partitions; 0 if the capture doesn't show that. */
  grownAt: number;
  clusterId: string | undefined;
  /** Whether two clusters have a topic of this name. */
  isShared: boolean;
}

/** The replicas of a partition, from the time when Metadata first showed them like this. */
export interface ReplicaState extends Sighting {
  leader: number;
  replicas: number[];
  inSync: number[];
  /** The replicas whose broker isn't in the list of brokers. */
  offline: number[];
  /** When Metadata last showed them like this. */
  last: number;
}

const MAX_ENTRIES = 20_000;
const MAX_LEADERS = 1_000_000;
const MAX_NODES = 500;
const MAX_REPLICAS = 9;
const MAX_MOVED = 1000;
const MAX_STATES = 6;

/** What Metadata says about brokers, topics and replicas. */
export class ClusterLayout {
  /** The advertised address of each node ID, also if the node has gone. */
  readonly nodes: BoundedMap<number, string> = new BoundedMap(MAX_NODES);
  readonly topics: BoundedMap<string, ListedTopic> = new BoundedMap(MAX_ENTRIES);
  /** The latest states of the partitions that have lacked a leader or a replica. */
  readonly troubled: BoundedMap<string, ReplicaState[]> = new BoundedMap(MAX_ENTRIES);
  /** The node IDs that FindCoordinator has named. */
  readonly coordinators: Set<number> = new Set();
  /** An address that several nodes advertise at once. */
  shared: (Sighting & { address: string; nodes: number[] }) | undefined;
  #leaderCount = 0;

  addMetadata(exchange: Exchange): void {
    const { response } = bodiesOf(exchange, "Metadata");
    if (!response) return;
    const time = timeOf(exchange);
    const live = this.#addNodes(response.brokers.slice(0, MAX_NODES), { time, exchange: exchange.number });
    const clusterId = response.clusterId?.slice(0, 40);
    for (const { name, errorCode, partitions } of response.topics) {
      if (!name || errorCode !== 0) continue;
      const topic = this.topics.at(name, () => ({
        last: 0,
        leaders: [],
        formerLeaders: undefined,
        grownAt: 0,
        clusterId,
        isShared: false,
      }));
      topic.last = time;
      topic.clusterId ??= clusterId;
      topic.isShared ||= clusterId !== undefined && topic.clusterId !== clusterId;
      this.#resize(topic, partitions.length);
      for (const { partitionIndex, leaderId, replicaNodes, isrNodes } of partitions) {
        setLeader(topic, partitionIndex, leaderId);
        // Redpanda leaves a dead broker out of the list, but can still name it as the leader, or as in sync.
        const areListed = live.has(leaderId) && replicaNodes.every((id) => live.has(id));
        const isWell = areListed && isrNodes.length >= replicaNodes.length;
        if (isWell && this.troubled.size === 0) continue;
        const key = `${name}-${partitionIndex}`;
        const states = isWell ? this.troubled.get(key) : this.troubled.at(key, () => []);
        if (!states) continue;
        const replicas = replicaNodes.slice(0, MAX_REPLICAS);
        const inSync = isrNodes.slice(0, MAX_REPLICAS);
        const offline = [...new Set([...replicas, leaderId])].filter((id) => id >= 0 && !live.has(id));
        addState(states, { leader: leaderId, replicas, inSync, offline, time, last: time, exchange: exchange.number });
      }
    }
  }

  addCoordinators(exchange: Exchange): void {
    const { response } = bodiesOf(exchange, "FindCoordinator");
    for (const { nodeId = -1, errorCode } of response?.coordinators ?? (response ? [response] : []))
      if (errorCode === 0 && this.coordinators.size < MAX_NODES) this.coordinators.add(nodeId);
  }

  #addNodes(nodes: readonly { nodeId: number; host: string; port: number }[], sighting: Sighting): Set<number> {
    const byAddress = new Map<string, number[]>();
    for (const node of nodes) {
      const address = addressOf(node);
      const ids = [...new Set(byAddress.get(address)).add(node.nodeId)];
      byAddress.set(address, ids);
      if (ids.length > 1) this.shared = { address, nodes: ids.toSorted((a, b) => a - b), ...sighting };
      this.nodes.delete(node.nodeId);
      this.nodes.at(node.nodeId, () => address);
    }
    return new Set(nodes.map(({ nodeId }) => nodeId));
  }

  #resize(topic: ListedTopic, length: number): void {
    const more = length - topic.leaders.length;
    if (more === 0 || this.#leaderCount + more > MAX_LEADERS) return;
    if (more > 0 && topic.leaders.length > 0) topic.grownAt = topic.last;
    this.#leaderCount += more;
    topic.leaders = new Array<number>(length).fill(-1);
  }
}

function setLeader(topic: ListedTopic, index: number, leader: number): void {
  const former = topic.leaders[index];
  if (former === undefined) return;
  topic.leaders[index] = leader;
  if (former === leader || former < 0) return;
  topic.formerLeaders ??= new Map();
  const own = topic.formerLeaders.get(index) ?? new Set<number>();
  if (own.size < MAX_REPLICAS && topic.formerLeaders.size < MAX_MOVED) topic.formerLeaders.set(index, own.add(former));
}

function addState(states: ReplicaState[], state: ReplicaState): void {
  const last = states.at(-1);
  // After a lost packet, a response can be read much later than newer ones.
  if (last && state.time < last.last) return;
  const textOf = ({ leader, replicas, inSync, offline }: ReplicaState): string =>
    [leader, replicas, inSync, offline].join(" ");
  if (last && textOf(last) === textOf(state)) last.last = state.time;
  else if (states.push(state) > MAX_STATES) states.shift();
}
