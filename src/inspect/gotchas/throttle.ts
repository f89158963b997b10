import type { GotchaEntry } from "./gotcha.ts";
import type { Shown } from "./shown.ts";

/**
 * The first version in which Kafka's client waits, for APIs that already had a throttle time before.
 * Up to 4.3, the client never waited for APIs that don't override `shouldClientThrottle`, such as OffsetForLeaderEpoch.
 * @source Kafka 4.4.0, 4.3.1 and 3.9.2, `AbstractResponse.shouldClientThrottle` and its overrides
 */
const CLIENT_WAITS_FROM: Readonly<Record<string, number>> = {
  Produce: 6,
  Fetch: 8,
  ListOffsets: 3,
  Metadata: 6,
  OffsetCommit: 4,
  OffsetFetch: 4,
  FindCoordinator: 2,
  JoinGroup: 3,
  Heartbeat: 2,
  LeaveGroup: 2,
  SyncGroup: 2,
  DescribeGroups: 2,
  ListGroups: 2,
  ApiVersions: 2,
  CreateTopics: 3,
  DeleteTopics: 2,
  DeleteRecords: 1,
  InitProducerId: 1,
  AddPartitionsToTxn: 1,
  AddOffsetsToTxn: 1,
  EndTxn: 1,
  TxnOffsetCommit: 1,
  DescribeAcls: 1,
  CreateAcls: 1,
  DeleteAcls: 1,
  DescribeConfigs: 2,
  AlterConfigs: 1,
  AlterReplicaLogDirs: 1,
  DescribeLogDirs: 1,
  CreatePartitions: 1,
  CreateDelegationToken: 1,
  RenewDelegationToken: 1,
  ExpireDelegationToken: 1,
  DescribeDelegationToken: 1,
  DeleteGroups: 1,
};

/** Returns the index of the throttle time among a response's fields; -1 if the response doesn't have it. */
function throttlePlace({ layouts }: Shown): number {
  return layouts.at(-1)!.struct.fields.findIndex(({ name }) => name === "ThrottleTimeMs");
}

function clientWaits({ name, version }: Shown): boolean {
  return version >= (CLIENT_WAITS_FROM[name] ?? 0);
}

/** Gotchas about quotas. */
export const THROTTLE_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "throttle-place",
    title: "throttle_time_ms isn't always the first field",
    text: "Most responses start with it. ApiVersions starts with the error code, so that you can recognize a v0 response before you read on. Produce, OffsetDelete and the delegation token APIs have it after other fields. Don't read the first four bytes of every response as the throttle time.",
    rule: "types/int32/",
    pages: ["ApiVersions/v3", "Produce/v9", "OffsetDelete/v0"],
    reach: "page",
    applies: (shown) => throttlePlace(shown) > 0,
  },
  {
    id: "throttle-client",
    title: "You have to wait for throttle_time_ms yourself",
    text: "The broker responds immediately, then reads nothing from the connection for that long. If you keep sending, you get no response until that time has passed, which looks like a timeout. Wait before you send again, as Kafka's own client does. Up to Kafka 4.3, that client didn't wait in 30 APIs, including ShareFetch, ConsumerGroupHeartbeat and DescribeCluster.",
    rule: "gotchas/#throttle-report",
    pages: ["Fetch/v8", "Produce/v6", "Metadata/v6"],
    reach: "every",
    applies: (shown) => throttlePlace(shown) >= 0 && clientWaits(shown),
  },
  {
    id: "throttle-report",
    title: "In older versions, Kafka's client ignores throttle_time_ms",
    text: "Before the versions listed here, the client reports the number but keeps sending. From these versions on, it waits. Since Kafka 4.4, it also waits in all other APIs. Current brokers treat all versions the same: they respond immediately, then read nothing from the connection for that long.",
    rule: "gotchas/#throttle-client",
    pages: ["Fetch/v7", "Produce/v5", "Metadata/v5"],
    reach: "feature",
    applies: (shown) => throttlePlace(shown) >= 0 && !clientWaits(shown),
    examples: () =>
      Object.entries(CLIENT_WAITS_FROM).map(([api, version]) => ({ what: api, code: `from v${version}` })),
  },
];
