import { expect, test } from "vitest";
import { findRequestFlaws } from "../../../src/conformance/client/request-flaws.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { COMPRESSION_CASES } from "../../e2e/kafka/formats/compression-cases.ts";
import { encodeRequest, makeBatch, makeClient } from "../cluster/direct-client.ts";

await loadCodecs();

const PRODUCER = { producerId: 1, producerEpoch: 0, baseSequence: 0 };
const HEARTBEAT = encodeRequest("Heartbeat", 0);
const produce = (records: Uint8Array | null, version = 9, acks = -1) =>
  encodeRequest("Produce", version, {
    acks,
    transactionalId: null,
    topicData: [{ name: "a", partitionData: [{ records }] }],
  });
const join = (hex: string) => encodeRequest("JoinGroup", 5, { protocols: [{ metadata: Buffer.from(hex, "hex") }] });
const sync = (hex: string) => encodeRequest("SyncGroup", 3, { assignments: [{ assignment: Buffer.from(hex, "hex") }] });
const listOffset = (name: string, partitionIndex: number, timestamp = -1n) =>
  encodeRequest("ListOffsets", 6, { topics: [{ name, partitions: [{ partitionIndex, timestamp }] }] });
const initTransactions = (transactionTimeoutMs: number) =>
  encodeRequest("InitProducerId", 4, { transactionalId: "t", transactionTimeoutMs });
const findCase = (wanted: string) => COMPRESSION_CASES.find(({ name }) => name === wanted)!.batch;
const resize = (size: number) => Buffer.concat([Uint8Array.of(0, 0, 0, size - 4), HEARTBEAT.subarray(4)], size);

/** Changes one byte of a batch, and repairs its CRC. */
function damage(bytes: Uint8Array, position: number, value: number): Uint8Array {
  const changed = Buffer.from(bytes).fill(value, position, position + 1);
  changed.writeUInt32BE(crc32c(changed.subarray(21)), 17);
  return changed;
}

/** Makes a batch whose lz4 frame ends with the content checksum 0. */
function makeWrongLz4Batch(): Uint8Array {
  const bytes = Buffer.concat([makeBatch({ compression: "lz4" }), new Uint8Array(4)]);
  bytes.writeInt32BE(bytes.length - 12, 8);
  // The frame's flags and block size. The byte after them is their checksum.
  bytes.set([0x64, 0x40], 65);
  return damage(bytes, 67, 0xa7);
}

async function listFlaws(bytes: Uint8Array): Promise<string[]> {
  const flaws = findRequestFlaws(await makeClient().sendBytes(bytes));
  return flaws.map(
    ({ ruleId, reason, isTolerated }) => `${isTolerated ? "tolerated" : "refused"} ${ruleId}: ${reason}`,
  );
}

test.each([
  ["a heartbeat", HEARTBEAT],
  ["a batch with zstd", produce(makeBatch({ compression: "zstd" }), 7)],
  ["the highest version", encodeRequest("InitProducerId", 5, { transactionalId: null })],
  ["a batch with acks=1", produce(makeBatch(), 9, 1)],
  ["a batch with lz4", produce(makeBatch({ compression: "lz4" }))],
  ["a topic by its name", encodeRequest("Metadata", 10, { topics: [{ name: "a" }] })],
  ["the earliest offset", listOffset("a", 0, -2n)],
  ["a forgotten topic without a name", encodeRequest("Fetch", 12, { forgottenTopicsData: [{ topic: "" }] })],
  ["a software name", encodeRequest("ApiVersions", 3, { clientSoftwareName: "a-b", clientSoftwareVersion: "1" })],
  ["the longest transaction timeout", initTransactions(900_000)],
  ["a subscription", join("000000000000ffffffff")],
  ["an assignment of a future version", sync("006300000000ffffffff07")],
])("%s has no flaw", async (_, bytes) => {
  expect(await listFlaws(bytes)).toEqual([]);
});

test.each([
  [/^refused size-prefix: A frame has the impossible size -1\.$/, Uint8Array.of(255, 255, 255, 255)],
  [
    /^refused common-version: InitProducerId v6: the broker only accepts v0 to v5\.$/,
    encodeRequest("InitProducerId", 6),
  ],
  [/^refused exact-fields: .*memberId/, resize(HEARTBEAT.length - 1)],
  [/^tolerated exact-fields: .*1 byte/, resize(HEARTBEAT.length + 1)],
  [/^tolerated exact-fields: Metadata v4: .*allowAutoTopicCreation/, encodeRequest("Metadata", 4).fill(2, -1)],
  [/^refused crc-range: Produce v9: .*CRC/, produce(makeBatch().fill(0, 17, 21))],
  [/^refused exact-fields: Produce v9: .*gzip/, produce(damage(makeBatch({ compression: "gzip" }), 61, 0))],
  [/^refused batch-offsets: .*lastOffsetDelta/, produce(damage(makeBatch({}, [1, 2]), 26, 0))],
  [/^refused batch-offsets: .*baseOffset` is 1\.$/, produce(damage(makeBatch(), 7, 1))],
  [/^refused offset-deltas: .*\[1\]\.offsetDelta: expected 1, got 5;/, produce(findCase("a wrong offset delta"))],
  [/^tolerated offset-deltas: .*\[0\]\.offsetDelta` is 1\.$/, produce(damage(makeBatch(), 64, 2))],
  [/^refused exact-fields: .*stored block lengths/, produce(findCase("a stored block whose lengths differ"))],
  [/^refused valid-acks: Produce v9: `acks` is 2\.$/, produce(makeBatch(), 9, 2)],
  [/^refused compressed-records: .*checksum/, produce(makeWrongLz4Batch())],
  [/^refused records-required/, produce(null)],
  [/^refused one-batch/, produce(Buffer.concat([makeBatch(), makeBatch()]))],
  [/^refused no-control-batch/, produce(damage(makeBatch(), 22, 0x20))],
  [/^refused zstd-version/, produce(makeBatch({ compression: "zstd" }), 6)],
  [/^refused transactional-id/, produce(makeBatch({ ...PRODUCER, transactional: true }))],
  [/^refused metadata-by-name/, encodeRequest("Metadata", 10, { topics: [{ name: null }] })],
  [
    /^refused special-timestamps/,
    encodeRequest("ListOffsets", 6, { topics: [{ name: "a", partitions: [{ timestamp: -3n }] }] }),
  ],
  [/^refused client-software/, encodeRequest("ApiVersions", 3, { clientSoftwareName: "a b" })],
  [/^refused client-member-id/, encodeRequest("ConsumerGroupHeartbeat", 1, { memberEpoch: 1 })],
  [/^refused join-by-heartbeat/, encodeRequest("ConsumerGroupHeartbeat", 1, { memberId: "m" })],
  [/^refused existing-partition: ListOffsets v6: `name` is empty\.$/, listOffset("", 0)],
  [/^refused existing-partition: ListOffsets v6: `partitionIndex` names partition -1\.$/, listOffset("a", -1)],
  [/^refused transaction-timeout-range: .* Kafka returns INVALID_TRANSACTION_TIMEOUT\.$/, initTransactions(0)],
  [/^tolerated transaction-timeout-range: .*`transactionTimeoutMs` is 900001\./, initTransactions(900_001)],
  [/^tolerated topic-ids/, encodeRequest("Produce", 13, { acks: -1, topicData: [{}] })],
  [/^tolerated embedded-version: JoinGroup v5: .*ownedPartitions/, join("000100000000ffffffff")],
  [/^tolerated embedded-version: SyncGroup v3: .*assignedPartitions/, sync("0000")],
  [/^tolerated embedded-version: .*doesn't start with a version/, sync("ffff")],
])("a request has the flaw %s", async (flaw, bytes) => {
  expect((await listFlaws(bytes)).join("\n")).toMatch(new RegExp(flaw, "m"));
});

test.each<
  [Parameters<typeof encodeRequest>[0], number, (name: string, index: number) => Parameters<typeof encodeRequest>[2]]
>([
  [
    "Produce",
    9,
    (name, index) => ({
      acks: -1,
      transactionalId: null,
      topicData: [{ name, partitionData: [{ index, records: makeBatch() }] }],
    }),
  ],
  ["Fetch", 12, (topic, partition) => ({ topics: [{ topic, partitions: [{ partition }] }] })],
  ["OffsetForLeaderEpoch", 4, (topic, partition) => ({ topics: [{ topic, partitions: [{ partition }] }] })],
  ["OffsetCommit", 8, (name, partitionIndex) => ({ topics: [{ name, partitions: [{ partitionIndex }] }] })],
  ["AddPartitionsToTxn", 3, (name, index) => ({ v3AndBelowTopics: [{ name, partitions: [index] }] })],
])("%s v%i can't name a partition that has never existed", async (api, version, makeBody) => {
  const listFor = async (topic: string, partition: number) =>
    (await listFlaws(encodeRequest(api, version, makeBody(topic, partition)))).filter((flaw) =>
      flaw.includes("existing-partition"),
    );
  expect(await listFor("", 0)).toEqual([expect.stringMatching(`^refused .*${api} v${version}: .* is empty`)]);
  expect(await listFor("a", -1)).toEqual([expect.stringMatching(/^refused .* names partition -1/)]);
  expect([await listFor("a", 0), await listFor("deleted", 7)]).toEqual([[], []]);
});

test("the values of a truncated request aren't judged", async () => {
  const bytes = Buffer.from(produce(makeBatch(), 9, 2).subarray(0, -1));
  bytes.writeInt32BE(bytes.length - 4);
  expect(await listFlaws(bytes)).toEqual([expect.stringMatching(/^refused exact-fields/)]);
});

test.each(["a wrong offset delta", "a stored block whose lengths differ"])(
  "a batch with %s isn't stored",
  async (name) => {
    const client = makeClient();
    await client.sendBytes(produce(findCase(name)));
    expect(client.lastCall.lines).toMatchObject([{ partition: "a-0", result: "INVALID_RECORD" }]);
  },
);
