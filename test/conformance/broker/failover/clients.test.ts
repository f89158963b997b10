// The clients of the load, one turn at a time, and the reading at the end.
import { describe, expect, test, vi } from "vitest";
import { account } from "../../../../src/conformance/broker/failover/accounting.ts";
import {
  makeBatch,
  prepareCommit,
  sendBatch,
  writeWithRetries,
} from "../../../../src/conformance/broker/failover/actors.ts";
import { followPartition, readLog } from "../../../../src/conformance/broker/failover/readers.ts";
import { Transactor } from "../../../../src/conformance/broker/failover/transactor.ts";
import { UseProblem } from "../../../../src/conformance/broker/imitation/problem.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { readBatches } from "../../../../src/core/records/index.ts";
import { startScene } from "./in-process.ts";

type Started = Awaited<ReturnType<typeof startScene>>;

async function writeBatches({ scene, partition, history }: Started, count: number): Promise<void> {
  for (let index = 0; index < count; index++) await sendBatch(scene, partition, makeBatch(history));
}

function changeFetches({ script }: Started, change: (result: Body) => unknown): void {
  script.after("Fetch", "each", ({ responses }: Body) => change(responses[0].partitions[0]));
}

describe("an idempotent writer", () => {
  /** `sent` gets the producer ID and the sequence of each batch. */
  async function startWriter() {
    const started = await startScene();
    const sent: [bigint, number][] = [];
    started.script.before("Produce", "each", ({ topicData }: Body) => {
      const [batch] = readBatches(topicData[0].partitionData[0].records).batches as Body[];
      sent.push([batch!.producerId, batch!.baseSequence]);
    });
    const listSequences = (): number[] => sent.map(([, sequence]) => sequence);
    return { ...started, sent, listSequences, takeTurn: writeWithRetries(started.scene, started.partition) };
  }

  test("repeats its last batch once in each step", async () => {
    const { takeTurn, clock, listSequences, history } = await startWriter();
    for (const step of [0, 0, 1, 1]) {
      clock.step = step;
      await takeTurn();
    }
    expect(listSequences()).toEqual([0, 2, 2, 4, 6]);
    expect(history.records.map(({ name, offset }) => `${name}@${offset}`).join(" ")).toBe(
      "r1@0 r2@1 r3@2 r4@3 r5@4 r6@5 r7@6 r8@7",
    );
    expect(history.records[0]!.acknowledged!.by).toMatch(/^node [123]$/);
  });

  test.each([
    ["NOT_ENOUGH_REPLICAS", [0, 2, 0, 2], 1],
    ["OUT_OF_ORDER_SEQUENCE_NUMBER", [0, 2, 0], 2],
  ] as const)("after %s sends the sequences %j, as %i producers", async (error, sequences, producerCount) => {
    const { takeTurn, script, sent, listSequences } = await startWriter();
    script.refuse("Produce t-0", 2, errorCodes[error]);
    await takeTurn();
    await expect(takeTurn()).rejects.toThrow(error);
    await takeTurn();
    expect([listSequences(), new Set(sent.map(([id]) => id)).size]).toEqual([sequences, producerCount]);
  });

  test("takes DUPLICATE_SEQUENCE_NUMBER as an acknowledgement without an offset", async () => {
    const { takeTurn, script, history } = await startWriter();
    script.refuse("Produce t-0", 1, errorCodes.DUPLICATE_SEQUENCE_NUMBER);
    await takeTurn();
    expect(history.records).toMatchObject(["r1", "r2"].map((name) => ({ name, offset: -1, acknowledged: {} })));
  });

  test.each([{ producerId: -1n }, { producerEpoch: -1 }])("doesn't write with %o", async (fields) => {
    const { takeTurn, script, sent } = await startWriter();
    script.after("InitProducerId", "each", (response) => Object.assign(response, fields));
    await expect(takeTurn()).rejects.toThrow("a producer ID");
    expect(sent).toEqual([]);
  });
});

describe("a consumer", () => {
  test("notes each record, and starts again after OFFSET_OUT_OF_RANGE", async () => {
    const started = await startScene();
    const { scene, partition, script, history } = started;
    const offsets: bigint[] = [];
    script.before("Fetch", "each", ({ topics }: Body) => offsets.push(topics[0].partitions[0].fetchOffset));
    script.refuse("Fetch t-0", 2, errorCodes.OFFSET_OUT_OF_RANGE);
    await writeBatches(started, 1);
    const takeTurn = followPartition(scene, partition, false);
    await takeTurn();
    await expect(takeTurn()).rejects.toThrow("OFFSET_OUT_OF_RANGE");
    await takeTurn();
    await takeTurn();
    expect(offsets).toEqual([0n, 2n, 0n, 2n]);
    expect(history.records.filter(({ delivered }) => delivered).map(({ name }) => name)).toEqual(["r1", "r2"]);
  });

  test("is stuck without an acknowledged record, unless a transaction may hide it", async () => {
    const started = await startScene();
    const { scene, partition } = started;
    await writeBatches(started, 1);
    changeFetches(started, (result) => Object.assign(result, { records: new Uint8Array() }));
    await followPartition(scene, partition, true)();
    await expect(followPartition(scene, partition, false)()).rejects.toThrow(
      "Fetch returns no record, although offset 1 is acknowledged",
    );
  });

  test.each([
    [{}, true],
    [{ lastStableOffset: 0n }, false],
  ])("with read_committed and %o is stuck without a committed record: %s", async (fields, isStuck) => {
    const started = await startScene();
    const { scene, partition, history } = started;
    await writeBatches(started, 1);
    history.transactions.set("r1", { name: "t1", state: "committed", isOpen: false });
    changeFetches(started, (result) => Object.assign(result, { records: new Uint8Array() }, fields));
    const problem = await followPartition(scene, partition, true)().catch(({ message }) => message);
    expect(problem).toBe(isStuck ? "Fetch returns no record, although offset 0 is acknowledged" : undefined);
  });

  test.each([
    [{}, false, 4, false],
    [{ highWatermark: 1n }, false, 4, false],
    [{ lastStableOffset: 0n, records: null }, true, 0, true],
    [{ lastStableOffset: 0n, records: null }, false, 0, false],
    [{ lastStableOffset: -1n }, true, 4, false],
    [{}, true, 4, false],
  ])(
    "with %o (read_committed: %s) reads back to offset %i (held back: %s)",
    async (fields, isCommitted, endOffset, isHeldBack) => {
      const started = await startScene();
      await writeBatches(started, 2);
      changeFetches(started, (result) => Object.assign(result, fields));
      const offsets = new Map(["r1", "r2", "r3", "r4"].slice(0, endOffset).map((name, offset) => [name, [offset]]));
      expect(await readLog(started.scene, started.partition, isCommitted)).toEqual({ offsets, endOffset, isHeldBack });
    },
  );
});

describe("a transactor", () => {
  /** `apis` gets each request, apart from those that find a node. */
  async function startTransactor() {
    const apis: string[] = [];
    const started = await startScene({
      swallows({ api: { name } }) {
        if (!["ApiVersions", "Metadata", "FindCoordinator"].includes(name)) apis.push(name);
        return false;
      },
    });
    const { scene, plan, context, partition } = started;
    const retries: string[] = [];
    const { takeTurn } = new Transactor(scene, {
      transactionalId: "t-t0",
      partitions: plan.transactionPartitions.slice(0, 1),
      findCommitPartition: () => partition,
      signal: context.signal,
      onRetry: ({ message }) => retries.push(message),
    });
    const listStates = (): string[] => [...new Set(scene.history.transactions.values())].map(({ state }) => state);
    return { ...started, takeTurn, retries, listStates, apis };
  }
  const TRANSACTION = ["AddPartitionsToTxn", "Produce", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn"];

  test("lets a replaced producer try once in each step, and aborts every third transaction", async () => {
    const { takeTurn, apis, listStates, history, clock } = await startTransactor();
    const listCalls = async (step: number): Promise<string[]> => {
      clock.step = step;
      await takeTurn();
      return apis.splice(0);
    };
    expect(await listCalls(0)).toEqual([
      "InitProducerId",
      "AddPartitionsToTxn",
      "Produce",
      // The first gets CONCURRENT_TRANSACTIONS.
      "InitProducerId",
      "InitProducerId",
      ...TRANSACTION,
    ]);
    expect(await listCalls(0)).toEqual(["Produce", "EndTxn", ...TRANSACTION]);
    expect(await listCalls(0)).toEqual(TRANSACTION);
    expect(await listCalls(1)).toEqual(["Produce", "EndTxn", ...TRANSACTION]);
    expect(listStates().join(" ")).toBe("aborted committed committed aborted committed");
    expect([...history.transactions.values()].filter(({ isOpen }) => isOpen)).toEqual([]);
    expect([history.unfenced.size, history.countAcknowledged()]).toEqual([
      0,
      { records: 10, transactions: 3, commits: 4 },
    ]);
  });

  test("notes that its own coordinator has committed", async () => {
    const { takeTurn, cluster, history } = await startTransactor();
    Object.assign(cluster, { coordinator: 1, transactionCoordinator: 3 });
    await takeTurn();
    expect([...history.transactions.values()].at(-1)!.committed!.by).toBe("node 3");
  });

  test("repeats a request after a problem for which no node is to blame", async () => {
    const { takeTurn, client, retries, listStates } = await startTransactor();
    vi.spyOn(client, "callCoordinator").mockRejectedValueOnce(new UseProblem("unclear", "the time was up"));
    await takeTurn();
    expect([retries[0], listStates()]).toEqual(["the time was up", ["aborted", "committed"]]);
  });

  test("notes a commit of the replaced producer", async () => {
    const { takeTurn, script, history } = await startTransactor();
    script.after("EndTxn", "each", (response) => Object.assign(response, { errorCode: 0 }));
    await takeTurn();
    await takeTurn();
    expect([...history.unfenced.keys()]).toEqual(["t-t0"]);
  });

  test.each([
    ["an error", false],
    ["a lost response", true],
  ])("repeats a request after %s (with a new epoch afterwards: %s)", async (_, isLost) => {
    const { takeTurn, script, apis, retries, listStates } = await startTransactor();
    if (isLost) script.after("AddPartitionsToTxn", 2, (_response, call) => Object.assign(call, { delivery: "close" }));
    else script.refuse("AddPartitionsToTxn", 2, errorCodes.COORDINATOR_NOT_AVAILABLE);
    await takeTurn();
    expect([listStates(), retries.at(-1)]).toEqual([
      ["aborted", "committed"],
      expect.stringMatching(/^AddPartitionsToTxn /),
    ]);
    apis.length = 0;
    await takeTurn();
    expect(apis.includes("InitProducerId")).toBe(isLost);
  });

  test.each([
    ["Produce t-tx-0", 2, "aborted"],
    ["EndTxn", 1, "unknown"],
  ] as const)(
    "gives up if %s is refused in its request %i, and the transaction is %s",
    async (api, occasion, state) => {
      const { takeTurn, script, listStates } = await startTransactor();
      script.refuse(api, occasion, errorCodes.INVALID_TXN_STATE);
      await expect(takeTurn()).rejects.toThrow("INVALID_TXN_STATE");
      expect(listStates()).toEqual(["aborted", state]);
    },
  );
});

describe("the accounting", () => {
  /** Writes two batches, and commits an offset. */
  async function startAccounting() {
    const started = await startScene();
    const { context, history, scene, partition } = started;
    await writeBatches(started, 2);
    await prepareCommit(scene, "t-g0", partition)();
    const plan = { ...started.plan, partitions: [partition], transactionPartitions: [] };
    const unreadable = new Set<string>();
    const startTime = Date.now();
    const summarize = async (isSettled = false) => {
      const differences = await account(context, { history, plan, unreadable, isSettled: () => isSettled });
      const names = new Set(differences.map(({ symptom, subject }) => `${symptom} ${subject}`));
      return [[...names], (Date.now() - startTime) / 1000];
    };
    return { ...started, summarize, unreadable, startTime };
  }

  test("doesn't wait if everything is there", async () => {
    expect(await (await startAccounting()).summarize()).toEqual([[], 0]);
  });

  test.each([
    [false, 30],
    [true, 0],
  ])("reports a loss (known already: %s) after %i s, with a timeout of 15 s", async (isSettled, seconds) => {
    const { cluster, summarize } = await startAccounting();
    cluster.getPartition("t-0")!.batches.pop();
    cluster.groups.get("t-g0")!.offsets.clear();
    expect(await summarize(isSettled)).toEqual([["lost r3", "lost r4", "rewound 5"], seconds]);
  });

  test("doesn't call a partition hidden if each reading lacks another record", async () => {
    const { context, history, script, partition, plan, unreadable } = await startAccounting();
    script.after("Fetch", "each", ({ responses }: Body) => {
      Object.assign(responses[0].partitions[0], { lastStableOffset: 0n, records: null });
    });
    const wait = context.wait;
    context.wait = (ms) => {
      vi.spyOn(history, "records", "get").mockReturnValue([
        { name: `r${Date.now()}`, partition, offset: 9, acknowledged: { by: "node 1", time: 0 } },
      ]);
      return wait(ms);
    };
    const scope = { history, plan: { ...plan, partitions: [], transactionPartitions: [partition] }, unreadable };
    expect(await account(context, { ...scope, isSettled: () => false })).toEqual([]);
  });

  test("forgets a difference that doesn't last", async () => {
    const { script, summarize, startTime } = await startAccounting();
    script.after("OffsetFetch", "each", ({ topics, groups }: Body) => {
      if (Date.now() < startTime + 20_000) (groups?.[0]?.topics ?? topics)[0].partitions[0].committedOffset = -1n;
    });
    expect(await summarize()).toEqual([[], 20]);
  });

  test.each([
    ["Fetch t-0", "NOT_LEADER_OR_FOLLOWER", "reads-stop", "t-0"],
    ["OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS", "commits-stop", "t-g0"],
  ] as const)("tries %s up to the limit, once, and calls nothing lost", async (request, error, symptom, subject) => {
    const { script, summarize, unreadable } = await startAccounting();
    script.refuse(request, "each", errorCodes[error]);
    expect([await summarize(), [...unreadable]]).toEqual([[[`${symptom} ${subject}`], 70], [subject]]);
  });
});
