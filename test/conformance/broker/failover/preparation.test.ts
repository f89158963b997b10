// Before a fault, the nodes form a cluster, the load gets its topics, and kwire chooses a node.
import { describe, expect, test } from "vitest";
import { aimFault } from "../../../../src/conformance/broker/failover/aim.ts";
import { awaitFormation } from "../../../../src/conformance/broker/failover/formation.ts";
import {
  findAbsentColumns,
  skipMissedColumns,
  skipUnreadColumns,
} from "../../../../src/conformance/broker/failover/gaps.ts";
import { planLoad } from "../../../../src/conformance/broker/failover/load-plan.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { endpointOf } from "../../../../src/traffic/capture/index.ts";
import { changeResponses, hideApi } from "./failover-bugs.ts";
import type { FakeCluster } from "./fake-cluster.ts";
import { PLAN, skipWaits, startNodes, startScene } from "./in-process.ts";

/** Gives each new name another coordinator. */
function rotateCoordinators({ cluster }: FakeCluster): void {
  cluster.script.before("FindCoordinator", "each", () => {
    cluster.coordinator = (cluster.coordinator % 3) + 1;
    cluster.transactionCoordinator = cluster.coordinator;
  });
}

const skipped = (reason: string) => ({ result: "skipped" as const, reason });

describe("the nodes", () => {
  const listOnlyItself = changeResponses("Metadata", (response, nodeId) => {
    response.brokers = [response.brokers[nodeId - 1]];
  });

  test.each([
    ["lists only itself", listOnlyItself, /node 1 doesn't list 127\.0\.0\.1:\d+ and 127\.0\.0\.1:\d+$/],
    [
      "lists another address",
      changeResponses("Metadata", ({ brokers }) => brokers.push({ nodeId: 4, host: "127.0.0.1", port: 1 })),
      /node 1 lists "127\.0\.0\.1:1", which isn't among your addresses$/,
    ],
    [
      "has its own cluster ID",
      changeResponses("Metadata", (response, nodeId) => Object.assign(response, { clusterId: `${nodeId}` })),
      /127\.0\.0\.1:\d+ has another cluster ID$/,
    ],
  ])("form no cluster if each %s", async (_, bug, fact) => {
    const { context } = await startNodes(bug);
    skipWaits(context);
    const error = await awaitFormation(context).catch((error) => error);
    expect(error.reason).toMatch(new RegExp(`^the nodes don't form one cluster: ${fact.source}`));
    expect([error.code, error.hint]).toEqual(["invalid-value", expect.stringContaining("--proxy")]);
  });

  test("may list each other late", async () => {
    const { context, script } = await startNodes();
    skipWaits(context);
    const endTime = Date.now() + 30_000;
    script.after("Metadata", "each", ({ brokers }) => Date.now() < endTime && brokers!.pop());
    await awaitFormation(context);
    expect(Date.now()).toBe(endTime);
  });

  test("are found by their port, or by their whole address if they share a port", async () => {
    const { nodes } = (await startNodes()).context;
    const [first, second, third] = nodes.all;
    expect(nodes.find(endpointOf("kafka", third!.endpoint.port))).toBe(third);
    second!.endpoint = endpointOf("127.0.0.2", first!.endpoint.port);
    const found = ["127.0.0.1", "127.0.0.2", "kafka"].map((host) => nodes.find(endpointOf(host, first!.endpoint.port)));
    expect(found.map((node) => node?.number)).toEqual([1, 2, undefined]);
  });

  test("only give clients an address that is up", async () => {
    const { nodes } = (await startNodes()).context;
    await nodes.kill(nodes.all[0]!);
    await nodes.pause([nodes.all[1]!]);
    expect(new Set(Array.from({ length: 20 }, nodes.pickAddress))).toEqual(new Set([nodes.all[2]!.endpoint]));
  });

  test("refuse a pause that doesn't reach its node", async () => {
    const { nodes } = (await startNodes()).context;
    nodes.all[2]!.process.respondsWithin = async () => true;
    await expect(nodes.pause(nodes.all.slice(1))).rejects.toMatchObject({
      reason: "node 3 still responds after SIGSTOP, so the fault didn't reach it",
      hint: expect.stringContaining("in the order of {n}"),
    });
  });
});

describe("the load", () => {
  test("has two partitions, a group and a transactional ID for each node", async () => {
    const { context, client, fake } = await startNodes();
    rotateCoordinators(fake);
    expect(await planLoad(context, client, "t", {})).toEqual(PLAN);
  });

  test.each([
    [
      "InitProducerId",
      "transactions",
      { topics: ["t"], transactionalIds: [], transactionPartitions: [], isIdempotent: false },
    ],
    ["EndTxn", "transactions", { transactionalIds: [], isIdempotent: true }],
    ["OffsetFetch", "commits", { groups: [], lateGroups: [], hasTransactionalOffsets: false }],
    ["TxnOffsetCommit", undefined, { topics: ["t", "t-tx"], hasTransactionalOffsets: false }],
  ] as const)("does without %s, and leaves out %s", async (api, column, plan) => {
    const { context, client, fake } = await startNodes(hideApi(api));
    rotateCoordinators(fake);
    const gaps = findAbsentColumns(context);
    const reason = `the cluster has no version of ${api} that librdkafka sends`;
    expect(gaps).toEqual(column ? { [column]: { result: "absent", reason } } : {});
    expect(await planLoad(context, client, "t", gaps)).toMatchObject(plan);
  });

  test("has the client ID of librdkafka, after kwire has looked at the cluster", async () => {
    const clientIds = new Set<unknown>();
    const { client } = await startScene({
      swallows({ header }) {
        clientIds.add(header.clientId);
        return false;
      },
    });
    await client.listPartitions("t");
    expect([...clientIds]).toEqual(["kwire", "rdkafka"]);
  });

  test("has neither transactions nor idempotence with acks=1", async () => {
    const { context, client } = await startNodes({}, { acks: 1 });
    expect(findAbsentColumns(context)).toEqual({
      transactions: { result: "absent", reason: "transactions need acks=all" },
    });
    expect(await planLoad(context, client, "t", { commits: skipped(""), transactions: skipped("") })).toMatchObject({
      isIdempotent: false,
    });
  });

  test("takes groups with different coordinators", async () => {
    const { context, client, cluster, script } = await startNodes();
    script.before("FindCoordinator", "each", ({ key, coordinatorKeys }: Body) => {
      cluster.coordinator = { 4: 2, 7: 3 }[Number((coordinatorKeys?.[0] ?? key).slice(3))] ?? 1;
    });
    expect((await planLoad(context, client, "t", { transactions: skipped("") })).groups).toEqual([
      "t-g0",
      "t-g4",
      "t-g7",
    ]);
  });

  test("leaves out the columns that find no coordinator", async () => {
    const { context, client, script } = await startNodes();
    skipWaits(context);
    script.refuse("FindCoordinator", "each", errorCodes.COORDINATOR_NOT_AVAILABLE);
    const gaps = {};
    const gap = skipped(expect.stringMatching(/^with all nodes up, FindCoordinator .*COORDINATOR_NOT_AVAILABLE/));
    expect(await planLoad(context, client, "t", gaps)).toMatchObject({ groups: [], transactionalIds: [] });
    expect(gaps).toEqual({ commits: gap, transactions: gap });
  });

  test("names the settings of a topic that is refused", async () => {
    const refuse = changeResponses("CreateTopics", ({ topics }) =>
      Object.assign(topics[0], { errorCode: errorCodes.INVALID_CONFIG }),
    );
    const { context, client } = await startNodes(refuse, { topicConfigs: { a: "1", b: "2" } });
    await expect(planLoad(context, client, "t", {})).rejects.toMatchObject({
      reason: "CreateTopics returns INVALID_CONFIG for a=1 and b=2",
      hint: expect.stringContaining("--topic-config min.insync.replicas="),
    });
  });

  test.each(["LEADER_NOT_AVAILABLE", "REPLICA_NOT_AVAILABLE", "LISTENER_NOT_FOUND"] as const)(
    "still finds the other leaders if one partition has %s",
    async (error) => {
      const { client, script } = await startScene();
      script.after("Metadata", "each", ({ topics }: Body) =>
        Object.assign(topics[0]?.partitions[0] ?? {}, { errorCode: errorCodes[error], leaderId: -1 }),
      );
      const { partitions } = await client.listPartitions("t");
      expect(partitions.map(({ leader }) => leader !== undefined)).toEqual([false, true, true, true, true, true]);
    },
  );
});

describe("a fault", () => {
  // biome-ignore format: a table
  test.each([
    // The leaders, the coordinators of groups and of transactions, the turn, and the node that it hits.
    [[1, 2, 3], 2, 2, 0, 2, []],
    [[1, 2, 3], 2, 3, 1, 2, ["transactions"]],
    [[1, 2, 3], 2, 3, 2, 3, ["commits"]],
    [[1], 2, 2, 0, 1, ["transactions", "commits"]],
    [[1, 2], 3, 3, 1, 2, ["transactions", "commits"]],
    [[-1], 3, 3, 0, 3, ["records", "failover"]],
  ])("with the leaders %j and the coordinators %i and %i, in turn %i, hits node %i and misses %j", async (leaders, coordinator, transactionCoordinator, turn, number, missed) => {
    const { context, client, cluster, plan } = await startScene();
    Object.assign(cluster, { coordinator, transactionCoordinator });
    for (const [index, log] of cluster.logs.entries()) log.leader = leaders[index % leaders.length]!;
    const aim = await aimFault(context, client, plan, turn);
    const gaps: Record<string, { reason: string }> = {};
    skipMissedColumns(gaps, aim);
    expect([aim.leader.number, aim.follower === aim.leader, Object.keys(gaps)]).toEqual([number, false, missed]);
    const tasks = { records: "led a partition", failover: "led a partition", transactions: "coordinated a transaction", commits: "coordinated a group" };
    for (const column of missed as (keyof typeof tasks)[])
      expect(gaps[column]).toEqual(skipped(`kwire found no sign that node ${number} ${tasks[column]}`));
  });

  test("passes no column that kwire couldn't read back", () => {
    const columns = {
      "t-5": "records",
      "t-tx-0": "transactions",
      "t-t1": "transactions",
      "t-g0": "commits",
      "t-l2": "commits",
    };
    for (const [subject, column] of Object.entries(columns)) {
      const gaps = {};
      skipUnreadColumns(gaps, PLAN, new Set([subject]));
      expect(gaps).toEqual({ [column]: skipped(`kwire couldn't read ${subject} back`) });
    }
  });
});
