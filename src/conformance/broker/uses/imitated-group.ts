import { setTimeout as sleep } from "node:timers/promises";
import { HEARTBEAT_MS, isOver, PAUSE_MS, startWait } from "../imitation/clock.ts";
import type { ImitatedClient } from "../imitation/imitated-client.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { PreparedTopic } from "../imitation/stage.ts";
import { ImitatedMember } from "./group-member.ts";

/** A member needs four responses to join. With fewer than these, its group may just be slow. */
const ENOUGH_RESPONSES = 12;
/** On Kafka, a rebalance takes each member two rounds. */
const ENOUGH_ROUNDS = 4;

/** The imitated members of one group. */
export class ImitatedGroup {
  readonly members: ImitatedMember[] = [];
  readonly #topic: PreparedTopic;
  readonly #partitionCount: number;
  #onFailure: ((error: unknown) => void) | undefined;

  /** Lets a client join, and runs a script while the members send their heartbeats. Then all members leave. */
  static async run<Result>(
    client: ImitatedClient,
    topic: PreparedTopic,
    script: (group: ImitatedGroup, member: ImitatedMember) => Promise<Result>,
  ): Promise<Result> {
    const partitions = await client.persist(() => client.findPartitions(topic.partitionCount));
    const group = new ImitatedGroup(topic, partitions.length);
    const result = await new Promise<Result>((resolve, reject) => {
      group.#onFailure = reject;
      group
        .add(client)
        .then((member) => script(group, member))
        .then(resolve, reject);
    }).finally(() => {
      for (const member of group.members) member.stop();
    });
    await Promise.all(group.members.map((member) => member.leave()));
    return result;
  }

  private constructor(topic: PreparedTopic, partitionCount: number) {
    this.#topic = topic;
    this.#partitionCount = partitionCount;
  }

  /** Lets a client join, and waits until the group is stable. */
  async add(client: ImitatedClient): Promise<ImitatedMember> {
    const isSecond = this.members.length > 0;
    await client.persist(() => client.findPartitions());
    // Real members don't send their heartbeats at the same moments.
    const member = new ImitatedMember(
      client,
      this.#partitionCount,
      isSecond ? HEARTBEAT_MS / 2 : HEARTBEAT_MS,
      this.members,
    );
    this.members.push(member);
    member.stayInGroup().catch(this.#onFailure);
    if (isSecond) client.stage.clock.deadline += ENOUGH_ROUNDS * HEARTBEAT_MS;
    await this.#awaitStability();
    return member;
  }

  /** @throws UseProblem if the topic has only one partition */
  requireSecondPartition(consequence: string): void {
    if (this.#partitionCount > 1) return;
    const { failure } = this.#topic;
    const reason = failure ? `${failure.message}. So ${consequence}` : `the topic has one partition, so ${consequence}`;
    throw new UseProblem(failure?.cell ?? "unclear", reason, failure?.details);
  }

  /** Whether the members are in one generation, and have each partition once. */
  get #isStable(): boolean {
    const generations = new Set(this.members.map(({ membership }) => membership?.generationId));
    const partitions = this.members.flatMap(({ membership }) => membership?.partitions ?? []);
    const isShared = partitions.length === this.#partitionCount && new Set(partitions).size === partitions.length;
    return generations.size === 1 && isShared;
  }

  /** If the group stays unstable, frequent heartbeats show whether the coordinator is just too hasty. */
  async #awaitStability(): Promise<void> {
    const { members } = this;
    const hasLasted = startWait(members[0]!.client.stage.clock);
    const isPair = members.length > 1;
    if (isPair && (await this.#watch("roundCount", ENOUGH_ROUNDS))) return;
    const joined = members[1]?.lastMembership?.joined;
    for (const member of members) member.isHurried = true;
    if (!(await this.#watch("responseCount", ENOUGH_RESPONSES, hasLasted))) throw explainUnstableGroup(members);
    for (const member of members) member.isHurried = false;
    if (!isPair) return;
    const text = `doesn't wait for the group's other member, which sends a heartbeat every ${HEARTBEAT_MS / 1000} s. So both read the same partitions`;
    if (joined?.body.members.length === 1) throw joined.stops("members", text);
    const reason = "the group only became stable when its members sent more heartbeats than a library";
    members[0]!.client.doubt ??= new UseProblem("unclear", reason);
  }

  /** Returns whether the group becomes stable before each member has counted some more rounds or responses. */
  async #watch(
    counter: "roundCount" | "responseCount",
    more: number,
    hasLasted = (): boolean => true,
  ): Promise<boolean> {
    const { members } = this;
    const limits = members.map((member) => member[counter] + more);
    for (; !isOver(members[0]!.client.stage.clock) && !members[0]!.isStopped; await sleep(PAUSE_MS / 4)) {
      if (this.#isStable) return true;
      if (hasLasted() && members.every((member, place) => member[counter] >= limits[place]!)) return false;
    }
    // A member that is still waiting for the broker can explain the failure better, so let it report first.
    await sleep(PAUSE_MS);
    throw new UseProblem("unclear", "the time was up before the group was stable");
  }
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
