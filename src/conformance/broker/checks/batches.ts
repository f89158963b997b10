import { encodeBatch, type NewBatch, readBatches } from "../../../core/records/index.ts";
import type { BrokerCheck, CheckAction, CheckSeries, CheckSubject, ResponseTo, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";
import { writeTwoRecords } from "./shared-steps.ts";

const vital = true;
const DAY_MS = 86_400_000;
const NOT_UTF8 = Uint8Array.of(0xff, 0x00, 0xc3, 0x28);
const EMPTY = new Uint8Array(0);

const write = (makeBatch: (s: SeriesState) => Uint8Array): CheckAction<"Produce"> => ({
  api: "Produce",
  body: (s) => to.produce(s, makeBatch(s)),
});
const readRecords = (response: ResponseTo<"Fetch">) =>
  readBatches(to.fetched(response)?.records ?? EMPTY).batches.flatMap(({ records }) => records ?? []);
const readAppendTime = ({ responses }: ResponseTo<"Produce">): number =>
  Number(responses[0]?.partitionResponses[0]?.logAppendTimeMs ?? -1);
const encodeAtTimes = ({ time }: SeriesState, deltas: readonly number[], more?: Partial<NewBatch>): Uint8Array =>
  encodeBatch({ records: deltas.map((delta) => ({ key: null, value: EMPTY, timestamp: time + delta })), ...more });
const nothingStored: BrokerCheck<"ListOffsets"> = {
  name: "nothing-stored",
  rule: "reject-invalid-batch",
  api: "ListOffsets",
  body: (s) => to.listOffsets(s, to.LATEST),
  text: "Kafka stores no part of a rejected batch, so the latest offset is still 0.",
};

interface RoundTrip extends CheckSubject, Pick<CheckAction<"Fetch">, "facts"> {
  offset: number;
  batch(state: SeriesState): Uint8Array;
}

/** Writes a batch, and reads it at its offset. */
function roundTrip({ offset, batch, ...check }: RoundTrip): BrokerCheck[] {
  return [
    { ...writeTwoRecords, ...write(batch), name: `produce/${check.name}` },
    { ...check, api: "Fetch", body: (s) => to.fetchFrom(s, offset) },
  ];
}

// biome-ignore format: a table of checks
/** What a leader does with unusual and invalid batches, and with the settings of their topic. */
export const BATCHES: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/contents", suite: 2, topic: "needed", page: "guides/record-batches/",
    steps: [
      ...roundTrip({ name: "binary", rule: "opaque-bytes", offset: 0,
        batch: (s) => encodeBatch({ records: [{ key: NOT_UTF8, value: NOT_UTF8, timestamp: s.time }] }),
        text: "Kafka returns a key and a value that aren't UTF-8 unchanged." }),
      ...roundTrip({ name: "null-and-empty", rule: "tombstone", offset: 1,
        batch: (s) => {
          const records = [null, EMPTY].map((bytes) => ({ key: bytes, value: bytes, timestamp: s.time }));
          return encodeBatch({ records, compression: "gzip" });
        },
        text: "Kafka keeps null and empty keys and values apart, also in a compressed batch." }),
      ...roundTrip({ name: "headers", rule: "record-headers", offset: 3,
        batch: (s) => {
          const headers = [
            { key: "z", value: EMPTY },
            { key: "", value: null },
            { key: "z", value: Uint8Array.of(0x31) },
          ];
          return encodeBatch({ records: [{ key: null, value: null, headers, timestamp: s.time }] });
        },
        text: "Kafka keeps the order of headers, and their repeated or empty keys." }),
      ...roundTrip({ name: "distant-times", rule: "timestamp-delta", offset: 4,
        batch: (s) => encodeAtTimes(s, [0, -30 * DAY_MS]),
        facts: (response, s) => ({
          "(days from the start)": readRecords(response)
            .slice(-2)
            .map(({ timestamp }) => (Number(timestamp) - s.time) / DAY_MS)
            .join(),
        }),
        text: "Kafka keeps a timestamp that is 30 days before the batch's first." }),
      ...roundTrip({ name: "no-timestamp", rule: "record-timestamps", offset: 6,
        batch: () => encodeBatch({ records: [{ key: null, value: EMPTY, timestamp: -1 }] }),
        text: "Kafka keeps the timestamp -1." }),
      ...roundTrip({ name: "long-value", rule: "opaque-bytes", offset: 7,
        batch: (s) => to.batchOf(s, ["a".repeat(70_000)]),
        text: "Kafka returns a value of 70,000 bytes." }),
    ],
  },
  {
    id: "behaviour/lookups", suite: 2, topic: "needed", page: "guides/read-records/#where",
    steps: [
      { name: "time-in-empty-log", rule: "offset-at-time", api: "ListOffsets", body: (s) => to.listOffsets(s, s.time),
        text: "In an empty partition, any time returns offset -1." },
      { ...writeTwoRecords, ...write((s) => encodeAtTimes(s, [10, 50, 20, 90, 30], { compression: "gzip" })) },
      { name: "time-0", rule: "offset-at-time", api: "ListOffsets", body: (s) => to.listOffsets(s, 0),
        text: "Timestamp 0 is a time, and returns the first record." },
      { name: "unordered-times", rule: "offset-at-time", api: "ListOffsets",
        body: (s) => to.listOffsets(s, s.time + 20),
        text: "Kafka returns the first record that isn't earlier, even if a later record has the exact time." },
      { name: "max-inside-batch", rule: "offset-of-max-timestamp", api: "ListOffsets",
        body: (s) => to.listOffsets(s, to.MAX_TIMESTAMP), versions: [7],
        text: "Timestamp -3 finds a record in the middle of a compressed batch." },
      { name: "earliest-local", rule: "tiered-offsets", api: "ListOffsets", body: (s) => to.listOffsets(s, -4),
        versions: [8],
        text: "Without tiered storage, timestamp -4 returns the log start offset." },
      { name: "latest-tiered", rule: "tiered-offsets", api: "ListOffsets", body: (s) => to.listOffsets(s, -5),
        versions: [9],
        text: "Without tiered storage, timestamp -5 returns offset -1." },
      { name: "timestamp-too-new", rule: "reject-unknown-timestamp", api: "ListOffsets",
        body: (s) => to.listOffsets(s, -6), versions: [1, 10],
        text: "Kafka rejects timestamp -6 before v11." },
      { name: "unknown-timestamp", rule: "reject-unknown-timestamp", api: "ListOffsets",
        body: (s) => to.listOffsets(s, -99),
        text: "Kafka rejects timestamp -99." },
      { name: "max-too-new", rule: "reject-unknown-timestamp", api: "ListOffsets",
        body: (s) => to.listOffsets(s, to.MAX_TIMESTAMP), versions: [1, 6],
        text: "Kafka rejects timestamp -3 before v7." },
      { name: "repeated-partition", rule: "reject-repeated-partition", api: "ListOffsets",
        body: (s) => to.forPartitions(to.listOffsets(s, to.LATEST), [0, 0]),
        text: "Kafka rejects a partition that the request names twice." },
    ],
  },
  {
    id: "behaviour/invalid-batches", suite: 2, topic: "needed", page: "guides/errors-and-retries/#stop",
    steps: [
      { name: "no-batch", rule: "reject-invalid-batch", ...write(() => EMPTY),
        text: "Kafka rejects a partition without a batch." },
      { name: "two-batches", rule: "reject-invalid-batch",
        ...write((s) => Buffer.concat([to.batchOf(s, ["a"]), to.batchOf(s, ["b"])])),
        text: "Kafka rejects two batches for one partition." },
      { name: "no-records", rule: "reject-invalid-batch", ...write((s) => to.batchOf(s, [], { lastOffset: 0 })),
        text: "Kafka rejects a batch without records." },
      { name: "wrong-last-offset", rule: "reject-invalid-batch",
        ...write((s) => to.batchOf(s, ["a"], { lastOffset: 5 })),
        text: "Kafka rejects a batch of one record whose last offset delta is 5." },
      { name: "control-batch", rule: "reject-invalid-batch",
        ...write((s) => {
          const abortMarker = { key: new Uint8Array(4), value: new Uint8Array(6), timestamp: s.time };
          return encodeBatch({ records: [abortMarker], control: true });
        }),
        text: "Kafka rejects a control batch from a client." },
      { name: "zstd-too-new", rule: "reject-early-zstd", ...write((s) => to.batchOf(s, ["a"], { compression: "zstd" })),
        versions: [3, 6],
        text: "Kafka rejects zstd before Produce v7." },
      nothingStored,
    ],
  },
  {
    id: "behaviour/append-time", suite: 2, topic: "needed", settings: { "message.timestamp.type": "LogAppendTime" },
    page: "guides/record-batches/",
    steps: [
      { name: "produce", rule: "set-append-time", api: "Produce",
        body: (s) => to.produce(s, encodeAtTimes(s, [-DAY_MS, DAY_MS])), vital,
        keep: (response) => ({ appendTime: readAppendTime(response) }),
        facts: (response) => ({ "(has an append time)": String(readAppendTime(response) > 0) }),
        text: "With LogAppendTime, Kafka returns the time that it gave the batch." },
      { name: "fetch", rule: "set-append-time", api: "Fetch", body: (s) => to.fetchFrom(s, 0), only: /(?<!timestamp)$/i,
        facts: (response, s) => ({
          "(ms after the append time)": readRecords(response)
            .map(({ timestamp }) => Number(timestamp) - s.appendTime!)
            .join(),
        }),
        text: "With LogAppendTime, each record has the time that Produce returned." },
      { name: "offset-at-time", rule: "offset-at-time", api: "ListOffsets",
        body: (s) => to.listOffsets(s, s.appendTime!), only: /(?<!timestamp)$/,
        facts: ({ topics }, s) => ({
          "(ms after the append time)": String(Number(topics[0]?.partitions[0]?.timestamp) - s.appendTime!),
        }),
        text: "With LogAppendTime, a batch's append time returns its first record." },
      { name: "offset-after-time", rule: "offset-at-time", api: "ListOffsets",
        body: (s) => to.listOffsets(s, s.appendTime! + 1),
        text: "With LogAppendTime, a later time returns offset -1, whatever timestamps the producer sent." },
    ],
  },
  {
    id: "behaviour/compacted-topic", suite: 2, topic: "needed", settings: { "cleanup.policy": "compact" },
    page: "guides/errors-and-retries/#stop",
    steps: [
      { name: "no-key", rule: "reject-invalid-batch",
        ...write((s) =>
          encodeBatch({ records: [EMPTY, null].map((key) => ({ key, value: EMPTY, timestamp: s.time })) })),
        text: "In a compacted topic, Kafka rejects a batch if one of its records has no key." },
      nothingStored,
    ],
  },
  {
    id: "behaviour/batch-size", suite: 2, topic: "needed", settings: { "max.message.bytes": "1000" },
    page: "guides/errors-and-retries/#stop",
    steps: [
      { name: "too-large", rule: "limit-batch-size", ...write((s) => to.batchOf(s, ["a".repeat(500), "b".repeat(500)])),
        text: "Kafka rejects a batch above max.message.bytes, although each record fits." },
      { name: "fits-compressed", rule: "limit-batch-size",
        ...write((s) => to.batchOf(s, ["a".repeat(2000)], { compression: "gzip" })),
        text: "Kafka accepts a batch that only fits max.message.bytes because it is compressed." },
    ],
  },
];
