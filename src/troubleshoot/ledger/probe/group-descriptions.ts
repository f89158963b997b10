// Four APIs describe groups. This file reads each into the same form.

import type { Catalog } from "../../../core/catalog/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { readConsumerMember } from "../../../core/protocol/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { frameworkIn } from "../../advice/index.ts";

/** The partitions of a topic that a member has. */
type Assigned = { topic: string; partitions: readonly number[] };

/** A member, as its coordinator describes it. */
export interface DescribedMember {
  id: string;
  clientId: string;
  host: string;
  /** The topics that it subscribes to by name. */
  topics: readonly string[];
  /** Undefined if its assignment can't be read. */
  assigned: readonly Assigned[] | undefined;
  /** Whether it may have work that isn't a partition, such as a standby task. */
  mayStandBy: boolean;
  /** Whether it still has a partition that it must give up. Classic groups don't show that. */
  isRevoking: boolean;
}

/** One group in a response. */
export interface GroupDescription {
  groupId: string;
  errorCode: number;
  groupState: string;
  /** Classic groups don't show theirs. */
  groupEpoch?: number;
  /** Only for a classic group: `consumer`, `connect` or another. It's empty if no member has ever joined. */
  protocolType?: string | undefined;
  authorizedOperations?: number | undefined;
  members: DescribedMember[];
}

type MemberEntry = { memberId: string; clientId: string; clientHost: string };
type TopicList = { topicPartitions: readonly { topicName: string; partitions: number[] }[] };
type Tasks = readonly { subtopologyId: string; partitions: number[] }[];

/** Returns the groups that an exchange describes. */
export function descriptionsIn(exchange: Exchange, catalog: Catalog): GroupDescription[] {
  return [classicIn(exchange, catalog), consumersIn(exchange), sharesIn(exchange), streamsIn(exchange)].flat();
}

function classicIn(exchange: Exchange, catalog: Catalog): GroupDescription[] {
  return (bodiesOf(exchange, "DescribeGroups").response?.groups ?? []).map((group) => ({
    ...group,
    // Before v6, a group that doesn't exist is described as dead.
    errorCode: group.errorCode || (group.groupState === "Dead" ? errorCodes.GROUP_ID_NOT_FOUND : 0),
    members: group.members.map((member) => {
      const read = (role: "Subscription" | "Assignment", bytes: Uint8Array) =>
        group.protocolType === "consumer" ? readConsumerMember(catalog, role, bytes)?.value : undefined;
      // Some clients give an idle member no bytes at all.
      const isIdle = group.protocolType === "consumer" && member.memberAssignment.length === 0;
      const assigned = read("Assignment", member.memberAssignment)?.assignedPartitions as Assigned[] | undefined;
      return memberOf(member, {
        topics: (read("Subscription", member.memberMetadata)?.topics as string[] | undefined) ?? [],
        assigned: isIdle ? [] : assigned,
        mayStandBy: frameworkIn(member.clientId).framework === "Streams",
      });
    }),
  }));
}

function consumersIn(exchange: Exchange): GroupDescription[] {
  return (bodiesOf(exchange, "ConsumerGroupDescribe").response?.groups ?? []).map((group) => ({
    ...group,
    members: group.members.map((member) => {
      const assigned = assignedIn(member.assignment);
      const isRevoking = !isWithin(assigned, assignedIn(member.targetAssignment));
      return memberOf(member, { topics: member.subscribedTopicNames, assigned, isRevoking });
    }),
  }));
}

function sharesIn(exchange: Exchange): GroupDescription[] {
  return (bodiesOf(exchange, "ShareGroupDescribe").response?.groups ?? []).map((group) => ({
    ...group,
    members: group.members.map((member) =>
      memberOf(member, { topics: member.subscribedTopicNames, assigned: assignedIn(member.assignment) }),
    ),
  }));
}

function streamsIn(exchange: Exchange): GroupDescription[] {
  return (bodiesOf(exchange, "StreamsGroupDescribe").response?.groups ?? []).map((group) => {
    const parts = group.topology?.subtopologies ?? [];
    const sources = new Map(
      parts.map((part) => [part.subtopologyId, [...part.sourceTopics, ...part.repartitionSourceTopics.map(nameOf)]]),
    );
    const assignedBy = (tasks: Tasks): Assigned[] =>
      tasks.flatMap(({ subtopologyId, partitions }) =>
        (sources.get(subtopologyId) ?? []).map((topic) => ({ topic, partitions })),
      );
    const topics = parts.flatMap(({ sourceTopics }) => sourceTopics);
    return {
      ...group,
      members: group.members.map(({ assignment, targetAssignment, ...member }) => {
        const assigned = assignedBy(assignment.activeTasks);
        // A subtopology can get its topics from a pattern, and then lists none.
        const hasPattern = assignment.activeTasks.some(({ subtopologyId }) => !sources.get(subtopologyId)?.length);
        return memberOf(member, {
          topics,
          assigned: hasPattern ? undefined : assigned,
          mayStandBy: assignment.standbyTasks.length + assignment.warmupTasks.length > 0,
          isRevoking: !isWithin(assigned, assignedBy(targetAssignment.activeTasks)),
        });
      }),
    };
  });
}

function memberOf(
  { memberId, clientId, clientHost }: MemberEntry,
  facts: Pick<DescribedMember, "topics" | "assigned"> & Partial<DescribedMember>,
): DescribedMember {
  // Java writes an address as `name/address`.
  const host = clientHost.slice(clientHost.lastIndexOf("/") + 1);
  return { id: memberId, clientId, host, mayStandBy: false, isRevoking: false, ...facts };
}

function assignedIn({ topicPartitions }: TopicList): Assigned[] {
  return topicPartitions.map(({ topicName, partitions }) => ({ topic: topicName, partitions }));
}

function isWithin(assigned: readonly Assigned[], target: readonly Assigned[]): boolean {
  const kept = new Set(target.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`)));
  return assigned.every(({ topic, partitions }) => partitions.every((index) => kept.has(`${topic}-${index}`)));
}

function nameOf({ name }: { name: string }): string {
  return name;
}
