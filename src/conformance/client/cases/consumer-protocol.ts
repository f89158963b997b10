import type { ClientCheck } from "../check.ts";
import { defineConsumerChecks } from "../consumer-check.ts";
import { deliver, moveCoordinator } from "./common.ts";
import { rejoinAfter } from "./groups.ts";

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
      async play(scene) {
        scene.commitEarlier(2);
        await scene.committed();
      },
    },
    {
      id: "assignment-unchanged",
      rule: "null-is-unchanged",
      story: "More records arrive after two heartbeats whose assignment is null.",
      async play(scene) {
        await scene.delivered();
        scene.script.after("ConsumerGroupHeartbeat", 2, () => scene.write());
        await scene.waitForTroubles();
      },
    },
    {
      id: "assigned-later",
      rule: "null-is-unchanged",
      story: "The first assignment is empty, and the partitions follow in a later heartbeat.",
      async play(scene) {
        for (const log of scene.deliveries.logs) scene.group.withheld.add(log);
        await scene.reassigned();
        scene.group.withheld.clear();
      },
    },
    {
      id: "partition-revoked",
      rule: "acknowledge-assignment",
      story:
        "The coordinator takes one partition away. Once the member has released it, all partitions get more records.",
      async play(scene) {
        const log = scene.cluster.getPartition("a-2");
        const isOwned = (): boolean =>
          [...scene.group.heartbeatMembers.values()].some(({ owned }) => owned.includes(log));
        await scene.committed();
        await scene.stage.until(() => !isOwned() && "a heartbeat that lists the member's partitions");
        scene.group.withheld.add(log);
        await scene.stage.until(() => isOwned() && "a heartbeat without partition `a-2`");
        scene.deliveries.forbid(log);
        scene.write();
        await scene.committed();
      },
    },
    {
      id: "fenced",
      rule: "rejoin-when-fenced",
      story: "The coordinator has a much higher epoch for a settled member.",
      play: rejoinAfter(({ group }) => {
        group.generation += 5;
        for (const member of group.heartbeatMembers.values())
          Object.assign(member, { epoch: group.generation, previousEpoch: group.generation - 1 });
      }),
    },
    {
      id: "session-expired",
      rule: "rejoin-when-fenced",
      story: "The coordinator removes a settled member.",
      play: rejoinAfter(({ group }) => group.heartbeatMembers.clear()),
    },
    {
      id: "join-response-lost",
      rule: "join-by-heartbeat",
      story: "The response to the first heartbeat is lost, so the member must send all fields again.",
      mayGiveUp: true,
      play: ({ script }) => script.after("ConsumerGroupHeartbeat", 1, deliver("close")),
    },
    {
      id: "coordinator-moves",
      rule: "follow-coordinator",
      story: "The coordinator of a settled member moves. More records follow.",
      mayGiveUp: true,
      async play(scene) {
        await scene.committed();
        moveCoordinator(scene.cluster);
        const hasFollowed = (): boolean =>
          scene.stage.transcript.calls.some(
            ({ api, nodeId }) => api === "ConsumerGroupHeartbeat" && nodeId === scene.cluster.coordinator,
          );
        await scene.stage.until(() => !hasFollowed() && "a heartbeat at the new coordinator");
        scene.write();
        await scene.committed();
      },
    },
  ],
);
