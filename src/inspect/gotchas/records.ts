import { BATCH, BATCH_HEADER_SIZE, encodeBatch, type NewRecord } from "../../core/records/index.ts";
import { crc32c, hex32 } from "../../core/wire/index.ts";
import { example, written } from "./examples.ts";
import type { GotchaEntry } from "./gotcha.ts";
import { hasBatches, hasMessageSets, isPage } from "./shown.ts";

const utf8 = new TextEncoder();
const KEYED: NewRecord = { key: utf8.encode("k"), value: utf8.encode("v") };
/** 2025-09-07T16:48:37.777Z. */
const TIMESTAMP = 1757263717777n;
const DAYS_25_MS = 2_160_000_000n;

/** @source Kafka 4.4.0, `MemoryRecords.withRecords` with magic 0 and 1 */
const MAGIC_0 = "00 00 00 00 00 00 00 00 00 00 00 10 1f ec d7 0a 00 00 00 00 00 01 6b 00 00 00 01 76";
const MAGIC_1 =
  "00 00 00 00 00 00 00 00 00 00 00 18 49 65 b7 d1 01 00 00 00 01 99 25 14 65 91 00 00 00 01 6b 00 00 00 01 76";

/** Returns the bytes of one record in a batch. Its timestamp is a delta. */
function recordBytes(record: NewRecord): Uint8Array {
  return encodeBatch({ baseTimestamp: 0n, records: [record] }).subarray(BATCH_HEADER_SIZE);
}

/** Gotchas about records and batches. */
export const RECORD_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "message-sets",
    title: "Old versions use message sets, not record batches",
    text: "Produce v0-1 and Fetch v0-1 use messages with magic 0, Produce v2 and Fetch v2-3 use magic 1. Record batches, with magic 2, start with Produce v3 and Fetch v4. A message has int32 lengths and a CRC-32, not a CRC-32C, of everything from magic to its end; magic 1 adds a timestamp. The sample for these versions has an empty batch with magic 2 instead.",
    rule: "types/records/",
    pages: ["Produce/v2", "Fetch/v3", "Fetch/v1"],
    reach: "page",
    applies: hasMessageSets,
    examples: () => [
      { what: 'Magic 0, key "k", value "v": offset, size, CRC, magic, attributes, key, value', code: MAGIC_0 },
      { what: "The same with magic 1, which has a timestamp", code: MAGIC_1 },
    ],
  },
  {
    id: "partial-batch",
    title: "A fetch can end in the middle of a batch",
    text: "The broker truncates the data at the size limit, so the last batch of a partition can be incomplete. It isn't corrupt. Ignore it and fetch again from its base offset. Kafka's client stops at a batch that is longer than the remaining bytes.",
    rule: "types/records/",
    pages: ["Fetch/v4", "Fetch/v18"],
    reach: "page",
    applies: (shown) => isPage(shown, "Fetch"),
  },
  {
    id: "unaligned-records",
    title: "A snapshot can be split in the middle of a batch",
    text: "`UnalignedRecords` can begin and end anywhere in a batch. Join the pieces by position before you read the batches. The field can't be null, although the records in Produce and Fetch can.",
    rule: "types/compact-records/",
    pages: ["FetchSnapshot/v1"],
    reach: "page",
    applies: (shown) => isPage(shown, "FetchSnapshot"),
  },
  {
    id: "crc-range",
    title: "The CRC of a batch starts at attributes",
    text: "It is a CRC-32C from attributes to the end of the batch. Base offset, length, leader epoch, magic and the CRC itself aren't covered. So a broker can set the base offset and leader epoch without a new CRC. If you change attributes or a timestamp, you need a new one.",
    rule: "types/records/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => {
      const records = [{ ...KEYED, timestamp: TIMESTAMP }];
      const sent = encodeBatch({ records });
      const stored = encodeBatch({ records, baseOffset: 1000n, partitionLeaderEpoch: 7 });
      return [
        example("A batch as a producer sends it", sent),
        example("The same batch in the log: offset 1000, epoch 7", stored),
        {
          what: `The CRC-32C of both, from byte ${BATCH.attributes.at}`,
          code: hex32(crc32c(stored.subarray(BATCH.attributes.at))),
        },
      ];
    },
  },
  {
    id: "batch-length",
    title: "batch_length doesn't count the first 12 bytes",
    text: "It counts only the bytes after it. The whole batch is 12 bytes longer: 8 for the base offset and 4 for the length. Look for the next batch after that. An empty batch has a length of 49 and takes 61 bytes.",
    rule: "types/records/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
  },
  {
    id: "tombstone",
    title: "A tombstone has a null value, not an empty one",
    text: "The key and value of a record have a zigzag length: null is -1, written `01`, and empty is 0, written `00`. If you write `00` for null, a compacted topic keeps the record that you wanted to delete.",
    rule: "types/varint/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => [
      example('Key "k", value null', recordBytes({ ...KEYED, value: null })),
      example('Key "k", value empty', recordBytes({ ...KEYED, value: new Uint8Array(0) })),
      example('Key null, value "v"', recordBytes({ ...KEYED, key: null })),
    ],
  },
  {
    id: "timestamp-delta",
    title: "A record's timestamp delta is a varlong, not a varint",
    text: "It counts milliseconds from the batch's base timestamp and takes up to ten bytes. The offset delta next to it is a varint of at most five. If you read the timestamp delta as a varint too, your code works until a delta is longer than 24.8 days. Then you lose your place and fail somewhere later.",
    rule: "types/varlong/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => [example("A record 25 days after the first one", recordBytes({ ...KEYED, timestamp: DAYS_25_MS }))],
  },
  {
    id: "record-headers",
    title: "The header count of a record is a zigzag varint",
    text: "It isn't an int32 or a compact length. One header is `02`, because of the zigzag encoding, and no headers is `00`. The key of a header can't be null, but its value can.",
    rule: "types/varint/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => [
      example("No headers", recordBytes(KEYED)),
      example('One header, "h" is "x"', recordBytes({ ...KEYED, headers: [{ key: "h", value: utf8.encode("x") }] })),
      example('One header, "h" is null', recordBytes({ ...KEYED, headers: [{ key: "h", value: null }] })),
    ],
  },
  {
    id: "record-timestamps",
    title: "Timestamps are in milliseconds, not seconds",
    text: "base_timestamp and max_timestamp are int64 milliseconds since 1970, not seconds, microseconds or nanoseconds. If you see a date in January 1970, someone used the wrong unit. -1 means no timestamp.",
    rule: "types/int64/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => [written(new Date(Number(TIMESTAMP)).toISOString(), (writer) => writer.int64(TIMESTAMP))],
  },
];
