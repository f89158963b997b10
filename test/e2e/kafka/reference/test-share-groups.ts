import { afterAll, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { type BrokerConnection, connect } from "../../../../src/live/client/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { produceBody } from "../formats/compression-cases.ts";
import { nameError } from "./tables.ts";

const GROUP_RESOURCE = 32;
const [ACCEPT, RELEASE, RENEW] = [1, 2, 4];
const FETCH_LIMITS = { maxWaitMs: 100, minBytes: 1, maxRecords: 500, batchSize: 500 };
const EARLIEST = { "share.auto.offset.reset": "earliest" };

const connections: BrokerConnection[] = [];

/** Offsets from the first to the last. */
type OffsetRange = readonly [bigint, bigint];

function makeRecords(length: number) {
  return Array.from({ length }, () => ({ value: Buffer.from("1"), timestamp: BigInt(Date.now()) }));
}

function write(cluster: Cluster, topic: string, count: number): Promise<unknown> {
  return ask(cluster.address(), requests.Produce(9), produceBody(topic, encodeBatch({ records: makeRecords(count) })));
}

/** Joins a new group, and reads partition 0 in a share session, which needs one connection. */
async function joinGroup(cluster: Cluster, groupId: string, topic: string, settings: Record<string, string> = {}) {
  const broker = await connect({ to: cluster.address(), write: true });
  connections.push(broker);
  const resource = { resourceType: GROUP_RESOURCE, resourceName: groupId };
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  await broker.send(requests.IncrementalAlterConfigs(1), { resources: [{ ...resource, configs }] });
  await until("the group's settings", async () => {
    const resources = [{ ...resource, configurationKeys: null }];
    const described = (await broker.send(requests.DescribeConfigs(4), { resources })).results[0]!.configs;
    return configs.every(({ name, value }) => described.some((one) => one.name === name && one.value === value));
  });
  const member = { groupId, memberId: "m" };
  let memberEpoch = 0;
  const { topicId } = await until("an assignment", async () => {
    const request = { ...member, memberEpoch, subscribedTopicNames: [topic] };
    const response = await broker.send(requests.ShareGroupHeartbeat(1), request);
    memberEpoch = response.memberEpoch;
    return response.assignment?.topicPartitions[0];
  });
  const session = { epoch: 0 };
  const makeRequest = (partition: object = {}) => ({
    ...member,
    shareSessionEpoch: session.epoch++,
    topics: [{ topicId, partitions: [partition] }],
  });
  const fetch = (fields: object = {}) =>
    broker.send(requests.ShareFetch(2), { ...makeRequest(), ...FETCH_LIMITS, ...fields });
  const tryAcquire = async (): Promise<OffsetRange[]> =>
    (await fetch()).responses[0]?.partitions[0]?.acquiredRecords.map((one) => [one.firstOffset, one.lastOffset]) ?? [];
  const acquire = (): Promise<OffsetRange[]> =>
    until("records", async () => {
      const ranges = await tryAcquire();
      return ranges.length > 0 && ranges;
    });
  async function acknowledge(type: number, ...ranges: OffsetRange[]): Promise<string> {
    const acknowledgementBatches = ranges.map(([firstOffset, lastOffset]) => ({
      firstOffset,
      lastOffset,
      acknowledgeTypes: [type],
    }));
    const request = { ...makeRequest({ acknowledgementBatches }), isRenewAck: type === RENEW };
    const { errorCode, responses } = await broker.send(requests.ShareAcknowledge(2), request);
    return nameError(errorCode || responses[0]!.partitions[0]!.errorCode);
  }
  return { session, fetch, tryAcquire, acquire, acknowledge };
}

/** Writes offset 0 in a transaction, and returns a function that aborts it. */
async function beginTransaction(cluster: Cluster, topic: string): Promise<() => Promise<unknown>> {
  const transactionalId = topic;
  const { producerId, producerEpoch } = await until("a producer ID", async () => {
    await ask(cluster.address(), requests.FindCoordinator(4), { keyType: 1, coordinatorKeys: [transactionalId] });
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    const response = await ask(cluster.address(), requests.InitProducerId(4), request);
    return response.errorCode === 0 && response;
  });
  const producer = { producerId, producerEpoch };
  const batch = encodeBatch({ records: makeRecords(1), transactional: true, baseSequence: 0, ...producer });
  await ask(cluster.address(), requests.Produce(12), { ...produceBody(topic, batch), transactionalId });
  return () => ask(cluster.address(), requests.EndTxn(5), { transactionalId, ...producer, committed: false });
}

/** Adds tests of what the reference says about a share group's records and sessions. */
export function testShareGroups(cluster: Cluster): void {
  afterAll(() => Promise.all(connections.map((broker) => broker.close())));

  async function startReading(groupId: string, recordCount: number, settings: Record<string, string> = {}) {
    const topic = await cluster.createTopic();
    await write(cluster, topic, recordCount);
    const reader = await joinGroup(cluster, groupId, topic, { ...EARLIEST, ...settings });
    expect(await reader.acquire()).toEqual([[0n, BigInt(recordCount - 1)]]);
    return { ...reader, topic };
  }

  test("a new group starts at the end", async () => {
    const topic = await cluster.createTopic();
    await write(cluster, topic, 3);
    const reader = await joinGroup(cluster, "at-end", topic);
    const firstOffset = await until("a new record", async () => {
      const [range] = await reader.tryAcquire();
      if (!range) await write(cluster, topic, 1);
      return range && `${range[0]}`;
    });
    expect(Number(firstOffset)).toBeGreaterThanOrEqual(3);
  });

  test("a group gets the records of open and aborted transactions, unless it has read_committed", async () => {
    const topic = await cluster.createTopic();
    const abort = await beginTransaction(cluster, topic);
    const [early, late, committed] = await Promise.all([
      joinGroup(cluster, "early", topic, EARLIEST),
      joinGroup(cluster, "late", topic, EARLIEST),
      joinGroup(cluster, "committed", topic, { ...EARLIEST, "share.isolation.level": "read_committed" }),
    ]);
    expect([await early.acquire(), await committed.tryAcquire()]).toEqual([[[0n, 0n]], []]);
    await abort();
    await write(cluster, topic, 1);
    expect((await committed.acquire())[0]![0]).toBeGreaterThan(0n);
    expect((await late.acquire())[0]![0]).toBe(0n);
  });

  test("share-delivery-limit: the broker skips a record at the group's limit", async () => {
    const reader = await startReading("limited", 1, { "share.delivery.count.limit": "2" });
    await reader.acknowledge(RELEASE, [0n, 0n]);
    expect(await reader.acquire()).toEqual([[0n, 0n]]);
    await reader.acknowledge(RELEASE, [0n, 0n]);
    await write(cluster, reader.topic, 1);
    expect(await reader.acquire()).toEqual([[1n, 1n]]);
  });

  test("the group's settings limit the number of locks, their time and their renewal", async () => {
    const reader = await startReading("locks", 101, {
      "share.partition.max.record.locks": "100",
      "share.record.lock.duration.ms": "20000",
      "share.renew.acknowledge.enable": "false",
    });
    await write(cluster, reader.topic, 1);
    expect(await reader.tryAcquire()).toEqual([]);
    expect(await reader.fetch()).toMatchObject({ acquisitionLockTimeoutMs: 20_000 });
    expect(await reader.acknowledge(RENEW, [0n, 0n])).toBe("INVALID_RECORD_STATE");
    await reader.acknowledge(ACCEPT, [0n, 100n]);
    expect(await reader.acquire()).toEqual([[101n, 101n]]);
  });

  test("share-acknowledgements-ascending: the error depends on how many offsets two ranges share", async () => {
    const { acknowledge } = await startReading("ranges", 5);
    expect(await acknowledge(ACCEPT, [0n, 2n], [1n, 4n])).toBe("INVALID_REQUEST");
    expect(await acknowledge(ACCEPT, [0n, 2n], [2n, 4n])).toBe("INVALID_RECORD_STATE");
    expect(await acknowledge(ACCEPT, [0n, 2n], [3n, 4n])).toBe("NONE");
  });

  test("share-session-epoch-counts-both: a renewal that is refused for its limits doesn't count", async () => {
    const { session, fetch, acknowledge } = await startReading("renewal", 1);
    const { epoch } = session;
    expect(nameError((await fetch({ isRenewAck: true })).errorCode)).toBe("INVALID_REQUEST");
    expect(await acknowledge(ACCEPT, [0n, 0n])).toBe("INVALID_SHARE_SESSION_EPOCH");
    session.epoch = epoch;
    expect(await acknowledge(ACCEPT, [0n, 0n])).toBe("NONE");
  });
}
