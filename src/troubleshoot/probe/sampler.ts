import { sumOf } from "../../core/collections/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import type { DescribedGroup, Ledger, Partition } from "../ledger/index.ts";
import { askCommits, askShareOffsets, describeGroups, listGroups } from "./ask-groups.ts";
import { greetBroker } from "./ask-health.ts";
import { askMetadata, askOffsets, askProducers, askRelatedTopics } from "./ask-partitions.ts";
import type { ClusterConnections } from "./cluster-connections.ts";
import type { ProbeConnection } from "./probe-connection.ts";

/** The names that the user has given. */
export interface ProbeScope {
  topics: readonly string[];
  groups: readonly string[];
}

/** The limit for the partitions in which all share groups without members are looked for. */
const MAX_SEARCHED = 50_000;

/** Takes samples of groups and partitions. A sample has a few requests for each broker, however many partitions there are. */
export class Sampler {
  /** When the latest sample asked for the groups, by `performance.now()`. */
  began = 0;
  readonly #connections: ClusterConnections;
  readonly #ledger: Ledger;
  readonly #scope: ProbeScope;
  /** The groups whose topics have been asked for at least once. */
  readonly #known = new Set<DescribedGroup>();
  /** The brokers that were connected when the latest sample began. */
  #sampled: readonly ProbeConnection[] = [];

  constructor(connections: ClusterConnections, ledger: Ledger, scope: ProbeScope) {
    this.#connections = connections;
    this.#ledger = ledger;
    this.#scope = scope;
  }

  /** Whether a chosen group has members or offsets. */
  get hasGroups(): boolean {
    return this.#ledger.probe.chosenGroups.some(({ members, offsets }) => members.length > 0 || offsets.size > 0);
  }

  /** All partitions of the topics that the diagnosis is about. */
  get partitions(): Partition[] {
    return this.#partitionsOf(this.#ledger.probe.topics);
  }

  /** Finds the brokers, and the topics if they are known by now. */
  async begin(): Promise<void> {
    await this.#askTopics();
    await this.#dial();
  }

  /**
   * Takes a sample: the groups first, then the ends, so that no lag is negative.
   * @param isFull whether it covers all topics and their first offsets, and not only the ends that groups read
   */
  async sample(isFull: boolean): Promise<void> {
    const connections = this.#connections;
    const { probe } = this.#ledger;
    connections.isPatient = isFull;
    if (isFull && this.began > 0) connections.forgetFailures();
    this.#sampled = connections.brokers;
    const groups = await this.#findGroups(isFull);
    // The first sample has its Metadata from `begin`, unless named groups choose the topics.
    const hasTopics = this.began === 0 && (this.#scope.topics.length > 0 || this.#scope.groups.length === 0);
    this.began = performance.now();
    await describeGroups(connections, groups);
    await askCommits(connections, groups);
    if (isFull) await this.#findShareTopics();
    const isNew = (topic: string): boolean => !probe.namedTopics.has(topic);
    const hasNewTopic = this.#scope.topics.length === 0 && probe.isNarrow && this.#groupTopics().some(isNew);
    if ((isFull && !hasTopics) || hasNewTopic) await this.#askTopics();
    await askShareOffsets(connections, probe.chosenGroups, this.#ledger);
    const read = new Set(this.#groupTopics());
    const partitions = this.#partitionsOf(probe.topics.filter((topic) => isFull || probe.isNarrow || read.has(topic)));
    const since = this.#ledger.end;
    const kinds = isFull ? (["end", "stable", "start"] as const) : (["end", "stable"] as const);
    await askOffsets(connections, partitions, kinds);
    const missed = partitions.filter((partition) => (partition.watermark?.time ?? 0) < since);
    // A leader may have moved.
    if (missed.length > 0) await this.#askTopics().then(() => askOffsets(connections, missed, kinds));
    await askProducers(connections, partitions);
    if (isFull && probe.isNarrow) await this.#askRelatedTopics();
    connections.isPatient = true;
    await this.#dial();
  }

  /** Waits for the brokers that are still connecting. Takes another sample if the latest one lacks a broker. */
  async includeLateBrokers(): Promise<void> {
    await this.#connections.settle();
    if (this.#connections.brokers.some((broker) => !this.#sampled.includes(broker))) await this.sample(true);
  }

  /** Asks for all topics if a named one is missing, to find a similar name. */
  async findSimilarTopics(): Promise<void> {
    const codes = Array.from(this.#ledger.probe.namedTopics.values(), ({ errorCode }) => errorCode);
    if (codes.includes(errorCodes.UNKNOWN_TOPIC_OR_PARTITION)) await askMetadata(this.#connections.any, null);
  }

  #dial(): Promise<void> {
    return this.#connections.dial(greetBroker);
  }

  #askTopics(): Promise<void> {
    const { topics, groups } = this.#scope;
    const names = topics.length > 0 ? topics : groups.length > 0 ? this.#groupTopics() : null;
    return this.#connections.askAny((connection) => askMetadata(connection, names));
  }

  /** Only its offsets show what a share group without members reads. So this asks for them in each topic that it may read. */
  async #findShareTopics(): Promise<void> {
    const { probe, cluster } = this.#ledger;
    const scope = this.#scope;
    const groups = (scope.groups.length > 0 ? probe.groups.named : [...probe.groups.all.values()]).filter(
      ({ type, latest, topics }) => type === "share" && latest && topics.length === 0,
    );
    if (groups.length === 0) return;
    if (scope.topics.length === 0 && scope.groups.length > 0)
      await this.#connections.askAny((connection) => askMetadata(connection, null));
    const topics = scope.topics.length > 0 ? probe.topics : [...cluster.topics.keys()];
    const partitionCount = sumOf(topics, (topic) => cluster.topics.get(topic)!.leaders.length);
    const searched = groups.slice(0, Math.floor(MAX_SEARCHED / partitionCount));
    await askShareOffsets(this.#connections, searched, this.#ledger, () => topics);
  }

  /** Asks for the offsets topic, and for the topics that members subscribe to and the user hasn't named. */
  async #askRelatedTopics(): Promise<void> {
    const { probe, cluster } = this.#ledger;
    const subscribed = probe.chosenGroups.flatMap(({ members }) => members.flatMap(({ topics }) => topics));
    const names = [...new Set(subscribed)].filter((topic) => !probe.namedTopics.has(topic));
    await this.#connections.askAny((connection) => askRelatedTopics(connection, names));
    const partitions = this.#partitionsOf(names.filter((topic) => cluster.topics.has(topic)));
    await askOffsets(this.#connections, partitions, ["end", "start"]);
  }

  /**
   * Lists the groups of new brokers, and of all if a group may have moved. Returns those to ask about.
   * @param isFull whether each broker must show that it responds, even if it leads nothing
   */
  async #findGroups(isFull: boolean): Promise<DescribedGroup[]> {
    const { probe } = this.#ledger;
    const hasMoved = probe.chosenGroups.some(({ type, latest, coordinator }) =>
      type || latest ? !this.#connections.at(coordinator) : true,
    );
    const brokers = this.#connections.brokers.filter(
      ({ nodeId }) => isFull || hasMoved || probe.groups.listings.get(nodeId!) !== 0,
    );
    await Promise.all(brokers.map((connection) => listGroups(connection, this.#scope.groups)));
    if (this.#scope.groups.length > 0) return probe.groups.named;
    // Only its members and its offsets show whether a group reads a named topic.
    const fresh = [...probe.groups.all.values()].filter(
      (group) => !this.#known.has(group) || !(group.latest ?? group.error),
    );
    for (const group of fresh) this.#known.add(group);
    return [...new Set([...probe.chosenGroups, ...fresh])];
  }

  #groupTopics(): string[] {
    const { probe } = this.#ledger;
    const groups = this.#scope.groups.length > 0 ? probe.groups.named : probe.chosenGroups;
    return [...new Set(groups.flatMap(({ topics }) => topics))];
  }

  #partitionsOf(topics: readonly string[]): Partition[] {
    const { cluster, partitions } = this.#ledger;
    const all = topics.flatMap((name) =>
      cluster.topics.get(name)!.leaders.map((_, index) => partitions.at({ name }, index)),
    );
    // If the ledger is full, it doesn't keep the others.
    return all.filter((partition) => partitions.find(partition.topic, partition.index) === partition);
  }
}
