import { rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { longTest } from "../../long.ts";
import { GuideReader } from "../package/guides/follow-guide.ts";
import { installPackage, ROOT } from "../package/packed.ts";
import { Cluster, until } from "./cluster.ts";

const GZIP = 1;
const MESSAGES = [
  { key: "é", value: Buffer.of(0, 255), timestamp: "1700000000000", headers: { tag: ["a", "b", "c"], other: "" } },
  { key: null, value: "", timestamp: "1699999999000" },
  { key: Buffer.of(), value: null, timestamp: "1700000000001" },
  { key: "\ud800", value: "x".repeat(20_000), timestamp: "1700000000002", headers: { "\udc00": "\udc00" } },
];
/** What an application must get for {@link MESSAGES}. */
const RECEIVED = MESSAGES.map(({ key, value, timestamp }, index) => ({
  key: key === null ? null : Buffer.from(key),
  value: value === null ? null : Buffer.from(value),
  timestamp,
  headers: [
    { tag: ["a", "b", "c"].map((text) => Buffer.from(text)), other: Buffer.of() },
    {},
    {},
    { "\ufffd": Buffer.from("\ufffd") },
  ][index],
}));

const cluster = new Cluster();
let folder: string;

beforeAll(async () => {
  [folder] = await Promise.all([installPackage([], ROOT), cluster.start(1)]);
});
afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true, force: true });
});

const load = (path: string) => createRequire(join(folder, "package.json"))(path);

function connect(library: string) {
  const { Kafka, logLevel } = load(library);
  return new Kafka({ brokers: [cluster.address()], logLevel: logLevel.NOTHING });
}

/** Writes plain records, then an aborted and a committed transaction. */
async function write(library: string, topic: string, compression: number): Promise<void> {
  const request = { topic, compression, messages: MESSAGES.map((message) => ({ ...message, partition: 0 })) };
  const plain = connect(library).producer();
  await plain.connect();
  await plain.send(request);
  await plain.disconnect();
  const producer = connect(library).producer({ transactionalId: topic, idempotent: true });
  await producer.connect();
  for (const end of ["abort", "commit"]) {
    const transaction = await producer.transaction();
    await transaction.send(request);
    await transaction.send(request);
    await transaction[end]();
  }
  await producer.disconnect();
}

async function read(library: string, topic: string, count: number) {
  const consumer = connect(library).consumer({ groupId: `${library} ${topic}`, maxWaitTimeInMs: 50 });
  const messages: Record<string, unknown>[] = [];
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }: { message: never }) => void messages.push(message) });
  await until(`the records of ${topic}`, async () => messages.length >= count);
  await consumer.disconnect();
  return messages;
}

longTest(
  "the guide works as written",
  async () => {
    const reader = new GuideReader(folder, { 9092: cluster.address().split(":")[1]! });
    expect(await reader.follow("docs/existing-client.md")).toBe(5);
    expect(load("./client/src/protocol/requests/fetch/v4/decodeMessages.js").toString()).toContain("iterateBatches");
  },
  300_000,
);

longTest.concurrent.for([
  ["kafkajs", 0],
  ["kafkajs", GZIP],
  ["./client", 0],
  ["./client", GZIP],
] as const)("both clients deliver the same records of %s with compression %d", async ([writer, compression]) => {
  const topic = await cluster.createTopic();
  await write(writer, topic, compression);
  const [original, adapted] = await Promise.all(["kafkajs", "./client"].map((reader) => read(reader, topic, 12)));
  expect(adapted).toEqual(original);
  expect(original).toMatchObject([...RECEIVED, ...RECEIVED, ...RECEIVED]);
  expect(original!.map(({ offset }) => Number(offset))).toEqual([0, 1, 2, 3, 13, 14, 15, 16, 17, 18, 19, 20]);
});

longTest("the adapted client stops before a damaged batch, and throws if that comes first", async () => {
  const Decoder = load("./client/src/protocol/decoder.js");
  const Encoder = load("./client/src/protocol/encoder.js");
  const decodeMessages = load("./client/src/protocol/requests/fetch/v4/decodeMessages.js");
  const decode = (...batches: Buffer[]) =>
    decodeMessages(new Decoder(new Encoder().writeBytes(Buffer.concat(batches)).buffer));
  const intact = Buffer.from(readRecordsVectors().find(({ id }) => /^v2\/none.*\/create\/50$/.test(id))!.hex, "hex");
  const damaged = Buffer.from(intact.with(-1, intact.at(-1)! ^ 1));
  expect(await decode(intact, damaged, intact)).toHaveLength(50);
  await expect(decode(damaged, intact)).rejects.toThrow("the CRC is wrong");
});

longTest.concurrent.for([2, 3, 4])(
  "Kafka accepts compression %d, and the adapted client reads it",
  async (compression) => {
    const topic = await cluster.createTopic();
    await write("./client", topic, compression);
    expect(await read("./client", topic, 12)).toMatchObject([...RECEIVED, ...RECEIVED, ...RECEIVED]);
  },
);
