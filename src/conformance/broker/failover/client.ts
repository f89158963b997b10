import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import { type Endpoint, endpointOf } from "../../../traffic/capture/index.ts";
import { DurabilityClient, fitProfile, type PartitionAddress } from "../durability/client.ts";
import type { BrokerNode, CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import type { WireProfile } from "../imitation/profile.ts";
import { CLIENT_PROFILES } from "../imitation/profiles.ts";
import type { UseStage } from "../imitation/stage.ts";
import type { Body } from "../model/check.ts";

const LIBRDKAFKA = CLIENT_PROFILES.find(({ id }) => id === "librdkafka")!;
/** The load imitates the library with which you can confirm a loss in any language. */
export const LOAD_PROFILE: WireProfile = fitProfile({
  ...LIBRDKAFKA,
  versions: { ...LIBRDKAFKA.versions, ElectLeaders: [0, 2] },
});
const FIRST_WITH_REQUIRE_STABLE = 7;

/** Metadata gives these for a partition with a node that is down. They don't concern the other partitions. */
const PARTITION_ERRORS = [
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.REPLICA_NOT_AVAILABLE,
  errorCodes.LISTENER_NOT_FOUND,
];

/** The nodes of a partition. Those that Metadata doesn't list are left out. */
export interface PartitionNodes {
  index: number;
  leader: BrokerNode | undefined;
  replicas: BrokerNode[];
  inSyncIds: number[];
}

/** A client for a cluster in which some partitions have no leader. Its methods throw `UseProblem`. */
export class FailoverClient extends DurabilityClient {
  /** Where its last request for a partition went. */
  lastLeader: Endpoint | undefined;
  readonly #leaders = new Map<PartitionAddress, BrokerNode>();

  constructor(stage: UseStage, acks = -1) {
    super(stage, LOAD_PROFILE, true, acks);
  }

  /** Makes the next request look up its leader or coordinator again. */
  forgetRoutes(): void {
    this.forgetBrokers();
    this.#leaders.clear();
  }

  /** Sends a request that every node serves. */
  callAny(api: ApiName, request: Body): Promise<CallResult> {
    const client = this.findClient("");
    return client.call(client.bootstrap, api, request);
  }

  /** Returns one node's Metadata, without topics. */
  async describeCluster(endpoint: Endpoint): Promise<Body> {
    return (await this.findClient("").call({ endpoint }, "Metadata", { topics: [] })).body;
  }

  findCoordinator(type: "group" | "transaction", key: string): Promise<BrokerNode> {
    return this.findClient(key).findCoordinator(type);
  }

  /** Asks with RequireStable, if the cluster has it. The offsets are by partition, and lack those that aren't stable. */
  async fetchCommits(
    groupId: string,
    partitions: readonly PartitionAddress[],
  ): Promise<{ offsets: Map<number, number>; areStable: boolean; endpoint: Endpoint }> {
    const coordinator = await this.findCoordinator("group", groupId);
    const topics = [{ name: partitions[0]!.topic, partitionIndexes: partitions.map(({ index }) => index) }];
    const request = { groupId, topics, groups: [{ groupId, topics }], requireStable: true };
    const options = { expectedErrors: [errorCodes.UNSTABLE_OFFSET_COMMIT] };
    const { body, call } = await this.findClient(groupId).call(coordinator, "OffsetFetch", request, options);
    const entries: Body[] = (body.groups?.[0] ?? body).topics?.[0]?.partitions ?? [];
    const offsets = new Map(partitions.map(({ index }) => [index, -1]));
    for (const { partitionIndex, committedOffset, errorCode } of entries)
      if (errorCode) offsets.delete(partitionIndex);
      else offsets.set(partitionIndex, Number(committedOffset));
    return { offsets, areStable: call.version >= FIRST_WITH_REQUIRE_STABLE, endpoint: coordinator.endpoint };
  }

  /** @param endpoint the node to ask, instead of the bootstrap server */
  async listPartitions(
    name: string,
    endpoint?: Endpoint,
  ): Promise<{ metadata: CallResult; partitions: PartitionNodes[] }> {
    const client = this.findClient(name);
    const metadata = await client.askMetadata([name], { expectedErrors: PARTITION_ERRORS }, endpoint && { endpoint });
    const [topic] = metadata.body.topics;
    if (!topic?.partitions.length) throw metadata.lacks("topics", "the topic", "later");
    client.topicId = topic.topicId ?? ZERO_UUID;
    const findNodes = (nodeId: number): BrokerNode[] =>
      metadata.body.brokers
        .filter((broker: Body) => broker.nodeId === nodeId && broker.port > 0 && broker.port < 65536)
        .map(({ host, port }: Body) => ({ nodeId, endpoint: endpointOf(host, port), advertisedBy: metadata.call }));
    const partitions = topic.partitions.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }: Body) => ({
      index: partitionIndex,
      leader: findNodes(leaderId)[0],
      replicas: replicaNodes.flatMap(findNodes),
      inSyncIds: isrNodes,
    }));
    return { metadata, partitions };
  }

  protected override async findLeader(
    partition: PartitionAddress,
  ): Promise<{ client: ImitatedClient; leader: BrokerNode }> {
    let leader = this.#leaders.get(partition);
    if (!leader) {
      const { metadata, partitions } = await this.listPartitions(partition.topic);
      leader = partitions.find(({ index }) => index === partition.index)?.leader;
      if (!leader) throw metadata.lacks("leaderId", "a leader for the partition", "later");
      this.#leaders.set(partition, leader);
    }
    this.lastLeader = leader.endpoint;
    return { client: this.findClient(partition.topic), leader };
  }
}
