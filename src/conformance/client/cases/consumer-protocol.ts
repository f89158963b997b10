import type { ClientCheck } from "../check.ts";
import { defineConsumerChecks } from "../consumer-check.ts";
import type { ConsumerTest } from "../consumer-test.ts";
import { moveCoordinator, useOneLeader } from "./common.ts";
import { rejoinAfter } from "./groups.ts";

const RETURN_STORY = "Another member gets one of its partitions, and commits further. Then that partition comes back.";

function raiseEpoch({ group }: ConsumerTest): void {
  group.generation += 5;
  for (const member of group.heartbeatMembers.values())
    Object.assign(member, { epoch: group.generation, previousEpoch: group.generation - 1 });
}

function expireSession({ group }: ConsumerTest): void {
  group.heartbeatMembers.clear();
}

/** Fences a settled member, which joins again without `a-2`. With one leader, a fetch that has the others' records has those of `a-2` too. */
async function fenceAndReturn(test: ConsumerTest, fence: (test: ConsumerTest) => void): Promise<void> {
  const log = test.cluster.getPartition("a-2");
  useOneLeader(test.cluster);
  await test.committed();
  test.group.withheld.add(log);
  fence(test);
  await test.reassigned();
  test.deliveries.forbid(log);
  test.write();
  await test.committed();
  test.commitEarlier(Number(log.endOffset - log.startOffset), [log]);
  test.group.withheld.clear();
  await test.reassigned();
  test.write();
}

/** Groups with `group.protocol=consumer`. */
export const CONSUMER_PROTOCOL_CHECKS: readonly ClientCheck[] = defineConsumerChecks(
  "consumer-protocol",
  ["consumer-groups"],
  [
    {
      id: "join",
      rule: "join-by-heartbeat",
      story: "A member joins, resumes two topics at their commits, and commits their ends.",
      topics: ["a", "b"],
      async run(test) {
        test.commitEarlier(2);
        await test.committed();
      },
    },
    {
      id: "assignment-unchanged",
      rule: "null-is-unchanged",
      story: "More records arrive after two heartbeats whose assignment is null.",
      async run(test) {
        await test.delivered();
        test.script.after("ConsumerGroupHeartbeat", 2, () => test.write());
        await test.waitForFaults();
      },
    },
    {
      id: "assigned-later",
      rule: "null-is-unchanged",
      story: "The first assignment is empty, and the partitions follow in a later heartbeat.",
      async run(test) {
        for (const log of test.deliveries.logs) test.group.withheld.add(log);
        await test.reassigned();
        test.group.withheld.clear();
      },
    },
    {
      id: "partition-revoked",
      rule: "acknowledge-assignment",
      story:
        "The coordinator takes one partition away. Once the member has released it, all partitions get more records.",
      async run(test) {
        const log = test.cluster.getPartition("a-2");
        const isOwned = (): boolean =>
          [...test.group.heartbeatMembers.values()].some(({ owned }) => owned.includes(log));
        await test.committed();
        await test.state.until(() => !isOwned() && "a heartbeat that lists the member's partitions");
        test.group.withheld.add(log);
        await test.state.until(() => isOwned() && "a heartbeat without partition `a-2`");
        test.deliveries.forbid(log);
        test.write();
        await test.committed();
      },
    },
    {
      id: "fenced",
      rule: "rejoin-when-fenced",
      story: "The coordinator has a much higher epoch for a settled member.",
      run: rejoinAfter(raiseEpoch),
    },
    {
      id: "session-expired",
      rule: "rejoin-when-fenced",
      story: "The coordinator removes a settled member.",
      run: rejoinAfter(expireSession),
    },
    {
      id: "fenced-returns",
      rule: "rejoin-when-fenced",
      story: `The coordinator fences a settled member. ${RETURN_STORY}`,
      run: (test) => fenceAndReturn(test, raiseEpoch),
    },
    {
      id: "expired-returns",
      rule: "rejoin-when-fenced",
      story: `The coordinator removes a settled member. ${RETURN_STORY}`,
      run: (test) => fenceAndReturn(test, expireSession),
    },
    {
      id: "stale-offset-fetch",
      rule: "offset-fetch-error",
      story: "The group has commits, but the member's epoch rises during its first OffsetFetch.",
      mayGiveUp: true,
      faults: ["OffsetFetch times=1 error=STALE_MEMBER_EPOCH"],
      run(test) {
        test.commitEarlier(2);
        test.script.before("OffsetFetch", 1, ({ groups }) => {
          if (!groups?.[0]?.memberId) test.state.reportAbsence("The client's OffsetFetch request names no member.");
        });
      },
    },
    {
      id: "join-response-lost",
      rule: "join-by-heartbeat",
      story: "The response to the first heartbeat is lost, so the member must send all fields again.",
      mayGiveUp: true,
      faults: ["ConsumerGroupHeartbeat times=1 disconnect after"],
    },
    {
      id: "coordinator-moves",
      rule: "follow-coordinator",
      story: "The coordinator of a settled member moves. More records follow.",
      mayGiveUp: true,
      async run(test) {
        await test.committed();
        moveCoordinator(test.cluster);
        const hasFollowed = (): boolean =>
          test.state.transcript.calls.some(
            ({ api, nodeId }) => api === "ConsumerGroupHeartbeat" && nodeId === test.cluster.coordinator,
          );
        await test.state.until(() => !hasFollowed() && "a heartbeat at the new coordinator");
        test.write();
        await test.committed();
      },
    },
  ],
);
