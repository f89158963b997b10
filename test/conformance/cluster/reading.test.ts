import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { type DirectClient, makeBatch, testCluster } from "./direct-client.ts";

const listBatches = ({ records }: { records?: Uint8Array | null | undefined }) =>
  readBatches(records!).batches.map(({ baseOffset }) => baseOffset);

/** Writes the batches 10-11, 12 and 13. */
async function fill(client: DirectClient): Promise<void> {
  for (const timestamps of [[100, 200], [900], [300]]) await client.produce(makeBatch({}, timestamps));
}

async function lookUp(client: DirectClient, timestamp: bigint, fields = {}) {
  const topics = [{ name: "a", partitions: [{ timestamp, ...fields }] }];
  return (await client.send("ListOffsets", 9, { replicaId: -1, topics, ...fields })).topics![0]!.partitions![0]!;
}

testCluster("Fetch starts with the whole batch that has the offset", async (client) => {
  await fill(client);
  expect(await client.fetch(11n)).toMatchObject({
    errorCode: 0,
    highWatermark: 14n,
    lastStableOffset: 14n,
    logStartOffset: 10n,
    abortedTransactions: null,
  });
  expect(client.lines).toEqual(["a-0 from 11 → batches 10-11, 12, 13"]);
  expect(listBatches(await client.fetch(10n, { partitionMaxBytes: 1 }))).toEqual([10n]);
  expect(listBatches(await client.fetch(12n, { partitionMaxBytes: 2 * makeBatch().length }))).toEqual([12n, 13n]);
  for (const [offset, fields, errorCode] of [
    [9n, {}, errorCodes.OFFSET_OUT_OF_RANGE],
    [15n, {}, errorCodes.OFFSET_OUT_OF_RANGE],
    [10n, { lastFetchedEpoch: 6 }, errorCodes.OFFSET_OUT_OF_RANGE],
    [10n, { currentLeaderEpoch: 0 }, errorCodes.FENCED_LEADER_EPOCH],
    [10n, { currentLeaderEpoch: 6 }, errorCodes.UNKNOWN_LEADER_EPOCH],
    [0n, { partition: 2 }, errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
    [0n, { partition: 1 }, errorCodes.NOT_LEADER_OR_FOLLOWER],
  ] as const)
    expect(await client.fetch(offset, fields)).toMatchObject({ errorCode, highWatermark: -1n });
  expect(client.lines).toEqual(["a-1 from 0 → NOT_LEADER_OR_FOLLOWER"]);
  expect((await client.fetch(14n, { currentLeaderEpoch: 5, lastFetchedEpoch: 5 })).errorCode).toBe(0);
});

testCluster(
  "a limit ends a response inside the next batch",
  async (client) => {
    await fill(client);
    expect((await client.fetch(12n)).records).toHaveLength(makeBatch().length + 9);
    expect(client.lines).toEqual(["a-0 from 12 → batch 12"]);
  },
  { fetchLimit: { batches: 1, extraBytes: 9 } },
);

testCluster("Fetch waits until there are records or an error, but not beyond its limit", async (client) => {
  const events: string[] = [];
  const fetch = async (name: string, offset: bigint, maxWaitMs: number) =>
    events.push(`${name}: ${listBatches(await client.fetch(offset, { maxWaitMs, minBytes: 1 }))}`);
  const fetches = [fetch("patient", 10n, 500), fetch("hasty", 10n, 100), fetch("wrong", 0n, 500)];
  await sleep(200);
  await client.produce(makeBatch());
  await sleep(100);
  await client.produce(makeBatch());
  await Promise.all(fetches);
  expect(events).toEqual(["wrong: ", "hasty: ", "patient: 10"]);
});

testCluster(
  "read_committed stops at an open transaction, and lists the aborted ones in its range",
  async (client, cluster) => {
    const log = cluster.logs[0]!;
    const committed = { isolationLevel: 1 };
    const append = (producerId: number) =>
      log.append(makeBatch({ producerId, producerEpoch: 0, baseSequence: 0, transactional: true }));
    append(1);
    log.appendMarker(1n, 0, true);
    for (const producerId of [1, 2, 1]) append(producerId);
    expect(listBatches(await client.fetch(10n, committed))).toEqual([10n, 11n]);
    expect(client.lines).toEqual(["a-0 from 10 → batches 10, 11 (control)"]);
    expect(listBatches(await client.fetch(14n))).toEqual([14n]);
    expect([(await lookUp(client, -1n, committed)).offset, (await lookUp(client, -1n)).offset]).toEqual([12n, 15n]);
    log.appendMarker(1n, 0, false);
    append(1);
    for (const producerId of [1n, 2n]) log.appendMarker(producerId, 0, true);
    expect(log.batches.filter((batch) => log.isVisible(batch)).map(({ baseOffset }) => baseOffset)).toEqual([
      10n,
      13n,
      16n,
    ]);
    const aborted = [{ producerId: 1n, firstOffset: 12n }];
    for (const [offset, expected] of [
      [10n, []],
      [16n, []],
      [12n, aborted],
      [15n, aborted],
    ] as const)
      expect((await client.fetch(offset, { ...committed, partitionMaxBytes: 1 })).abortedTransactions).toEqual(
        expected,
      );
    expect(client.lines).toEqual(["a-0 from 15 → batch 15 (control); aborted from 12"]);
  },
);

testCluster("a session has only the partitions with news, and checks its ID and epoch", async (client, cluster) => {
  const topics = [{ topic: "a", partitions: [{ fetchOffset: 10n }] }];
  const open = async (sessionEpoch = 0) => (await client.send("Fetch", 12, { sessionEpoch, topics })).sessionId;
  expect(await open(-1)).toBe(0);
  let sessionId = await open();
  const next = (sessionEpoch: number, fields = {}, nodeId = 1) =>
    client.send("Fetch", 12, { sessionId, sessionEpoch, ...fields }, nodeId);
  expect(await next(1, { topics })).toMatchObject({ errorCode: 0, sessionId, responses: [] });
  expect(await next(1)).toMatchObject({ errorCode: errorCodes.INVALID_FETCH_SESSION_EPOCH, sessionId: 0 });
  expect((await next(2, {}, 2)).errorCode).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  await next(-1, {}, 2);
  await client.produce(makeBatch());
  for (const epoch of [2, 3])
    expect((await next(epoch)).responses).toMatchObject([{ topic: "a", partitions: [{ highWatermark: 11n }] }]);
  expect(cluster.fetchSessions.incrementalCount).toBe(3);
  const forget = async () =>
    expect((await next(1, { forgottenTopicsData: [{ topic: "a", partitions: [0] }] })).sessionId).toBe(0);
  for (const close of [forget, () => next(-1), () => cluster.fetchSessions.evict()]) {
    sessionId = await open();
    await close();
    expect((await next(1)).errorCode).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  }
});

testCluster("ListOffsets finds the ends of a log, and the first record at or after a time", async (client, cluster) => {
  await fill(client);
  cluster.logs[0]!.moveLeader(1);
  for (const [time, offset, timestamp, leaderEpoch] of [
    [-1n, 14n, -1n, 6],
    [-2n, 10n, -1n, 5],
    [-3n, 12n, 900n, 5],
    [-4n, 10n, -1n, 5],
    [-5n, -1n, -1n, -1],
    [0n, 10n, 100n, 5],
    [200n, 11n, 200n, 5],
    [300n, 12n, 900n, 5],
    [901n, -1n, -1n, -1],
  ] as const) {
    expect(await lookUp(client, time)).toMatchObject({ errorCode: 0, offset, timestamp, leaderEpoch });
    expect(client.lines).toEqual([`a-0 at time ${time} → offset ${offset}`]);
  }
  expect(await lookUp(client, -1n, { partitionIndex: 1 })).toMatchObject({
    errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER,
    offset: -1n,
  });
  expect((await lookUp(client, -1n, { partitionIndex: 2 })).errorCode).toBe(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
});

testCluster("an epoch ends where the next one begins", async (client, cluster) => {
  await fill(client);
  cluster.logs[0]!.moveLeader(1);
  await client.produce(makeBatch());
  for (const [asked, leaderEpoch, endOffset] of [
    [5, 5, 14n],
    [6, 6, 15n],
    [7, -1, -1n],
    [-1, -1, -1n],
  ]) {
    const { topics } = await client.send("OffsetForLeaderEpoch", 4, {
      topics: [{ topic: "a", partitions: [{ leaderEpoch: asked }] }],
    });
    expect(topics).toMatchObject([{ topic: "a", partitions: [{ errorCode: 0, leaderEpoch, endOffset }] }]);
    expect(client.lines).toEqual([`a-0 epoch ${asked} → ends at ${endOffset}`]);
  }
  expect((await client.fetch(20n, { lastFetchedEpoch: 5 })).divergingEpoch).toEqual({ epoch: 5, endOffset: 14n });
  expect(listBatches(await client.fetch(14n, { lastFetchedEpoch: 5 }))).toEqual([14n]);
});

testCluster("Fetch keeps topics apart, and names what is special about a batch", async (client, cluster) => {
  const log = cluster.createTopic("b", [0n]).partitions[0]!;
  const marker = { producerId: 1, producerEpoch: 0, transactional: true, control: true };
  log.store(makeBatch({ ...marker, baseOffset: 0, lastOffset: 0, maxTimestamp: 1 }, []));
  log.append(makeBatch({ timestampType: "LogAppendTime", maxTimestamp: 1 }));
  const topics = [...cluster.topics.values()].map(({ name, topicId, partitions }) => ({
    topic: name,
    topicId,
    partitions: [{ fetchOffset: partitions[0]!.startOffset, partitionMaxBytes: 1000 }],
  }));
  for (const version of [12, 13])
    expect((await client.send("Fetch", version, { topics })).responses).toMatchObject([
      { partitions: [{ highWatermark: 10n }] },
      { partitions: [{ highWatermark: 2n }] },
    ]);
  expect(client.lines).toEqual(["b-0 from 0 → batches 0 (empty control), 1 (append time)"]);
});

testCluster(
  "a client that raises its size gets no cut batch",
  async (client) => {
    const { length } = makeBatch();
    for (const _ of [1, 2]) await client.produce(makeBatch());
    for (const [partitionMaxBytes, expected] of [
      [1000, length + 9],
      [1000, length + 9],
      [2000, length],
    ])
      expect((await client.fetch(10n, { partitionMaxBytes })).records!.length).toBe(expected);
  },
  { fetchLimit: { batches: 1, extraBytes: 9 } },
);
