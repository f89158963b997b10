import { apiKeys, errorCodes } from "../../../core/messages/index.ts";
import { TOPIC_NAME } from "../../../core/rules/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import {
  ADMIN_VERSIONS,
  type AnyResponse,
  BROKER_VERSIONS,
  CREATE_TOPICS_VERSIONS,
  OFFERED_VERSIONS,
  type OfferedApi,
} from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster, TopicReference } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import { listReplicas } from "../read-replicas.ts";

const MAX_SHOWN_LEADERS = 12;
const ALL_VERSIONS = { ...OFFERED_VERSIONS, ...ADMIN_VERSIONS, ...CREATE_TOPICS_VERSIONS };

/** Lists the APIs that a cluster has. */
export function listApis({ options }: ScriptedCluster): OfferedApi[] {
  const hasConsumerGroups = options.maxVersions?.ConsumerGroupHeartbeat !== -1;
  const { ConsumerGroupDescribe } = ADMIN_VERSIONS;
  const tables = [
    OFFERED_VERSIONS,
    // Kafka has both APIs or neither, and some consumers look up the names of their topics with this one.
    options.hasAdminApis ? ADMIN_VERSIONS : hasConsumerGroups && { ConsumerGroupDescribe },
    options.hasCreateTopics && CREATE_TOPICS_VERSIONS,
  ];
  return tables.flatMap((table) => Object.keys(table || {})) as OfferedApi[];
}

/** Returns the lowest and highest version that a cluster accepts. */
export function getVersions({ options }: ScriptedCluster, api: OfferedApi): { minVersion: number; maxVersion: number } {
  const [minVersion, clientVersion] = ALL_VERSIONS[api];
  const maxVersion = (options.offersBrokerVersions && BROKER_VERSIONS[api]) || clientVersion;
  return { minVersion: options.minVersions?.[api] ?? minVersion, maxVersion: options.maxVersions?.[api] ?? maxVersion };
}

/** The APIs with which a client finds its way. */
export const DISCOVERY_HANDLERS: Handlers<"ApiVersions" | "Metadata" | "FindCoordinator"> = {
  ApiVersions(cluster, _request, { version, validationError }) {
    if (validationError) return { errorCode: validationError, apiKeys: [] };
    const offered = listApis(cluster).map((api) => ({
      apiKey: apiKeys[api],
      ...getVersions(cluster, api),
      maxVersion: getVersions(cluster, api).maxVersion + (cluster.options.extraVersions ?? 0),
      // As Kafka 4 does, because librdkafka looks for v0 before it compresses.
      ...(api === "Produce" && { minVersion: 0 }),
    }));
    const { transactionVersion = 2 } = cluster.options;
    const features =
      transactionVersion === 0 ? [] : Object.entries({ "group.version": 1, "transaction.version": transactionVersion });
    return {
      apiKeys: offered.filter(({ maxVersion }) => maxVersion >= 0),
      supportedFeatures: version < 4 ? [] : features.map(([name, maxVersion]) => ({ name, minVersion: 0, maxVersion })),
      finalizedFeaturesEpoch: 1n,
      finalizedFeatures: features.map(([name, level]) => ({ name, minVersionLevel: level, maxVersionLevel: level })),
    };
  },

  Metadata(cluster, { topics, allowAutoTopicCreation = true }, call) {
    const errorCode = call.validationError;
    if (errorCode)
      return { errorCode, topics: topics!.map((topic) => ({ ...topic, name: topic.name ?? "", errorCode })) };
    if (cluster.options.createsTopics && allowAutoTopicCreation)
      for (const { name } of topics ?? [])
        if (name && TOPIC_NAME.test(name) && !cluster.topics.has(name)) cluster.createTopic(name, [0n]);
    const wantsAll = topics === null || (call.version === 0 && topics.length === 0);
    const references: TopicReference[] = wantsAll ? [...cluster.topics.values()] : topics;
    const distinct = new Map(references.map((reference) => [`${reference.name} ${reference.topicId}`, reference]));
    return {
      brokers: [...cluster.nodes],
      clusterId: "a3dpcmUtc2NyaXB0ZWQtMQ",
      controllerId: cluster.nodes[0]!.nodeId,
      topics: [...distinct.values()].map((reference) => describeTopic(cluster, reference, call)),
    };
  },

  FindCoordinator(cluster, { coordinatorKeys, keyType = 0 }, call) {
    cluster.askedKeyTypes.add(keyType);
    const nodeId = cluster.getCoordinator(keyType);
    const errorCode = call.validationError || cluster.script.takeError(call);
    const node = errorCode ? { nodeId: -1, host: "", port: -1 } : cluster.findNode(nodeId);
    const result = { errorCode, errorMessage: null, ...node };
    call.addLine(undefined, "", errorCode, `node ${nodeId}`);
    return { ...result, coordinators: coordinatorKeys?.map((key) => ({ key, ...result })) };
  },
};

type TopicMetadata = NonNullable<AnyResponse<"Metadata">["topics"]>[number];

function describeTopic(cluster: ScriptedCluster, reference: TopicReference, call: NodeCall): TopicMetadata {
  const topic = cluster.findTopic(reference);
  const { name, topicId = ZERO_UUID } = reference;
  if (name && cluster.forbiddenTopics.has(name)) {
    call.addLine(undefined, `topic ${name}`, errorCodes.TOPIC_AUTHORIZATION_FAILED);
    return { errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED, name };
  }
  if (!topic && topicId !== ZERO_UUID && call.version >= 12)
    return { errorCode: errorCodes.UNKNOWN_TOPIC_ID, name: null, topicId };
  if (!topic && !TOPIC_NAME.test(name ?? ""))
    return { errorCode: errorCodes.INVALID_TOPIC_EXCEPTION, name: name ?? "" };
  if (!topic) return { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, name: name ?? "" };
  for (const log of topic.partitions) log.announcedEpoch = log.leaderEpoch;
  const partitions = topic.partitions.map((log) => ({
    errorCode: log.leader < 0 ? errorCodes.LEADER_NOT_AVAILABLE : 0,
    partitionIndex: log.index,
    leaderId: log.leader,
    leaderEpoch: log.leaderEpoch,
    ...listReplicas(cluster, log),
  }));
  const leaders = partitions.slice(0, MAX_SHOWN_LEADERS).map(({ leaderId }) => leaderId);
  const rest = partitions.length > leaders.length ? ` and ${partitions.length - leaders.length} more` : "";
  call.addLine(undefined, `topic ${topic.name}`, 0, `leaders ${leaders.join(", ")}${rest}`);
  return { name: topic.name, topicId: topic.topicId, partitions };
}
