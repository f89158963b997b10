// What kwire reads from Metadata about a node that was away, and how it makes that node lead again.
import { describe, expect, test } from "vitest";
import {
  giveGroupsBack,
  giveLeadershipBack,
  listFormerPartitions,
} from "../../../../src/conformance/broker/failover/election.ts";
import { ruleOutUnreadCopies, skipUnaskedColumns } from "../../../../src/conformance/broker/failover/gaps.ts";
import { describeLag, listLaggingNodes, ReplicaWatch } from "../../../../src/conformance/broker/failover/replicas.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { FAILOVER_BUGS, hideApi } from "./failover-bugs.ts";
import type { FailoverBug } from "./fake-cluster.ts";
import { startScene } from "./in-process.ts";

async function startWatch(bug: FailoverBug = {}) {
  const started = await startScene(bug);
  const { context, client, plan, script } = started;
  const watch = new ReplicaWatch(context, client, plan.topics);
  await watch.list();
  const [first, second, third] = context.nodes.all;
  const restartFirst = async (): Promise<void> => {
    await context.nodes.kill(first!);
    await context.nodes.start([first!]);
  };
  const changePartitions = (change: (partition: Body, nodeId: number) => unknown): void =>
    script.after("Metadata", "each", ({ topics }: Body, { nodeId }) => {
      for (const partition of topics[0]?.partitions ?? []) change(partition, nodeId);
    });
  return { ...started, watch, first: first!, second: second!, third: third!, restartFirst, changePartitions };
}

describe("a node that has returned", () => {
  test("isn't waited for if it's in sync", async () => {
    const { watch, restartFirst } = await startWatch();
    await restartFirst();
    const startTime = Date.now();
    expect([await watch.awaitInSync(async () => {}), Date.now()]).toEqual([[], startTime]);
  });

  test.each([
    ["every node", () => true, 9],
    ["only the leader", ({ leaderId }: Body, nodeId: number) => leaderId === nodeId, 9],
    ["only the node itself", (_partition: Body, nodeId: number) => nodeId === 1, 0],
  ])("that %s doesn't list as in sync lags in the partitions that their leaders name", async (_, isTrueView, count) => {
    const { watch, restartFirst, changePartitions } = await startWatch();
    await restartFirst();
    changePartitions((partition, nodeId) => {
      if (isTrueView(partition, nodeId)) partition.isrNodes = [2, 3];
    });
    let attemptCount = 0;
    const lagging = await watch.awaitInSync(async () => void attemptCount++);
    // Each wait takes 10 s, and the limit is 60 s.
    expect([lagging.length, listLaggingNodes(lagging), attemptCount]).toEqual([count, count ? [1] : [], 8]);
    if (count)
      expect(describeLag(lagging[0]!, 60_000).found).toMatch(
        /^the in-sync replicas of t-\d have lacked node 1 for 60 s$/,
      );
  });

  test("is waited for while its Metadata fails, and doesn't lag because of that", async () => {
    const { watch, script } = await startWatch();
    script.after("Metadata", "each", (response, { nodeId }) => nodeId === 1 && Object.assign(response, { topics: [] }));
    const startTime = Date.now();
    expect([await watch.awaitInSync(async () => {}), Date.now() - startTime]).toEqual([[], 70_000]);
  });

  test.each([
    [{}, true],
    [hideApi("ElectLeaders"), false],
  ])("coordinates again only if the cluster elects it (%#)", async (bug, expected) => {
    const { context, client, plan, second } = await startWatch(bug);
    await client.findCoordinator("group", plan.groups[0]!);
    await context.nodes.kill(second);
    await context.nodes.start([second]);
    expect(await giveGroupsBack(context, client, plan, second)).toBe(expected);
  });

  test("gets its partitions back with ElectLeaders", async () => {
    const { context, client, watch, first, restartFirst } = await startWatch();
    await restartFirst();
    expect(await giveLeadershipBack(context, client, watch, first)).toBeUndefined();
    const partitions = await listFormerPartitions(watch, first);
    expect(partitions.map(({ topic, index, leader }) => `${topic}-${index} ${leader!.number}`)).toEqual([
      "t-0 1",
      "t-3 1",
      "t-tx-0 1",
    ]);
    expect(context.nodes.events.at(-1)).toMatchObject({ action: "led", nodes: [1] });
  });

  test.each([
    ["is in sync", {}, 2],
    [
      "lags",
      { copies: (_partition, { nodeId }) => (nodeId === 1 ? false : undefined) } satisfies FailoverBug,
      undefined,
    ],
  ])("and %s, without ElectLeaders, could replace node %i", async (_, bug, successor) => {
    const { context, client, watch, first, restartFirst } = await startWatch({ ...bug, ...hideApi("ElectLeaders") });
    await restartFirst();
    expect((await giveLeadershipBack(context, client, watch, first))?.number).toBe(successor);
  });

  test.each([
    [["t", "t-tx"], true, []],
    [["t", "t-tx"], false, ["commits"]],
    [["t"], true, ["transactions"]],
    [["t-tx"], true, ["records", "transactions", "commits", "failover"]],
  ])("and leads in %j (coordinates: %s) rules out %j", async (topics, coordinatesGroup, columns) => {
    const { watch, plan, first, second } = await startWatch();
    const partitions = (await listFormerPartitions(watch, first)).map((partition) => ({
      ...partition,
      leader: topics.includes(partition.topic) ? first : second,
    }));
    const gaps: Record<string, { result: string }> = {};
    ruleOutUnreadCopies(gaps, plan, { leader: first, coordinatesGroup }, partitions);
    expect(Object.entries(gaps).map(([column, { result }]) => `${column} ${result}`)).toEqual(
      columns.map((column) => `${column} absent`),
    );
  });
});

describe("the killed node", () => {
  test.each([
    ["both followers were paused and dropped", [2, 3], [1], [1], true],
    ["Kafka 4 then lists no in-sync replica", [2, 3], [1], [], true],
    ["the followers were in sync until the kill", [2, 3], [1, 2, 3], [], false],
    ["a follower is still in sync", [2, 3], [1, 2], [2], false],
    ["kwire didn't pause one of the dropped followers", [2], [1], [1], false],
  ])("if %s, was the last in-sync replica: %j %j %j %s", async (_, paused, beforeKill, afterKill, expected) => {
    const { context, watch, first, changePartitions } = await startWatch(
      FAILOVER_BUGS["no node takes the partitions over"](),
    );
    let isrNodes = beforeKill;
    changePartitions((partition) => Object.assign(partition, { isrNodes }));
    await watch.list();
    await context.nodes.kill(first);
    isrNodes = afterKill;
    expect(await watch.hasLostLastReplica([{ action: "paused", nodes: paused, time: 0 }])).toBe(expected);
  });

  test("isn't a second failure if it was the only replica", async () => {
    const { context, client, plan, script } = await startScene();
    script.after("Metadata", "each", ({ topics }: Body) => {
      for (const partition of topics[0]?.partitions ?? []) partition.isrNodes = [1];
    });
    const watch = new ReplicaWatch(context, client, plan.topics);
    await watch.list();
    await context.nodes.kill(context.nodes.all[0]!);
    expect(await watch.hasLostLastReplica([{ action: "paused", nodes: [2, 3], time: 0 }])).toBe(false);
  });
});

test("a lookup that has stopped working makes its column unclear", () => {
  const gaps = {};
  const lookups = [
    { activity: "reads", subject: "the end", lastProblem: "x" },
    { activity: "commits", subject: "the offsets", lastProblem: "y" },
  ];
  skipUnaskedColumns(gaps, lookups as never);
  expect(gaps).toEqual({
    records: { result: "skipped", reason: "kwire couldn't get the end: x" },
    commits: { result: "skipped", reason: "kwire couldn't get the offsets: y" },
  });
});
