import { groupsByKey } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { ADMIN_VERSIONS } from "../bodies.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { ScriptedGroup } from "../group.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedLog } from "../partition-log.ts";

type DescribedAssignment = {
  topicPartitions: { topicName: string; topicId: string | undefined; partitions: number[] }[];
};

const STATES = { joining: "PreparingRebalance", syncing: "CompletingRebalance", stable: "Stable" };
const CLIENT_HOST = "/127.0.0.1";
/** A member with `group.protocol=consumer`. */
const CONSUMER_MEMBER = 1;

/** Describes groups and brokers. A classic member's ID is also its client ID. Only a script adds settings and quotas. */
export const ADMIN_HANDLERS: Handlers<keyof typeof ADMIN_VERSIONS> = {
  ListGroups(cluster, _request, call) {
    const errorCode = cluster.script.takeError(call);
    const groups = [...cluster.groups]
      .map(([groupId, group]) => ({ groupId, protocolType: "consumer", groupType: findType(group) }))
      .filter(({ groupType }) => groupType && !errorCode && call.nodeId === cluster.coordinator);
    return { errorCode, groups };
  },

  DescribeGroups: (cluster, { groups }, call) => ({
    groups: groups.map((groupId) => {
      const errorCode =
        call.nodeId === cluster.coordinator ? cluster.script.takeError(call) : errorCodes.NOT_COORDINATOR;
      const group = cluster.getGroup(groupId);
      if (errorCode || findType(group) !== "classic")
        return { groupId, errorCode, groupState: errorCode ? "" : "Dead" };
      const members = Array.from(group.members, ([memberId, { metadata }]) => ({
        memberId,
        clientId: memberId,
        clientHost: CLIENT_HOST,
        memberMetadata: metadata,
        memberAssignment: group.assignments.get(memberId),
      }));
      const groupState = members.length > 0 ? STATES[group.state] : "Empty";
      return { groupId, groupState, protocolType: "consumer", protocolData: group.protocolName, members };
    }),
  }),

  ConsumerGroupDescribe: (cluster, { groupIds }, call) => ({
    groups: groupIds.map((groupId) => {
      const errorCode =
        call.nodeId === cluster.coordinator ? cluster.script.takeError(call) : errorCodes.NOT_COORDINATOR;
      const group = cluster.getGroup(groupId);
      if (errorCode || findType(group) !== "consumer")
        return { groupId, errorCode: errorCode || errorCodes.GROUP_ID_NOT_FOUND };
      const members = Array.from(
        group.heartbeatMembers,
        ([memberId, { identity, epoch, topics, assigned, target }]) => ({
          memberId,
          memberEpoch: epoch,
          ...identity,
          clientHost: CLIENT_HOST,
          subscribedTopicNames: [...topics],
          assignment: describeAssignment(cluster, assigned),
          targetAssignment: describeAssignment(cluster, target),
          memberType: CONSUMER_MEMBER,
        }),
      );
      const { generation } = group;
      const groupState = members.every(({ memberEpoch }) => memberEpoch === generation) ? "Stable" : "Reconciling";
      return {
        groupId,
        groupState,
        groupEpoch: generation,
        assignmentEpoch: generation,
        assignorName: "uniform",
        members,
      };
    }),
  }),

  DescribeConfigs: ({ script }, { resources }, call) => ({
    results: resources.map((resource) => ({ ...resource, errorCode: script.takeError(call), configs: [] })),
  }),

  DescribeLogDirs({ script }, _request, call) {
    const errorCode = script.takeError(call);
    return { errorCode, results: errorCode ? [] : [{ logDir: "/data" }] };
  },

  DescribeClientQuotas: ({ script }, _request, call) => ({ errorCode: script.takeError(call), entries: [] }),

  DescribeCluster: ({ script, nodes }, _request, call) => ({
    errorCode: script.takeError(call),
    brokers: nodes.map(({ nodeId, host, port }) => ({ brokerId: nodeId, host, port })),
  }),
};

function describeAssignment({ topics }: ScriptedCluster, logs: readonly ScriptedLog[]): DescribedAssignment {
  const topicPartitions = [...groupsByKey(logs, ({ topic }) => topic)].map(([topicName, ofTopic]) => ({
    topicName,
    topicId: topics.get(topicName)?.topicId,
    partitions: ofTopic.map(({ index }) => index),
  }));
  return { topicPartitions };
}

/** A group without members and offsets doesn't exist. */
function findType({ heartbeatMembers, members, offsets }: ScriptedGroup): "classic" | "consumer" | undefined {
  if (heartbeatMembers.size > 0) return "consumer";
  return members.size + offsets.size > 0 ? "classic" : undefined;
}
