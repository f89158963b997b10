import { COMPRESSION_TYPES, type CompressionType } from "../../../core/compression/index.ts";
import { encodeBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import type { BrokerCheck, CheckSeries, SeriesState } from "../model/check.ts";
import * as to from "./bodies.ts";

const REPEATED_WORDS = ["first ".repeat(10), "second ".repeat(10)];

/** Null and empty keys and values, and headers. */
function encodeVariedBatch({ time }: SeriesState): Uint8Array {
  const headers = [
    { key: "trace", value: encodeUtf8("1") },
    { key: "trace", value: null },
  ];
  return encodeBatch({
    records: [
      { key: encodeUtf8("k"), value: encodeUtf8("a"), headers, timestamp: time },
      { key: encodeUtf8("k"), value: null, timestamp: time + 10 },
      { key: new Uint8Array(0), value: new Uint8Array(0), timestamp: time + 20 },
    ],
  });
}

function encodeDamagedBatch(series: SeriesState): Uint8Array {
  const batch = Uint8Array.from(to.batchOf(series, ["damaged"]));
  batch[batch.length - 2]! ^= 1;
  return batch;
}

// biome-ignore format: a table of checks
function createCompressionSeries(compression: CompressionType): CheckSeries<BrokerCheck> {
  return {
    id: `behaviour/compression-${compression}`, kind: "behaviour", topic: "needed", page: "guides/record-batches/#gzip",
    steps: [
      { name: "produce", rule: "keep-compression", api: "Produce", versions: to.findVersionsWith(compression).produce,
        body: (series) => to.produceValues(series, REPEATED_WORDS, { compression }), stopsSeries: true,
        text: "Kafka accepts a batch in each compression type." },
      { name: "fetch", rule: "keep-compression", api: "Fetch", body: (series) => to.fetchFrom(series, 0),
        versions: to.findVersionsWith(compression).fetch,
        text: "Kafka returns the records in the compression type that the producer chose." },
    ],
  };
}

// biome-ignore format: a table of checks
const WRITE_AND_READ: readonly BrokerCheck[] = [
  { name: "first-batch", rule: "assign-offsets", api: "Produce",
    body: (series) => to.produce(series, encodeVariedBatch(series)), stopsSeries: true,
    text: "The first batch of a partition gets offset 0." },
  { name: "second-batch", rule: "assign-offsets", api: "Produce",
    body: (series) => to.produce(series, to.batchOf(series, ["d", "e"], {}, 100)), stopsSeries: true,
    text: "After three records, the next batch gets offset 3." },
  { name: "fetch-all", rule: "whole-batches", api: "Fetch", body: (series) => to.fetchFrom(series, 0),
    text: "Offset 0 returns all five records unchanged, with their offsets and a high watermark of 5." },
  { name: "latest-offset", rule: "latest-offset", api: "ListOffsets",
    body: (series) => to.listOffsets(series, to.LATEST),
    text: "After five records, the latest offset is 5." },
];

// biome-ignore format: a table of checks
/** Producing, fetching and offsets. */
export const RECORDS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/records", kind: "behaviour", hasPlainWrites: true, topic: "needed", page: "guides/read-records/",
    steps: [
      { name: "fetch-empty", rule: "fetch-at-end", api: "Fetch", body: (series) => to.fetchFrom(series, 0),
        text: "An empty partition returns no records and no error." },
      { name: "latest-offset-of-empty", rule: "latest-offset", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.LATEST),
        text: "The latest offset of an empty partition is 0." },
      ...WRITE_AND_READ,
      { name: "fetch-second-batch", rule: "whole-batches", api: "Fetch", body: (series) => to.fetchFrom(series, 3),
        text: "Offset 3 returns the second batch, which begins there." },
      { name: "fetch-inside-batch", rule: "whole-batches", api: "Fetch", body: (series) => to.fetchFrom(series, 4),
        text: "An offset inside a batch returns that batch." },
      { name: "fetch-at-end", rule: "fetch-at-end", api: "Fetch", body: (series) => to.fetchFrom(series, 5),
        text: "The offset after the last record returns no records and no error." },
      { name: "fetch-after-end", rule: "offset-out-of-range", api: "Fetch", body: (series) => to.fetchFrom(series, 6),
        text: "An offset after the end of the log returns OFFSET_OUT_OF_RANGE." },
      { name: "fetch-over-limit", rule: "first-batch-fits", api: "Fetch",
        body: (series) => to.fetchFrom(series, 0, {}, { partitionMaxBytes: 1 }),
        text: "Kafka returns the first batch even if it is larger than partitionMaxBytes." },
      { name: "earliest-offset", rule: "earliest-offset", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.EARLIEST),
        text: "Timestamp -2 returns the first offset of the log." },
      { name: "offset-at-time", rule: "offset-at-time", api: "ListOffsets",
        body: (series) => to.listOffsets(series, series.time + 10),
        text: "The timestamp of a record returns that record's offset." },
      { name: "offset-between-times", rule: "offset-at-time", api: "ListOffsets",
        body: (series) => to.listOffsets(series, series.time + 50),
        text: "A timestamp between two records returns the offset of the later one." },
      { name: "offset-after-last-time", rule: "offset-at-time", api: "ListOffsets",
        body: (series) => to.listOffsets(series, series.time + 500),
        text: "A timestamp after the last record returns offset -1." },
      { name: "offset-of-max-timestamp", rule: "offset-of-max-timestamp", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.MAX_TIMESTAMP), versions: [7],
        text: "Timestamp -3 returns the record with the highest timestamp." },
      { name: "acks-1", rule: "assign-offsets", api: "Produce",
        body: (series) => to.produce(series, to.batchOf(series, ["f"]), { acks: 1 }),
        text: "With acks=1, Kafka stores the batch and returns its offset." },
    ],
  },
  {
    id: "behaviour/records-oldest", kind: "behaviour", hasPlainWrites: true, topic: "needed", oldest: true, page: "guides/read-records/",
    steps: WRITE_AND_READ,
  },
  {
    id: "behaviour/record-errors", kind: "behaviour", topic: "needed", page: "guides/errors-and-retries/",
    steps: [
      { name: "wrong-crc", rule: "reject-corrupt-batch", api: "Produce",
        body: (series) => to.produce(series, encodeDamagedBatch(series)),
        text: "Kafka rejects a batch with a wrong CRC." },
      { name: "invalid-acks", rule: "valid-acks", api: "Produce",
        body: (series) => to.produce(series, to.batchOf(series, ["a"]), { acks: 2 }),
        text: "Kafka rejects acks=2. Only -1, 0 and 1 are valid." },
      { name: "produce-unknown-partition", rule: "unknown-partition", api: "Produce",
        body: (series) => to.produce(series, to.batchOf(series, ["a"]), {}, to.NO_PARTITION),
        text: "Kafka rejects records for partition 9999, which doesn't exist." },
      { name: "nothing-stored", rule: "reject-corrupt-batch", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.LATEST),
        text: "Kafka doesn't store rejected batches, so the latest offset is still 0." },
      { name: "fetch-unknown-partition", rule: "unknown-partition", api: "Fetch",
        body: (series) => to.fetchFrom(series, 0, {}, { partition: to.NO_PARTITION }),
        text: "Kafka returns an error for partition 9999, which doesn't exist." },
      { name: "offset-of-unknown-partition", rule: "unknown-partition", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.LATEST, {}, to.NO_PARTITION),
        text: "Kafka returns an error for partition 9999, which doesn't exist." },
      { name: "fetch-unknown-topic", rule: "unknown-partition", api: "Fetch",
        body: (series) => to.fetchFrom(to.missingOf(series), 0), versions: [4, 12], needsNoTopic: true,
        text: "Kafka returns an error for each partition of a topic that doesn't exist." },
      { name: "fetch-unknown-topic-id", rule: "unknown-partition", api: "Fetch",
        body: (series) => to.fetchFrom(to.missingOf(series), 0), versions: [13], needsNoTopic: true,
        text: "Kafka returns an error for each partition of an unknown topic ID." },
      { name: "produce-unknown-topic", rule: "unknown-partition", api: "Produce", versions: [3, 12],
        body: (series) => to.produce(to.missingOf(series), to.batchOf(series, ["a"])), needsNoTopic: true,
        text: "Kafka rejects records for a topic that doesn't exist." },
    ],
  },
  ...COMPRESSION_TYPES.map(createCompressionSeries),
  {
    id: "behaviour/delete-records", kind: "behaviour", topic: "needed", page: "guides/read-records/#lost",
    steps: [
      { name: "produce", rule: "assign-offsets", api: "Produce",
        body: (series) => to.produceValues(series, ["a", "b", "c"]), stopsSeries: true,
        text: "The first batch of a partition gets offset 0." },
      { name: "after-end", rule: "delete-records", api: "DeleteRecords", body: (series) => to.deleteRecords(series, 4),
        stopsSeries: true,
        text: "Kafka refuses to delete up to an offset after the end of the log." },
      { name: "delete", rule: "delete-records", api: "DeleteRecords", body: (series) => to.deleteRecords(series, 2),
        stopsSeries: true,
        text: "After deleting up to offset 2, the low watermark is 2." },
      { name: "earliest-offset", rule: "earliest-offset", api: "ListOffsets",
        body: (series) => to.listOffsets(series, to.EARLIEST),
        text: "After deleting up to offset 2, the earliest offset is 2." },
      { name: "fetch-before-start", rule: "offset-out-of-range", api: "Fetch",
        body: (series) => to.fetchFrom(series, 0),
        text: "A deleted offset returns OFFSET_OUT_OF_RANGE." },
    ],
  },
];
