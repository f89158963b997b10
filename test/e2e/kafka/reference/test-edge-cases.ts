import { expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { ask, dial } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { produceBody } from "../formats/compression-cases.ts";

const MAX_TIMESTAMP = -3n;
const THROTTLED_CLIENT = "throttled";

/** Adds tests of rules for which `kwire test broker` has no check. Each title starts with the rule's ID. */
export function testEdgeCases(cluster: Cluster): void {
  async function write(topic: string, timestamps: bigint[], value = Buffer.from("1")): Promise<void> {
    const batch = encodeBatch({ records: timestamps.map((timestamp) => ({ value, timestamp })) });
    await ask(cluster.address(), requests.Produce(9), produceBody(topic, batch));
  }

  test("error-by-code: DescribeConfigs succeeds with an empty error message", async () => {
    const resources = [{ resourceType: 2, resourceName: await cluster.createTopic() }];
    const { results } = await ask(cluster.address(), requests.DescribeConfigs(4), { resources });
    expect(results).toMatchObject([{ errorCode: 0, errorMessage: "" }]);
  });

  test("first-of-max-timestamp: the first record wins, inside a batch and among batches", async () => {
    const name = await cluster.createTopic();
    const now = BigInt(Date.now());
    await write(name, [now - 1n, now, now]);
    await write(name, [now]);
    const { topics } = await ask(cluster.address(), requests.ListOffsets(7), {
      replicaId: -1,
      topics: [{ name, partitions: [{ partitionIndex: 0, timestamp: MAX_TIMESTAMP }] }],
    });
    expect(topics[0]!.partitions).toMatchObject([{ offset: 1n, timestamp: now }]);
  });

  test("acks-0-before-close: Kafka writes all requests of a connection that closes at once", async () => {
    const topic = await cluster.createTopic();
    const numbers = [1, 2, 3, 4, 5];
    const frames = numbers.map((number) => {
      const batch = encodeBatch({ records: [{ value: Buffer.from(`${number}`), timestamp: BigInt(Date.now()) }] });
      return requests.Produce(9).encodeFrame({ correlationId: number }, { ...produceBody(topic, batch), acks: 0 });
    });
    const socket = dial(cluster.address());
    socket.end(Buffer.concat(frames), () => socket.destroy());
    await until("the last record", async () => (await cluster.read(topic))[0]!.includes(5));
    expect((await cluster.read(topic))[0]).toEqual(numbers);
  });

  test("throttled-session: an incremental fetch keeps its session, and a full fetch opens none", async () => {
    const topic = await cluster.createTopic();
    const codec = requests.Fetch(12);
    const throttledCodec: typeof codec = {
      ...codec,
      response: codec.response,
      encodeFrame: (header, body) => codec.encodeFrame({ ...header, clientId: THROTTLED_CLIENT }, body),
    };
    const topics = [{ topic, partitions: [{ partition: 0, partitionMaxBytes: 1 << 20 }] }];
    const fetch = (sessionId: number, sessionEpoch: number) =>
      ask(cluster.address(), throttledCodec, { sessionId, sessionEpoch, topics });
    const { sessionId } = await fetch(0, 0);
    expect(sessionId).not.toBe(0);

    await write(topic, [BigInt(Date.now())], Buffer.alloc(100_000));
    const entity = [{ entityType: "client-id", entityName: THROTTLED_CLIENT }];
    await ask(cluster.address(), requests.AlterClientQuotas(1), {
      entries: [{ entity, ops: [{ key: "consumer_byte_rate", value: 5000 }] }],
    });
    const full = await until("the quota", async () => {
      const response = await fetch(0, 0);
      return response.throttleTimeMs > 0 && response;
    });
    expect(full).toMatchObject({ errorCode: 0, sessionId: 0, responses: [] });
    for (const epoch of [1, 2])
      expect(await fetch(sessionId, epoch)).toMatchObject({ errorCode: 0, sessionId, responses: [] });
  });
}
