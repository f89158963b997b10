import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, expect, test } from "vitest";
import { type Cluster, until } from "../cluster.ts";
import { leaveWaiting, type MemberOptions, PlayedGroup } from "./played-group.ts";
import { getRows, nameError, withoutBackticks } from "./tables.ts";

/** The default of `group.min.session.timeout.ms`. */
const SHORT_TIMEOUT_MS = 6000;
const SHORT_SESSION: MemberOptions = { follower: { sessionTimeoutMs: SHORT_TIMEOUT_MS } };
const SHORT_REBALANCE: MemberOptions = {
  leader: { rebalanceTimeoutMs: SHORT_TIMEOUT_MS },
  follower: { rebalanceTimeoutMs: SHORT_TIMEOUT_MS },
};

/** How to cause an event. A request returns its error code. */
type Cause = [act: (group: PlayedGroup) => Promise<unknown>, options?: MemberOptions];

// biome-ignore format: a table
const CAUSES: Readonly<Record<string, Cause>> = {
  "JoinGroup v4+ without a member ID or an instance ID": [(group) => group.join({ memberId: "" })],
  "JoinGroup with an unknown member ID": [(group) => group.join({ memberId: "unknown" })],
  "JoinGroup of a new member": [(group) => group.joinAsNew()],
  "JoinGroup of the last missing member": [(group) => group.join(group.follower)],
  "JoinGroup of a member with changed protocols or metadata": [(group) => group.join(group.follower, "changed")],
  "JoinGroup of the leader, unchanged": [(group) => group.join(group.leader)],
  "JoinGroup of a follower, unchanged": [(group) => group.join(group.follower)],
  "JoinGroup of a restarted static member, unchanged":
    [(group) => group.joinAsNew(group.follower), { follower: { groupInstanceId: "static" } }],
  "SyncGroup of a member": [(group) => group.sync(group.follower)],
  "SyncGroup of a follower": [(group) => group.sync(group.follower)],
  "SyncGroup of the leader": [(group) => group.sync(group.leader)],
  "Heartbeat of a member": [(group) => group.heartbeat(group.follower)],
  "OffsetCommit of a member": [(group) => group.commit(group.follower)],
  "OffsetCommit with generation -1 and no member ID": [(group) => group.commit()],
  "LeaveGroup of a member, while others remain": [(group) => group.leave(group.follower)],
  "LeaveGroup of a member, while another is missing": [(group) => group.leave(group.leader)],
  "LeaveGroup of the last missing member, while others wait": [(group) => group.leave(group.follower)],
  "LeaveGroup of the last member": [(group) => group.leave(group.leader, group.follower)],
  "DeleteGroups": [(group) => group.delete()],
  "The session of a member expires, while others remain":
    [(group) => group.waitForRemoval(group.follower), SHORT_SESSION],
  "The session of the last missing member expires, while others wait":
    [(group) => group.waitForRemoval(group.follower), SHORT_SESSION],
  "The rebalance timeout passes, and some members have joined":
    [(group) => group.waitForRemoval(group.follower), SHORT_REBALANCE],
  "The rebalance timeout passes, and only missing dynamic members remain":
    [(group) => group.leave(group.leader).then(() => group.waitForRemoval(group.follower)), SHORT_REBALANCE],
  "The rebalance timeout passes without the leader's SyncGroup, while a follower waits":
    [(group) => group.sync(group.follower).then(() => group.waitForRemoval(group.leader)), SHORT_REBALANCE],
  "The rebalance timeout passes without a follower's SyncGroup": [syncOnlyLeader, SHORT_REBALANCE],
};

/** Makes a stable group stable again in a new generation, and waits until its silent follower is removed. */
async function syncOnlyLeader(group: PlayedGroup): Promise<void> {
  const leaderJoin = group.join(group.leader);
  await group.waitFor("PreparingRebalance");
  await Promise.all([leaderJoin, group.join(group.follower)]);
  await group.sync(group.leader);
  expect((await group.describe()).state).toBe("Stable");
  await group.waitForRemoval(group.follower);
}

const transitions = getRows("classic-group", "transitions")
  .map((row) => row.map(withoutBackticks) as [state: string, event: string, result: string, nextState: string])
  // The tests' broker has no such delay, so it leaves PreparingRebalance before a request can see that state.
  .filter(([, , result]) => !result.includes("group.initial.rebalance.delay.ms"));

/** Adds tests that cause the transitions of the page `classic-group` on a broker. */
export function testClassicGroup(cluster: Cluster): void {
  let topic = "";

  async function createGroup(state: string, options?: MemberOptions): Promise<PlayedGroup> {
    const group = new PlayedGroup(cluster.address(), topic, options);
    await until("the group's coordinator", async () => (await group.describe()).state === "Dead");
    await group.reach(state);
    expect((await group.describe()).state).toBe(state);
    return group;
  }

  beforeAll(async () => {
    topic = await cluster.createTopic();
  });

  test.concurrent.each(transitions)("%s: %s", async (state, event, result, nextState) => {
    const [act, options] = CAUSES[event]!;
    const group = await createGroup(state, options);
    const outcome = act(group);
    const [, error] = /^Returns (\w+)/.exec(result) ?? [];
    if (result.startsWith("Waits")) {
      leaveWaiting(outcome);
      await group.waitFor(nextState);
      expect(await Promise.race([outcome, sleep(500, "waits")])).toBe("waits");
    } else if (error) expect(nameError((await outcome) as number)).toBe(error);
    else await outcome;
    // On a busy machine, DescribeGroups can miss a group that JoinGroup has just created.
    if (state === "Dead") await group.waitFor(nextState);
    expect((await group.describe()).state).toBe(nextState);
  });

  test("release-waiting-syncs: a new rebalance ends a follower's wait", { concurrent: true }, async () => {
    const group = await createGroup("CompletingRebalance");
    const sync = group.sync(group.follower);
    expect(await Promise.race([sync, sleep(500, "waits")])).toBe("waits");
    leaveWaiting(group.joinAsNew());
    expect(nameError(await sync)).toBe("REBALANCE_IN_PROGRESS");
  });

  test("follow-new-subscription: a static member's restart is the exception", { concurrent: true }, async () => {
    const group = await createGroup("Stable", { follower: { groupInstanceId: "static" } });
    group.follower.memberId = "";
    expect(nameError(await group.join(group.follower, "changed"))).toBe("NONE");
    expect((await group.describe()).state).toBe("Stable");
  });

  test("keep-waiting-member: a waiting JoinGroup outlasts the session", { concurrent: true }, async () => {
    const group = await createGroup("PreparingRebalance", { leader: { sessionTimeoutMs: SHORT_TIMEOUT_MS } });
    await sleep(SHORT_TIMEOUT_MS + 2000);
    expect((await group.describe()).memberIds).toContain(group.leader.memberId);
  });
}
