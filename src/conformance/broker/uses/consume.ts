import { setTimeout as sleep } from "node:timers/promises";
import { isOver, PAUSE_MS, startWait } from "../imitation/clock.ts";
import { findPartition, ImitatedFetcher } from "../imitation/fetcher.ts";
import type { ImitatedClient } from "../imitation/imitated-client.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { UseTopic } from "../imitation/stage.ts";
import type { Body } from "../model/check.ts";
import { ImitatedMember, type Membership } from "./group-member.ts";

/** A partition gets these before a member fetches it for the first and for the second time. */
const ROUNDS: readonly (readonly string[])[] = [["0", "1", "2"], ["3"]];
/** A member needs four responses to join. With fewer than these, its group may just be slow. */
const ENOUGH_RESPONSES = 12;

/** Lets the clients join one after the other. Then each reads its partitions, and commits its offsets. */
export async function readInGroup(clients: readonly ImitatedClient[], topic: UseTopic): Promise<void> {
  const [first] = clients as [ImitatedClient];
  const { length: partitionCount } = await first.persist(() => first.findPartitions(topic.partitionCount));
  const members = clients.map((client) => new ImitatedMember(client, partitionCount));
  const read = async (onFailure: (error: unknown) => void): Promise<void> => {
    for (const [index, member] of members.entries()) {
      await member.client.persist(() => member.client.findPartitions());
      member.stayInGroup().catch(onFailure);
      await awaitStableGroup(members.slice(0, index + 1), partitionCount);
    }
    const readAssigned = async (member: ImitatedMember, membership: Membership): Promise<void> => {
      for (const index of membership.partitions) await readAndCommit(member, membership, index, topic);
    };
    await Promise.all(members.map((member) => readAssigned(member, member.membership!)));
  };
  try {
    await new Promise((resolve, reject) => read(reject).then(resolve, reject));
  } finally {
    for (const member of members) member.stop();
  }
  await Promise.all(members.map((member) => member.leave()));
  if (partitionCount >= members.length) return;
  const { failure } = topic;
  const reason = "the topic has one partition, so the second member had nothing to read";
  throw new UseProblem(
    failure?.cell ?? "unclear",
    failure ? `${failure.message}. So the second member had no partition to read` : reason,
    failure?.details,
  );
}

/** Waits until the members are in one generation, and have each partition once. */
async function awaitStableGroup(members: readonly ImitatedMember[], partitionCount: number): Promise<void> {
  const { clock } = members[0]!.client.stage;
  const hasLasted = startWait(clock);
  const enoughCounts = members.map(({ responseCount }) => responseCount + ENOUGH_RESPONSES);
  for (; !isOver(clock); await sleep(PAUSE_MS / 4)) {
    if (members.some(({ isStopped }) => isStopped)) break;
    const generations = new Set(members.map(({ membership }) => membership?.generationId));
    const partitions = members.flatMap(({ membership }) => membership?.partitions ?? []);
    const isShared = partitions.length === partitionCount && new Set(partitions).size === partitionCount;
    if (generations.size === 1 && isShared) return;
    if (hasLasted() && members.every(({ responseCount }, place) => responseCount >= enoughCounts[place]!))
      throw explainUnstableGroup(members);
  }
  // A member that is still waiting for the broker can explain the failure better, so let it report first.
  await sleep(PAUSE_MS);
  throw new UseProblem("unclear", "the time was up before the group was stable");
}

function explainUnstableGroup(members: readonly ImitatedMember[]): UseProblem {
  const rebalance = members.find(({ membership, lastRebalance }) => !membership && lastRebalance)?.lastRebalance;
  if (rebalance)
    return new UseProblem("stops", `the group doesn't become stable. Last, ${rebalance.message}`, rebalance.details);
  const memberships = members.map(({ membership }) => membership!).sort((a, b) => a.generationId - b.generationId);
  const [oldest, newest] = [memberships[0]!, memberships.at(-1)!];
  if (!memberships.some(({ isLeader }) => isLeader))
    return newest.joined.lacks("leader", "a `leader` that is one of the members");
  if (memberships.filter(({ isLeader, generationId }) => isLeader && generationId === newest.generationId).length > 1)
    return newest.joined.lacks("leader", "a `leader` that is the same for both members: each gets its own ID");
  return oldest.generationId === newest.generationId
    ? newest.synced.lacks("assignment", "assignments that give each partition to one member")
    : oldest.heartbeat.lacks("errorCode", "the error that tells a member of a new generation");
}

async function readAndCommit(
  member: ImitatedMember,
  { generationId }: Membership,
  index: number,
  topic: UseTopic,
): Promise<void> {
  const { client } = member;
  const { name, topicId, profile } = client;
  await topic.append(index, ROUNDS[0]!);
  const reader = new ImitatedFetcher(client, index);
  if (await hasCommittedZero(member, generationId, index)) client.goOn();
  else await reader.seekToStart();
  await reader.read(ROUNDS[0]!);
  await topic.append(index, ROUNDS[1]!);
  await reader.read(ROUNDS[1]!);
  const committedMetadata = { empty: "", null: null, "member ID": client.memberId }[profile.committedMetadata];
  const offset = { committedOffset: reader.position, committedLeaderEpoch: reader.leaderEpoch, committedMetadata };
  const topics = [{ name, topicId, partitions: [{ partitionIndex: index, ...offset }] }];
  await client.persist(async () => {
    const generationIdOrMemberEpoch = member.membership?.generationId ?? generationId;
    const result = await member.call("OffsetCommit", { generationIdOrMemberEpoch, topics });
    // The libraries only look for errors in this response.
    if (result.errorCode === 0) return findPartition(client, { lacks: result.oddlyLacks }, result.body.topics, index);
    const { message, details } = member.lastRebalance!;
    const reason = `${message} in a stable group`;
    client.goOn(new UseProblem("unclear", reason, details));
    throw new UseProblem("stops", reason, { ...details, retry: "later" });
  });
}

/** Kafka returns -1 for a new group. With 0, a client reads the same records. */
async function hasCommittedZero(member: ImitatedMember, memberEpoch: number, index: number): Promise<boolean> {
  const { client } = member;
  const { memberId } = client;
  const topics = [{ name: client.name, topicId: client.topicId, partitionIndexes: [index] }];
  const group = {
    groupId: client.name,
    topics,
    ...(client.has("namesMemberInOffsetFetch") && { memberId, memberEpoch }),
  };
  const result = await member.call("OffsetFetch", { topics, groups: [group], requireStable: true });
  const { groups } = result.body;
  const entry = groups ? groups.find(({ groupId }: Body) => groupId === client.name) : result.body;
  const { committedOffset } = findPartition(client, result, entry?.topics, index);
  if (committedOffset > 0n)
    throw result.lacks("committedOffset", "the offset -1 for a group that has committed nothing");
  return committedOffset === 0n;
}
