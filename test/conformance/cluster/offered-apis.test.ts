import { expect, test } from "vitest";
import { listApis } from "../../../src/conformance/cluster/apis/discovery.ts";
import { ADMIN_VERSIONS } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster } from "../../../src/conformance/cluster/index.ts";
import { RELEASES } from "../../../src/conformance/cluster/releases.ts";
import { DirectClient } from "./direct-client.ts";

test.each([
  ["4.4", ["ConsumerGroupDescribe"]],
  ["3.9", []],
  ["2.8", []],
])("of the admin APIs, a client's cluster of Kafka %s only offers %j", (release, apis) => {
  expect(listApis(new ScriptedCluster(RELEASES[release]!)).filter((api) => api in ADMIN_VERSIONS)).toEqual(apis);
});

// Kafka 4.4 responds to the same two requests with these values.
test("ConsumerGroupDescribe agrees with a member's heartbeat", async () => {
  const cluster = new ScriptedCluster({});
  const { topicId } = cluster.createTopic("orders", [0n, 0n]);
  const client = new DirectClient(cluster);
  const join = {
    groupId: "g",
    memberId: "m",
    memberEpoch: 0,
    rebalanceTimeoutMs: 1000,
    subscribedTopicNames: ["orders"],
    topicPartitions: [],
  };
  const { memberEpoch } = await client.send("ConsumerGroupHeartbeat", 1, join, cluster.coordinator);
  const { groups } = await client.send("ConsumerGroupDescribe", 1, { groupIds: ["g"] }, cluster.coordinator);
  const assignment = { topicPartitions: [{ topicId, topicName: "orders", partitions: [0, 1] }] };
  expect(groups).toMatchObject([
    {
      groupState: "Stable",
      groupEpoch: memberEpoch,
      assignmentEpoch: memberEpoch,
      assignorName: "uniform",
      members: [
        {
          memberId: "m",
          memberEpoch,
          memberType: 1,
          subscribedTopicNames: ["orders"],
          assignment,
          targetAssignment: assignment,
        },
      ],
    },
  ]);
});
