import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { WireError } from "../../../src/core/error/index.ts";
import { recordsAsJson } from "../../../src/core/protocol/index.ts";
import {
  assignOffsets,
  encodeBatch,
  encodeBatchInto,
  encodeMessageSet,
  iterateRecords,
  type NewBatch,
  type NewMessageSet,
  readBatches,
} from "../../../src/core/records/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { readRecordsVectors } from "./vectors.ts";

await loadCodecs();

const NONE = { key: null, value: null };

describe("what does not fit a batch is refused with its path, before anything is written", () => {
  const record = (more: object) => ({ records: [NONE, { ...NONE, ...more }] });
  const header = (more: object) => record({ headers: [{ key: "h", value: null, ...more }] });
  test.each<[string, object]>([
    ["records[1].key: expected bytes, a string or null", record({ key: 7 })],
    ["records[1].value: expected bytes, a string or null", record({ value: 7 })],
    ["records[1].value: expected bytes, a string or null", record({ value: undefined })],
    ["records[1].value: expected bytes, a string or null", record({ value: new Uint16Array(2) })],
    ["records[1].timestamp: expected an int64 as a bigint or number", record({ timestamp: "5" })],
    ["records[1].timestamp: 0.5 isn't exact as an int64", record({ timestamp: 0.5 })],
    ["records[1].offset: 9007199254740992 isn't exact as an int64", record({ offset: 2 ** 53 })],
    ["records[1].timestamp: expected an int64, got 9223372036854775808", record({ timestamp: 2n ** 63n })],
    ["records[1].offset: expected an int64 as a bigint or number", record({ offset: "5" })],
    ["records[1].offset: is 2147483648 from the batch's base offset", record({ offset: 2n ** 31n })],
    [
      "records[1].offset: is 2147483648 from the batch's base offset",
      { baseOffset: 0, records: [{ ...NONE, offset: 2n ** 31n - 1n }, NONE] },
    ],
    ["records[1].offset: expected 1 or more, got 0", record({ offset: 0 })],
    ["records[0].offset: expected 10 or more, got 9", { baseOffset: 10, records: [{ ...NONE, offset: 9 }] }],
    [
      "records[2].offset: expected 8 or more, got 5",
      { records: [NONE, { ...NONE, offset: 7 }, { ...NONE, offset: 5 }] },
    ],
    ["lastOffset: expected 11 or more, got 10", { baseOffset: 10, lastOffset: 10, records: [NONE, NONE] }],
    ["maxTimestamp: expected 5 or more, got 4", { records: [{ ...NONE, timestamp: 5 }], maxTimestamp: 4 }],
    ["lastOffset: expected 10 or more, got 9", { baseOffset: 10, lastOffset: 9, records: [] }],
    ["records[1].headers: expected an array", record({ headers: null })],
    ["records[1].headers: expected an array", record({ headers: new Map() })],
    ["records[1].headers[0]: expected an object", record({ headers: [null] })],
    ["records[0]: expected an object", { records: [null] }],
    // biome-ignore lint/suspicious/noSparseArray: that is what is refused
    ["records[0]: expected an object", { records: [, NONE] }],
    ["records: expected an array", {}],
    ["records: expected an array", { records: new Set([NONE]) }],
    ["records[0].timestamp: expected an int64 as a bigint or number", { records: [{ ...NONE, timestamp: "5" }] }],
    ["compression: expected none, gzip, snappy, lz4 or zstd, got lzma", { records: [], compression: "lzma" }],
    [
      "timestampType: expected CreateTime, LogAppendTime or NoTimestampType, got now",
      { records: [], timestampType: "now" },
    ],
    ["transactional: expected true or false, got no", { records: [], transactional: "no" }],
    ["lastOffset: expected an int64 as a bigint or number", { records: [], lastOffset: "5" }],
    ["lastOffset: is 2147483648 from the batch's base offset", { records: [], lastOffset: 2n ** 31n }],
    ["deleteHorizonMs: expected an int64 as a bigint or number", { records: [], deleteHorizonMs: "5" }],
    ["records[1].headers[0].key: expected valid Unicode, got an unpaired surrogate", header({ key: "\ud800" })],
    ["records[1].headers[0].key: expected a string", header({ key: 5 })],
    ["records[1].headers[0].key: expected a string", header({ key: Buffer.from("h") })],
    [
      "compressionLevel: expected no level for snappy, got 3",
      { records: [], compression: "snappy", compressionLevel: 3 },
    ],
    ["compressionLevel: expected 1 to 9 for gzip, got 10", { records: [], compression: "gzip", compressionLevel: 10 }],
    ["records[1].headers[0].value: expected bytes, a string or null", header({ value: 7 })],
    ["baseOffset: expected an int64, got 9223372036854775808", { records: [], baseOffset: 2n ** 63n }],
    ["baseTimestamp: expected an int64 as a bigint or number", { records: [], baseTimestamp: "5" }],
    ["maxTimestamp: expected an int64, got 9223372036854775808", { records: [], maxTimestamp: 2n ** 63n }],
    ["producerId: expected an int64, got -9223372036854775809", { records: [], producerId: -(2n ** 63n) - 1n }],
    ["producerEpoch: expected an int16, got 32768", { records: [], producerEpoch: 32_768 }],
    ["partitionLeaderEpoch: expected an int32, got 2147483648", { records: [], partitionLeaderEpoch: 2 ** 31 }],
    ["baseSequence: expected an int32, got 1.5", { records: [], baseSequence: 1.5 }],
    [
      "producerId: a transactional batch needs the ID that InitProducerId returns",
      { records: [], transactional: true },
    ],
    ["producerEpoch: expected 0 or more in a batch with a producer ID, got -1", { records: [], producerId: 5 }],
    [
      "baseSequence: expected 0 or more in a batch with a producer ID, got -1",
      { records: [], producerId: 5, producerEpoch: 0 },
    ],
  ])("%s", (message, batch) => {
    const encode = () => encodeBatch(batch as NewBatch);
    expect(encode).toThrow(WireError);
    expect(encode).toThrow(message);
  });
});

describe("what does not fit a message set is refused with its path", () => {
  const record = (more: object) => ({ magic: 1, records: [{ ...NONE, ...more }] });
  test.each<[string, object]>([
    ["magic: expected 0 or 1, got 2", { magic: 2, records: [] }],
    ["records: expected an array", { magic: 1 }],
    ["records[0]: expected an object", { magic: 1, records: [null] }],
    ["records[0].key: expected bytes, a string or null", record({ key: 7 })],
    ["records[0].value: expected bytes, a string or null", record({ value: [1] })],
    ["records[0].offset: expected an int64 as a bigint or number", record({ offset: "5" })],
    ["records[0].timestamp: expected an int64, got 9223372036854775808", record({ timestamp: 2n ** 63n })],
    ["records[0].offset: expected 10 or more, got 9", { ...record({ offset: 9 }), baseOffset: 10 }],
    ["records[0].headers: messages of magic 0 and 1 have no headers", record({ headers: [{ key: "h", value: null }] })],
    ["compression: expected none, gzip, snappy or lz4, got zstd", { magic: 1, records: [], compression: "zstd" }],
    ["logAppendTime: expected an int64 as a bigint or number", { magic: 1, records: [], logAppendTime: "5" }],
  ])("%s", (message, set) => {
    const encode = () => encodeMessageSet(set as NewMessageSet);
    expect(encode).toThrow(WireError);
    expect(encode).toThrow(message);
  });
});

test("the latest timestamp is found beyond the safe integers too", () => {
  const timestamps = [2n ** 62n, 2n ** 62n + 1n, 2n ** 62n - 1n];
  const bytes = encodeBatch({ records: timestamps.map((timestamp) => ({ ...NONE, timestamp })), baseTimestamp: 0n });
  expect(readBatches(bytes).batches[0]?.maxTimestamp).toBe(2n ** 62n + 1n);
});

test("an int64 may be given as a number where that is exact", () => {
  const producer = { producerEpoch: 0, baseSequence: 0 };
  const exact = { ...producer, baseOffset: 7n, producerId: 5n, lastOffset: 9n, maxTimestamp: 1_700_000_000_009n };
  const bytes = encodeBatch({ ...exact, records: [{ ...NONE, offset: 8n, timestamp: 1_700_000_000_000n }] });
  const numbers = { ...producer, baseOffset: 7, producerId: 5, lastOffset: 9, maxTimestamp: 1_700_000_000_009 };
  expect(encodeBatch({ ...numbers, records: [{ ...NONE, offset: 8, timestamp: 1_700_000_000_000 }] })).toEqual(bytes);
  const set = encodeMessageSet({ magic: 1, baseOffset: 7n, records: [{ ...NONE, timestamp: 3n }] });
  expect(encodeMessageSet({ magic: 1, baseOffset: 7, records: [{ ...NONE, timestamp: 3 }] })).toEqual(set);
});

test("records that were read can be written again: the batch starts with the first one's offset", () => {
  const { bytes } = assignOffsets(encodeBatch({ records: [NONE, NONE] }), 10);
  // Brokers reject a producer's batch whose offsets have gaps.
  const [header] = readBatches(encodeBatch({ records: readBatches(bytes).batches[0]!.records! })).batches;
  expect(header).toMatchObject({ baseOffset: 10n, lastOffset: 11n, count: 2 });
});

test("a Buffer is bytes as others are", () => {
  const [record] = [...iterateRecords(encodeBatch({ records: [{ key: Buffer.from("k"), value: Buffer.from("v") }] }))];
  expect(record?.value).toEqual(Uint8Array.of(0x76));
});

test("headers of a record are its own", () => {
  const [one, other] = [...iterateRecords(encodeBatch({ records: [NONE, NONE] }))];
  one?.headers.push({ key: "added", value: null });
  expect(other?.headers).toEqual([]);
});

describe("a batch that inflates beyond the limit says how much that is", () => {
  test.each(["gzip", "snappy", "lz4", "zstd"] as const)("%s", (compression) => {
    // Snappy and lz4 come in blocks: the first ones fit the limit.
    const bytes = encodeBatch({ records: [{ ...NONE, value: new Uint8Array(300_000) }], compression });
    for (const maxInflatedBytes of [10, 131_072])
      expect(() => [...iterateRecords(bytes, { maxInflatedBytes })]).toThrow(
        `exceeds the limit of ${maxInflatedBytes} bytes`,
      );
  });
});

describe("a batch that was read", () => {
  const vectors = readRecordsVectors();
  const vector = (id: string) => vectors.find((vector) => vector.id === id)!.hex;
  const [batch] = readBatches(fromHex(vector("v2/none/create/3"))!).batches;

  test("is written as it was", () => {
    expect(toHex(encodeBatch(batch!))).toBe(vector("v2/none/create/3"));
  });

  test.each([
    ["v2/none/create/3", 17],
    ["v1/gzip/create/3", 12],
  ])("is refused with a wrong CRC: %s", (id, crcAt) => {
    const bytes = fromHex(vector(id))!;
    const [damaged] = readBatches(bytes.with(crcAt, bytes[crcAt]! ^ 1)).batches;
    expect(() => encodeBatch(damaged!)).toThrow("crc: the CRC is wrong");
    expect(() => encodeBatch({ ...damaged!, records: [NONE] })).toThrow("crc: the CRC is wrong");
    expect(() => encodeBatchInto(damaged!, new Uint8Array(999))).toThrow("crc: the CRC is wrong");
  });

  test("gets a correct CRC if you say that it's valid, or if its JSON has no raw bytes", () => {
    const hex = vector("v2/none/create/3");
    const bytes = fromHex(hex)!.fill(0, 17, 21);
    expect(toHex(encodeBatch({ ...readBatches(bytes).batches[0]!, valid: true }))).toBe(hex);
    const [{ raw: _, ...json }] = recordsAsJson().write(bytes) as [{ raw: string; valid: boolean }];
    expect(json.valid).toBe(false);
    expect(toHex(recordsAsJson().read([json], "records"))).toBe(hex);
  });

  test("is refused at another base offset, because its records keep their offsets", () => {
    const baseOffset = batch!.baseOffset! + 10n;
    expect(() => encodeBatch({ ...batch!, baseOffset })).toThrow(
      `records[0].offset: expected ${baseOffset} or more, got ${batch!.baseOffset}`,
    );
  });

  test("of an older format becomes one of magic 2, with the same records", () => {
    for (const id of ["v0/gzip/create/3", "v1/gzip/create/3"]) {
      const [older] = readBatches(fromHex(vector(id))!).batches;
      const [newer] = readBatches(encodeBatch(older!)).batches;
      const facts = ({ records }: typeof older & {}) =>
        records!.map(({ offset, timestamp, key, value }) => ({ offset, timestamp, key, value }));
      expect(newer).toMatchObject({ magic: 2, valid: true, compression: "gzip", timestampType: "CreateTime" });
      expect(facts(newer!)).toEqual(facts(older!));
    }
  });
});

describe("assignOffsets", () => {
  /** By Kafka's `setLastOffset(5_000_000_011)` and `setPartitionLeaderEpoch(7)`: `oracle/written`. */
  const lines = readFileSync(new URL("../messages/data/written.txt", import.meta.url), "utf8").split("\n");
  const [plain, compressed] = lines.flatMap((line) =>
    line.startsWith("batch-of-a-producer") ? [line.split(" ")[2]!] : [],
  );
  const placed = lines.flatMap((line) => (line.startsWith("batch-in-the-log") ? [line.split(" ")[2]!] : []));

  test("gives a producer's batch its place in the log, as Kafka does", () => {
    for (const [i, hex] of [plain, compressed].entries()) {
      const bytes = fromHex(hex!)!;
      const { bytes: moved, nextOffset } = assignOffsets(bytes, 5_000_000_010, 7);
      expect(toHex(moved)).toBe(placed[i]);
      expect(nextOffset).toBe(5_000_000_012n);
      expect(toHex(bytes), "the given bytes stay").toBe(hex);
      expect(Array.from(iterateRecords(moved), ({ offset }) => offset)).toEqual([5_000_000_010n, 5_000_000_011n]);
    }
  });

  test("keeps the leader epoch if none is given", () => {
    expect(toHex(assignOffsets(fromHex(plain!)!, 0n).bytes)).toBe(plain);
  });

  test.each<[string, string, string]>([
    ["no bytes", "", "expected a record batch of 61 bytes or more, got 0 bytes"],
    ["two batches", `${plain}${plain}`, "expected one batch of 78 bytes, got 156 bytes"],
    ["half a batch", plain!.slice(0, -2), "expected one batch of 78 bytes, got 77 bytes"],
    ["an older message", "00".repeat(61), "expected magic 2, got 0"],
  ])("refuses %s", (_, hex, message) => {
    expect(() => assignOffsets(fromHex(hex)!, 0)).toThrow(message);
  });

  test("refuses offsets that a log can't have", () => {
    expect(() => assignOffsets(fromHex(plain!)!, -1)).toThrow("baseOffset: expected 0 or more, got -1");
    expect(() => assignOffsets(fromHex(plain!)!, 2n ** 63n - 1n)).toThrow("nextOffset: expected an int64");
  });
});
