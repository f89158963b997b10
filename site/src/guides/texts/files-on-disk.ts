import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeMessage } from "../../../../src/core/protocol/index.ts";
import { encodeBatch, type NewRecord } from "../../../../src/core/records/index.ts";
import { readingOf } from "../../../../src/inspect/render/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, code, type Fault, type Guide, names, section, talk, text } from "../guide.ts";
import { catalog, type Message, plainBytes, recordBatches } from "../message.ts";
import { order, midnight as timestamp, topicId } from "../orders.ts";

const metadataRecord = (name: string, version: number, value: StructValue): NewRecord => ({
  timestamp,
  key: null,
  value: encodeMessage(catalog.layout(name, version), value, { stored: true }),
});
const metadata = (baseOffset: bigint, ...records: NewRecord[]): Message =>
  recordBatches(
    "`__cluster_metadata-0/00000000000000000000.log`",
    encodeBatch({ baseOffset, partitionLeaderEpoch: 1, records }),
  );

const talks = {
  batch: recordBatches(
    "`orders-0/00000000000000000000.log`",
    encodeBatch({ baseOffset: 0n, partitionLeaderEpoch: 0, records: [order] }),
  ),
  offsets: plainBytes(
    "0000002d00003ff0 0000004400007fe0 0000005b0000bfd0",
    [
      ["offset", 4, 45, "frame"],
      ["position", 4, 16368, "batch"],
      ["offset", 4, 68, "frame"],
      ["position", 4, 32736, "batch"],
      ["offset", 4, 91, "frame"],
      ["position", 4, 49104, "batch"],
    ],
    { direction: "response", what: "`00000000000000001472.index`", says: "first 24 bytes" },
  ),
  times: plainBytes(
    "000001a22e84fa84 0000002d 000001a22e84fa8b 00000044",
    [
      ["max_timestamp", 8, 0x1a22e84fa84n, "record"],
      ["offset", 4, 45, "frame"],
      ["max_timestamp", 8, 0x1a22e84fa8bn, "record"],
      ["offset", 4, 68, "frame"],
    ],
    { direction: "response", what: "`00000000000000001472.timeindex`", says: "first 24 bytes" },
  ),
  feature: metadata(1n, metadataRecord("FeatureLevelRecord", 0, { name: "metadata.version", featureLevel: 20 })),
  topic: metadata(
    2n,
    metadataRecord("TopicRecord", 0, { name: "orders", topicId }),
    metadataRecord("PartitionRecord", 1, {
      partitionId: 0,
      topicId,
      replicas: [1],
      isr: [1],
      leader: 1,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories: ["qGWdj2WdS1qV3Xwn3O4bKA"],
    }),
  ),
};

const entry = plainBytes(
  "0000012c 00005000",
  [
    ["offset", 4, 300, "frame"],
    ["position", 4, 20480, "batch"],
  ],
  { direction: "response" },
);

const checkpoint = `0
50
streams-out 0 15
__consumer_offsets 0 32
__share_group_state 3 0
…`;
const properties = `node.id=1
directory.id=qGWdj2WdS1qV3Xwn3O4bKA
version=1
cluster.id=AAAAAAAAAAAAAAAAAAAAAQ`;

/** Fields of the topic's batch, and what the challenge prints if they're read wrong. */
function fault(from: number, to: number, prints: string, title: string, text: string): Fault {
  const { bytes, leaves, parents } = talks.topic.traced;
  const fields = leaves.slice(from, to).map(({ node, region }) => ({
    bytes: bytes.subarray(node.start, node.end),
    region,
    label: readingOf(node, parents.get(node))[0],
  }));
  return { prints: [["The challenge prints", prints]], bytes: fields, title, text };
}

/** The reader finds records and topics in a broker's files. */
export const filesOnDisk: Guide = {
  slug: "files-on-disk",
  title: "Kafka's files on disk, byte by byte",
  lead: [
    "A Kafka broker keeps everything in one folder: records, indexes, and the list of all topics. You can read it without Kafka.",
  ],
  ends: ["You", "broker"],
  // biome-ignore format: a step is a line
  parts: [
    chapter("folder", "The log directory", "`log.dirs` in `server.properties` says where it is. The challenge starts your program with the path of that file. Each partition has a folder in it: topic, hyphen, partition number.", names([
      ["meta.properties", "Which broker and cluster this folder belongs to."],
      ["replication-offset-checkpoint", "And other checkpoints: how far each partition has got."],
      ["__cluster_metadata-0/", "All topics and partitions of the cluster, as records."],
      ["orders-0/", "Partition 0 of the topic *orders*."],
      ["00000000000000000000.log", "The records. This file is called a segment.", "in"],
      ["00000000000000000000.index", "Finds an offset in the segment.", "in"],
      ["00000000000000000000.timeindex", "Finds a time.", "in"],
      ["00000000000000001472.log", "The next segment. Its name is the offset of its first record.", "in"],
      ["leader-epoch-checkpoint", "The first offset of each leader epoch.", "in"],
      ["partition.metadata", "The topic's ID.", "in"],
    ])),
    chapter("segment", "A segment", "Record batches, one after the other. They're the same bytes that clients send and receive."),
    talk("batch", "One batch, one record", talks.batch, [
      [1, "Base offset", "0", "Offset of the first record."],
      [1, "Batch length", "75", "75 bytes follow. The next batch starts right after them."],
      [11, "The rest of the header", "", 'Format, CRC, times and more. [Record batches](guides/record-batches/) explains them.'],
      [7, "The record", "order-1", "Its length, time and offset, then the key and the value."],
    ], { after: "To read a file, read 12 bytes, then as many as the batch length says. Repeat until the file ends." }),
    chapter("indexes", "The indexes", "A segment can grow to 1 GB. The indexes say where to start reading. They get an entry every 4 KB, or with every batch if batches are larger."),
    talk("offsets", "Where is offset 1530?", talks.offsets, [
      [1, "Offset", "45", "Counted from the number in the file name: 1472 + 45 = 1517."],
      [1, "Position", "16368", "The batch that ends with offset 1517 starts at this byte of the segment."],
      [2, "Entry 2", "68", "Offset 1540."],
      [2, "Entry 3", "91", "Offset 1563."],
      [0, "Zeros at the end", "", "While a segment is being written, its indexes are 10 MB long and filled with zeros. Ignore those."],
    ], { after: "Take the last entry that isn't above 1530. That's 1517. Start at byte 16368 and read batch by batch." }),
    talk("times", "Which record came at 22:13:16.550?", talks.times, [
      [1, "Time", "22:13:16.548", "The latest time up to here, in milliseconds since 1970."],
      [1, "Offset", "45", "The batch with that time ends at offset 1472 + 45 = 1517."],
      [2, "Entry 2", "", "22:13:16.555, offset 1540."],
    ], { after: "Take the last entry that isn't later. Find its offset in the offset index, and read on from there." }),
    exercise("write-entry", "Write an entry", "In the segment that starts at offset 2000, the batch that ends with offset 2300 starts at byte 20480. Write its entry in the offset index.", entry, {
      why: {
        offset: "Count from the segment's first offset: 2300 - 2000 = 300, or 01 2c in hex. It takes four bytes.",
        position: "20480 is 50 00 in hex. It takes four bytes.",
      },
      done: "With this entry, a broker finds offset 2310 without reading the segment from the start.",
    }),
    chapter("metadata", "The cluster's metadata", "`__cluster_metadata-0` has a segment like any other topic. Each record's value says what kind of record it is. Read them all, from the start, and you know every topic.", text("In the challenge: List for a single partition, and most stages after it", true)),
    talk("feature", "A feature level", talks.feature, [
      [13, "Start of the batch", "", "61 bytes, as in any batch."],
      [4, "Start of the record", "", ""],
      [1, "Key", "none", "`01` is -1, which means null. No byte of a key follows."],
      [1, "Size of the value", "23", "A [zigzag varint](guides/record-batches/#zigzag): half of what you see."],
      [1, "Frame version", "1", "Every value in this log starts with these three numbers."],
      [1, "Type", "12", "FeatureLevelRecord."],
      [1, "Version", "0", "The version of this type."],
      [1, "Name", "metadata.version", "The length plus one, then the text."],
      [1, "Level", "20", "Which records the cluster may write. You can skip this type."],
      [2, "The end", "", "No tagged fields, no headers."],
    ]),
    talk("topic", "A topic and its partition", talks.topic, [
      [13, "Start of the batch", "2 records", "A batch can hold many records. Read as many as it says."],
      [6, "First record", "", "Its start, no key, the size of the value."],
      [3, "Type", "2", "Frame version 1, TopicRecord, version 0."],
      [1, "Topic name", "orders", "`07` means six letters."],
      [1, "Topic ID", "", "Keep both. Other records only have the ID."],
      [2, "The end", "", "No tagged fields, no headers."],
      [6, "Second record", "", "Sizes above 63 take two bytes. `82 01` is 2 + 128 = 130 and means 65."],
      [3, "Type", "3", "Frame version 1, PartitionRecord, version 1. Newer brokers write version 2, which only adds tagged fields."],
      [1, "Partition", "0", "Partition number."],
      [1, "Topic ID", "", "This partition belongs to *orders*."],
      [4, "Replicas", "1", "Two lists: the brokers that have a copy, and those that are up to date."],
      [2, "Changes", "none", "Replicas that are being removed or added."],
      [3, "Leader", "1", "Then the leader epoch and the partition epoch."],
      [2, "Folders", "", "The ID of the log directory of each replica."],
      [2, "The end", "", "No tagged fields, no headers."],
    ]),
    { kind: "faults", id: "faults", title: "If your broker doesn't find a topic", faults: [
      fault(18, 23, "Expected UUID of Topic[0] to be e4bea0de-74a1-4fe7-8c0a-d2bef97f3ab3, got 00000000-0000-0000-0000-000000000000", "The wrong kind of length", "There are two. The size of the value can be negative, so it's doubled: `3c` is 60 and means 30. Inside the value, a length is the number plus one: `07` means 6."),
      fault(12, 13, "Expected partitions array length for Topic[0] to be 1, got 0", "Only the first record", "The partitions are in the same batch as their topic. Read all its records."),
    ] },
    chapter("checkpoints", "Checkpoints", "Text files that say how far each partition has got. A broker reads them when it starts.", code(checkpoint), text("The version of the format, the number of entries, then one line for each partition: topic, partition, offset.")),
    names([
      ["replication-offset-checkpoint", "All in-sync replicas have the records below this offset. Consumers can read up to here."],
      ["recovery-point-offset-checkpoint", "Everything below is safely on disk. After a crash, the broker checks the rest."],
      ["log-start-offset-checkpoint", "The first offset that still counts, if someone deleted the records before it."],
      ["cleaner-offset-checkpoint", "Compaction has got this far."],
      ["leader-epoch-checkpoint", "In each partition's folder: leader epoch and its first offset."],
    ]),
    chapter("meta", "meta.properties", "It says which broker the folder belongs to. No other broker can start with it.", code(properties), text("`directory.id` is the ID that you saw in the PartitionRecord.")),
    section("try", "Try it", "This explains any segment, byte by byte:", code("kwire decode --records < 00000000000000000000.log"), text("Now [use it in your broker](guides/build-a-broker/#topics).")),
  ],
};
