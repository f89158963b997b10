// Each stored record has its match in the job, and each delivered record has a right to be delivered.
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { batch, writeBatches } from "../../../src/conformance/client/batch-spec.ts";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { encodeAssignment } from "../../../src/conformance/client/cases/assignments.ts";
import { CheckState } from "../../../src/conformance/client/check-state.ts";
import { defineConsumerChecks } from "../../../src/conformance/client/consumer-check.ts";
import type { Feature } from "../../../src/conformance/client/contract.ts";
import { defineProducerChecks, round } from "../../../src/conformance/client/producer-check.ts";
import { getVersions } from "../../../src/conformance/cluster/apis/discovery.ts";
import { message } from "../../../src/core/messages/index.ts";
import { makeBatch } from "../cluster/direct-client.ts";
import {
  confirm,
  deliver,
  fail,
  fetchFrom,
  print,
  runHistory,
  type Step,
  testHistories,
  wait,
  write,
} from "./made-up-client.ts";

const [PRODUCER] = defineProducerChecks(
  "made-up",
  [],
  [{ id: "one-record", rule: "confirm-only-stored", story: "", rounds: [round("a-0", { mayFail: true })] }],
);
const writeStranger: Step = (client) => client.produce(makeBatch(), { name: "b" });

testHistories(PRODUCER!, [
  ["a failed record that is stored", [write([0]), fail(0)], "pass"],
  [
    "a record that nobody sent",
    [write([0]), writeStranger, confirm(0)],
    "fail write-once: Offset 1000 of partition `b-0` has a record that isn't in the job.",
  ],
  [
    "a record after the last result",
    [write([0]), confirm(0), () => sleep(30), writeStranger],
    "fail write-once: Offset 1000 of partition `b-0` has a record that isn't in the job.",
  ],
  [
    "a copy in another partition",
    [write([0]), write([0], { index: 1 }), confirm(0)],
    "fail chosen-partition: Offset 100 of partition `a-1` has record 0, which the job sends to `a-0`.",
  ],
]);

const retry = [write([1]), confirm(1), ...[2, 3, 4, 5, 6].flatMap((id) => [write([id]), confirm(id)])];
for (const id of ["timed-out", "too-few-replicas"])
  testHistories(`producer/lost-with-leader/plain/${id}`, [
    ["a retry at the next leader", [write([0]), confirm(0), write([1]), ...retry], "pass"],
    [
      "no retry",
      [write([0]), confirm(0), write([1]), confirm(1), ({ cluster }) => expect(cluster.logs[0]!.leader).toBe(2)],
      "fail confirm-only-stored: Record 1 was confirmed for partition `a-0`, but it isn't in the log.",
    ],
  ]);

test("a client that sends a broker's version of AddPartitionsToTxn fails", async () => {
  const add: Step = async (client) => {
    const { apiKeys } = await client.send("ApiVersions", 3);
    expect(apiKeys!.find(({ apiKey }) => apiKey === 24)!.maxVersion).toBe(5);
    expect((await client.askCoordinator("AddPartitionsToTxn", 4)).errorCode).toBe(31);
  };
  expect((await runHistory("producer/transactions/broker-versions", [add])).reason).toBe(
    "AddPartitionsToTxn v4: only brokers may send v4 and later, which need the ACL ClusterAction. Kafka returns CLUSTER_AUTHORIZATION_FAILED.",
  );
});

test.each([
  ["producer/release/transactions/3.9", 3],
  ["producer/transactions/broker-versions", 5],
])("%s offers AddPartitionsToTxn up to v%i", (checkId, maxVersion) => {
  const { cluster } = new CheckState(CLIENT_CHECKS.find(({ id }) => id === checkId)!);
  expect(getVersions(cluster, "AddPartitionsToTxn").maxVersion).toBe(maxVersion);
});

/** Partition `a-0` has the offsets 0, 1 and 2. The story goes on for a second. */
const defineConsumer = (id: string, needs: Feature[] = []) =>
  defineConsumerChecks("made-up", needs, [
    { id, rule: "deliver-in-order", story: "", log: [batch([0, 1])], run: () => sleep(1000) },
  ])[0]!;
const assign: Step = ({ cluster }) => cluster.getGroup("g").assignmentCount++;
const askCommit: Step = (client) =>
  client.askCoordinator("OffsetFetch", 5, { topics: [{ name: "a", partitionIndexes: [0] }] });
const askEnd: Step = (client) =>
  client.send("ListOffsets", 2, { replicaId: -1, topics: [{ name: "a", partitions: [{ timestamp: -1n }] }] });
const commit =
  (offset: bigint): Step =>
  (client) =>
    client.commit(offset);
const append: Step = ({ cluster }) => writeBatches(cluster.getPartition("a-0"), [batch([0])]);
const delivered = (offset: number, fact: string) => `Offset ${offset} of partition \`a-0\` was delivered${fact}.`;
const readAll = [assign, askCommit, fetchFrom(0n), deliver([0, 1, 2])];
const BELOW_COMMIT = `fail resume-at-commit: ${delivered(1, " again, although the group had committed offset 2")}`;

testHistories(defineConsumer("commits", ["seek"]), [
  ["a repeat from the commit", [...readAll, commit(2n), assign, askCommit, fetchFrom(2n), deliver([2])], "pass"],
  ["a repeat from before it", [...readAll, commit(2n), assign, askCommit, fetchFrom(1n), deliver([1])], BELOW_COMMIT],
  ["no second OffsetFetch", [...readAll, commit(2n), assign, fetchFrom(1n), deliver([1])], BELOW_COMMIT],
  [
    "a repeat that was fetched before the commit",
    [...readAll, assign, askCommit, fetchFrom(0n), commit(2n), assign, askCommit, deliver([0, 1, 2])],
    "pass",
  ],
  [
    "a commit that overtakes the position",
    [...readAll, commit(1n), assign, askCommit, commit(3n), askCommit, fetchFrom(1n), deliver([1, 2])],
    "pass",
  ],
  [
    "a commit after the end of the log",
    [...readAll, commit(9n), assign, askCommit, fetchFrom(0n), deliver([0, 1, 2])],
    "pass",
  ],
  [
    "a repeat after a seek",
    [...readAll, print({ event: "seeked" }), deliver([1, 2]), commit(3n), assign, askCommit, deliver([1, 2])],
    "pass",
  ],
]);

const withhold: Step = ({ cluster }) => cluster.getGroup("g").withheld.add(cluster.getPartition("a-0"));
const giveBack: Step = ({ cluster }) => cluster.getGroup("g").withheld.clear();
const identify = ({ cluster }: Parameters<Step>[0]) => {
  const { members, generation } = cluster.getGroup("g");
  return { memberId: [...members.keys()][0] ?? "", generationId: generation };
};
const beat: Step = (client) => client.askCoordinator("Heartbeat", 2, identify(client));
const join =
  (assigned: number[], name = "range", owned: number[] = []): Step =>
  async (client) => {
    const ownedPartitions = [{ topic: "a", partitions: owned }];
    const metadata = message("ConsumerProtocolSubscription", 1).encode({ topics: ["a"], ownedPartitions });
    const group = client.cluster.getGroup("g");
    group.foreignAssignment = encodeAssignment(assigned);
    group.startRebalance();
    await client.askCoordinator("JoinGroup", 3, { ...identify(client), protocols: [{ name, metadata }] });
    await client.askCoordinator("SyncGroup", 2, identify(client));
  };
const readLate = [append, deliver([0, 1, 2, 3])];
const FOREIGN = delivered(3, ", but it was written after the consumer had given up that partition");
const keep = [withhold, join([], "cooperative-sticky", [0]), beat];

testHistories(defineConsumer("classic"), [
  ["a record of another member", [withhold, join([]), beat, ...readLate], `fail read-assigned: ${FOREIGN}`],
  ["a record from before the heartbeat", [withhold, join([]), append, beat, deliver([0, 1, 2, 3])], "pass"],
  ["a partition that has returned", [withhold, join([]), beat, giveBack, join([0]), beat, ...readLate], "pass"],
  ["a cooperative member that still has it", [...keep, ...readLate], "pass"],
  [
    "one that has joined without it",
    [...keep, join([], "cooperative-sticky"), beat, ...readLate],
    `fail read-assigned: ${FOREIGN}`,
  ],
]);

const list =
  (partitions: number[]): Step =>
  (client) => {
    const { cluster } = client;
    return client.askCoordinator("ConsumerGroupHeartbeat", 1, {
      memberId: "m",
      memberEpoch: cluster.getGroup("g").heartbeatMembers.get("m")?.epoch ?? 0,
      rebalanceTimeoutMs: 1000,
      subscribedTopicNames: ["a"],
      topicPartitions: partitions.length > 0 ? [{ topicId: cluster.topics.get("a")!.topicId, partitions }] : [],
    });
  };
const revoke = [list([]), list([0]), withhold, list([0])];

testHistories(defineConsumer("heartbeats"), [
  ["a record of another member", [...revoke, list([]), ...readLate], `fail acknowledge-assignment: ${FOREIGN}`],
  ["a member that still lists it", [...revoke, ...readLate], "pass"],
  ["a member that hasn't listed it yet", [list([]), withhold, list([]), ...readLate], "pass"],
  ["a partition that has returned", [...revoke, list([]), giveBack, list([]), ...readLate], "pass"],
]);

const start = [assign, askCommit, askEnd, append, fetchFrom(3n), deliver([3])];
const finish = (offset: number) => [wait(1100), deliver([offset])];
const NO_END = ", but the consumer must begin at an end that ListOffsets has returned";
const SKIPPED = `fail: ${delivered(5, ", but offset 4 was skipped")}`;
const jump = [append, askEnd, append, deliver([5])];

testHistories(defineConsumer("latest", ["latest"]), [
  ["a start at the end", [...start, ...finish(4)], "pass"],
  ["a start at the beginning", [askEnd, deliver([0])], `fail: ${delivered(0, NO_END)}`],
  ["a start after the end", [askEnd, append, append, deliver([4])], `fail: ${delivered(4, NO_END)}`],
  ["a second reset, because there is no commit", [...start, assign, askCommit, ...jump, ...finish(6)], "pass"],
  ["a return to the first end", [...start, deliver([3])], `fail: ${delivered(3, " again, without a rebalance")}`],
  ["a second reset without a rebalance", [...start, ...jump], SKIPPED],
  ["a second reset in spite of a commit", [...start, commit(4n), assign, askCommit, ...jump], SKIPPED],
  [
    "no ListOffsets",
    [askCommit],
    "timeout: The client made no progress for 2 s while kwire waited for a request for the end of partition `a-0`.",
  ],
  [
    "no record",
    [askEnd],
    "timeout: The client made no progress for 2 s while kwire waited for offset 3 of partition `a-0`.",
  ],
]);
