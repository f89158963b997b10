import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange, type RecordForms } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import type { ClusterLayout } from "../partitions/cluster.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import { AskedBrokers, type UnansweredRequest } from "./asked-brokers.ts";
import { ClusterHealth } from "./cluster-health.ts";
import type { DescribedGroup } from "./described-group.ts";
import { DescribedGroups } from "./described-groups.ts";
import { type FetchQuota, readFetchQuotas } from "./fetch-quotas.ts";
import { OpenTransactions } from "./open-transactions.ts";
import { nodeIdOf } from "./probe-client.ts";
import { QueryResults } from "./query-results.ts";

/** What Metadata says about a topic that the probe asked for by name. */
export interface NamedTopic extends Sighting {
  errorCode: number;
  /** The bits of the operations that the user may do. */
  operations: number | undefined;
}

const MAX_ENTRIES = 20_000;
const MIN_WATCH_SECONDS = 0.5;

/** What a cluster has told `kwire diagnose`. A probe isn't an application, so its requests count nowhere else. */
export class ProbeFacts {
  exchanges = 0;
  /** The user that has logged in. A recording lacks it. */
  user: string | undefined;
  /** Whether the listener needs TLS or a login. */
  isSecured = false;
  /** Whether the listener didn't ask for the user's certificate. A recording lacks that. */
  isCertificateUnused = false;
  /** Whether a login has failed after the first one worked. A recording lacks that. */
  hasFailedLogin: boolean | undefined;
  /** How the user chooses what to watch. Advice names these controls. */
  controls: "flags" | "form" = "flags";
  fetchQuotas: readonly FetchQuota[] | undefined;
  readonly queries: QueryResults = new QueryResults();
  readonly brokers: AskedBrokers = new AskedBrokers();
  readonly health: ClusterHealth = new ClusterHealth();
  readonly groups: DescribedGroups;
  readonly transactions: OpenTransactions;
  /** The topics that the user has named, or else those of the named groups. */
  readonly namedTopics: BoundedMap<string, NamedTopic> = new BoundedMap(MAX_ENTRIES);
  /** Topics that the chosen groups depend on: `__consumer_offsets`, and their members' other subscriptions. */
  readonly relatedTopics: BoundedMap<string, NamedTopic> = new BoundedMap(MAX_ENTRIES);
  readonly topicIds: BoundedMap<string, string> = new BoundedMap(MAX_ENTRIES);
  /** The fewest replicas that a partition of each topic has. */
  readonly replicaCounts: BoundedMap<string, number> = new BoundedMap(MAX_ENTRIES);
  /** Whether a leader lacks the listener that the probe uses. Metadata then leaves it out, although it runs. */
  lacksListener = false;
  /** The records around committed offsets, by partition and offset. */
  readonly records: PairMap<Partition, number, RecordForms & Sighting> = new PairMap(MAX_ENTRIES);
  /** The bits of the operations that the user may do on the cluster. */
  clusterOperations: number | undefined;
  readonly #cluster: ClusterLayout;
  readonly #partitions: Partitions;

  constructor(catalog: Catalog, cluster: ClusterLayout, partitions: Partitions) {
    this.#cluster = cluster;
    this.#partitions = partitions;
    this.groups = new DescribedGroups(catalog, partitions);
    this.transactions = new OpenTransactions(partitions);
  }

  /** The longest time between the first and the last description of a group. 0 if there was only one sample. */
  get watchedSeconds(): number {
    const spanOf = ({ memberCounts: { points } }: DescribedGroup): number =>
      (points.at(-1)?.[0] ?? 0) - (points[0]?.[0] ?? 0);
    const seconds = [...this.groups.all.values()].reduce((most, group) => Math.max(most, spanOf(group)), 0);
    return seconds < MIN_WATCH_SECONDS ? 0 : seconds;
  }

  /** The last request to each listed broker that never came back. It's empty if a failed login could be the cause. */
  get losses(): UnansweredRequest[] {
    const { all, advertised } = this.brokers;
    if (this.hasFailedLogin ?? this.isSecured) return [];
    return [...advertised.keys()]
      .flatMap((nodeId) => all.get(nodeId)?.interruptions ?? [])
      .flatMap(({ request, end }) => (end === undefined && !request.isTimeout && !request.isOptional ? request : []));
  }

  /** Whether the user has named topics or groups. */
  get isNarrow(): boolean {
    return this.namedTopics.size > 0 || this.groups.named.length > 0;
  }

  /** The topics that the diagnosis is about, as far as they exist and the user may see them. */
  get topics(): string[] {
    const all = [...this.#cluster.topics.keys()];
    return this.isNarrow ? all.filter((topic) => this.namedTopics.get(topic)?.errorCode === 0) : all;
  }

  /** The groups that the diagnosis is about. */
  get chosenGroups(): DescribedGroup[] {
    const { named, all } = this.groups;
    if (named.length > 0) return named;
    const hasTopic = ({ topics }: DescribedGroup): boolean => topics.some((topic) => this.namedTopics.has(topic));
    return [...all.values()].filter((group) => this.namedTopics.size === 0 || hasTopic(group));
  }

  add(exchange: Exchange): void {
    const nodeId = nodeIdOf(exchange);
    this.exchanges++;
    this.isSecured ||= exchange.connection.probeNote?.isSecured === true;
    if (!this.brokers.add(exchange, nodeId)) return;
    this.queries.add(exchange, nodeId, this.#asksForRelated(exchange));
    this.fetchQuotas ??= readFetchQuotas(exchange);
    this.#addMetadata(exchange);
    this.#addOffsets(exchange);
    this.groups.add(exchange);
    this.transactions.add(exchange, nodeId);
    this.health.add(exchange, nodeId);
    this.clusterOperations ??= bodiesOf(exchange, "DescribeCluster").response?.clusterAuthorizedOperations;
    const forms = exchange.apiName === "Fetch" ? exchange.connection.probeNote?.recordForms : undefined;
    const partition = forms && this.#partitions.find(forms.topic, forms.partition);
    if (partition) this.records.at(partition, forms.offset, () => ({ ...forms, ...sightingOf(exchange) }));
  }

  #asksForRelated(exchange: Exchange): boolean {
    const { request } = bodiesOf(exchange, "Metadata");
    return (
      request?.topics?.[0]?.name === "__consumer_offsets" && !request.includeTopicAuthorizedOperations && this.isNarrow
    );
  }

  #addMetadata(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "Metadata");
    if (!request || !response) return;
    this.#cluster.addMetadata(exchange);
    this.#partitions.addTopics(exchange);
    const asked = new Set(request.topics?.map(({ name }) => name));
    const results = this.#asksForRelated(exchange) ? this.relatedTopics : this.namedTopics;
    for (const { name, topicId, errorCode, partitions, topicAuthorizedOperations: operations } of response.topics) {
      if (!name) continue;
      if (topicId && errorCode === 0) this.topicIds.at(name, () => topicId);
      const fewest = partitions.reduce((least, { replicaNodes }) => Math.min(least, replicaNodes.length), MAX_ENTRIES);
      if (errorCode === 0) {
        this.replicaCounts.delete(name);
        this.replicaCounts.at(name, () => fewest);
      }
      this.lacksListener ||= partitions.some((entry) => entry.errorCode === errorCodes.LISTENER_NOT_FOUND);
      if (!asked.has(name)) continue;
      results.delete(name);
      results.at(name, () => ({ ...sightingOf(exchange), errorCode, operations }));
    }
  }

  #addOffsets(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "ListOffsets");
    if (!request || !response) return;
    this.#partitions.addListOffsets(exchange);
    if (request.isolationLevel !== 1) return;
    // The end was asked for first. So a stable offset below it proves that a transaction is open.
    for (const topic of response.topics)
      for (const { partitionIndex, errorCode, offset = -1n } of topic.partitions) {
        const partition = this.#partitions.at(topic, partitionIndex);
        const end = partition.end.last;
        if (errorCode === 0 && end !== undefined) partition.addStable(Number(offset), end, exchange);
      }
  }
}
