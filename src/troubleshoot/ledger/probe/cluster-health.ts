import { BoundedMap } from "../../../core/collections/index.ts";
import { apiKeys, errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import { countSyncReplicas } from "./placement.ts";

/** The controllers, as their leader describes them. */
export interface Quorum extends Sighting {
  leaderId: number;
  /** `silentSeconds` is the time since a voter last had all records; infinite if it never had them from this leader. */
  voters: { id: number; silentSeconds: number }[];
}

const MAX_ENTRIES = 20_000;
const MAX_NODES = 500;
/** The type of a topic in DescribeConfigs. */
export const TOPIC_RESOURCE = 2;
/** Kafka 3.7 brought this version of Fetch. @source KAFKA-15583 */
const FETCH_WITH_EFFECTIVE_MIN_ISR = 16;

/** What a probe learns about disks, controllers and the settings of topics. */
export class ClusterHealth {
  /** The log folders of each broker that shows them, by node ID. */
  readonly logDirs: BoundedMap<number, Sighting & { offline: string[] }> = new BoundedMap(MAX_NODES);
  readonly minInSync: BoundedMap<string, number> = new BoundedMap(MAX_ENTRIES);
  /** For each topic with observers, how many of its replicas should be in sync. */
  readonly syncReplicas: BoundedMap<string, number> = new BoundedMap(MAX_ENTRIES);
  /** Whether a partition with fewer replicas than `min.insync.replicas` takes writes while all are in sync. */
  capsMinInSync = true;
  /** The replicas that a reassignment is adding, by partition. Undefined if the cluster didn't tell. */
  adding: BoundedMap<string, readonly number[]> | undefined;
  /** `offsets.topic.replication.factor`, if a broker shows it. */
  offsetsReplicas: (Sighting & { count: number }) | undefined;
  /** False with ZooKeeper. */
  hasQuorum = false;
  quorum: Quorum | undefined;
  /** The error of DescribeQuorum. */
  quorumError: (Sighting & { code: number }) | undefined;

  add(exchange: Exchange, nodeId: number | undefined): void {
    for (const { apiKey, maxVersion } of bodiesOf(exchange, "ApiVersions").response?.apiKeys ?? []) {
      if (apiKey === apiKeys.Fetch) this.capsMinInSync = maxVersion >= FETCH_WITH_EFFECTIVE_MIN_ISR;
      this.hasQuorum ||= apiKey === apiKeys.DescribeQuorum;
    }
    for (const { resourceType, resourceName, configs } of bodiesOf(exchange, "DescribeConfigs").response?.results ??
      []) {
      const numberOf = (key: string): number => Number(configs.find(({ name }) => name === key)?.value);
      const [minimum, count] = [numberOf("min.insync.replicas"), numberOf("offsets.topic.replication.factor")];
      if (resourceType === TOPIC_RESOURCE && minimum > 0) this.minInSync.at(resourceName, () => minimum);
      const placement = configs.find(({ name }) => name === "confluent.placement.constraints")?.value;
      const syncCount = placement && countSyncReplicas(placement);
      if (syncCount) this.syncReplicas.at(resourceName, () => syncCount);
      if (count > 0) this.offsetsReplicas ??= { ...sightingOf(exchange), count };
    }
    if (nodeId !== undefined) this.#addLogDirs(exchange, nodeId);
    this.#addReassignments(exchange);
    this.#addQuorum(exchange);
  }

  #addLogDirs(exchange: Exchange, nodeId: number): void {
    // Before v3, a user without the right gets an empty list.
    const results = bodiesOf(exchange, "DescribeLogDirs").response?.results ?? [];
    if (results.length === 0) return;
    const offline = results.filter(({ errorCode }) => errorCode === errorCodes.KAFKA_STORAGE_ERROR);
    this.logDirs.at(nodeId, () => ({ ...sightingOf(exchange), offline: offline.map(({ logDir }) => logDir) }));
  }

  #addReassignments(exchange: Exchange): void {
    const { response } = bodiesOf(exchange, "ListPartitionReassignments");
    if (response?.errorCode !== 0) return;
    this.adding ??= new BoundedMap(MAX_ENTRIES);
    for (const { name, partitions } of response.topics)
      for (const { partitionIndex, addingReplicas } of partitions)
        this.adding.at(`${name}-${partitionIndex}`, () => addingReplicas);
  }

  #addQuorum(exchange: Exchange): void {
    const { response } = bodiesOf(exchange, "DescribeQuorum");
    if (!response) return;
    const log = response.topics[0]?.partitions[0];
    const code = response.errorCode || log?.errorCode;
    if (code) this.quorumError = { ...sightingOf(exchange), code };
    if (code || !log) return;
    const { leaderId, currentVoters } = log;
    // For itself, the leader gives its own clock. v0 has no times.
    const now = currentVoters.find(({ replicaId }) => replicaId === leaderId)?.lastCaughtUpTimestamp;
    const voters = currentVoters.map(({ replicaId, logEndOffset, lastCaughtUpTimestamp = -1n }) => {
      const isUnheard = now === undefined ? logEndOffset < 0n : lastCaughtUpTimestamp < 0n;
      const seconds = now === undefined ? 0 : Number(now - lastCaughtUpTimestamp) / 1000;
      return {
        id: replicaId,
        silentSeconds: isUnheard ? Number.POSITIVE_INFINITY : seconds,
      };
    });
    this.quorum = { ...sightingOf(exchange), leaderId, voters: voters.slice(0, MAX_NODES) };
  }
}
