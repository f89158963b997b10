import type { NamedValues } from "../../core/catalog/index.ts";
import { PRESET_TIME } from "./preset-payloads.ts";

/**
 * Realistic values by place, which is a message's name and the path of a field in its schema:
 * `FindCoordinatorResponse.Coordinators.Key`. The first pattern that matches is used. Elements of an array get
 * different values.
 */
type Table<T> = readonly (readonly [place: RegExp, values: readonly T[]])[];

/**
 * Fields that most messages leave null or empty, and lists that rule out another field. In topics of CreateTopics, for
 * example, assignments rule out a partition count.
 */
const LEFT_OUT =
  /(?:offline|removing|adding|forgotten|aborted|synonyms|errorMessage|authToken|instanceId|userData|topicRegex|copartition)\w{0,40}$|ProduceRequest\.TransactionalId$|DeleteTopicsRequest\.Topics\.Name$|Create(?:Topics|Partitions)Request\.Topics\.Assignments$|AcknowledgementBatches$/i;

/** Members of the newer group protocols generate their own UUID. */
const UUID_MEMBERS = ["Wn9fTtA6Q0mOq1x9uH3eXw", "kT2bP0m7SQiZcGf8rLw4Jg"];
const MEMBERS = [
  "consumer-billing-1-0f2c7f0e-6d0f-4a5c-9c3b-6a2d1b7e9a10",
  "consumer-billing-2-7b1d5c3e-2f40-4d5e-8a6f-9e0c4b2d1a35",
];
const GROUPS = ["billing", "shipping"];
const TOPICS = ["orders", "payments"];
const USERS = ["alice", "bob"];

const TEXTS: Table<string> = [
  [/(?:Vote|Quorum\w{0,40}|FetchSnapshot)Re\w{0,40}\.Topics\.(?:Topic)?Name$/, ["__cluster_metadata"]],
  [/RaftVoter\w{0,40}\.Listeners\.Name$/, ["CONTROLLER"]],
  [/^(?:Share|Consumer|Streams)(?:Group|Fetch|Acknowledge)\w{0,40}\.(?:\w+\.)*memberId$/i, UUID_MEMBERS],
  [/FindCoordinator\w{0,40}\.(?:\w+\.)?(?:Key|CoordinatorKeys)$/, GROUPS],
  [/(?:Feature\w{0,40}\.Name|\.Feature)$/, ["transaction.version", "group.version"]],
  [/Quota\w{0,40}\..{0,80}EntityType$/, ["user", "client-id"]],
  [/Quota\w{0,40}\..{0,80}(?:EntityName|\.Match)$/, ["alice", "invoicing"]],
  [/Quota\w{0,40}\..{0,80}Key$/, ["consumer_byte_rate", "producer_byte_rate"]],
  [/ListTransactionsRe\w{0,40}\.(?:Unknown)?StateFilters$/, ["Ongoing", "PrepareCommit"]],
  [/TransactionState$/, ["Ongoing", "CompleteCommit"]],
  [/(?:GroupState|StatesFilter)$/, ["Stable", "Empty"]],
  [/(?:GroupType|TypesFilter)$/, ["consumer", "classic"]],
  [/(?:JoinGroupResponse|GroupMetadataValue)\.leader$/i, MEMBERS],
  [/(?:PrincipalType|DefaultPrincipalData\.Type)$/, ["User"]],
  [/(?:PrincipalName|\.User|DefaultPrincipalData\.Name|ScramCredential\w{0,40}\..{0,80}Name)$/, USERS],
  [/(?:Principal|PrincipalFilter|\.Owner|\.Requester|\.Renewers)$/, ["User:alice", "User:bob"]],
  [/clientHost$/i, ["/192.0.2.17", "/192.0.2.18"]],
  [/(?:HostFilter|(?:Acl|AccessControl)\w{0,40}\..{0,80}\bHost)$/, ["*"]],
  [/(?:LogDir|\.Path)$/, ["/var/lib/kafka/data-1", "/var/lib/kafka/data-2"]],
  [/(?:TopicRegex|RegularExpression)$/, ["orders.*", "payments.*"]],
  [/subtopologyId$/i, ["0", "1"]],
  [/processId$/i, ["0c8b2f5e-3f6a-4f0e-9f3c-5d1e7a2b4c60"]],
  [/\.Stores$/, ["totals-store", "orders-store"]],
  [/\.(?:Successors|NodeNames?|Nodes\.Name)$/, ["KSTREAM-FILTER-0000000001", "KSTREAM-SINK-0000000002"]],
  [/TokenId$/, ["Q9dZ3o1kSxKb0xWcVvYg4A"]],
  [/RequestedMetrics$/, ["org.apache.kafka.consumer.", "org.apache.kafka.producer."]],
  [/LeaveGroupRequest\..{0,80}Reason$/, ["the consumer is being closed"]],
  [/Reason$/, ["the subscribed topics have changed"]],
  [/Documentation$/, ["How long records are kept."]],
  [/StatusDetail$/, ["The source topic orders is missing."]],
  [/(?:DescribeGroupsRequest\.Groups|GroupsNames|groupId|GroupIds|\.group)$/i, GROUPS],
  [/clientId$/i, ["invoicing", "dispatch"]],
  [/(?:topicName\w{0,40}|\.topic|\.topics|SinkTopics?|SourceTopics|ResourceName|ResourceNameFilter)$/i, TOPICS],
  [/transactionalId\w{0,40}$/i, ["order-writer-1", "order-writer-2"]],
  [/clientSoftwareName$/i, ["apache-kafka-java"]],
  [/clientSoftwareVersion$/i, ["4.4.0"]],
  [/clusterId$/i, ["vPeOCWypqUOSepEvx0cbog"]],
  [/(?:host|hostName)$/i, ["kafka-1.example.com", "kafka-2.example.com"]],
  [/rack\w{0,40}$/i, ["eu-west-1a", "eu-west-1b"]],
  [/memberId$/i, MEMBERS],
  [/instanceId$/i, ["billing-1", "billing-2"]],
  [/protocolType$/i, ["consumer"]],
  [/(?:protocol\w{0,40}|assignor\w{0,40}|JoinGroupRequest\.Protocols\.Name)$/i, ["range", "cooperative-sticky"]],
  [/errorMessage$/i, ["The broker does not host this partition."]],
  [/mechanisms?$/i, ["SCRAM-SHA-512", "PLAIN"]],
  [
    /(?:Configuration\w{0,40}|Config\w{0,40}\.Name|Synonyms\.Name|Resource\w{0,40}\.Configs\.Name|\.key)$/i,
    ["cleanup.policy", "retention.ms"],
  ],
  [/(?:listener|endpoint)\w{0,40}(?:\.Name)?$/i, ["PLAINTEXT", "SSL"]],
  [/\.name$/i, TOPICS],
  [/\.value$/i, ["compact", "604800000"]],
  [/metadata$/i, ["checkpoint 7"]],
];

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** Durations in ms, for any field that contains one. */
const DURATIONS: Table<number> = [
  [/(?:RetentionTimeMs|MaxLifetimeMs)$/, [7 * DAY]],
  [/(?:RenewPeriodMs|ExpiryTimePeriodMs)$/, [DAY]],
  [/SessionLifetimeMs$/, [HOUR]],
  [/PushIntervalMs$/, [300_000]],
  [/TaskOffsetIntervalMs$/, [60_000]],
  [/HeartbeatIntervalMs$/, [5_000]],
  [/DurationFilter$/, [HOUR]],
  [/sessionTimeout(?:Ms)?$/i, [45_000]],
  [/(?:timeoutMs|rebalanceTimeout)$/i, [30_000]],
  [/maxWaitMs$/i, [500]],
];

const NUMBERS: Table<number> = [
  // Consumers open a fetch session like this.
  [/FetchRequest\.(?:SessionId|SessionEpoch|ShareSessionEpoch)$/, [0]],
  [/FetchRequest\.ReplicaId$/, [-1]],
  // A candidate asks another voter.
  [/VoteRequest\.VoterId$/, [2]],
  [/UpdateFeaturesRequest\..{0,40}MaxVersionLevel$/, [2]],
  [/(?:throttleTimeMs|errorCode)$/i, [0]],
  ...DURATIONS,
  [/port$/i, [9092, 9093]],
  [
    /(?:brokerIds?|nodeId|leaderId|\.leader|replicaId|controllerId|voterId|replicaNodes|isrNodes|replicas|isr|LastKnownElr|candidateId)$/i,
    [1, 2, 3],
  ],
  [/(?:partitionIndex(?:es)?|\.index|partition|partitionIds?|partitions)$/i, [0, 1]],
  [/epochs?$/i, [5, 6]],
  [/minBytes$/i, [1]],
  [/TelemetryMaxBytes$/, [1_048_576]],
  [/FetchRequest\.MaxBytes$/, [52_428_800]],
  [/maxBytes$/i, [1_048_576]],
  [/(?:numPartitions|partitionCount|CreatePartitionsRequest\.Topics\.Count)$/i, [6]],
  [/(?:BatchSize|MaxRecords)$/, [500]],
  [/ResponsePartitionLimit$/, [2_000]],
  [/ProducerIdLen$/, [1_000]],
  [/SegmentSizeInBytes$/, [1_073_741_824]],
  [/replicationFactor$/i, [3]],
  [/acks$/i, [-1]],
  [/minVersion$/i, [0]],
  [/maxVersion(?:Level)?$/i, [4, 12]],
  [/iterations$/i, [4096]],
];

const LONGS: Table<bigint> = [
  ...DURATIONS.map(([place, values]) => [place, values.map(BigInt)] as const),
  [/(?:timestamp\w{0,40}|timeMs)$/i, [PRESET_TIME]],
  [/(?:logStartOffset|startOffset)$/i, [0n]],
  [/(?:offset\w{0,40}|watermark)$/i, [1_204_711n]],
  [/ProducerIdStart$/, [5000n]],
  [/producerId\w{0,40}$/i, [4001n]],
  [/brokerEpoch$/i, [118n]],
  [/AcceptableRecoveryLag$/, [10_000n]],
  [/(?:PartitionSize|\.Size)$/, [734_003_200n]],
  [/(?:TotalBytes|UsableBytes)$/, [536_870_912_000n]],
];

/** Whether this field is usually null or empty. */
export function isUsuallyLeftOut(place: string): boolean {
  return LEFT_OUT.test(place);
}

/** Returns a string that suits a place, or `text` for an unknown one. */
export function plausibleText(place: string, index: number): string {
  return pick(TEXTS, place, index) ?? "text";
}

/** Returns an int64 that suits a place, or 42 for an unknown one. */
export function plausibleLong(place: string, index: number): bigint {
  return pick(LONGS, place, index) ?? 42n;
}

/**
 * Returns a number of at most 32 bits: one for the place, otherwise one of the named values, otherwise one that depends
 * on the element's index.
 * @param set named values of the field
 */
export function plausibleNumber(place: string, index: number, set: NamedValues | undefined): number {
  const known = pick(NUMBERS, place, index);
  if (known !== undefined) return known;
  const named = set?.values ?? [];
  const usual = named.filter(({ value, name }) => !value.startsWith("-") && !/^UNKNOWN|^(?:ANY|MATCH)$/.test(name));
  if (set?.isBits) return usual.slice(0, 3).reduce((bits, { value }) => bits | (1 << Number(value)), 0);
  const values = usual.length > 0 ? usual : named;
  return values.length > 0 ? Number(values[index % values.length]!.value) : index + 1;
}

function pick<T>(table: Table<T>, place: string, index: number): T | undefined {
  const values = table.find(([pattern]) => pattern.test(place))?.[1];
  return values?.[index % values.length];
}
