import { describe, expect, test } from "vitest";
import type { Question } from "../../ledger/simulation/network.ts";
import { idsOf, listOffsets, type State, watch } from "./watch.ts";

/** The time of the last commit, for a consumer that commits at an interval. */
const lastCommit = (time: number, interval: number, phase = 0): number =>
  Math.floor((time + phase) / interval) * interval - phase;

describe("a lag", () => {
  test("that keeps rising is a problem, with the numbers of the table", async () => {
    const { findings, flows } = await watch((t) => ({ ends: [2000 + 60 * t], commits: [1000 + 40 * t] }));
    expect(findings).toMatchObject([{ id: "consumer-lag", severity: "problem" }]);
    expect(findings[0]!.details).toEqual([
      "Client `a` (10.0.3.7) is assigned partition `orders-0`.",
      "The lag grew from 1,000 to 1,300 records in 15 s, on 1 partition.",
      "Producers wrote 60 records per second there, and the group committed 40.",
    ]);
    expect(flows).toMatchObject([
      { topic: "orders", group: "billing", lag: 1300, trend: "rising", written: 900, read: 600 },
    ]);
  });

  test("is found through commits every 5 s", async () => {
    expect(await idsOf((t) => ({ ends: [2000 + 60 * t], commits: [1000 + 20 * lastCommit(t, 5, 1)] }))).toEqual([
      "consumer-lag",
    ]);
  });

  test("names a partition that gets most records", async () => {
    const members = { a: [0], b: [1] };
    const { findings } = await watch((t) => ({ ends: [500 + 18 * t, 2 * t], commits: [100 + 6 * t, 2 * t], members }));
    expect(findings[0]!.details).toContain(
      "Partition `orders-0` got 90 % of the new records of the topic's 2 partitions.",
    );
  });

  test("is unknown for a group that has never committed", async () => {
    const { findings, flows } = await watch((t) => ({ ends: [500 + 20 * t], commits: [-1] }));
    expect({ findings, flows }).toMatchObject({
      findings: [{ id: "no-commits", severity: "note" }],
      flows: [{ lag: null }],
    });
    expect(findings[0]!.details.join()).not.toContain("lag");
  });

  test("counts the partitions that a busy member leaves alone", async () => {
    const { findings } = await watch((t) => ({ ends: [500 + 10 * t, 500 + 10 * t], commits: [100 + 12 * t, 100] }));
    expect(findings.map(({ id }) => id)).toEqual(["consumer-lag"]);
    expect(findings[0]!.details[1]).toBe("The lag grew from 800 to 920 records in 15 s, on 2 partitions.");
  });

  test.for<[string, (t: number) => State]>([
    ["falls", (t) => ({ ends: [9000 + 10 * t, 9000 + 10 * t], commits: [100 + 90 * t, 100] })],
    ["is high and steady", (t) => ({ ends: [9000 + 50 * t], commits: [1000 + 50 * lastCommit(t, 5, 2)] })],
    [
      "jumps in one burst",
      (t) => ({ ends: [1000 + 50 * t + (t > 9 ? 10_000 : 0)], commits: [1000 + 50 * t + 50 * Math.max(t - 9, 0)] }),
    ],
    ["is the marker of a transaction", () => ({ ends: [101], commits: [100] })],
  ])("that %s is no finding", async ([, stateAt]) => {
    expect(await idsOf(stateAt)).toEqual([]);
  });

  test("between the commits of a healthy consumer is no problem, whatever their interval and phase", async () => {
    for (const interval of [1, 3, 5, 7, 10, 14, 30, 60])
      for (const phase of [0, 0.3, 0.6, 0.9].map((share) => share * interval)) {
        const ids = await idsOf((t) => ({
          ends: [10_000 + 100 * t],
          commits: [10_000 + 100 * lastCommit(t, interval, phase)],
        }));
        expect(
          ids.filter((id) => !id.startsWith("note")),
          `${interval} s, ${phase}`,
        ).toEqual([]);
      }
  });

  test("has no trend in one sample", async () => {
    const { findings, flows, notChecked } = await watch(() => ({ ends: [900], commits: [100] }), { seconds: 0 });
    expect({ findings, flows }).toMatchObject({ findings: [], flows: [{ lag: 800, trend: null }] });
    expect(notChecked.join()).toContain("Whether groups are stuck");
  });
});

describe("an offset that stands still", () => {
  const still = (t: number): State => ({ ends: [500 + 20 * t], commits: [100] });

  test("is only a note while rare commits explain it too, and the first line doesn't reassure", async () => {
    const { findings, headline } = await watch(still);
    expect(findings).toMatchObject([{ id: "stale-commits", severity: "note" }]);
    expect(headline).toMatch(/^No problem proven in cluster `prod`/);
  });

  test("is only listed as not checked for a group that you don't name", async () => {
    const { findings, notChecked } = await watch(still, { isNamed: false });
    expect(findings).toEqual([]);
    expect(notChecked.join()).toContain("Whether group `billing` can keep up");
  });

  test("is a problem after 65 s, but not for a sink of Connect", async () => {
    expect(await idsOf(still, { seconds: 63 })).toEqual(["note stale-commits"]);
    expect(await idsOf(still, { seconds: 66 })).toEqual(["stuck-consumer"]);
    const sink = (t: number): State => ({ ...still(t), members: { "connector-consumer-s3-0": [0] } });
    expect(await idsOf(sink, { seconds: 66 })).toEqual(["note stale-commits"]);
  });

  test.for<[string, Record<string, number[]>]>([
    ["the same member", { a: [0, 1] }],
    ["another member", { a: [0], b: [1] }],
  ])("is a problem if %s keeps up on another partition", async ([, members]) => {
    const { findings } = await watch((t) => ({ ends: [500 + 20 * t, 20 * t], commits: [100, 20 * t], members }));
    expect(findings).toMatchObject([{ summary: "Group `billing` is stuck at offset 100 of partition `orders-0`" }]);
  });

  test("is a problem if no member has the partition", async () => {
    const members = { a: [1] };
    expect(await idsOf((t) => ({ ends: [500 + 20 * t, 20 * t], commits: [100, 20 * t], members }))).toEqual([
      "unread-records",
    ]);
  });

  test("without members is only a problem if you name the group and records arrive", async () => {
    expect(await idsOf((t) => ({ ...still(t), members: {} }))).toEqual(["no-members"]);
    expect(await idsOf((t) => ({ ...still(t), members: {} }), { isNamed: false })).toEqual(["note no-members"]);
    expect(await idsOf(() => ({ ...still(0), members: {} }))).toEqual(["note no-members"]);
  });
});

describe("a change during the watch", () => {
  const seconds = 45;
  const until = (end: number) => (t: number) => 100 + 20 * Math.min(t, end);
  const [always, untilHalf] = [until(seconds), until(22)];
  const headlineOf = async (...args: Parameters<typeof watch>) => (await watch(...args)).headline;

  test.for<[string, string[], (t: number) => State]>([
    ["the member hangs", ["note stale-commits"], (t) => ({ ends: [always(t)], commits: [untilHalf(t)] })],
    [
      "one of two members hangs or pauses",
      ["note stale-commits"],
      (t) => ({ ends: [always(t), always(t)], commits: [until(5)(t), always(t)], members: { a: [0], b: [1] } }),
    ],
    [
      "a partition is paused",
      ["note stale-commits"],
      (t) => ({ ends: [always(t), always(t)], commits: [untilHalf(t), always(t)] }),
    ],
    [
      "partitions are paused one after the other",
      ["note stale-commits"],
      (t) => ({ ends: [always(t), always(t), always(t)], commits: [until(16)(t), until(32)(t), always(t)] }),
    ],
    [
      "the member leaves just before the end",
      ["note no-members"],
      (t) => ({ ends: [always(t)], commits: [until(42)(t)], ...(t > 42 && { members: {} }) }),
    ],
    [
      "the members leave one after the other",
      ["no-members", "note rebalance-storm"],
      (t) => ({
        ends: [always(t)],
        commits: [untilHalf(t)],
        members: { ...(t < 22 && { a: [0] }), ...(t < 15 && { b: [] }) },
      }),
    ],
    [
      "the member slows down",
      ["consumer-lag"],
      (t) => ({ ends: [always(t)], commits: [untilHalf(t) + 5 * Math.max(t - 22, 0)] }),
    ],
  ])("is named if %s", async ([, ids, stateAt]) => {
    expect(await idsOf(stateAt, { seconds })).toEqual(ids);
    expect(await headlineOf(stateAt, { seconds })).not.toMatch(/^No problems found/);
  });

  test("isn't reported once it's over", async () => {
    const stateAt = (t: number): State => ({ ends: [always(t)], commits: [t < 35 ? until(10)(t) : always(t)] });
    expect(await idsOf(stateAt, { seconds })).toEqual([]);
    expect(await headlineOf(stateAt, { seconds })).toMatch(/^No problems found/);
  });

  test("only gets a note after 65 s without a commit, and no finding if the member always pauses that long", async () => {
    const options = { seconds: 150 };
    const end = until(options.seconds);
    expect(await idsOf((t) => ({ ends: [end(t)], commits: [until(72)(t)] }), options)).toEqual(["note stale-commits"]);
    expect(await idsOf((t) => ({ ends: [end(t)], commits: [end(lastCommit(t, 80))] }), options)).toEqual([]);
  });

  test("isn't reported if a group that commits rarely commits once, early on", async () => {
    const stateAt = (t: number): State => ({ ends: [always(t)], commits: [always(t < 3 ? 0 : 3)], members: {} });
    expect(await idsOf(stateAt, { seconds })).toEqual([]);
  });

  test("isn't a problem for irregular commits, even if another member keeps up", async () => {
    for (const times of [[2, 4], [2, 4, 6, 20, 22], [15, 17, 19, 21], [3, 30, 32, 34], [40]]) {
      const commitAt = (t: number): number => always(times.findLast((time) => time <= t) ?? 0);
      const members = { a: [0], b: [1] };
      const stateAt = (t: number) => ({ ends: [always(t), always(t)], commits: [commitAt(t), always(t)], members });
      expect(await headlineOf(stateAt, { seconds }), `${times}`).toMatch(/^No problem/);
    }
  });

  test("that only shows in a rising lag leaves the result open", async () => {
    const stateAt = (t: number): State => ({ ends: [always(t)], commits: [always(lastCommit(Math.min(t, 30), 10))] });
    const { findings, flows, headline, notChecked } = await watch(stateAt, { seconds });
    expect({ findings, flows }).toMatchObject({ findings: [], flows: [{ trend: "rising" }] });
    expect(headline).toMatch(/^No problem proven/);
    expect(notChecked.join()).toContain("Whether group `billing` can keep up");
    const abandoned = (t: number): State => ({ ends: [always(t)], commits: [100], members: {} });
    expect(await headlineOf(abandoned, { isNamed: false })).toMatch(/^No problem proven/);
  });
});

describe("an offset outside the log", () => {
  test("is a problem if two or more offsets were deleted", async () => {
    expect(await idsOf(() => ({ ends: [102], commits: [100], starts: [102] }))).toEqual(["offset-reset"]);
    expect(await idsOf(() => ({ ends: [101], commits: [100], starts: [101] }))).toEqual([]);
  });

  test("is a problem if it is beyond the end", async () => {
    expect(await idsOf(() => ({ ends: [100], commits: [101] }))).toEqual(["wrong-commits"]);
  });

  test("beyond the end is a note without members, unless you name the group", async () => {
    const at = (offset: number) => (): State => ({ ends: [300], commits: [offset], members: {} });
    expect(await idsOf(at(301))).toEqual(["wrong-commits"]);
    expect(await idsOf(at(300), { isNamed: false })).toEqual([]);
    expect((await watch(at(301), { isNamed: false })).findings).toMatchObject([
      {
        severity: "note",
        summary: "Group `billing` has committed an offset beyond the end of partition `orders-0`",
        details: expect.arrayContaining([
          "The group is at offset 301 of partition `orders-0`, which ends at 300.",
          "The partition isn't assigned to any member.",
        ]),
      },
    ]);
  });
});

describe("an open transaction", () => {
  const blocked = (t: number): State => ({ ends: [500 + 20 * t], commits: [100], stable: [100] });
  const coordinator = (transactionState: string, partitions: number[]): Question[] => {
    const activeProducers = [{ producerId: 7n, currentTxnStartOffset: 100n }];
    const state = { transactionalId: "pay-1", producerId: 7n, transactionState };
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, activeProducers }] }];
    const details = {
      ...state,
      transactionTimeoutMs: 900_000,
      transactionStartTimeMs: 1_700_000_000_000n,
      topics: [{ topic: "orders", partitions }],
    };
    return [
      { api: "DescribeProducers", version: 0, request: {}, response: { topics } },
      { api: "ListTransactions", version: 0, request: {}, response: { transactionStates: [state] } },
      { api: "DescribeTransactions", version: 0, request: {}, response: { transactionStates: [details] } },
    ];
  };

  test("that blocks a group is named by its transactional ID", async () => {
    const { findings } = await watch(blocked, { after: [...coordinator("Ongoing", [0]), listOffsets([100], -1n, 1)] });
    expect(findings).toMatchObject([{ id: "open-transaction", severity: "problem" }]);
    expect(findings[0]!.subjects).toContain("pay-1");
  });

  test("doesn't block a group that has read past it", async () => {
    expect(await idsOf((t) => ({ ...blocked(t), commits: [500 + 20 * t] }))).toEqual([]);
  });

  test("only hangs if the partition is still held after the coordinator has ended it", async () => {
    const ended = coordinator("CompleteCommit", []);
    expect(await idsOf(blocked, { after: [...ended, listOffsets([100], -1n, 1)] })).toEqual(["hanging-transaction"]);
    expect(await idsOf(blocked, { after: [...ended, listOffsets([800], -1n, 1)] })).not.toContain(
      "hanging-transaction",
    );
  });
});

describe("rebalances", () => {
  const keepingUp = (t: number): State => ({ ends: [20 * t, 20 * t], commits: [20 * t, 20 * t] });

  test("are a problem if one client returns again and again", async () => {
    const { findings } = await watch((t) => ({
      ...keepingUp(t),
      members: { a: [0], [`b/${Math.floor(t / 4)}`]: [1] },
    }));
    expect(findings).toMatchObject([{ id: "rebalance-storm", severity: "problem" }]);
    expect(findings[0]!.details[0]).toBe("Client `b` (10.0.3.7) left 3 times and joined 3 times.");
  });

  test("of a deployment that keeps up are a note, and one is no finding", async () => {
    const deployed = (second: number) => (t: number) => ({
      ...keepingUp(t),
      members: { [`a/${t > 4}`]: [0], [`b/${t > second}`]: [1] },
    });
    expect(await idsOf(deployed(9))).toEqual(["note rebalance-storm"]);
    expect(await idsOf(deployed(99))).toEqual([]);
  });

  test("are a problem if one doesn't end while records wait", async () => {
    expect(await idsOf((t) => ({ ends: [500 + 20 * t], commits: [100], groupState: "Reconciling" }))).toEqual([
      "slow-rebalance",
    ]);
  });
});

test("a watch that is too short to see a lag rise doesn't pass a stopped consumer, named or not", async () => {
  for (const seconds of [0, 1.5, 4.5])
    for (const members of [{ a: [0] }, {}])
      for (const perSecond of [0, 20])
        for (const isNamed of [true, false]) {
          const stateAt = (t: number): State => ({ ends: [500 + perSecond * t], commits: [100], members });
          const { result } = await watch(stateAt, { seconds, isNamed });
          expect.soft(result, JSON.stringify({ seconds, members, perSecond, isNamed })).toBe("unproven");
        }
});
