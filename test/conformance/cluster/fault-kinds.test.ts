import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { CLUSTER_FAULT_KINDS, parseFault } from "../../../src/conformance/cluster/index.ts";
import { type DirectClient, makeBatch, schedule, testCluster } from "./direct-client.ts";

/** Sends Metadata to a node, and returns what the faults did. */
async function listFaults(client: DirectClient, nodeId = 1): Promise<string[]> {
  await client.send("Metadata", 12, { topics: null }, nodeId);
  return client.lastCall.faults;
}

const join = (client: DirectClient) => client.askCoordinator("JoinGroup", 3, { protocols: [{ name: "range" }] });

// Each row is a fault, what it does at node 1 with a joined group, what it does at node 3 without one, and whether it excuses a stop.
for (const [words, atLeader, atIdleNode, excusesStop] of [
  ["delay=1s", "the request takes 1000 ms", "same", true],
  ["delay=1s after", "the response takes 1000 ms", "same", true],
  ["throttle=1s", "the client is throttled for 1000 ms", "same", true],
  ["disconnect", "the request is lost", "same", true],
  ["disconnect after", "the response is lost", "same", true],
  ["truncate", "half of the response is lost", "same", true],
  ["silence", "the connection goes silent", "same", true],
  ["outage=1s", "node 1 refuses connections for 1000 ms", "node 3 refuses connections for 1000 ms", true],
  [
    "restart=1s",
    "node 1 stops for 1000 ms, and node 2 takes over",
    "node 3 stops for 1000 ms, and node 1 takes over",
    true,
  ],
  ["hang", "node 1 hangs, and node 2 takes over", "node 3 hangs, and node 1 takes over", true],
  ["move-leader", "a-0 moves to node 2, b-0 moves to node 2", undefined, false],
  [
    "stale-leader=1s",
    "a-0 moves to node 2, b-0 moves to node 2, which the remaining node learns after 1000 ms",
    undefined,
    true,
  ],
  ["no-leader=1s", "no node leads a-0, b-0 for 1000 ms", undefined, true],
  ["move-coordinator", "the coordinator moves to the next node", "same", true],
  ["rebalance", "a rebalance begins", undefined, false],
  ["add-member=1s", "another member has some partitions for 1000 ms", undefined, false],
  ["remove-member", "the coordinator removes the member", undefined, true],
  ["evict-sessions", "the nodes forget their fetch sessions", "same", true],
] as const) {
  testCluster(`${words} says what it did`, async (client, cluster) => {
    cluster.createTopic("b", [0n]);
    await join(client);
    const faults = schedule(client, `Metadata times=1 ${words}`);
    expect([faults.excusesStop, await listFaults(client), faults.excusesStop]).toEqual([
      false,
      [atLeader],
      excusesStop,
    ]);
  });
  testCluster(
    `${words} ${atIdleNode ? "also hits" : "waits at"} a node without partitions and members`,
    async (client, cluster) => {
      cluster.getGroup("g");
      const faults = schedule(client, `Metadata times=1 ${words}`);
      expect([(await listFaults(client, 3))[0], faults.isWaiting]).toEqual([
        atIdleNode === "same" ? atLeader : atIdleNode,
        !atIdleNode,
      ]);
    },
  );
}

test.each([
  ["needsTimeout", ["silence", "hang"]],
  ["needsConsumer", ["rebalance", "add-member", "remove-member", "evict-sessions"]],
] as const)("%s is true of %j", (trait, words) => {
  expect(Object.keys(CLUSTER_FAULT_KINDS).filter((word) => CLUSTER_FAULT_KINDS[word]![trait])).toEqual(words);
});

for (const [first, second] of [
  ["outage=1s", "outage=1s"],
  ["outage=1s", "hang"],
  ["restart=1s", "stale-leader=1s"],
])
  testCluster(`during ${first}, ${second} waits`, async (client) => {
    schedule(client, `Metadata times=1 ${first}`, `then Metadata times=1 ${second}`);
    await listFaults(client);
    expect(await listFaults(client, 2)).toEqual([]);
    await sleep(1001);
    expect(await listFaults(client, 2)).toHaveLength(1);
  });

testCluster("after a hang, no other node goes down", async (client) => {
  schedule(client, "Metadata times=1 hang", "then Metadata times=1 restart=1s");
  await listFaults(client);
  expect(await listFaults(client, 2)).toEqual([]);
});

for (const [nodeId, coordinators] of [
  [1, [2, 3]],
  [2, [3, 3]],
  [3, [2, 1]],
] as const)
  testCluster(`if node ${nodeId} stops, only its own coordinators move`, async (client, cluster) => {
    schedule(client, "Metadata times=1 restart=1s");
    await listFaults(client, nodeId);
    expect([cluster.coordinator, cluster.transactionCoordinator]).toEqual(coordinators);
  });

testCluster(
  "a partition without a leader doesn't move, and a returning node doesn't get it",
  async (client, { logs }) => {
    const lines = ["restart=1s", "no-leader=2s", "move-leader"].map(
      (words) => `Produce topic=a partition=0 times=1 ${words}`,
    );
    const faults = schedule(client, ...lines);
    await client.produce(makeBatch());
    await sleep(1001);
    expect([faults.listHits().map(({ word }) => word), logs[0]!.leader]).toEqual([["restart", "no-leader"], -1]);
  },
);

testCluster(
  "another member stays until the client has met it, but for at most five more seconds",
  async (client, cluster) => {
    await join(client);
    const faults = schedule(client, "Metadata times=2 add-member=1s");
    const { withheld } = cluster.getGroup("g");
    await listFaults(client);
    expect([await listFaults(client), [...withheld].map(({ name }) => name)]).toEqual([[], ["a-1"]]);
    await sleep(5950);
    expect(faults.isActive).toBe(true);
    await sleep(100);
    expect([faults.isActive, withheld.size]).toEqual([false, 0]);
  },
);

testCluster("a member isn't removed while it joins", async (client) => {
  await join(client);
  schedule(client, "Metadata times=1 rebalance", "Metadata times=1 remove-member");
  expect(await listFaults(client)).toEqual(["a rebalance begins"]);
});

testCluster("a throttle is in the response and lasts that long, but never hits Fetch", async (client) => {
  const faults = schedule(client, "* times=1 throttle=300ms");
  await client.fetch(10n);
  expect([faults.isActive, faults.findPending()]).toEqual([false, "any"]);
  expect([(await client.send("Metadata", 12)).throttleTimeMs, faults.isActive]).toEqual([300, true]);
  await sleep(301);
  expect([(await client.send("Metadata", 12)).throttleTimeMs, faults.isActive]).toEqual([0, false]);
});

testCluster("of two delays at one request, the longer one counts", async (client) => {
  schedule(client, "Metadata times=1 delay=2s", "Metadata times=1 delay=1s", "Metadata times=1 throttle=5s");
  await listFaults(client);
  expect(client.lastCall.respondedAt - client.lastCall.requestedAt).toBe(2000);
});

testCluster("a pending line says how many requests it has matched, unless it is optional", async (client) => {
  const faults = schedule(client, "Produce times=1 disconnect optional", "Metadata skip=2 times=1 disconnect");
  await listFaults(client);
  expect(faults.describePending()).toBe(
    "The line `Metadata skip=2 times=1 disconnect` matched 1 request, and never hit.",
  );
  await listFaults(client);
  await listFaults(client);
  expect([faults.describePending(), faults.isWaiting]).toEqual([undefined, true]);
});

testCluster("once the schedule is stopped, no fault begins", async (client) => {
  schedule(client, "Metadata times=1 disconnect").isStopped = true;
  expect(await listFaults(client)).toEqual([]);
});

testCluster(
  "one hit gives its error to each partition of the request, and is listed once",
  async (client, { logs }) => {
    logs[1]!.leader = 1;
    schedule(client, "Produce times=1 error=NOT_ENOUGH_REPLICAS");
    const partitionData = [0, 1].map((index) => ({ index, records: makeBatch() }));
    const { responses } = await client.send("Produce", 12, { acks: -1, topicData: [{ name: "a", partitionData }] });
    expect(responses![0]!.partitionResponses!.map(({ errorCode }) => errorCode)).toEqual([19, 19]);
    expect(client.lastCall.faults).toEqual(["the node returns NOT_ENOUGH_REPLICAS"]);
  },
);

for (const [api, version, makeFields] of [
  [
    "Produce",
    12,
    (topics) => ({
      topicData: topics.map(({ name, indexes }) => ({ name, partitionData: indexes.map((index) => ({ index })) })),
    }),
  ],
  [
    "Fetch",
    12,
    (topics) => ({
      topics: topics.map(({ name, indexes }) => ({
        topic: name,
        partitions: indexes.map((partition) => ({ partition })),
      })),
    }),
  ],
  [
    "ListOffsets",
    7,
    (topics) => ({
      topics: topics.map(({ name, indexes }) => ({
        name,
        partitions: indexes.map((partitionIndex) => ({ partitionIndex })),
      })),
    }),
  ],
] satisfies [string, number, (topics: { name: string; indexes: number[] }[]) => object][])
  testCluster(`a line for one partition hits each ${api} that names it`, async (client) => {
    const faults = schedule(client, `${api} topic=a partition=1 times=1 disconnect`);
    await client.send(
      api as "Fetch",
      version,
      makeFields([
        { name: "a", indexes: [0] },
        { name: "b", indexes: [1] },
      ]),
      2,
    );
    expect(faults.isWaiting).toBe(true);
    await client.send(
      api as "Fetch",
      version,
      makeFields([
        { name: "a", indexes: [0, 1] },
        { name: "b", indexes: [1] },
      ]),
      2,
    );
    expect(faults.isWaiting).toBe(false);
  });

testCluster("a Fetch in a session concerns each partition that its node leads", async (client) => {
  const faults = schedule(client, "Fetch topic=a partition=1 times=1 disconnect");
  await client.send("Fetch", 12, { sessionEpoch: 0 }, 2);
  await client.send("Fetch", 12, { sessionId: 1, sessionEpoch: 1 }, 1);
  expect(faults.isWaiting).toBe(true);
  await client.send("Fetch", 12, { sessionId: 1, sessionEpoch: 1 }, 2);
  expect(faults.isWaiting).toBe(false);
});

// Each row has a line that is refused, and a similar one that is accepted.
test.each([
  ["Produce api=Fetch times=1 disconnect", "Produce times=1 disconnect", "expected one API, or * for all"],
  [
    "Produce partition=0 times=1 disconnect",
    "Produce topic=a partition=0 times=1 disconnect",
    "expected one topic= with one partition=, or neither",
  ],
  [
    "Produce topic=a topic=b partition=0 partition=1 times=1 disconnect",
    "Produce topic=b partition=1 times=1 disconnect",
    "expected one topic= with one partition=, or neither",
  ],
  [
    "OffsetCommit topic=a partition=0 times=1 disconnect",
    "OffsetForLeaderEpoch topic=a partition=0 times=1 disconnect",
    "partition= needs one of Produce, Fetch, ListOffsets, OffsetForLeaderEpoch",
  ],
  ["* broker=1 broker=4 times=1 disconnect", "* broker=1 broker=3 times=1 disconnect", "broker: expected 1, 2 or 3"],
  ["* broker=0 times=1 disconnect", "* broker=1 times=1 disconnect", "broker: expected 1, 2 or 3"],
  ["* times=1 delay=10001ms", "* times=1 delay=10s", "expected one time of at most 10s"],
  ["* times=1 delay=1s..2s", "* times=1 delay=2s", "expected one time of at most 10s"],
  [
    "* times=21 disconnect",
    "* times=20 disconnect",
    "expected times= up to 20 or for= up to 10s, so that the fault ends",
  ],
  ["* for=10001ms disconnect", "* for=10s disconnect", "so that the fault ends"],
  ["Fetch times=1 throttle=1s", "Produce times=1 throttle=1s", "a case can't throttle Fetch: use delay"],
  ["* times=1 throttle=1s before", "* times=1 throttle=1s after", "throttle changes the response: leave out before"],
  ["* times=1 truncate before", "* times=1 truncate after", "truncate changes the response: leave out before"],
  [
    "Metadata times=1 error=NOT_COORDINATOR",
    "Heartbeat times=1 error=NOT_COORDINATOR",
    "a case can't give Metadata an error",
  ],
  [
    "Heartbeat times=1 error=NOT_COORDINATOR after",
    "Heartbeat times=1 error=NOT_COORDINATOR before",
    "for Heartbeat (NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE), got NOT_COORDINATOR after",
  ],
  [
    "Produce times=1 error=NOT_ENOUGH_REPLICAS after",
    "Produce times=1 error=REQUEST_TIMED_OUT before",
    "CONCURRENT_TRANSACTIONS), got NOT_ENOUGH_REPLICAS after",
  ],
])("`%s` is refused, and `%s` isn't", (wrong, right, reason) => {
  const ending = { code: "usage", reason: expect.toSatisfy((text: string) => text.endsWith(reason)) };
  expect(() => parseFault(wrong)).toThrow(expect.objectContaining(ending));
  expect(parseFault(right).text).toBe(right);
});
