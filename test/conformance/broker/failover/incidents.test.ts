// What running clients meet, and which node is excused for it.
import { describe, expect, test, vi } from "vitest";
import {
  makeBatch,
  prepareCommit,
  sendBatch,
  writeWithRetries,
} from "../../../../src/conformance/broker/failover/actors.ts";
import { lookUpCommits, lookUpEnd } from "../../../../src/conformance/broker/failover/lookups.ts";
import { followPartition } from "../../../../src/conformance/broker/failover/readers.ts";
import { Transactor } from "../../../../src/conformance/broker/failover/transactor.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { apiKeys, errorCodes } from "../../../../src/core/messages/index.ts";
import { changeResponses } from "./failover-bugs.ts";
import { startScene } from "./in-process.ts";

type Started = Awaited<ReturnType<typeof startScene>>;

function listIncidents({ history }: Started): string[] {
  return [...history.incidents.values()].map(({ told, found }) => `${told!.by} ${told!.text}, but ${found}`);
}

/** Writes a batch a second later, through the present leader. */
async function write({ scene, partition, history, client }: Started): Promise<void> {
  vi.setSystemTime(Date.now() + 1000);
  client.forgetRoutes();
  await sendBatch(scene, partition, makeBatch(history));
}

describe("a refused offset", () => {
  /** Node 1 leads t-0, and node 2 takes over. The consumer has read both their batches. */
  async function startFailover() {
    const started = await startScene();
    const { context, scene, partition, script, client } = started;
    const takeTurn = followPartition(scene, partition, false);
    await write(started);
    await context.nodes.pause([context.nodes.all[0]!]);
    await write(started);
    await takeTurn();
    context.nodes.resume([context.nodes.all[0]!]);
    script.after("Fetch", "each", ({ responses }: Body) => {
      responses[0].partitions[0].errorCode = errorCodes.OFFSET_OUT_OF_RANGE;
    });
    const fetchAgain = async (): Promise<number | undefined> => {
      client.forgetRoutes();
      await expect(takeTurn()).rejects.toThrow("OFFSET_OUT_OF_RANGE");
      return started.history.positions.get(partition);
    };
    return { ...started, fetchAgain };
  }

  /** Makes some nodes name node 1 as the leader, and lets the client ask node 1. */
  function nameFirstNode({ script, context }: Started, nodeIds: number[]): void {
    vi.spyOn(context.nodes, "pickAddress").mockReturnValue(context.nodes.all[0]!.endpoint);
    script.after("Metadata", "each", ({ topics }: Body, { nodeId }) => {
      if (nodeIds.includes(nodeId) && topics[0]) topics[0].partitions[0].leaderId = 1;
    });
  }

  test("counts at the successor, although the former leader still names itself", async () => {
    const started = await startFailover();
    started.script.after("Metadata", "each", ({ topics }: Body, { nodeId }) => {
      if (nodeId === 1 && topics[0]) topics[0].partitions[0].leaderId = 1;
    });
    vi.spyOn(started.context.nodes, "pickAddress").mockReturnValue(started.context.nodes.all[2]!.endpoint);
    expect(await started.fetchAgain()).toBe(0);
    expect(listIncidents(started)).toEqual([
      "node 2 returned OFFSET_OUT_OF_RANGE for offset 4 of t-0, but the consumer had read up to that offset",
    ]);
  });

  test.each([
    [[1], 0, 4],
    [[1, 3], 0, 4],
    [[1, 2, 3], 1, 0],
  ])(
    "at a former leader that the nodes %j name gives %i incidents, and leaves the consumer at %i",
    async (nodeIds, count, position) => {
      const started = await startFailover();
      nameFirstNode(started, nodeIds);
      expect([await started.fetchAgain(), started.history.incidents.size]).toEqual([position, count]);
    },
  );

  test.each([
    [29_000, 0],
    [31_000, 1],
  ])("behind a proxy, %i ms after a node's return, gives %i incidents", async (ms, count) => {
    const started = await startFailover();
    started.context.settings.proxy = started.context.nodes.all[2]!.endpoint;
    vi.setSystemTime(Date.now() + ms);
    await started.fetchAgain();
    expect(started.history.incidents.size).toBe(count);
  });

  test("counts if several nodes serve the partition at the same time", async () => {
    const started = await startScene();
    const { scene, partition, history, script } = started;
    const takeTurn = followPartition(scene, partition, false);
    await write(started);
    history.noteRecord("acknowledged", { name: "r9", partition, offset: 0 }, { by: "node 2", time: Date.now() + 1 });
    await write(started);
    await takeTurn();
    script.refuse("Fetch t-0", 1, errorCodes.OFFSET_OUT_OF_RANGE);
    script.after("Metadata", "each", ({ topics }: Body, { nodeId }) =>
      Object.assign(topics[0]?.partitions[0] ?? {}, { leaderId: nodeId }),
    );
    await expect(takeTurn()).rejects.toThrow("OFFSET_OUT_OF_RANGE");
    expect(history.incidents.size).toBe(1);
  });

  test("doesn't count before the consumer has read anything", async () => {
    const started = await startScene();
    started.script.refuse("Fetch t-0", 1, errorCodes.OFFSET_OUT_OF_RANGE);
    await expect(followPartition(started.scene, started.partition, false)()).rejects.toThrow("OFFSET_OUT_OF_RANGE");
    expect(listIncidents(started)).toEqual([]);
  });
});

describe("a refused batch", () => {
  test.each([
    ["OUT_OF_ORDER_SEQUENCE_NUMBER", ["out-of-order"]],
    ["UNKNOWN_PRODUCER_ID", ["forgotten"]],
    ["NOT_ENOUGH_REPLICAS", []],
  ] as const)("with %s gives the incidents %j, if it's the next one", async (error, symptoms) => {
    const started = await startScene();
    const takeTurn = writeWithRetries(started.scene, started.partition);
    started.script.refuse("Produce t-0", 2, errorCodes[error]);
    await takeTurn();
    await expect(takeTurn()).rejects.toThrow(error);
    const incident = `node 1 returned ${error} for a batch of t-0, but that was its producer's oldest unacknowledged batch`;
    expect(listIncidents(started)).toEqual(symptoms.map(() => incident));
    expect([...started.history.incidents.values()].map(({ symptom }) => symptom)).toEqual(symptoms);
  });

  test("is excused at a former leader, and its producer sends it again", async () => {
    const started = await startScene();
    const { context, scene, partition, script, cluster } = started;
    const takeTurn = writeWithRetries(scene, partition);
    vi.setSystemTime(Date.now() + 1000);
    await takeTurn();
    await context.nodes.pause([context.nodes.all[0]!]);
    script.after("Produce", 1, ({ responses }: Body) => {
      responses[0].partitionResponses[0].errorCode = errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
    });
    await expect(takeTurn()).rejects.toMatchObject({ cell: "stops", details: { retry: "later" } });
    started.client.forgetRoutes();
    await takeTurn();
    const sequences = cluster.getPartition("t-0").batches.map(({ baseSequence }) => baseSequence);
    expect([listIncidents(started), sequences]).toEqual([[], [0, 2]]);
  });

  test("is legal if it repeats an acknowledged one, and the producer goes on", async () => {
    const started = await startScene();
    const takeTurn = writeWithRetries(started.scene, started.partition);
    started.script.refuse("Produce t-0", 2, errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    await takeTurn();
    started.clock.step++;
    await takeTurn();
    const sequences = started.cluster.getPartition("t-0").batches.map(({ baseSequence }) => baseSequence);
    expect([listIncidents(started), sequences]).toEqual([[], [0, 2]]);
  });

  test.each([
    ["the replaced producer", 3, 0],
    ["its successor", 4, 1],
  ])("of %s, in request %i, gives %i incidents", async (_, occasion, count) => {
    const started = await startScene();
    const { scene, plan, context, script } = started;
    const { takeTurn } = new Transactor(scene, {
      transactionalId: "t-t0",
      partitions: plan.transactionPartitions.slice(0, 1),
      findCommitPartition: undefined,
      signal: context.signal,
      onRetry() {},
    });
    script.after("Produce", occasion, ({ responses }: Body) => {
      responses[0].partitionResponses[0].errorCode = errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
    });
    await takeTurn();
    await takeTurn().catch(() => {});
    expect(started.history.incidents.size).toBe(count);
  });
});

test.each([
  [1, 2n, []],
  [1, 1n, ["node 1 returned 1 as the end of t-0, but offset 1 was acknowledged before that request"]],
  [0, -1n, []],
])("after %i batches, the end %i gives the incidents %j", async (batchCount, offset, incidents) => {
  const started = await startScene();
  if (batchCount > 0) await write(started);
  started.script.after("ListOffsets", "each", ({ topics }: Body) => Object.assign(topics[0].partitions[0], { offset }));
  await lookUpEnd(started.scene, started.partition);
  expect(listIncidents(started)).toEqual(incidents);
});

describe("a committed offset", () => {
  const limitOffsetFetch = (maxVersion: number) =>
    changeResponses("ApiVersions", (response) => {
      response.apiKeys.find(({ apiKey }: Body) => apiKey === apiKeys.OffsetFetch).maxVersion = maxVersion;
    });
  const UNSTABLE = { committedOffset: -1n, errorCode: errorCodes.UNSTABLE_OFFSET_COMMIT };

  function changeOffsets({ script }: Started, fields: Body): void {
    script.after("OffsetFetch", "each", (response: Body) =>
      Object.assign((response.groups?.[0] ?? response).topics[0].partitions[0], fields),
    );
  }

  // The commits have the offsets 1, 2 and so on.
  test.each([
    [true, 2, { committedOffset: 2n }, ""],
    [true, 2, { committedOffset: 1n }, "offset 1"],
    [true, 1, { committedOffset: -1n }, "no offset"],
    [true, 1, { partitionIndex: 5 }, "no offset"],
    [true, 2, UNSTABLE, ""],
    [false, 2, { committedOffset: 1n }, ""],
    [false, 1, { committedOffset: -1n }, ""],
    [false, 2, { committedOffset: -1n }, "no offset"],
  ])(
    "with RequireStable: %s, after %i commits, is outdated with %o: %j",
    async (hasFlag, commitCount, fields, returned) => {
      const started = await startScene(limitOffsetFetch(hasFlag ? 7 : 6));
      for (let count = 0; count < commitCount; count++) await prepareCommit(started.scene, "g", started.partition)();
      changeOffsets(started, fields);
      const problem = await lookUpCommits(started.scene, "g").catch(({ message }) => message);
      expect(problem).toBe(fields === UNSTABLE ? "OffsetFetch returns UNSTABLE_OFFSET_COMMIT" : undefined);
      const incident = `node 2 returned ${returned} of group g, for partition 0, but offset ${commitCount} was committed before that request`;
      expect(listIncidents(started)).toEqual(returned ? [incident] : []);
    },
  );

  test.each([
    [0, 1],
    [errorCodes.COORDINATOR_NOT_AVAILABLE, 0],
  ])(
    "that a restarted coordinator lacks gives, if FindCoordinator has the error %i, %i incidents",
    async (errorCode, count) => {
      const started = await startScene();
      const { scene, partition, context, cluster, script } = started;
      vi.setSystemTime(Date.now() + 1000);
      await prepareCommit(scene, "g", partition)();
      await context.nodes.kill(context.nodes.all[1]!);
      await context.nodes.start([context.nodes.all[1]!]);
      cluster.coordinator = 2;
      script.refuse("FindCoordinator", "each", errorCode);
      changeOffsets(started, { committedOffset: -1n });
      await lookUpCommits(scene, "g");
      expect(started.history.incidents.size).toBe(count);
    },
  );

  test("is asked for with RequireStable, and needn't have a commit that is acknowledged meanwhile", async () => {
    const started = await startScene();
    const { scene, partition, script, history } = started;
    await prepareCommit(scene, "g", partition)();
    const flags: unknown[] = [];
    script.after("OffsetFetch", "each", (_response, { decoded }) => {
      flags.push(decoded!.body.requireStable);
      history.addCommit("g", partition).acknowledged = { by: "node 2", time: Date.now() };
    });
    await lookUpCommits(scene, "g");
    expect([flags, listIncidents(started)]).toEqual([[true], []]);
  });

  test.each([
    ["committed", 1],
    ["unknown", 0],
  ] as const)("of a transaction that is %s gives %i incidents, if it's missing", async (state, count) => {
    const started = await startScene();
    const commit = started.history.addCommit("g", started.partition, { name: "t1", state, isOpen: false });
    commit.acknowledged = { by: "node 2", time: Date.now() };
    await lookUpCommits(started.scene, "g");
    expect(started.history.incidents.size).toBe(count);
  });

  test.each([
    [2, 0],
    [3, 1],
  ])("that node %i lacks gives %i incidents, if node 3 has replaced node 2", async (nodeId, count) => {
    const started = await startScene();
    const { scene, partition, cluster, client, context, script } = started;
    for (const coordinator of [2, 3]) {
      vi.setSystemTime(Date.now() + 1000);
      cluster.coordinator = coordinator;
      client.forgetRoutes();
      await prepareCommit(scene, "g", partition)();
    }
    vi.spyOn(client, "findCoordinator").mockResolvedValue({
      nodeId,
      endpoint: context.nodes.all[nodeId - 1]!.endpoint,
    });
    script.after("OffsetFetch", "each", ({ groups }: Body) => {
      groups[0] = { groupId: "g", topics: [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset: 1n }] }] };
    });
    await lookUpCommits(scene, "g");
    expect(started.history.incidents.size).toBe(count);
  });
});
