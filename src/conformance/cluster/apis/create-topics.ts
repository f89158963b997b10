import { errorCodes } from "../../../core/messages/index.ts";
import { TOPIC_NAME } from "../../../core/rules/index.ts";
import type { AnyRequest } from "../bodies.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";

type NewTopic = AnyRequest<"CreateTopics">["topics"][number];

/** Creates topics, which can have no settings. */
export const CREATE_TOPICS_HANDLERS: Handlers<"CreateTopics"> = {
  CreateTopics: (cluster, { topics, validateOnly }) => ({
    topics: topics.map((topic) => {
      const { name, assignments } = topic;
      const errorCode = checkTopic(cluster, topic);
      if (errorCode) return { name, errorCode };
      const numPartitions = assignments.length || Math.max(1, topic.numPartitions);
      const replicationFactor =
        assignments[0]?.brokerIds.length ??
        (topic.replicationFactor > 0 ? topic.replicationFactor : cluster.nodes.length);
      const result = { name, numPartitions, replicationFactor, configs: [] };
      if (validateOnly) return result;
      const { topicId, partitions } = cluster.createTopic(name, Array(numPartitions).fill(0n));
      const nodeIds = cluster.nodes.map(({ nodeId }) => nodeId);
      for (const log of partitions) {
        const usualIds = [...new Set([log.leader, ...nodeIds])].slice(0, replicationFactor);
        const replicaIds =
          assignments.find(({ partitionIndex }) => partitionIndex === log.index)?.brokerIds ?? usualIds;
        log.leader = replicaIds[0]!;
        for (const nodeId of nodeIds) if (!replicaIds.includes(nodeId)) log.formerReplicas.add(nodeId);
      }
      return { ...result, topicId };
    }),
  }),
};

function checkTopic(cluster: ScriptedCluster, { name, numPartitions, replicationFactor, configs }: NewTopic): number {
  if (!TOPIC_NAME.test(name)) return errorCodes.INVALID_TOPIC_EXCEPTION;
  if (cluster.topics.has(name)) return errorCodes.TOPIC_ALREADY_EXISTS;
  if (numPartitions === 0) return errorCodes.INVALID_PARTITIONS;
  if (replicationFactor > cluster.nodes.length) return errorCodes.INVALID_REPLICATION_FACTOR;
  return configs.length > 0 ? errorCodes.INVALID_CONFIG : 0;
}
