import { describe, expect, test } from "vitest";
import { mayBe } from "../../../../src/traffic/analysis/index.ts";
import { range } from "../../diagnosis/script.ts";
import { ledgerOf, plain } from "../plain-facts.ts";

/** Takes a Metadata response each second, from second 1 on. */
async function clusterOf(...responses: object[]): Promise<Record<string, unknown>> {
  const { cluster } = await ledgerOf((script) => {
    const peer = script.connect("c");
    for (const [i, response] of responses.entries()) peer.ask(i + 1, "Metadata", {}, response);
  });
  return plain(cluster)!;
}

const node = (nodeId: number, host = `kafka-${nodeId}`): object => ({ nodeId, host, port: 9092 });
const led = (...leaders: number[]): object => ({
  topics: [{ name: "orders", partitions: leaders.map((leaderId, partitionIndex) => ({ partitionIndex, leaderId })) }],
});

describe("a node", () => {
  test("keeps its last address, also when it has gone", async () => {
    const cluster = await clusterOf({ brokers: [node(1), node(2)] }, { brokers: [node(1, "new"), node(1, "new")] });
    expect(cluster).toMatchObject({ nodes: { 1: "new:9092", 2: "kafka-2:9092" }, shared: undefined });
  });

  test("can share its address with others", async () => {
    const cluster = await clusterOf({ brokers: [node(2, "lb"), node(10, "lb"), node(1, "lb"), node(4)] });
    expect(cluster.shared).toEqual({ address: "lb:9092", nodes: [1, 2, 10], time: 1, exchange: 1 });
  });
});

describe("a topic", () => {
  const inCluster = (clusterId: string | null): object => ({ ...led(1), clusterId });

  test.each<[string, object[], object | undefined]>([
    [
      "has the leader of each partition",
      [led(1, 0), led(1, 0)],
      { last: 2, leaders: [1, 0], formerLeaders: undefined, grownAt: 0, isShared: false },
    ],
    [
      "remembers former leaders",
      [led(0, 1), led(2, 1), led(-1, 1), led(3, 1)],
      { leaders: [3, 1], formerLeaders: { 0: [0, 2] } },
    ],
    ["remembers nine of them", range(11).map((id) => led(id)), { formerLeaders: { 0: range(9) } }],
    ["has the time when it got more partitions", [led(1), led(1, 1), led(1, 1), led(1)], { grownAt: 2, leaders: [1] }],
    [
      "has no leader for a partition that Metadata lacks",
      [{ topics: [{ name: "orders", partitions: [{ partitionIndex: 5 }] }] }],
      { leaders: [-1] },
    ],
    ["isn't listed with an error", [{ topics: [{ name: "orders", errorCode: 3 }] }], undefined],
    [
      "is shared if two clusters have it",
      [inCluster(null), inCluster("a"), inCluster("b"), inCluster("a")],
      { clusterId: "a", isShared: true },
    ],
    [
      "isn't shared if a response lacks the cluster",
      [inCluster("a"), inCluster(null), inCluster("a")],
      { isShared: false },
    ],
    ["keeps 40 characters of the cluster's ID", [inCluster("x".repeat(41))], { clusterId: "x".repeat(40) }],
  ])("%s", async (_, responses, orders) => {
    expect({ orders: undefined, ...((await clusterOf(...responses)).topics as object) }).toMatchObject({ orders });
  });
});

describe("the replicas of a partition", () => {
  const state = (leaderId: number, isrNodes: number[], replicaNodes = [0, 1], live = [0, 1]): object => ({
    brokers: live.map((id) => node(id)),
    topics: [
      {
        name: "orders",
        partitions: [
          { leaderId, replicaNodes, isrNodes },
          { partitionIndex: 1, leaderId: 1 },
        ],
      },
    ],
  });

  test("aren't followed while all are in sync", async () => {
    expect((await clusterOf(state(0, [0, 1]))).troubled).toEqual({});
  });

  test("have each state from the first trouble on", async () => {
    const cluster = await clusterOf(
      state(0, [0, 1]),
      state(0, [0]),
      state(0, [0]),
      state(0, [0], [0, 1], [0]),
      state(0, [0, 1]),
    );
    const same = { leader: 0, replicas: [0, 1] };
    expect(cluster.troubled).toEqual({
      "orders-0": [
        { ...same, inSync: [0], offline: [], time: 2, last: 3, exchange: 2 },
        { ...same, inSync: [0], offline: [1], time: 4, last: 4, exchange: 4 },
        { ...same, inSync: [0, 1], offline: [], time: 5, last: 5, exchange: 5 },
      ],
      // Its leader is missing from the fourth list of brokers.
      "orders-1": [
        { leader: 1, replicas: [], inSync: [], offline: [1], time: 4, last: 4, exchange: 4 },
        { leader: 1, replicas: [], inSync: [], offline: [], time: 5, last: 5, exchange: 5 },
      ],
    });
  });

  test("are in trouble without a leader, and nine of them are kept", async () => {
    const cluster = await clusterOf(state(-1, range(10), range(10)));
    expect(cluster.troubled).toMatchObject({ "orders-0": [{ leader: -1, replicas: range(9), inSync: range(9) }] });
  });

  test("have their last six states", async () => {
    const cluster = await clusterOf(...range(7).map((leader) => state(leader, [0])));
    expect(cluster.troubled).toMatchObject({ "orders-0": [1, 2, 3, 4, 5, 6].map((leader) => ({ leader })) });
  });
});

test.each([
  ["10.0.0.1:9092", "10.0.0.1:9092", true],
  ["10.0.0.1:9092", "10.0.0.2:9092", false],
  ["[fe80::1]:9092", "[fe80::2]:9092", false],
  ["kafka-1:9092", "10.0.0.2:9092", true],
  ["kafka-1:9092", "10.0.0.2:19092", false],
  ["localhost:9092", "127.0.0.1:9092", true],
  ["localhost:9092", "[::1]:9092", true],
  ["localhost:9092", "10.127.0.1:9092", false],
])("the advertised %s may be %s: %s", (advertised, address, expected) => {
  expect(mayBe(advertised, address)).toBe(expected);
});
