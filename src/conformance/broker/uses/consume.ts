import { setTimeout as sleep } from "node:timers/promises";
import type { Body } from "../check.ts";
import { findPartition, ImitatedFetcher } from "./fetcher.ts";
import { ImitatedMember, type Membership } from "./group-member.ts";
import type { ImitatedClient } from "./imitated-client.ts";
import { isOver, PAUSE_MS, UseProblem } from "./problem.ts";

/** A partition gets these before a member fetches it for the first and for the second time. */
const ROUNDS: readonly (readonly string[])[] = [["0", "1", "2"], ["3"]];

/** Lets the clients join one after the other. Then each reads its partitions, and commits its offsets. */
export async function readInGroup(clients: readonly ImitatedClient[]): Promise<void> {
  const [first] = clients as [ImitatedClient];
  const { length: partitionCount } = await first.persist(() => first.findPartitions());
  const members = clients.map((client) => new ImitatedMember(client, partitionCount));
  const read = async (onFailure: (error: unknown) => void): Promise<void> => {
    for (const [index, member] of members.entries()) {
      await member.client.persist(() => member.client.findPartitions());
      member.stayInGroup().catch(onFailure);
      await awaitStableGroup(members.slice(0, index + 1), partitionCount);
    }
    const readAssigned = async (member: ImitatedMember, membership: Membership): Promise<void> => {
      for (const index of membership.partitions) await readAndCommit(member, membership, index);
    };
    await Promise.all(members.map((member) => readAssigned(member, member.membership!)));
  };
  try {
    await new Promise((resolve, reject) => read(reject).then(resolve, reject));
  } finally {
    for (const member of members) member.stop();
  }
  await Promise.all(members.map((member) => member.leave()));
  if (partitionCount < members.length)
    throw new UseProblem("unclear", "the topic has one partition, so the second member had nothing to read");
}

/** Waits until the members are in one generation, and have each partition once. */
async function awaitStableGroup(members: readonly ImitatedMember[], partitionCount: number): Promise<void> {
  for (; !isOver(members[0]!.client.stage.clock); await sleep(PAUSE_MS / 4)) {
    if (members.some(({ isStopped }) => isStopped)) break;
    const generations = new Set(members.map(({ membership }) => membership?.generationId));
    const partitions = members.flatMap(({ membership }) => membership?.partitions ?? []);
    const isShared = partitions.length === partitionCount && new Set(partitions).size === partitionCount;
    if (generations.size === 1 && isShared) return;
  }
  // A member that is still waiting for the broker can explain the failure better, so let it report first.
  await sleep(PAUSE_MS);
  const lastRebalance = members.findLast((member) => member.lastRebalance)?.lastRebalance;
  throw new UseProblem(
    "unclear",
    `the group doesn't become stable${lastRebalance ? `. Last, ${lastRebalance.message}` : ""}`,
    lastRebalance?.details,
  );
}

async function readAndCommit(member: ImitatedMember, { generationId }: Membership, index: number): Promise<void> {
  const { client } = member;
  const { name, topicId, profile } = client;
  await client.stage.append(name, index, ROUNDS[0]!);
  const reader = new ImitatedFetcher(client, index);
  await fetchCommitted(member, generationId, index);
  await reader.seekToStart();
  await reader.read(ROUNDS[0]!);
  await client.stage.append(name, index, ROUNDS[1]!);
  await reader.read(ROUNDS[1]!);
  const committedMetadata = { empty: "", null: null, "member ID": client.memberId }[profile.committedMetadata];
  const offset = { committedOffset: reader.position, committedLeaderEpoch: reader.leaderEpoch, committedMetadata };
  const topics = [{ name, topicId, partitions: [{ partitionIndex: index, ...offset }] }];
  const result = await member.call("OffsetCommit", { generationIdOrMemberEpoch: generationId, topics });
  if (result.errorCode !== 0)
    throw new UseProblem(
      "unclear",
      `${member.lastRebalance!.message} in a stable group`,
      member.lastRebalance!.details,
    );
  findPartition(client, result, result.body.topics, index);
}

async function fetchCommitted(member: ImitatedMember, memberEpoch: number, index: number): Promise<void> {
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
  if (findPartition(client, result, entry?.topics, index).committedOffset >= 0n)
    throw result.lacks("committedOffset", "the offset -1 for a group that has committed nothing");
}
