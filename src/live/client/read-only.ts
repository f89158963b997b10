import { UNKNOWN_TAGGED_FIELD } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import type { ApiName } from "../../core/messages/index.ts";
import type { DecodedFrame } from "../../core/protocol/index.ts";
import { walk } from "../../core/trace/index.ts";
import type { Outgoing } from "./outgoing.ts";

/** Returns what a request can change, or undefined if nothing. */
type Effect = (body: StructValue) => string | undefined;

const READ_ONLY: readonly ApiName[] = [
  "ApiVersions",
  "SaslHandshake",
  "SaslAuthenticate",
  "ListOffsets",
  "OffsetForLeaderEpoch",
  "OffsetFetch",
  "ListGroups",
  "DescribeGroups",
  "ConsumerGroupDescribe",
  "ShareGroupDescribe",
  "StreamsGroupDescribe",
  "ReadShareGroupStateSummary",
  "DescribeProducers",
  "DescribeTransactions",
  "ListTransactions",
  "DescribeAcls",
  "DescribeConfigs",
  "ListConfigResources",
  "DescribeLogDirs",
  "DescribeDelegationToken",
  "ListPartitionReassignments",
  "DescribeClientQuotas",
  "DescribeQuorum",
  "DescribeUserScramCredentials",
  "DescribeCluster",
  "DescribeTopicPartitions",
];

/** Requests that look as if they only read. */
const EFFECTS: Readonly<Partial<Record<ApiName, Effect>>> = {
  Metadata: ({ topics, allowAutoTopicCreation }) =>
    (topics as unknown[] | null)?.length && allowAutoTopicCreation !== false
      ? "can create the topics that it names, unless you set allowAutoTopicCreation=false (v4 and later)"
      : undefined,
  Fetch: ({ replicaId = -1, replicaState, sessionId = 0, sessionEpoch = -1 }) => {
    if (replicaId !== -1 || ((replicaState as StructValue | undefined)?.replicaId ?? -1) !== -1)
      return "can move the high watermark, unless replicaId is -1";
    if (sessionId !== 0) return "can change another client's session, unless sessionId is 0";
    return sessionEpoch === -1 ? undefined : "can open a session and evict another one, unless sessionEpoch is -1";
  },
  FetchSnapshot: ({ replicaId }) =>
    replicaId === -1 ? undefined : "can count as a voter's sign of life, unless replicaId is -1",
  FindCoordinator: () => "can create an internal topic",
  // Kafka only asks the share coordinator about partitions that the request names, or that the group already has.
  DescribeShareGroupOffsets: ({ groups }) =>
    (groups as StructValue[] | undefined)?.every(({ topics }) => topics === null)
      ? undefined
      : "can create an internal topic, unless each group's topics are null",
  ReadShareGroupState: () => "can store a leader epoch",
  GetTelemetrySubscriptions: () => "registers a client",
};

/** Returns why bytes can change a cluster, or undefined if they can't. An API that isn't listed here can. */
export function effectOf({ frame }: Outgoing): string | undefined {
  if (!frame || frame.error || !isPlain(frame))
    return "kwire doesn't know all of these bytes, so they may change the cluster";
  return effectOfBody(frame.api.name as ApiName, frame.body);
}

/** Like {@link effectOf}, for a body that kwire encodes itself. */
export function effectOfBody(name: ApiName, body: StructValue): string | undefined {
  if (READ_ONLY.includes(name)) return undefined;
  const effect = EFFECTS[name] ? EFFECTS[name](body) : "can change the cluster";
  return effect && `${name} ${effect}`;
}

/** A broker may read unusual bytes in another way than kwire does. */
function isPlain({ root, findings }: DecodedFrame): boolean {
  let hasUnknownTag = false;
  walk(root, ({ of }) => {
    hasUnknownTag ||= of === UNKNOWN_TAGGED_FIELD;
  });
  return !hasUnknownTag && findings.length === 0;
}

/**
 * Refuses requests that can change a cluster.
 * @param permit how to allow them, for the error
 * @throws KwireError `usage`
 */
export function checkReadOnly(requests: readonly Outgoing[], permit: string): void {
  const effect = requests.map(effectOf).find(Boolean);
  if (effect) throw new KwireError(`not sent: ${effect}. To send it, ${permit}`, { code: "usage" });
}
