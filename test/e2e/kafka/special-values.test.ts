// What the catalogue says about special values, where a follower responds or the response has an error.
import { afterAll, beforeAll, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch, iterateBatches } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "./cluster.ts";

const LEADER = 1;
const FOLLOWER = 2;
const MAX_TIMESTAMP_AT = 35;
const BASE_SEQUENCE_AT = 53;
const SELECTOR = "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector";

const cluster = new Cluster();
const timestamp = BigInt(Date.now());
const records = [{ value: Buffer.from("1"), timestamp }];

beforeAll(async () => {
  await loadCodecs();
  await cluster.start(LEADER, [SELECTOR, "broker.rack=far"]);
  await cluster.start(FOLLOWER, [SELECTOR, "broker.rack=near"]);
});
afterAll(() => cluster[Symbol.asyncDispose]());

async function produce(name: string, batch: Uint8Array, timeoutMs = 20_000) {
  const topicData = [{ name, partitionData: [{ records: batch }] }];
  const { responses } = await ask(cluster.address(), requests.Produce(9), { acks: -1, timeoutMs, topicData });
  return responses[0]!.partitionResponses[0]!;
}

async function fetchFrom(node: number, topic: string, change: object = {}) {
  const topics = [{ topic, partitions: [{ partitionMaxBytes: 1000 }] }];
  const { responses } = await ask(cluster.address("plain", node), requests.Fetch(11), { topics, ...change });
  return responses[0]!.partitions[0]!;
}

/** Writes -1 into a field of a batch, and corrects the CRC. */
function unsetField(batch: Uint8Array, start: number, size: number): Uint8Array {
  const changed = Buffer.from(batch).fill(0xff, start, start + size);
  changed.writeUInt32BE(crc32c(changed.subarray(21)), 17);
  return changed;
}

test("preferred-replica: the follower that the leader names sends -1 with its records", async () => {
  const topic = await cluster.createTopic([LEADER, FOLLOWER]);
  await produce(topic, encodeBatch({ records }));
  await until("the leader's choice", async () => {
    const { preferredReadReplica } = await fetchFrom(LEADER, topic, { rackId: "near" });
    return preferredReadReplica === FOLLOWER;
  });
  await until("the follower's records", async () => (await fetchFrom(FOLLOWER, topic)).records!.length > 0);
  for (const rackId of ["near", "far"])
    expect(await fetchFrom(FOLLOWER, topic, { rackId })).toMatchObject({ errorCode: 0, preferredReadReplica: -1 });
});

test("a debugging consumer can only fetch from a follower since v11", async () => {
  const topic = await cluster.createTopic([LEADER, FOLLOWER]);
  await until("the follower", async () => (await fetchFrom(FOLLOWER, topic, { replicaId: -2 })).errorCode === 0);
  const topics = [{ topic, partitions: [{ partitionMaxBytes: 1000 }] }];
  const { responses } = await ask(cluster.address("plain", FOLLOWER), requests.Fetch(10), { replicaId: -2, topics });
  expect(responses[0]!.partitions).toMatchObject([{ errorCode: 6 }]);
});

test.each(["none", "gzip"] as const)(
  "max-timestamp: the leader replaces -1, with compression %s",
  async (compression) => {
    const topic = await cluster.createTopic();
    await produce(topic, unsetField(encodeBatch({ records, compression }), MAX_TIMESTAMP_AT, 8));
    const batches = iterateBatches((await fetchFrom(LEADER, topic)).records!);
    expect(Array.from(batches, ({ maxTimestamp }) => maxTimestamp)).toEqual([timestamp]);
  },
);

test("sequence-numbers: a negative base sequence with a producer ID gets INVALID_RECORD", async () => {
  const batch = encodeBatch({ records, producerId: 5, producerEpoch: 0, baseSequence: 0 });
  const result = await produce(await cluster.createTopic(), unsetField(batch, BASE_SEQUENCE_AT, 4));
  expect(result).toMatchObject({ errorCode: 87, baseOffset: -1n });
});

test("an unknown topic ID has no authorized operations, even if you ask for them", async () => {
  const { topics } = await ask(cluster.address(), requests.Metadata(12), {
    topics: [{ name: null, topicId: "5L6g3nShT-eMCtK--X86sw" }],
    includeTopicAuthorizedOperations: true,
  });
  expect(topics).toMatchObject([{ errorCode: 100, topicAuthorizedOperations: -2147483648 }]);
});

test("a session error has session ID 0", async () => {
  const response = await ask(cluster.address(), requests.Fetch(12), { sessionId: 7, sessionEpoch: 1 });
  expect(response).toMatchObject({ errorCode: 70, sessionId: 0 });
});

test("with read_committed, the aborted transactions can be null after an error", async () => {
  const topics = [{ topic: await cluster.createTopic(), partitions: [{ fetchOffset: 9n, partitionMaxBytes: 1000 }] }];
  const result = await fetchFrom(LEADER, topics[0]!.topic, { topics, isolationLevel: 1 });
  expect(result).toMatchObject({ errorCode: 1, abortedTransactions: null });
});

test("while a follower lags, REQUEST_TIMED_OUT has the real offset, and only a consumer's log ends before it", async () => {
  const name = await cluster.createTopic([LEADER, FOLLOWER]);
  const findEnd = async (replicaId: number): Promise<bigint> => {
    const topics = [{ name, partitions: [{ timestamp: -1n }] }];
    const response = await ask(cluster.address(), requests.ListOffsets(7), { replicaId, topics });
    return response.topics[0]!.partitions[0]!.offset;
  };
  await produce(name, encodeBatch({ records }));
  cluster.freeze(FOLLOWER);
  try {
    expect(await produce(name, encodeBatch({ records }), 100)).toMatchObject({ errorCode: 7, baseOffset: 1n });
    expect([await findEnd(-1), await findEnd(-2)]).toEqual([1n, 2n]);
  } finally {
    cluster.thaw(FOLLOWER);
  }
});
