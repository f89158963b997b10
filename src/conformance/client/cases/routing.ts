import type { ScriptedCluster } from "../../cluster/index.ts";
import type { ClientCheck } from "../check.ts";
import { defineProducerChecks, round } from "../producer-check.ts";
import { EVERYWHERE, recreateTopic, reverseLists, THREE_PAIRS, THREE_WRITES, useOneLeader } from "./common.ts";

function moveBeforeSecondWrite(cluster: ScriptedCluster, nodeId: number): void {
  cluster.script.before("Produce", 2, () => cluster.getPartition("a-0").moveLeader(nodeId));
}

function moveAfterFirstBatch(cluster: ScriptedCluster, partition: string, nodeId: number): void {
  cluster.script.afterStoring(partition, 1, () => {
    cluster.getPartition(partition).moveLeader(nodeId);
    return 0;
  });
}

/** How a producer finds each partition's leader. */
export const ROUTING_CHECKS: readonly ClientCheck[] = defineProducerChecks(
  "routing",
  [],
  [
    {
      id: "node-zero",
      rule: "node-id-zero",
      story: "One leader has node ID 0.",
      cluster: { nodeIds: [1, 0, 2] },
      rounds: [EVERYWHERE],
    },
    {
      id: "metadata-order",
      rule: "match-by-name",
      story: "Metadata lists brokers, topics and partitions in reverse.",
      rounds: [EVERYWHERE],
      prepare: ({ script }) => script.after("Metadata", "each", reverseLists),
    },
    {
      id: "leader-moves",
      rule: "follow-leader",
      story: "The leader moves between two writes.",
      mayGiveUp: true,
      rounds: THREE_WRITES,
      prepare: (cluster) => moveBeforeSecondWrite(cluster, 2),
    },
    {
      id: "leader-on-new-broker",
      rule: "follow-leader",
      story: "The leader moves to a new broker, whose address is in the error's response.",
      mayGiveUp: true,
      cluster: { namesLeaders: true },
      rounds: THREE_WRITES,
      prepare(cluster) {
        cluster.script.before("Produce", 2, () =>
          cluster.nodes.push({ nodeId: 9, host: "127.0.0.1", port: cluster.sparePort }),
        );
        moveBeforeSecondWrite(cluster, 9);
      },
    },
    {
      id: "one-of-two-leaders-moves",
      rule: "send-to-leader",
      story: "Two partitions share a node, and then one of them moves.",
      mayGiveUp: true,
      rounds: THREE_PAIRS,
      prepare(cluster) {
        useOneLeader(cluster);
        moveAfterFirstBatch(cluster, "a-1", 2);
      },
    },
    {
      id: "leaders-merge",
      rule: "confirm-only-stored",
      story: "Two batches go to two nodes. Node 1 stores its batch, and has just become the leader for the other.",
      mayGiveUp: true,
      rounds: THREE_PAIRS.slice(0, 2),
      prepare: (cluster) => moveAfterFirstBatch(cluster, "a-1", 1),
    },
    {
      id: "no-leader-briefly",
      rule: "retriable-write",
      story: "A partition has no leader in one Metadata response.",
      rounds: THREE_WRITES,
      prepare(cluster) {
        const log = cluster.getPartition("a-0");
        moveBeforeSecondWrite(cluster, -1);
        cluster.script.after("Metadata", "each", ({ topics }) => {
          if (topics!.length > 0 && log.leader < 0) log.moveLeader(2);
        });
      },
    },
    {
      id: "other-partition-offline",
      rule: "partition-without-leader",
      story: "Partition 1 has no leader, and the producer writes to 0 and 2.",
      rounds: [round("a-0 a-2")],
      prepare: (cluster) => cluster.getPartition("a-1").moveLeader(-1),
    },
    {
      id: "other-topic-forbidden",
      rule: "error-per-topic",
      story: "The producer may not use topic `c`. After that error, it writes to another topic.",
      rounds: [round("a-0"), round("c-0", { mayFail: true }), round("b-0")],
      prepare: ({ forbiddenTopics }) => forbiddenTopics.add("c"),
    },
    {
      id: "leader-dies",
      rule: "dead-node",
      story: "A leader stops between two writes, and another node takes over.",
      rounds: [round("a-2"), round("a-2"), round("a-2")],
      prepare: (cluster) => cluster.script.after("Produce", 1, () => cluster.stopNode(3)),
    },
    {
      id: "stale-metadata",
      rule: "stale-metadata",
      story: "After the leader has moved, one Metadata response names a much older leader.",
      rounds: THREE_WRITES,
      prepare(cluster) {
        let isStale = true;
        moveBeforeSecondWrite(cluster, 2);
        cluster.script.after("Metadata", "each", ({ topics }, call) => {
          const partition = topics![0]?.partitions?.[0];
          if (!isStale || partition?.leaderId !== 2) return;
          Object.assign(partition, { leaderId: 3, leaderEpoch: 4 });
          call.lines.length = 0;
          call.addLine("a-0", "", 0, "leader 3, from an older epoch");
          isStale = false;
        });
      },
      verify(_cluster, state) {
        if (state.transcript.calls.some(({ api, nodeId }) => api === "Produce" && nodeId === 3))
          state.reportBreach("The client wrote to the leader of an older epoch, and then recovered.");
      },
    },
    {
      id: "new-address",
      rule: "node-address",
      story: "A leader comes back on another port, with the same node ID.",
      mayGiveUp: true,
      // The pause is for a client that refreshes its metadata on a timer.
      rounds: [round("a-2"), round("a-2"), round("a-2", { pauseMs: 7000 })],
      prepare(cluster) {
        cluster.script.after("Produce", 1, () => {
          cluster.findNode(3)!.port = cluster.sparePort;
        });
      },
    },
    {
      id: "topic-recreated",
      rule: "recreated-topic",
      story: "Between two writes, the topic is created again, with a new ID and leader epoch 0.",
      partitionCount: 1,
      rounds: THREE_WRITES,
      prepare: (cluster) => cluster.script.before("Produce", 2, () => recreateTopic(cluster)),
    },
  ],
);
