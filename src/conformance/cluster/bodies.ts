import type { StructLayout, StructValue, TypeLayout, Value } from "../../core/layout/index.ts";
import type { BodyToSend, DecodedBody } from "../shared/index.ts";

/** The versions that Kafka 4.4 offers to clients. They are fixed, so that a newer catalogue doesn't change a check. */
export const OFFERED_VERSIONS = {
  Produce: [3, 13],
  Fetch: [4, 18],
  ListOffsets: [1, 11],
  Metadata: [0, 13],
  OffsetCommit: [2, 10],
  OffsetFetch: [1, 10],
  FindCoordinator: [0, 6],
  JoinGroup: [0, 9],
  Heartbeat: [0, 4],
  LeaveGroup: [0, 5],
  SyncGroup: [0, 5],
  SaslHandshake: [0, 1],
  ApiVersions: [0, 5],
  InitProducerId: [0, 5],
  OffsetForLeaderEpoch: [2, 4],
  AddPartitionsToTxn: [0, 3],
  EndTxn: [0, 5],
  SaslAuthenticate: [0, 2],
  ConsumerGroupHeartbeat: [0, 1],
} as const;

/** The highest versions with the trait `offersBrokerVersions`. Kafka has offered them since 3.8. */
export const BROKER_VERSIONS: Partial<Record<OfferedApi, number>> = { AddPartitionsToTxn: 5 };

/** The APIs of the trait `hasAdminApis`. A cluster with ConsumerGroupHeartbeat has ConsumerGroupDescribe anyway. */
export const ADMIN_VERSIONS = {
  DescribeGroups: [0, 5],
  ListGroups: [0, 5],
  DescribeConfigs: [1, 4],
  DescribeLogDirs: [1, 4],
  DescribeClientQuotas: [0, 1],
  DescribeCluster: [0, 1],
  ConsumerGroupDescribe: [0, 1],
} as const;

/** The API that a cluster only has with the trait `hasCreateTopics`. */
export const CREATE_TOPICS_VERSIONS = { CreateTopics: [2, 7] } as const;

/** An API that the scripted cluster has. */
export type OfferedApi = keyof typeof OFFERED_VERSIONS | keyof typeof ADMIN_VERSIONS | "CreateTopics";

/** The body of a request, in any version. */
export type AnyRequest<Api extends OfferedApi> = { [Name in OfferedApi]: DecodedBody<`${Name}Request`> }[Api];

/** The body of a response, with the fields of any version. */
export type AnyResponse<Api extends OfferedApi> = {
  [Name in OfferedApi]: BodyToSend<`${Name}Response`, bigint>;
}[Api];

/** No release of Kafka has this tag. */
export const UNKNOWN_TAGS: StructValue = { unknownTaggedFields: [{ tag: 300, data: Uint8Array.of(1, 2, 3) }] };

/**
 * Keeps the fields that one version has, so that a handler needn't know the version.
 * @param addsTags gives each struct a tagged field that no client knows
 */
export function fitToVersion(struct: StructLayout, body: object, addsTags: boolean): StructValue {
  const fitValue = (type: TypeLayout, value: Value): Value => {
    if (value === null) return null;
    if (type.kind === "array") return (value as Value[]).map((element) => fitValue(type.element, element));
    return type.kind === "struct" ? fitToVersion(type.struct, value as object, addsTags) : value;
  };
  const fitted: StructValue = addsTags && struct.flexible ? { ...UNKNOWN_TAGS } : {};
  for (const { key, type } of [...struct.fields, ...struct.taggedFields]) {
    const value = (body as Record<string, Value | undefined>)[key];
    if (value !== undefined) fitted[key] = fitValue(type, value);
  }
  return fitted;
}
