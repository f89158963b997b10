import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { type NodeCall, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { type DirectClient, encodeRequest, makeBatch, makeClient, schedule, testCluster } from "./direct-client.ts";

const write = async (client: DirectClient, place = {}) => (await client.produce(makeBatch(), place)).errorCode;
const askLeader = async (client: DirectClient, nodeId: number) =>
  (await client.send("Metadata", 12, { topics: null }, nodeId)).topics![0]!.partitions![0]!.leaderId;

testCluster("a line counts its own partition's batches, and `then` waits for its hit", async (client, { logs }) => {
  const faults = schedule(
    client,
    "Produce topic=a partition=0 skip=1 times=1 error=REQUEST_TIMED_OUT",
    "then Produce times=1 error=NOT_ENOUGH_REPLICAS",
  );
  expect([await write(client, { index: 1, nodeId: 2 }), await write(client), faults.findPending()]).toEqual([
    0,
    0,
    "Produce a-0",
  ]);
  expect([await write(client), await write(client), await write(client)]).toEqual([
    errorCodes.REQUEST_TIMED_OUT,
    errorCodes.NOT_ENOUGH_REPLICAS,
    0,
  ]);
  expect([logs[0]!.batches.length, faults.findPending()]).toEqual([3, undefined]);
});

testCluster("`for` counts from the first hit", async (client) => {
  const faults = schedule(client, "Produce for=1s error=NOT_ENOUGH_REPLICAS");
  await sleep(5000);
  expect([faults.isActive, await write(client), await write(client), faults.isActive]).toEqual([false, 19, 19, true]);
  await sleep(1000);
  expect([faults.isActive, await write(client)]).toEqual([false, 0]);
});

for (const [words, batchCount, delivery] of [
  ["disconnect", 0, "close"],
  ["disconnect after", 1, "close"],
  ["truncate", 1, "half"],
  ["silence", 0, "whole"],
  ["broker=2 disconnect", 1, "whole"],
] as const)
  testCluster(`with ${words}, the log has ${batchCount} batches`, async (client, { logs }) => {
    schedule(client, `Produce times=1 ${words}`);
    await write(client);
    expect([logs[0]!.batches.length, client.lastCall.delivery]).toEqual([batchCount, delivery]);
  });

testCluster("a delayed write is dropped if its client has gone", async (client, { logs }) => {
  schedule(client, "Produce times=1 delay=1s");
  const result = write(client);
  client.connections.get(1)!.isOpen = false;
  expect([await result, logs[0]!.batches]).toEqual([undefined, []]);
});

testCluster("an error waits for a request that can get it", async (client) => {
  const faults = schedule(client, "OffsetFetch times=1 error=UNSTABLE_OFFSET_COMMIT");
  for (const requireStable of [false, true]) {
    await client.askCoordinator("OffsetFetch", 7, { requireStable, topics: [{ name: "a", partitionIndexes: [0] }] });
    expect(faults.isWaiting).toBe(!requireStable);
  }
});

for (const [words, during, after] of [
  ["move-leader", [2, 2], 2],
  ["stale-leader=1s", [2, 1], 2],
  ["no-leader=1s", [-1, -1], 2],
  ["outage=1s", [1, 1], 1],
  ["restart=1s", [2, 2], 1],
  ["hang", [2, 2], 2],
] as const)
  testCluster(`the leader that the other nodes name with ${words}`, async (client) => {
    schedule(client, `Produce times=1 ${words}`);
    await write(client);
    expect([await askLeader(client, 2), await askLeader(client, 3)]).toEqual(during);
    await sleep(1001);
    expect(await askLeader(client, 3)).toBe(after);
  });

testCluster("a node that has stored a batch doesn't forget the topic", async (client) => {
  schedule(client, "Produce skip=1 times=1 error=UNKNOWN_TOPIC_OR_PARTITION");
  expect([await write(client), await write(client), await write(client, { index: 1, nodeId: 2 })]).toEqual([0, 0, 3]);
});

testCluster("only one node is down at a time", async (client, { nodes }) => {
  schedule(client, "Metadata times=3 restart=1s");
  await client.send("Metadata", 12);
  expect([await askLeader(client, 2), nodes.length]).toEqual([2, 2]);
});

async function serveWithFault(line: string) {
  const client = makeClient();
  const faults = schedule(client, line);
  const calls: NodeCall[] = [];
  const server = await serveCluster(client.cluster, {
    onCall: (call) => calls.push(call),
    onError: expect.unreachable as never,
  });
  onTestFinished(server.close);
  const { port } = client.cluster.nodes[0]!;
  const ask = () => {
    const socket = connect(port, "127.0.0.1").on("error", () => {});
    socket.write(encodeRequest("ApiVersions", 0));
    return socket;
  };
  return { ask, calls, faults, port, cluster: client.cluster };
}

test("a stopped node refuses connections, and returns on its port", async () => {
  const { ask, cluster, port } = await serveWithFault("* times=1 outage=10s");
  await new Promise((resolve) => ask().on("close", resolve));
  expect((await once(ask(), "error"))[0].code).toBe("ECONNREFUSED");
  cluster.setListening(port, true);
  await sleep(1);
  expect((await once(ask(), "data"))[0].readInt32BE(4)).toBe(7);
});

test("a hanging node accepts connections, and sends nothing", async () => {
  const { ask, calls } = await serveWithFault("* times=1 hang");
  const first = ask();
  await expect.poll(() => calls.length, { timeout: 20_000 }).toBe(1);
  const second = ask();
  await expect.poll(() => calls.length, { timeout: 20_000 }).toBe(2);
  await sleep(50);
  expect([first.bytesRead, second.bytesRead, first.destroyed, second.destroyed]).toEqual([0, 0, false, false]);
});
