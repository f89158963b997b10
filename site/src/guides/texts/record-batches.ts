import { loadCodecs } from "../../../../src/core/compression/index.ts";
import { encodeBatch, type NewBatch, RECORD_STRUCT } from "../../../../src/core/records/index.ts";
import { crc32, crc32c, encodeUtf8, Writer } from "../../../../src/core/wire/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { beside, type Cell, type Chip, chapter, code, type Guide, python, section, table, talk } from "../guide.ts";
import { type Message, part, recordBatches } from "../message.ts";
import { midnight } from "../orders.ts";

await loadCodecs(["gzip"]);
const records = [
  {
    timestamp: midnight,
    key: encodeUtf8("order-1"),
    value: encodeUtf8("paid"),
    headers: [{ key: "via", value: encodeUtf8("web") }],
  },
  { timestamp: midnight + 100n, key: encodeUtf8("order-2"), value: null },
];
const batch = (more: Partial<NewBatch>, what = "Record batch"): Message =>
  recordBatches(what, encodeBatch({ partitionLeaderEpoch: -1, records, ...more }));
const bytesOf = ({ traced }: Message): Uint8Array => traced.bytes;

const plain = batch({});
const log = batch({ baseOffset: 1000n, partitionLeaderEpoch: 7 });
const zipped = batch({ compression: "gzip" });
const producer = { producerId: 4000n, producerEpoch: 0, baseSequence: 0 };
const inTransaction = batch({ transactional: true, ...producer });
/** The key is version 0 and type 1, commit. The value is version 0 and the coordinator's epoch. */
const marker = { timestamp: midnight + 500n, key: Uint8Array.of(0, 0, 0, 1), value: Uint8Array.of(0, 0, 0, 0, 0, 3) };
const commit = batch(
  {
    baseOffset: 1002n,
    partitionLeaderEpoch: 7,
    transactional: true,
    control: true,
    producerId: 4000n,
    producerEpoch: 1,
    records: [marker],
  },
  "Control batch",
);

/** Two batches of a log, and a size limit that falls into the second. */
const next = batch({ baseOffset: 1002n, partitionLeaderEpoch: 7 });
const fetched = recordBatches(
  "Records of a Fetch response",
  Uint8Array.from([...bytesOf(log), ...bytesOf(next).subarray(0, 23)]),
);

const third = part(
  batch({ records: [...records, { timestamp: midnight + 100n, key: encodeUtf8("id"), value: encodeUtf8("ok") }] }),
  ({ of, index }) => of === RECORD_STRUCT && index === 2,
);

/** The bytes of a field in two batches. Cuts are the positions where chips begin and end. */
function compared(name: string, a: Message, b: Message, ...cuts: number[]): Cell[] {
  const cell = ({ traced }: Message): Chip[] =>
    cuts.slice(1).map((end, i) => ({ bytes: traced.bytes.subarray(cuts[i], end), region: "batch" }));
  return [name, cell(a), cell(b)];
}

function zigzag(value: number): Chip {
  const writer = new Writer(8);
  writer.varint(value);
  return { bytes: writer.finish(), region: "record" };
}

const hex = (value: number): string => value.toString(16).padStart(8, "0");

/** The reader takes a batch apart. */
export const recordBatchesGuide: Guide = {
  slug: "record-batches",
  title: "Kafka record batches, byte by byte",
  lead: [
    "Records never travel alone. Producers send them in batches, brokers store the batches, and consumers get them back in the same format. Here is a batch, byte by byte.",
  ],
  ends: ["You", "broker"],
  // biome-ignore format: a step is a line
  parts: [
    chapter("batch", "Two records", "Order 1 is paid, order 2 is deleted. Both records go into one batch."),
    talk("bytes", "A header, then the records", plain, [
      [1, "Base offset", "0", "Offset of the first record. Send 0, the broker sets it."],
      [1, "Batch length", "90", "Bytes after this field. [The whole batch is 12 bytes longer](gotchas/#batch-length)."],
      [1, "Leader epoch", "-1", "The broker sets this as well."],
      [1, "Magic", "2", "The version of this format."],
      [1, "CRC", "", "Checksum of everything after this field."],
      [1, "Attributes", "0", "No compression, no transaction."],
      [1, "Last offset delta", "1", "The last record's offset, counted from the first."],
      [2, "Base and max timestamp", "", "Time of the first record and the latest time, [in milliseconds](gotchas/#record-timestamps) since 1970."],
      [3, "Producer", "none", "ID, epoch and first sequence number. All -1 if you don't need them."],
      [1, "Number of records", "2", "The header ends here, after 61 bytes."],
      [1, "Length", "25", "The first record starts here. Hex `32` is 50, the zigzag encoding of 25. The next chapter explains zigzag."],
      [1, "Attributes", "0", "Unused."],
      [2, "Time and offset", "+0, +0", "Both count from the batch's base."],
      [1, "Key", "order-1", "`0e` is 14: seven bytes follow."],
      [1, "Value", "paid", "Four bytes. Kafka doesn't look inside."],
      [1, "Number of headers", "1", ""],
      [2, "Header", "via: web", "A name and a value, each with its length."],
      [2, "Length, attributes", "14, 0", "The second record."],
      [2, "Time and offset", "+100 ms, +1", "100 takes two bytes."],
      [1, "Key", "order-2", ""],
      [1, "Value", "null", "[A tombstone](gotchas/#tombstone). Compaction removes order-2 from the topic. An empty value is `00` and removes nothing."],
      [1, "Number of headers", "0", "The end."],
    ]),
    chapter("zigzag", "Zigzag varints", "In a record, lengths, deltas and counts are [varints](guides/messages/#varints) that can be negative. Zigzag order keeps them short: 0, -1, 1, -2, 2 become 0, 1, 2, 3, 4.", beside([
      table(["Number", "Zigzag", "Bytes"], [0, -1, 1, 7, 100].map((n) => [String(n), String(n < 0 ? -2 * n - 1 : 2 * n), zigzag(n)])),
      python(`def varint(data, at):
    n = shift = 0
    while True:
        byte = data[at]
        at += 1
        n |= (byte & 0x7f) << shift
        if byte < 0x80:
            break
        shift += 7
    if n % 2 == 0:
        return n // 2, at
    return -(n + 1) // 2, at`)],
      [
        "`c8 01` is the time of the second record. Each byte has seven bits of the number, lowest first: 72 + 1 × 128 = 200. That's even, so halve it: 100.",
        "[Use 64 bits for times](gotchas/#timestamp-delta). 32 are enough for the rest.",
        "[Outside the batch](gotchas/#zigzag), lengths are “plus one” and not zigzag. There, `0e` means 13.",
      ])),
    exercise("write-record", "Write a record", "Write a third record for this batch: key *id*, value *ok*, no headers. It's 100 ms after the first one, and its offset delta is 2. Begin with the record's length.", third, {
      why: {
        length: "The length counts the bytes after it, and zigzag doubles it.",
        offsetDelta: "The offset delta is 2, and zigzag doubles it: 04.",
      },
      done: "That's a complete record. A batch has as many as its header says, one after the other.",
    }),
    chapter("crc", "The CRC", "It's a CRC-32C checksum of everything after it: byte 21 to the end of the batch.", beside([
      python(`def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc ^= byte
        for bit in range(8):
            odd = crc & 1
            crc >>= 1
            if odd:
                crc ^= 0x82f63b78
    return crc ^ 0xffffffff

crc32c(batch[21:])  # 0x${hex(crc32c(bytesOf(plain).subarray(21)))}`)],
      ["The CRC field above has the same value.", `If you get \`${hex(crc32(bytesOf(plain).subarray(21)))}\`, that's the CRC-32 of zip files. Look for CRC-32C or Castagnoli in your library.`, "If the CRC is wrong, the broker refuses the batch with error 2, CORRUPT_MESSAGE."])),
    chapter("offsets", "Offsets", "You don't know the next free offset, so the broker fills it in. Here it's 1000.", beside([
      table(["Field", "You send", "In the log"], [compared("Base offset", plain, log, 0, 4, 8), compared("Leader epoch", plain, log, 12, 16), compared("CRC", plain, log, 17, 21)])],
      ["The records keep their deltas. Their offsets are now 1000 and 1001.", "The CRC is still right, because both fields are before [the part that it covers](gotchas/#crc-range)."])),
    chapter("gzip", "Compression", "Only the records are compressed. The header stays readable. Each type has its own framing: [gzip](formats/gzip/), [snappy](formats/snappy/), [lz4](formats/lz4/) and [zstd](formats/zstd/)."),
    talk("zipped", "The same batch with gzip", zipped, [
      [4, "Base offset to magic", "", "As before, with a new length."],
      [1, "CRC", "", "Compress first, then compute it."],
      [1, "Attributes", "1", "The lowest three bits are the compression: 1 gzip, 2 snappy, 3 lz4, 4 zstd."],
      [6, "Offsets, times, producer", "", "As before."],
      [1, "Number of records", "2", "You can count records without unpacking them."],
      [1, "Compressed records", `${bytesOf(zipped).length - 61} bytes`, `Unpack them and you have the ${bytesOf(plain).length - 61} bytes from above, from the first record's length to the end.`],
      [0, "It got longer", "", "Two short records don't compress well. Hundreds of similar ones do."],
    ]),
    chapter("transactions", "Transactions", "In a [transaction](guides/transactions/), the batch says which producer it's from, and one more bit is set.", beside([
      table(["Field", "Without", "In a transaction"], [compared("Attributes", plain, inTransaction, 21, 23), compared("Producer ID", plain, inTransaction, 43, 47, 51), compared("Producer epoch", plain, inTransaction, 51, 53), compared("Base sequence", plain, inTransaction, 53, 57)])],
      ["The records are in the log before anybody knows whether the transaction succeeds.", "When it ends, the broker adds a control batch, the marker. Its only record says commit or abort."])),
    talk("control", "“Committed.”", commit, [
      [1, "Base offset", "1002", "Control batches take an offset too. That's why the offsets you read can have gaps."],
      [4, "Length to CRC", "", "As in any batch."],
      [1, "Attributes", "48", "`10` is transactional, `20` is control. Together `30`."],
      [3, "Offset and times", "", "One record, so the delta is 0."],
      [3, "Producer", "4000", "The transaction of this producer has ended. Its epoch is already the next one."],
      [1, "Number of records", "1", ""],
      [4, "Start of the record", "", "As in any record."],
      [3, "Key", "commit", "Length, version 0, type 1. Type 0 is abort."],
      [3, "Value", "3", "Length, version 0, and the epoch of the transaction coordinator."],
      [1, "Number of headers", "0", "The end."],
    ], { after: 'Don\'t pass control records to the application. If you read only what was committed, [skip the records of aborted transactions](guides/transactions/#consumer).' }),
    chapter("fetch", "The end of a Fetch", "Fetch returns batches one after the other, up to a size limit. [The last one can be incomplete](gotchas/#partial-batch)."),
    talk("truncated", "A truncated batch", fetched, [
      [29, "First batch", "2 records", "Offsets 1000 and 1001."],
      [1, "Second batch", "23 bytes", "It starts like any other: base offset 1002, batch length 90. So 90 bytes should follow, but there are only 11. Stop here. The batch isn't corrupt, and you get all of it next time."],
    ], { folds: [{ start: 0, end: 96, title: "First batch" }] }),
    beside([
      python(`def batches(data):
    at = 0
    while at + 12 <= len(data):
        end = at + 12 + int32(data, at + 8)
        if end > len(data):
            break
        yield data[at:end]
        at = end`)],
      ["Continue at base offset + last offset delta + 1 of the last complete batch.", "The first batch can start before the offset you asked for. Skip the records that you didn't ask for.", "After compaction, a batch can be empty. The [rules for records](rules/records/) cover that, and append time."]),
    chapter("old", "Before Kafka 0.11", "Produce up to version 2 and Fetch up to version 3 carry [message sets](gotchas/#message-sets): single messages with an offset and a CRC-32 each, and without headers. Byte 16 tells you what you have: 2 is a record batch, 0 or 1 is an old message. Kafka 4.0 removed these versions."),
    section("try", "Try it", "Brokers store batches just as they send them. Read [a log file](guides/files-on-disk/#segment) of your own:", code("kwire decode --records < 00000000000000000000.log")),
  ],
};
