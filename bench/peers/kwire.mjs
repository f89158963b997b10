// @ts-nocheck: values of every message pass through here.
// kwire as a column of a benchmark of Kafka codecs: `name`, and for each workload what decodes, iterates and encodes it.
// Needs the built package (`npm run build -- --package`).

import { defaultCatalog } from "kafka-wire/internal/catalog";
import { compile } from "kafka-wire/internal/codec";
import { loadCodecs } from "kafka-wire/internal/compression";
import { resolveLayout } from "kafka-wire/internal/layout";
import { crc32c } from "kafka-wire/internal/wire";
import { encodeBatch, iterateRecords } from "kafka-wire/records";

await loadCodecs();
const catalog = defaultCatalog();

/** @param {string} name @param {number} version @param {(value: any) => number} [check] */
function message(name, version, check) {
  const { decode, encode } = compile(resolveLayout(catalog.schema(name, version), version));
  return { decode, encode, ...(check && { check }) };
}

const sum = (list, count) => list.reduce((total, item) => total + count(item), 0);

/** The message with its records read too. */
function withRecords(codec, partitionsOf) {
  return {
    decode(bytes) {
      const value = codec.decode(bytes);
      for (const partition of partitionsOf(value))
        partition.records = [...iterateRecords(partition.records, unchecked)];
      return value;
    },
    check: (value) => sum(partitionsOf(value), ({ records }) => records.length),
  };
}

// As Java's consumer is measured here: the crc is a workload of its own.
const unchecked = { checkCrc: false };
const newRecord = ({ key, value, timestamp }) => ({ key, value, timestamp });

function batch(compression) {
  return {
    decode: (bytes) => [...iterateRecords(bytes, unchecked)],
    check: (records) => records.length,
    iterate(bytes) {
      let count = 0;
      for (const record of iterateRecords(bytes, unchecked))
        if (record.key !== null && record.value.length && record.offset && record.timestamp) count++;
      return count;
    },
    input: (bytes) => Array.from(iterateRecords(bytes), newRecord),
    encode: (records) => encodeBatch({ records, compression, baseOffset: 5_000_000_000n }),
    exact: compression === "none" ? undefined : false,
  };
}

const partitionCount = (topics) => sum(topics, ({ partitions }) => partitions.length);
const metadata = (value) => partitionCount(value.topics);
const fetched = (value) => partitionCount(value.responses);
const fetchPartitions = (value) => value.responses.flatMap(({ partitions }) => partitions);
const produced = (value) => sum(value.topicData, ({ partitionData }) => partitionData.length);
const offsets = (value) => partitionCount(value.topics ?? value.groups[0].topics);

function produceRecords(version) {
  const { decode, encode } = message("ProduceRequest", version);
  const each = (request, change) => ({
    ...request,
    topicData: request.topicData.map(({ name, partitionData }) => ({
      name,
      partitionData: partitionData.map(({ index, records }) => ({ index, records: change(records) })),
    })),
  });
  return {
    input: (bytes) => each(decode(bytes), (records) => Array.from(iterateRecords(records), newRecord)),
    encode: (request) => encode(each(request, (records) => encodeBatch({ records }))),
  };
}

export const name = "kwire";
export const workloads = {
  "metadata-v6": message("MetadataResponse", 6, metadata),
  "metadata-v12": message("MetadataResponse", 12, metadata),
  "fetch-v11": message("FetchResponse", 11, fetched),
  "fetch-v17": message("FetchResponse", 17, fetched),
  "fetch-v11-records": withRecords(message("FetchResponse", 11), fetchPartitions),
  "fetch-v17-records": withRecords(message("FetchResponse", 17), fetchPartitions),
  "produce-v7": message("ProduceRequest", 7, produced),
  "produce-v11": message("ProduceRequest", 11, produced),
  "produce-v7-records": produceRecords(7),
  "produce-v11-records": produceRecords(11),
  "offsetcommit-v5": message("OffsetCommitRequest", 5, offsets),
  "offsetcommit-v9": message("OffsetCommitRequest", 9, offsets),
  "offsetfetch-v4": message("OffsetFetchResponse", 4, offsets),
  "offsetfetch-v9": message("OffsetFetchResponse", 9, offsets),
  "apiversions-v3": message("ApiVersionsRequest", 3),
  "heartbeat-v3": message("HeartbeatRequest", 3),
  "heartbeat-v4": message("HeartbeatRequest", 4),
  "vote-v2": message("VoteRequest", 2),
  "records-none": batch("none"),
  "records-gzip": batch("gzip"),
  "records-snappy": batch("snappy"),
  "records-lz4": batch("lz4"),
  "records-zstd": batch("zstd"),
  crc32c: { decode: crc32c },
};
