import type { errorCodes } from "../../core/messages/index.ts";
import type { AnyRequest, OfferedApi } from "./bodies.ts";
import type { NodeCall } from "./call.ts";
import type { ScriptedCluster } from "./cluster.ts";
import { isLaterThan } from "./releases.ts";

/** An error that Kafka can give a correct client's request for a while. */
export interface PassingError {
  api: OfferedApi;
  error: keyof typeof errorCodes;
  /** Only for Produce: the batch is stored first. */
  isAfterStoring?: true;
  /** Only for Produce: no follower has got the batch, and one of them becomes the leader. */
  isLostWithLeader?: true;
  /** The member's epoch has risen, so its next heartbeat gets a new one. */
  raisesEpoch?: true;
  /** The client can't retry. */
  isFinal?: true;
  /** Whether this request can get it. By default, all can. */
  isPossible?(call: NodeCall, cluster: ScriptedCluster): boolean;
}

type Condition = NonNullable<PassingError["isPossible"]>;

const LOOKUP_APIS = ["ListOffsets", "OffsetForLeaderEpoch"] as const;
const GROUP_APIS = ["JoinGroup", "LeaveGroup", "OffsetCommit", "OffsetFetch", "ConsumerGroupHeartbeat"] as const;
const NO_COORDINATOR = ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE"] as const;

/** The errors that a fault can return. The sources are those of Kafka 4.3.1. */
export const PASSING_ERRORS: readonly PassingError[] = [
  // The node hasn't yet learnt that it leads, or its disk has failed. @source `ReplicaManager.getPartitionOrError`
  ...combine(["Produce", "Fetch", ...LOOKUP_APIS], ["NOT_LEADER_OR_FOLLOWER"]),
  ...combine(LOOKUP_APIS, ["KAFKA_STORAGE_ERROR"]),
  // @source `KafkaApis.handleProduceRequest` and `handleFetchRequest`
  ...combine(["Produce", "Fetch", ...LOOKUP_APIS], ["UNKNOWN_TOPIC_OR_PARTITION"], hasServedNothing),
  ...combine(
    ["Produce", "Fetch"],
    ["UNKNOWN_TOPIC_ID"],
    (call, cluster) => call.version >= 13 && hasServedNothing(call, cluster),
  ),
  { api: "Produce", error: "KAFKA_STORAGE_ERROR", isPossible: ({ version }) => version >= 4 },
  { api: "Fetch", error: "KAFKA_STORAGE_ERROR", isPossible: ({ version }) => version >= 6 },
  // @source `Partition.checkCurrentLeaderEpoch`
  ...combine(
    ["Fetch", ...LOOKUP_APIS],
    ["UNKNOWN_LEADER_EPOCH"],
    (call, cluster) => hasLeaderEpochs(call) && hasServedNothing(call, cluster),
  ),
  // A new leader's high watermark is behind. @source `Partition.fetchOffsetForTimestamp`, `ReplicaManager.fetchOffset`
  { api: "ListOffsets", error: "OFFSET_NOT_AVAILABLE", isPossible: (call) => call.version >= 5 && asksForEnd(call) },
  { api: "ListOffsets", error: "LEADER_NOT_AVAILABLE", isPossible: (call) => call.version < 5 && asksForEnd(call) },

  // @source `Partition.appendRecordsToLeader`
  { api: "Produce", error: "NOT_ENOUGH_REPLICAS", isPossible: waitsForReplicas },
  // @source `UnifiedLog.analyzeAndValidateRecords`
  { api: "Produce", error: "MESSAGE_TOO_LARGE", isFinal: true },
  // @source `DelayedProduce`, `Partition.checkEnoughReplicasReachOffset`
  ...combine(
    ["Produce"],
    ["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT", "NOT_LEADER_OR_FOLLOWER"],
    waitsForReplicas,
  ).map((entry): PassingError => ({ ...entry, isAfterStoring: true })),
  ...combine(["Produce"], ["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT"], waitsForReplicas).map(
    (entry): PassingError => ({ ...entry, isLostWithLeader: true }),
  ),
  // @source `ReplicaManager.handleProduceAppend`
  {
    api: "Produce",
    error: "CONCURRENT_TRANSACTIONS",
    isPossible: (call, cluster) => call.version >= 12 && beginsTransaction(call, cluster),
  },

  // @source `KafkaApis.getCoordinator`
  { api: "FindCoordinator", error: "COORDINATOR_NOT_AVAILABLE" },
  // @source `GroupCoordinatorService`. While it loads, Heartbeat gets no error. Before 4.0, SyncGroup got a rebalance.
  ...combine([...GROUP_APIS, "SyncGroup", "Heartbeat"], NO_COORDINATOR),
  ...combine(GROUP_APIS, ["COORDINATOR_LOAD_IN_PROGRESS"]),
  {
    api: "SyncGroup",
    error: "COORDINATOR_LOAD_IN_PROGRESS",
    isPossible: (_call, cluster) => isLaterThan("3.9", cluster.options),
  },
  // @source `OffsetMetadataManager.fetchOffsets`
  {
    api: "OffsetFetch",
    error: "UNSTABLE_OFFSET_COMMIT",
    isPossible: (call) => getRequest<"OffsetFetch">(call).requireStable === true,
  },
  // A heartbeat has overtaken the request. @source `ConsumerGroup.validateOffsetFetch`
  { api: "OffsetFetch", error: "STALE_MEMBER_EPOCH", raisesEpoch: true, isPossible: namesHeartbeatMember },

  // @source `TransactionCoordinator`, `TransactionStateManager.getAndMaybeAddTransactionState` and `appendTransactionToLog`
  ...combine(
    ["AddPartitionsToTxn", "EndTxn"],
    [...NO_COORDINATOR, "COORDINATOR_LOAD_IN_PROGRESS", "CONCURRENT_TRANSACTIONS"],
  ),
  ...combine(["InitProducerId"], [...NO_COORDINATOR, "CONCURRENT_TRANSACTIONS"], hasTransactionalId),
  // Without ZooKeeper, any node can also be waiting for a block of IDs. @source `RPCProducerIdManager.generateProducerId`
  {
    api: "InitProducerId",
    error: "COORDINATOR_LOAD_IN_PROGRESS",
    isPossible: (call, cluster) => hasTransactionalId(call) || isLaterThan("2.8", cluster.options),
  },
];

function combine(
  apis: readonly OfferedApi[],
  errors: readonly PassingError["error"][],
  isPossible?: Condition,
): PassingError[] {
  return apis.flatMap((api) => errors.map((error) => ({ api, error, ...(isPossible && { isPossible }) })));
}

function getRequest<Api extends OfferedApi>({ decoded }: NodeCall): AnyRequest<Api> {
  return decoded!.body as unknown as AnyRequest<Api>;
}

function hasLeaderEpochs(call: NodeCall): boolean {
  const { topics } = getRequest<"Fetch" | "ListOffsets" | "OffsetForLeaderEpoch">(call);
  const epochs = topics.flatMap(({ partitions }) =>
    partitions.map(({ currentLeaderEpoch = -1 }) => currentLeaderEpoch),
  );
  return epochs.length > 0 && epochs.every((epoch) => epoch >= 0);
}

function asksForEnd(call: NodeCall): boolean {
  return getRequest<"ListOffsets">(call).topics.every(({ partitions }) =>
    partitions.every(({ timestamp }) => timestamp === -1n),
  );
}

function namesHeartbeatMember(call: NodeCall, { groups }: ScriptedCluster): boolean {
  const [asked] = getRequest<"OffsetFetch">(call).groups ?? [];
  return groups.get(asked?.groupId ?? "")?.heartbeatMembers.has(asked?.memberId ?? "") ?? false;
}

function waitsForReplicas(call: NodeCall): boolean {
  return getRequest<"Produce">(call).acks === -1;
}

function hasTransactionalId(call: NodeCall): boolean {
  return Boolean(getRequest<"InitProducerId">(call).transactionalId);
}

function beginsTransaction(call: NodeCall, { producers }: ScriptedCluster): boolean {
  return producers.get(getRequest<"Produce">(call).transactionalId ?? "")?.partitions.size === 0;
}

/** A node doesn't forget a topic or an epoch, so it must not have stored or sent any records yet. */
function hasServedNothing({ nodeId }: NodeCall, { writes, logs }: ScriptedCluster): boolean {
  const writers = writes.filter(({ partition }) => partition.batches.length > 0).map(({ call }) => call.connection);
  const readers = logs.flatMap(({ lastSentOffsets }) => [...lastSentOffsets.keys()]);
  return [...writers, ...readers].every((connection) => connection.nodeId !== nodeId);
}
