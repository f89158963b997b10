import { expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { encodeBatch, type NewBatch, readBatches, readPartition } from "../../../src/core/records/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { readRecordsVectors } from "./vectors.ts";

await loadCodecs();
const makeBatch = (offsets: number[], fields: Partial<NewBatch> = {}) =>
  encodeBatch({ records: offsets.map((offset) => ({ offset, value: null })), ...fields });
const inTransaction = (producerId: number) => ({ producerId, producerEpoch: 0, baseSequence: 0, transactional: true });
const makeMarker = (offset: number, producerId: number, type: 0 | 1) =>
  encodeBatch({
    ...inTransaction(producerId),
    control: true,
    records: [{ offset, key: Uint8Array.of(0, 0, 0, type), value: new Uint8Array(6) }],
  });

function read(batches: Uint8Array[], fetchOffset: number, aborted: [number, number][] = []) {
  const abortedTransactions = aborted.map(([producerId, firstOffset]) => ({ producerId, firstOffset }));
  const { records, nextOffset } = readPartition({ records: Buffer.concat(batches), abortedTransactions }, fetchOffset);
  return [records.map(({ offset }) => Number(offset)), Number(nextOffset)];
}

test("the next offset follows the last whole batch, and never goes back", () => {
  expect(read([makeBatch([0], { lastOffset: 2 }), makeBatch([3]).subarray(0, -1)], 1)).toEqual([[], 3]);
  expect(read([makeBatch([0, 2, 5]), makeBatch([], { baseOffset: 6, lastOffset: 8 })], 1)).toEqual([[2, 5], 9]);
  expect(read([makeBatch([0])], 5)).toEqual([[], 5]);
  expect(readPartition({ records: null }, 5)).toEqual({ records: [], nextOffset: 5n, leaderEpoch: -1 });
});

test("an abort hides one transaction of one producer", () => {
  const log = [
    makeBatch([0], inTransaction(1)),
    makeBatch([1], inTransaction(2)),
    makeBatch([2]),
    makeMarker(3, 1, 0),
    makeMarker(4, 2, 1),
    makeBatch([5], inTransaction(1)),
    makeMarker(6, 1, 1),
    makeBatch([7], inTransaction(1)),
  ];
  const aborted: [number, number][] = [
    [1, 7],
    [1, 0],
  ];
  expect(read(log, 0, aborted)).toEqual([[1, 2, 5], 8]);
  expect(read(log, 5, aborted)).toEqual([[5], 8]);
  expect(read(log, 0)).toEqual([[0, 1, 2, 5, 7], 8]);
});

test("records have the append time, and the result has the epoch", () => {
  const records = makeBatch([0], { timestampType: "LogAppendTime", maxTimestamp: 9, partitionLeaderEpoch: 4 });
  expect(readPartition({ records }, 0)).toMatchObject({ records: [{ timestamp: 9n }], leaderEpoch: 4 });
});

test("an error isn't an empty partition", () => {
  expect(() => readPartition({ errorCode: 1, records: null }, 0)).toThrow("errorCode: expected 0, got 1");
});

test("it stops inside a batch when the records take too much memory", () => {
  const records = Buffer.concat([
    encodeBatch({ records: new Array(300_000).fill({ value: null }) }),
    makeBatch([300_000]),
  ]);
  const first = readPartition({ records }, 0);
  expect(first.nextOffset).toBeLessThan(300_000n);
  expect(first.records.length + readPartition({ records }, first.nextOffset).records.length).toBe(300_001);
});

test.each(readRecordsVectors().filter(({ id }) => /^v[01]\//.test(id) && id !== "v1/lz4-wrong-checksum"))(
  "it reads Kafka's old messages: $id",
  ({ hex }) => {
    const records = fromHex(hex)!;
    const expected = readBatches(records).batches.flatMap((batch) => batch.records!);
    expect(readPartition({ records }, 0).records).toEqual(expected.map(({ sizeInBytes: _, ...fields }) => fields));
    records[12]! ^= 1;
    expect(() => readPartition({ records }, 0)).toThrow("[0].crc: the CRC is wrong");
  },
);

test("the records before a damaged batch come first, and then its error", () => {
  const log = [makeBatch([0]), makeBatch([1]).fill(9, -1), makeBatch([2])];
  expect(read(log, 0)).toEqual([[0], 1]);
  expect(() => read(log, 1)).toThrow("[1].crc: the CRC is wrong");
});

test("only a producer's own abort marker ends its aborted transaction", () => {
  const aborted: [number, number][] = [
    [1, 0],
    [2, 1],
  ];
  const readAround = (middle: Uint8Array) => {
    const [before, after] = [0, 3].map((offset) => [
      makeBatch([offset], inTransaction(1)),
      makeBatch([offset + 1], inTransaction(2)),
    ]);
    return read([...before!, middle, ...after!], 0, aborted)[0];
  };
  expect(readAround(makeMarker(2, 1, 0))).toEqual([3]);
  expect(readAround(makeMarker(2, 2, 0))).toEqual([4]);
  expect(readAround(makeMarker(2, 1, 1))).toEqual([]);
  expect(readAround(makeBatch([], { ...inTransaction(1), control: true, baseOffset: 2, lastOffset: 2 }))).toEqual([]);
  expect(
    readAround(encodeBatch({ ...inTransaction(1), records: [{ offset: 2, key: new Uint8Array(4), value: null }] })),
  ).toEqual([]);
  expect(readAround(makeBatch([2], { ...inTransaction(1), transactional: false }))).toEqual([2]);
});

test("a marker needs a whole key", () => {
  const records = encodeBatch({ ...inTransaction(1), records: [{ key: new Uint8Array(3), value: null }] });
  const isControl = 0x20;
  records[22]! |= isControl;
  const partition = { records, abortedTransactions: [{ producerId: 1, firstOffset: 0 }] };
  expect(() => readPartition(partition, 0, { checkCrc: false })).toThrow(
    "expected a key of 4 bytes in the marker at offset 0, got 3",
  );
});

test("a wrong argument is named", () => {
  expect(() => readPartition({} as never, 0)).toThrow("partition: expected a partition of a Fetch response");
  expect(() => read([], 0.5)).toThrow("fetchOffset");
  expect(() => read([], 0, [[0.5, 0]])).toThrow("abortedTransactions[0].producerId");
  expect(() => read([], 0, [[0, 0.5]])).toThrow("abortedTransactions[0].firstOffset");
});
