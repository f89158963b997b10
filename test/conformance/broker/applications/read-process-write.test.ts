import { expect, test } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import type { StoredCluster } from "../durability/stored-cluster.ts";
import { editBatches } from "../editing-proxy.ts";
import type { RoughFault } from "../rough-fault.ts";
import { edit, editPartitions, editRequest, hide, offerUpTo, respond, set } from "./faults.ts";
import { ALL, expectStop, type PlantedStop, playRow } from "./play-row.ts";

// The output has `plain` at offset 0, `open` at 1, `first` at 3, `aborted` at 5 and `second` at 7. It ends at 9.
const ROW = "read-process-write";
const READER = "a `read_committed` reader from offset";
const AFTER_ABORT = "after EndTxn has committed offset 1 and aborted offset 2";

const replaceCommit = (right: bigint, committedOffset: bigint) =>
  editPartitions(
    "OffsetFetch",
    (partition) => partition.committedOffset === right && set({ committedOffset })(partition),
  );
const endLogAt = (offset: bigint) =>
  editPartitions("ListOffsets", (partition, { timestamp }) => timestamp === -1n && set({ offset })(partition));
const oldAborts = editPartitions("Fetch", (partition, { fetchOffset }) => {
  if (fetchOffset === 7n)
    editBatches(partition, ({ producerId }) =>
      set({ abortedTransactions: [{ producerId, firstOffset: 5n }] })(partition),
    );
});
const repeatedRecord = editPartitions("Fetch", (partition) =>
  editBatches(
    partition,
    ({ records: [record] }) => record.offset === 7n && set({ value: Buffer.from("first") })(record),
  ),
);
const editFetchFrom = (offset: bigint, fields: Body) =>
  editPartitions("Fetch", (partition, { fetchOffset }) => fetchOffset === offset && set(fields)(partition));
const keepsAbortedOffsets: RoughFault = {
  plant(cluster: StoredCluster) {
    cluster.offsetsLog.appendMarker = (producerId) =>
      cluster.change({ kind: "commits-end", producerId, isCommit: true });
  },
};
const startsAtEpoch1: RoughFault = {
  plant: ({ script, producers }) =>
    script.after("InitProducerId", "each", (response, { decoded }) => {
      const producer = producers.get(decoded!.body.transactionalId as string);
      if (producer?.producerEpoch === 0) [producer, response].forEach(set({ producerEpoch: 1 }));
    }),
};

test.each([
  ["a correct broker", []],
  [
    "another error for the replaced producer",
    [edit("EndTxn", (body) => body.errorCode && set({ errorCode: -1 })(body))],
  ],
])("%s passes", async (_what, faults) => {
  expect(await playRow(ROW, faults)).toMatchObject({ problems: [], passed: { length: 4 } });
});

// biome-ignore format: a table
test.each<PlantedStop>([
  ["a visible open transaction", editRequest("Fetch", set({ isolationLevel: 0 })),
    ALL, `Fetch gives ${READER} 0 the record at offset 1, whose transaction is still open`, "Flink"],
  ["an abort that isn't listed", editFetchFrom(5n, { abortedTransactions: [] }),
    ALL, `Fetch gives ${READER} 5 the record at offset 5, whose transaction EndTxn has aborted`, "Flink"],
  ["an abort that is listed after its end", oldAborts,
    ALL, `Fetch makes ${READER} 7 drop the committed record at offset 7, as if it were aborted`, "Flink"],
  ["a repeated record", repeatedRecord, ALL, `Fetch gives ${READER} 0 the wrong record at offset 7`, "Flink"],
])("%s fails its cells, and counts as lost data", async (...stop) => {
  expect((await expectStop(ROW, stop)).losesData).toBe(true);
});

// biome-ignore format: a table
test.each<PlantedStop>([
  ["a record that never comes", editFetchFrom(7n, { records: new Uint8Array() }), ALL, `Fetch doesn't give ${READER} 7 all committed records`, "Flink"],
  ["an end after the last marker", endLogAt(10n), "java", "ListOffsets ends the log at offset 10, but Fetch takes a reader to 9", "Kafka Connect"],
  ["an end at the last record", endLogAt(7n), "java", "ListOffsets ends the log at offset 7, but Fetch takes a reader to 9", "Kafka Connect"],
  ["a producer that can't come back", edit("InitProducerId", (body) => body.producerEpoch > 0 && set({ errorCode: errorCodes.INVALID_TXN_STATE })(body)),
    ALL, "InitProducerId returns INVALID_TXN_STATE", "Kafka Connect, Flink"],
  ["a first epoch of 1", startsAtEpoch1, "java", "InitProducerId gives a new transactional ID the epoch 1 instead of 0", "Flink"],
  ["an old TxnOffsetCommit", offerUpTo("TxnOffsetCommit", 2),
    "java", "TxnOffsetCommit ends at v2, but a client needs v3 to commit a member's offsets", "Kafka Streams"],
  ["a refused group", respond("AddOffsetsToTxn", () => ({ errorCode: -1 })), ALL, "AddOffsetsToTxn returns UNKNOWN_SERVER_ERROR", "Kafka Streams"],
  ["a refused offset", editPartitions("TxnOffsetCommit", set({ errorCode: errorCodes.ILLEGAL_GENERATION })),
    ALL, "TxnOffsetCommit returns ILLEGAL_GENERATION", "Kafka Streams"],
  ["an ignored offset", respond("TxnOffsetCommit", ({ topics }) => ({ topics })), ALL, `OffsetFetch returns offset -1 instead of 1 ${AFTER_ABORT}`, "Kafka Streams"],
  ["an aborted offset that stays", keepsAbortedOffsets, "java librdkafka kafkajs", `OffsetFetch returns offset 2 instead of 1 ${AFTER_ABORT}`, "Kafka Streams"],
  ["an ignored transaction without records", replaceCommit(2n, 1n),
    "java", "OffsetFetch returns offset 1 instead of 2 after the commit of a transaction without records", "Kafka Streams"],
  ["an ignored commit after an abort", replaceCommit(3n, 1n), ALL, "OffsetFetch returns offset 1 instead of 3 after a transaction's commit", "Kafka Streams"],
  ["a producer that isn't fenced", edit("EndTxn", set({ errorCode: 0 })),
    ALL, "EndTxn accepts the commit of a producer that another one has replaced", ""],
  ["a closed connection for the replaced producer", { intercept: ({ api, body }) => api.name === "EndTxn" && body.producerEpoch === 0 && "closed" },
    ALL, "EndTxn closes the connection", ""],
  ["a topic with one partition", hide("CreateTopics"),
    ALL, "no client can create a topic: the broker doesn't advertise CreateTopics. So the producer had no partition to write to", ""],
])("%s fails its cells", async (...stop) => {
  expect((await expectStop(ROW, stop)).losesData).toBe(false);
});

test("the clients look up both coordinators, and no topic by its ID", async () => {
  const keyTypes = new Set<number>();
  const topicNames: unknown[] = [];
  await playRow(ROW, [
    editRequest("FindCoordinator", ({ keyType }) => keyTypes.add(keyType)),
    editRequest("Metadata", ({ topics }) => topicNames.push(topics?.[0]?.name)),
  ]);
  expect(keyTypes).toEqual(new Set([0, 1]));
  expect(topicNames).not.toContain(null);
});

test("the log may end before its last marker", async () => {
  expect((await playRow(ROW, endLogAt(8n))).problems).toEqual([]);
});
