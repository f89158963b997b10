import { join } from "node:path";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { kwire } from "../../../cli/run.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { produceBody } from "../formats/compression-cases.ts";

const CLUSTER_ACTION_FOR_BOB = {
  resourceType: 4,
  resourceName: "kafka-cluster",
  resourcePatternType: 3,
  principal: "User:bob",
  host: "*",
  operation: 9,
  permissionType: 3,
};

const nameError = ({ errorCode }: { errorCode: number }): string => defaultCatalog().findError(errorCode)!.name;

/** Adds tests of rules that begin with a version. Call it last, because its last test restricts the SASL users. */
export function testNewVersions(cluster: Cluster): void {
  testConnections(cluster);
  testTopicIds(cluster);
  testGroups(cluster);
  testTransactions(cluster);
}

async function createTopic(cluster: Cluster) {
  const name = await cluster.createTopic();
  const { topics } = await ask(cluster.address(), requests.Metadata(12), { topics: [{ name }] });
  return { name, topicId: topics[0]!.topicId };
}

/** Sends a request again until it has no error, as while its coordinator loads. */
function askUntilServed<Response extends { errorCode: number }>(send: () => Promise<Response>): Promise<Response> {
  return until("a response without an error", async () => {
    const response = await send();
    return response.errorCode === 0 && response;
  });
}

function testConnections(cluster: Cluster): void {
  test("produce-announced: Kafka advertises Produce v0, and closes the connection if it gets that version", async () => {
    const { apiKeys } = await ask(cluster.address(), requests.ApiVersions(0), {});
    expect(apiKeys.find(({ apiKey }) => apiKey === 0)!.minVersion).toBe(0);
    await expect(ask(cluster.address(), requests.Produce(0), { acks: 1 })).rejects.toThrow("closed");
  });

  test("rebootstrap: Kafka refuses a client that expects another cluster", async () => {
    const request = { clientSoftwareName: "test", clientSoftwareVersion: "1", clusterId: "other", nodeId: 1 };
    expect(nameError(await ask(cluster.address(), requests.ApiVersions(5), request))).toBe("REBOOTSTRAP_REQUIRED");
  });

  test("endpoint-type: a broker refuses the type of a controller", async () => {
    const response = await ask(cluster.address(), requests.DescribeCluster(1), { endpointType: 2 });
    expect(nameError(response)).toBe("MISMATCHED_ENDPOINT_TYPE");
  });
}

function testTopicIds(cluster: Cluster): void {
  test("names-without-id: without an ID, only an earlier version finds the topic", async () => {
    const topic = await cluster.createTopic();
    const partitions = [{}];
    const responses = [
      await ask(cluster.address(), requests.Fetch(12), { topics: [{ topic, partitions }] }),
      await ask(cluster.address(), requests.Fetch(13), { topics: [{ partitions }] }),
    ];
    const errors = responses.map((response) => nameError(response.responses[0]!.partitions[0]!));
    expect(errors).toEqual(["NONE", "UNKNOWN_TOPIC_ID"]);
  });

  test("session-names-or-ids: a session with names refuses IDs", async () => {
    const topics = [{ topic: await cluster.createTopic(), partitions: [{}] }];
    const { sessionId } = await ask(cluster.address(), requests.Fetch(12), { sessionEpoch: 0, topics });
    const response = await ask(cluster.address(), requests.Fetch(13), { sessionId, sessionEpoch: 1 });
    expect(nameError(response)).toBe("FETCH_SESSION_TOPIC_ID_ERROR");
  });

  test("refresh-topic-id: only the new ID finds a topic that was created again", async () => {
    const { name, topicId } = await createTopic(cluster);
    await ask(cluster.address(), requests.DeleteTopics(5), { topicNames: [name], timeoutMs: 5000 });
    const { topics } = await ask(cluster.address(), requests.CreateTopics(7), {
      topics: [{ name, numPartitions: 1, replicationFactor: 1 }],
    });
    async function fetch(id: string) {
      const request = { topics: [{ topicId: id, partitions: [{}] }] };
      return (await ask(cluster.address(), requests.Fetch(13), request)).responses[0]!.partitions[0]!;
    }
    await askUntilServed(() => fetch(topics[0]!.topicId));
    expect(nameError(await fetch(topicId))).toBe("UNKNOWN_TOPIC_ID");
  });
}

function testGroups(cluster: Cluster): void {
  const heartbeat = (groupId: string, fields: object) =>
    askUntilServed(() =>
      ask(cluster.address(), requests.ConsumerGroupHeartbeat(1), { groupId, memberId: "m", ...fields }),
    );
  const joinGroup = (groupId: string, subscription: object) =>
    heartbeat(groupId, { rebalanceTimeoutMs: 9000, topicPartitions: [], ...subscription });

  async function commit(version: 8 | 9, groupId: string, generationIdOrMemberEpoch: number): Promise<string> {
    const { topics } = await ask(cluster.address(), requests.OffsetCommit(version), {
      groupId,
      memberId: "m",
      generationIdOrMemberEpoch,
      topics: [{ name: "orders-1", partitions: [{}] }],
    });
    return nameError(topics[0]!.partitions[0]!);
  }

  test("commit-member-epoch: Kafka accepts the member's epoch, and refuses a higher one", async () => {
    const { memberEpoch } = await joinGroup("epochs", { subscribedTopicNames: ["orders-1"] });
    expect(await commit(9, "epochs", memberEpoch)).toBe("NONE");
    expect(await commit(9, "epochs", memberEpoch + 1)).toBe("STALE_MEMBER_EPOCH");
  });

  test("commit-to-unknown-group: the error changes in v9", async () => {
    expect(await commit(8, "missing", 1)).toBe("ILLEGAL_GENERATION");
    expect(await commit(9, "missing", 1)).toBe("GROUP_ID_NOT_FOUND");
  });

  test("described-group-not-found: a missing group and a consumer group get an error from v6", async () => {
    await joinGroup("described", { subscribedTopicNames: [] });
    for (const [version, error] of [[5, "NONE"] as const, [6, "GROUP_ID_NOT_FOUND"] as const]) {
      const request = { groups: ["missing", "described"] };
      const { groups } = await ask(cluster.address(), requests.DescribeGroups(version), request);
      expect(groups.map((group) => `${group.groupState} ${nameError(group)}`)).toEqual(Array(2).fill(`Dead ${error}`));
    }
  });

  test("pattern-syntax: Kafka refuses a lookahead and a backreference", async () => {
    const member = { groupId: "syntax", memberId: "m", rebalanceTimeoutMs: 9000, topicPartitions: [] };
    const responses = [
      await ask(cluster.address(), requests.ConsumerGroupHeartbeat(1), { ...member, subscribedTopicRegex: "(?=a)" }),
      await ask(cluster.address(), requests.ListTransactions(2), { transactionalIdPattern: "(a)\\1" }),
    ];
    expect(responses.map(nameError)).toEqual(Array(2).fill("INVALID_REGULAR_EXPRESSION"));
  });

  test("clear-pattern: null keeps the pattern, and an empty string removes it", async () => {
    let { memberEpoch } = await joinGroup("patterns", { subscribedTopicRegex: "none.*" });
    async function changePattern(subscribedTopicRegex: string | null) {
      ({ memberEpoch } = await heartbeat("patterns", { memberEpoch, subscribedTopicRegex }));
      const { groups } = await ask(cluster.address(), requests.ConsumerGroupDescribe(0), { groupIds: ["patterns"] });
      return groups[0]!.members[0]!.subscribedTopicRegex;
    }
    expect(await changePattern(null)).toBe("none.*");
    expect(await changePattern("")).toBe("");
  });

  test("skip-assignment: a static leader that restarts keeps its assignment, whatever it sends", async () => {
    const member = { groupId: "static", groupInstanceId: "a", protocolType: "test" };
    async function start(assignments: number[]) {
      const { memberId, generationId, skipAssignment } = await askUntilServed(() =>
        ask(cluster.address(), requests.JoinGroup(9), {
          ...member,
          sessionTimeoutMs: 30_000,
          rebalanceTimeoutMs: 30_000,
          protocols: [{ name: "test" }],
        }),
      );
      const { assignment } = await ask(cluster.address(), requests.SyncGroup(5), {
        ...member,
        memberId,
        generationId,
        protocolName: "test",
        assignments: assignments.map((byte) => ({ memberId, assignment: Uint8Array.of(byte) })),
      });
      return [skipAssignment, ...assignment];
    }
    expect(await start([1])).toEqual([false, 1]);
    expect(await start([])).toEqual([true, 1]);
    expect(await start([2])).toEqual([true, 1]);
  });
}

function testTransactions(cluster: Cluster): void {
  async function startProducer(transactionalId: string) {
    await ask(cluster.address(), requests.FindCoordinator(4), { keyType: 1, coordinatorKeys: [transactionalId] });
    const { producerId, producerEpoch } = await askUntilServed(() =>
      ask(cluster.address(), requests.InitProducerId(4), { transactionalId, transactionTimeoutMs: 60_000 }),
    );
    return { transactionalId, producerId, producerEpoch };
  }

  test("abort-when-abortable: the error changes in v11, and the producer can go on after an abort", async () => {
    const producer = await startProducer("abortable");
    const { transactionalId, ...identity } = producer;
    const name = await cluster.createTopic();
    const records = [{ value: Buffer.from("1"), timestamp: BigInt(Date.now()) }];
    const batch = encodeBatch({ records, transactional: true, baseSequence: 0, ...identity });
    async function write(version: 10 | 11): Promise<string> {
      const request = { ...produceBody(name, batch), transactionalId };
      const { responses } = await ask(cluster.address(), requests.Produce(version), request);
      return nameError(responses[0]!.partitionResponses[0]!);
    }
    async function add(partition: number) {
      const { resultsByTopicV3AndBelow } = await ask(cluster.address(), requests.AddPartitionsToTxn(3), {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.producerEpoch,
        v3AndBelowTopics: [{ name, partitions: [partition] }],
      });
      return { errorCode: resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!.partitionErrorCode };
    }
    await askUntilServed(() => add(1));
    expect([await write(10), await write(11)]).toEqual(["INVALID_TXN_STATE", "TRANSACTION_ABORTABLE"]);
    expect(nameError(await ask(cluster.address(), requests.EndTxn(4), { ...producer, committed: false }))).toBe("NONE");
    await askUntilServed(() => add(0));
    expect(await write(11)).toBe("NONE");
  });

  test("abort-stale-commit: two errors replace ILLEGAL_GENERATION in v6", async () => {
    const producer = await startProducer("stale");
    const { name, topicId } = await createTopic(cluster);
    const { memberEpoch } = await ask(cluster.address(), requests.ConsumerGroupHeartbeat(1), {
      groupId: "stale",
      memberId: "m",
      rebalanceTimeoutMs: 9000,
      subscribedTopicNames: [name],
      topicPartitions: [],
    });
    async function commit(groupId: string): Promise<string[]> {
      const member = { ...producer, groupId, memberId: "m", generationIdOrMemberEpoch: memberEpoch + 1 };
      const partitions = [{}];
      const responses = [
        await ask(cluster.address(), requests.TxnOffsetCommit(5), { ...member, topics: [{ name, partitions }] }),
        await ask(cluster.address(), requests.TxnOffsetCommit(6), { ...member, topics: [{ topicId, partitions }] }),
      ];
      return responses.map(({ topics }) => nameError(topics[0]!.partitions[0]!));
    }
    expect(await commit("stale")).toEqual(["ILLEGAL_GENERATION", "STALE_MEMBER_EPOCH"]);
    expect(await commit("missing")).toEqual(["ILLEGAL_GENERATION", "GROUP_ID_NOT_FOUND"]);
  });

  test("add-partitions-version: v4 needs the ClusterAction permission", async () => {
    // Once the cluster has an ACL, user `alice` loses the permissions that it had by default.
    await ask(cluster.address(), requests.CreateAcls(3), { creations: [CLUSTER_ACTION_FOR_BOB] });
    const asAlice = ["--to", cluster.address("sasl"), "--config", join(cluster.directory, "1/client-plain.properties")];
    const send = async () =>
      (await kwire(["send", "AddPartitionsToTxn", "4", "--sample", "--allow-changes", ...asAlice])).stdout;
    await expect.poll(send, { timeout: 10_000 }).toContain("(CLUSTER_AUTHORIZATION_FAILED)");
  });
}
