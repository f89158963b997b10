import { BATCH, encodeBatch, encodeMessageSet, type NewBatch, type NewRecord } from "../../core/records/index.ts";
import { crc32c, encodeUtf8, fromBase64 } from "../../core/wire/index.ts";
import { CHANGES, type ChangeName } from "./changes.ts";
import COMPRESSED from "./compressed-records.json" with { type: "json" };
import { PLAIN_INT64, PLAIN_TIME } from "./plain-values.ts";
import { locateInRecords, readRecordsValue } from "./records-value.ts";
import type { Vector, VectorSet } from "./vector.ts";

type Magic = 0 | 1 | 2;
type ChangedBytes = Partial<Record<ChangeName, Uint8Array>>;

const DAY_MS = 86_400_000n;
const HEADER = {
  partitionLeaderEpoch: 101_001,
  producerId: 6_000_001_002n,
  producerEpoch: 1003,
  baseSequence: 101_004,
};

/** Returns the vectors of record batches (magic 2) or of message sets. Call `loadCodecs` before you make their samples. */
export function makeRecordVectors(magic: Magic): VectorSet {
  const id = `records/v${magic}`;
  // Compressors differ between platforms and releases, so the compressed forms of the plain records are stored.
  const compressed = Object.entries(COMPRESSED[magic]!).map(([type, text]) => [type, fromBase64(text!)!]);
  const changes = { ...changeRecords(magic), ...(magic === 2 && changeBatch()), ...Object.fromEntries(compressed) };
  const vectors = (Object.entries(changes) as [ChangeName, Uint8Array][]).map(
    ([change, bytes]): Vector => ({
      id: `${id}/${change}`,
      change,
      path: "",
      ruleId: magic < 2 && CHANGES[change][0] !== "tombstone" ? "message-sets" : CHANGES[change][0],
      makeSample: () => ({ bytes, value: change.startsWith("invalid-") ? undefined : readRecordsValue(bytes).value }),
    }),
  );
  return {
    id,
    schema: "records",
    type: "records",
    version: magic,
    vectors,
    read: readRecordsValue,
    locate: locateInRecords,
  };
}

function makeRecords(count = 3, first = 0): NewRecord[] {
  return Array.from({ length: count }, (_, i) => first + i).map((index) => ({
    offset: PLAIN_INT64 + BigInt(index),
    timestamp: PLAIN_TIME + BigInt(7 * index),
    key: encodeUtf8(`key-${index}`),
    value: encodeUtf8(`value-${index}`),
    headers: [{ key: `header-${index}`, value: encodeUtf8(`content-${index}`) }],
  }));
}

function write(magic: Magic, records: readonly NewRecord[], header: Partial<NewBatch> = {}): Uint8Array {
  if (magic === 2) return encodeBatch({ ...HEADER, records, ...header });
  return encodeMessageSet({
    magic,
    records: records.map(({ headers: _, timestamp, ...record }) =>
      magic === 0 ? record : { ...record, timestamp: timestamp! },
    ),
  });
}

/** Changes the second of three records, so that a misread length spoils the third. */
function writeChanged(magic: Magic, change: Partial<NewRecord>): Uint8Array {
  return write(
    magic,
    makeRecords().map((record, index) => (index === 1 ? { ...record, ...change } : record)),
  );
}

function changeRecords(magic: Magic): ChangedBytes {
  const plain = write(magic, makeRecords());
  const second = write(magic, makeRecords(2, 3), { baseSequence: HEADER.baseSequence + 3 });
  const gaps = makeRecords(9).filter((_, index) => index % 3 === 1);
  return {
    plain,
    tombstone: writeChanged(magic, { value: null }),
    "null-key": writeChanged(magic, { key: null }),
    "empty-record": writeChanged(magic, { key: new Uint8Array(), value: new Uint8Array() }),
    binary: writeChanged(magic, { key: Uint8Array.of(0xff, 0, 0x80, 0xfe), value: Uint8Array.of(0xc3, 0x28, 0, 0xff) }),
    "long-value": writeChanged(magic, { value: encodeUtf8("x".repeat(10_000)) }),
    "many-records": write(magic, makeRecords(130)),
    "offset-gaps": write(magic, gaps),
    "two-batches": Uint8Array.from([...plain, ...second]),
    "partial-batch": Uint8Array.from([...plain, ...second.subarray(0, 30)]),
    "invalid-crc": plain.map((byte, index) => (index === plain.length - 1 ? byte ^ 1 : byte)),
  };
}

function changeBatch(): ChangedBytes {
  const records = makeRecords();
  const repeated = ["first", "second"].map((text) => ({ key: "repeated", value: encodeUtf8(text) }));
  const commit = {
    ...records[0]!,
    key: Uint8Array.of(0, 0, 0, 1),
    value: Uint8Array.of(0, 0, 0, 0, 0, 5),
    headers: [],
  };
  const empty = write(2, [], { baseOffset: PLAIN_INT64 - 2n, lastOffset: PLAIN_INT64 - 1n, maxTimestamp: PLAIN_TIME });
  return {
    "no-headers": writeChanged(2, { headers: [] }),
    "null-header": writeChanged(2, { headers: [{ key: "header-1", value: null }] }),
    "repeated-header": writeChanged(2, { headers: repeated }),
    "earlier-timestamp": writeChanged(2, { timestamp: PLAIN_TIME - DAY_MS }),
    "later-timestamp": writeChanged(2, { timestamp: PLAIN_TIME + 60n * DAY_MS }),
    "append-time": write(2, records, { timestampType: "LogAppendTime", maxTimestamp: PLAIN_TIME + DAY_MS }),
    transactional: write(2, records, { transactional: true }),
    marker: write(2, [commit], { transactional: true, control: true, baseSequence: -1 }),
    "empty-batch": Uint8Array.from([...empty, ...write(2, records)]),
    "invalid-count": setCount(write(2, records), records.length + 1),
  };
}

function setCount(batch: Uint8Array, count: number): Uint8Array {
  const view = new DataView(batch.buffer, batch.byteOffset);
  view.setInt32(BATCH.recordsCount.at, count);
  view.setUint32(BATCH.crc.at, crc32c(batch.subarray(BATCH.attributes.at)));
  return batch;
}
