// Plays a use that the adapter can't: USE BOOTSTRAP NAME. Prints `done` or `wrong`, or throws.
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";

/** @typedef {Record<string, any>} Untyped kafkajs is installed later, so its types are unknown. */

const { AssignerProtocol, ConfigResourceTypes, ConfigSource, Kafka } = createRequire(import.meta.url)("kafkajs");
const [POLL_MS, TRIES] = [200, 50];
const [INPUT, OUTPUT] = [0, 1];
const [use = "", bootstrap, name = ""] = process.argv.slice(2);
const kafka = new Kafka({ brokers: [bootstrap], logLevel: 0 });

async function createAndDescribe() {
  const admin = await connect(kafka.admin());
  await createTopic(admin, { numPartitions: 2 });
  await expectSoon("topic is listed", true, async () => (await admin.listTopics()).includes(name));
  const { topics } = await admin.fetchTopicMetadata({ topics: [name] });
  expect("partitions", 2, findBy(topics, "name", name)?.partitions.length);
}

async function changeSettings() {
  const admin = await connect(kafka.admin());
  const topic = { type: ConfigResourceTypes.TOPIC, name };
  const settings = {
    "cleanup.policy": "compact,delete",
    "message.timestamp.type": "CreateTime",
    "retention.ms": "-1",
    "segment.bytes": "52428800",
  };
  /** @type {Untyped[]} */
  let entries = [];
  const describe = async () => {
    const described = await admin.describeConfigs({ resources: [topic] }).catch((/** @type {Untyped} */ error) => {
      if (error.type !== "UNKNOWN_TOPIC_OR_PARTITION") throw error;
    });
    entries = described?.resources[0]?.configEntries ?? [];
    const own = entries.filter(({ configSource }) => configSource === ConfigSource.TOPIC_CONFIG);
    return toSettings(own.filter(({ configName }) => configName in settings));
  };
  await createTopic(admin, { numPartitions: 1, configEntries: toEntries(settings) });
  await expectSoon("the topic's settings", settings, describe);
  settings["retention.ms"] = "604800000";
  // AlterConfigs resets every setting that it doesn't get.
  const kept = toSettings(entries.filter(({ readOnly, configValue }) => !readOnly && configValue !== null));
  await admin.alterConfigs({ resources: [{ ...topic, configEntries: toEntries({ ...kept, ...settings }) }] });
  await expectSoon("the changed settings", settings, describe);
}

async function manageOffsets() {
  const { consumer: member, records } = await read(name, INPUT, ["0", "1", "2"]);
  await member.commitOffsets([{ topic: name, partition: INPUT, offset: "3" }]);
  const admin = await connect(kafka.admin());
  const decodeAssignment = (/** @type {Untyped} */ { memberAssignment }) =>
    AssignerProtocol.MemberAssignment.decode(memberAssignment)?.assignment;
  const describe = async () => {
    const [group] = (await admin.describeGroups([name])).groups;
    return [group?.state, group?.members.map(decodeAssignment)];
  };
  expect("group is listed", true, findBy((await admin.listGroups()).groups, "groupId", name) !== undefined);
  expect("group", ["Stable", [{ [name]: [INPUT] }]], await describe());
  expect("committed offset", "3", await fetchCommitted(admin));
  await member.disconnect();
  await expectSoon("group after leaving", ["Empty", []], describe);
  const ends = findBy(await admin.fetchTopicOffsets(name), "partition", INPUT);
  const offsets = [ends?.low, ends?.high];
  for (const time of [0, -1, 1000].map((ms) => Number(records[1]?.timestamp) + ms))
    offsets.push(findBy(await admin.fetchTopicOffsetsByTimestamp(name, time), "partition", INPUT)?.offset);
  // The library returns the latest offset for a time after the last record.
  expect("offsets", ["0", "3", "1", "1", "3"], offsets);
  await admin.setOffsets({ groupId: name, ...inputAt("1") });
  expect("offset after the reset", "1", await fetchCommitted(admin));
}

async function readProcessWrite() {
  const options = { transactionalId: name, idempotent: true, maxInFlightRequests: 1 };
  const open = await beginAndWrite(await connect(kafka.producer(options)), "open");
  await readOutput(0, ["plain"]);
  await read(name, INPUT, ["0", "1", "2"]);
  const producer = await connect(kafka.producer(options));
  const admin = await connect(kafka.admin());
  /** @type {(value: string, nextOffset: string, end: "commit" | "abort") => Promise<number>} */
  const transact = async (value, nextOffset, end) => {
    const { transaction, offset } = await beginAndWrite(producer, value);
    await transaction.sendOffsets({ consumerGroupId: name, topics: [inputAt(nextOffset)] });
    await transaction[end]();
    return offset;
  };
  await transact("first", "1", "commit");
  const aborted = await transact("aborted", "2", "abort");
  await expectSoon("offset after the abort", "1", () => fetchCommitted(admin));
  const second = await transact("second", "3", "commit");
  await expectSoon("offset after the commit", "3", () => fetchCommitted(admin));
  expect("old producer is fenced", true, await open.transaction.commit().catch(() => true));
  expect("written offsets grow", true, 0 < aborted && aborted < second);
  await readOutput(0, ["plain", "first", "second"]);
  await readOutput(aborted, ["second"]);
  await readOutput(second, ["second"]);
}

async function connect(/** @type {Untyped} */ client) {
  await client.connect();
  return client;
}

function createTopic(/** @type {Untyped} */ admin, /** @type {object} */ options) {
  // The library's own wait throws if a busy broker doesn't know the topic yet.
  return admin.createTopics({ topics: [{ topic: name, replicationFactor: 1, ...options }], waitForLeaders: false });
}

async function beginAndWrite(/** @type {Untyped} */ producer, /** @type {string} */ value) {
  const transaction = await producer.transaction();
  const [written] = await transaction.send({ topic: name, messages: [{ partition: OUTPUT, value }] });
  return { transaction, offset: Number(written?.baseOffset) };
}

/** The library can only read in a group. */
async function readOutput(/** @type {number} */ offset, /** @type {string[]} */ values) {
  const { consumer } = await read(`${name}-reader`, OUTPUT, values, offset);
  await consumer.disconnect();
}

/**
 * Joins a group, and reads until it has as many records as `values`, or the last of them.
 * @param {string} groupId
 * @param {number} partition
 * @param {string[]} values
 * @param {number} [offset]
 */
async function read(groupId, partition, values, offset) {
  // Leaving waits for the last fetch, which takes 5 seconds by default.
  const consumer = await connect(kafka.consumer({ groupId, maxWaitTimeInMs: 500 }));
  /** @type {Untyped[]} */
  const records = [];
  const listValues = () => records.map(({ value }) => String(value));
  const eachMessage = (/** @type {Untyped} */ each) => each.partition === partition && records.push(each.message);
  consumer.on(consumer.events.CRASH, (/** @type {Untyped} */ { payload }) => {
    console.error(String(payload.error));
    if (!payload.restart) process.exit(1);
  });
  await consumer.subscribe({ topics: [name], fromBeginning: true });
  const joining = consumer.run({ autoCommit: false, eachMessage });
  if (offset !== undefined) consumer.seek({ topic: name, partition, offset: String(offset) });
  await joining;
  while (records.length < values.length && !listValues().includes(String(values.at(-1)))) await sleep(POLL_MS);
  expect("records", values, listValues());
  return { consumer, records };
}

async function fetchCommitted(/** @type {Untyped} */ admin) {
  const topic = findBy(await admin.fetchOffsets({ groupId: name }), "topic", name);
  return findBy(topic?.partitions ?? [], "partition", INPUT)?.offset;
}

function inputAt(/** @type {string} */ offset) {
  return { topic: name, partitions: [{ partition: INPUT, offset }] };
}

function toEntries(/** @type {object} */ settings) {
  return Object.entries(settings).map(([name, value]) => ({ name, value }));
}

function toSettings(/** @type {Untyped[]} */ entries) {
  return Object.fromEntries(entries.map(({ configName, configValue }) => [configName, configValue]));
}

/** @type {(list: Untyped[], key: string, value: unknown) => Untyped | undefined} */
function findBy(list, key, value) {
  return list.find((entry) => entry[key] === value);
}

/** @type {(what: string, expected: unknown, actual: unknown) => void} */
function expect(what, expected, actual) {
  if (isDeepStrictEqual(actual, expected)) return;
  end({ event: "wrong", message: `${what}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}` });
}

/** @type {(what: string, expected: unknown, find: () => Promise<unknown>) => Promise<void>} */
async function expectSoon(what, expected, find) {
  for (let tries = 1; tries < TRIES; tries++) {
    if (isDeepStrictEqual(await find(), expected)) return;
    await sleep(POLL_MS);
  }
  expect(what, expected, await find());
}

function end(/** @type {object} */ event) {
  console.log(JSON.stringify(event));
  process.exit();
}

const play = {
  topics: createAndDescribe,
  "topic-settings": changeSettings,
  "group-offsets": manageOffsets,
  "read-process-write": readProcessWrite,
}[use];
if (!play) throw new Error(`unknown use ${use}`);
await play();
end({ event: "done" });
