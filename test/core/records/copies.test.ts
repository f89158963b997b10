import { isDeepStrictEqual } from "node:util";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { encodeBatch, iterateBatches, iterateRecords } from "../../../src/core/records/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { readRecordsVectors } from "./vectors.ts";

await loadCodecs();
const encodeValue = (byte: number) => encodeBatch({ records: [{ timestamp: -1, value: Uint8Array.of(byte) }] });

test.each(readRecordsVectors().filter(({ id }) => id.startsWith("v2/")))(
  "copies of Kafka's $id lose nothing",
  ({ hex }) => {
    for (const batch of iterateBatches(fromHex(hex)!)) {
      const records = [...batch.records()];
      const bytes = encodeBatch({ ...structuredClone(batch), records: records.map((record) => ({ ...record })) });
      // From the attributes to the count.
      expect(bytes.subarray(21, 61)).toEqual(batch.bytes.subarray(21, 61));
      expect(isDeepStrictEqual([...iterateRecords(bytes)], records)).toBe(true);
      if (batch.compression === "none" && batch.timestampType === "CreateTime")
        expect(Buffer.compare(bytes, batch.bytes)).toBe(0);
    }
  },
);

test.each([iterateRecords, iterateBatches])("comparisons and clones see the content (%#)", (iterate) => {
  const [first, same, other] = [1, 1, 2].map((byte) => [...iterate(encodeValue(byte))]);
  expect(first).toEqual(same);
  expect(first).not.toEqual(other);
  expect(isDeepStrictEqual(first, other)).toBe(false);
  expect(structuredClone(first)).toEqual(same);
});

test("the compiler refuses what a copy lacks", () => {
  const [record] = iterateRecords(encodeValue(1));
  const [inBatch] = record!.batch.records();
  // @ts-expect-error
  expect({ ...record! }.batch).toBeUndefined();
  // @ts-expect-error
  expect({ ...inBatch!.batch }.records).toBeUndefined();
});

test("a batch has its own memory, even if a getter encodes another", () => {
  const earlier = encodeValue(1);
  const nested = {
    get value() {
      return encodeValue(3).subarray(-2, -1);
    },
  };
  const bytes = encodeBatch({ records: [{ value: Uint8Array.of(2) }, nested] });
  expect([...iterateRecords(earlier), ...iterateRecords(bytes)].map(({ value }) => value![0])).toEqual([1, 2, 3]);
  expect(bytes.buffer.byteLength).toBe(bytes.length);
});

test("bytes can be from another realm, and a missing key is null", () => {
  const [record] = iterateRecords(encodeBatch({ records: [{ value: runInNewContext("Uint8Array.of(7)") }] }));
  expect(record).toMatchObject({ key: null, value: Uint8Array.of(7) });
});

test("the bounds of a copied batch follow new records, and stay for filtered ones", () => {
  const makeRecords = (length: number) => Array.from({ length }, (_, timestamp) => ({ timestamp, value: null }));
  const [batch] = iterateBatches(encodeBatch({ records: makeRecords(3) }));
  const copies = [makeRecords(2), makeRecords(4), [...batch!.records()].slice(0, 1)].flatMap((records) => [
    ...iterateBatches(encodeBatch({ ...batch, records })),
  ]);
  expect(copies).toMatchObject([{ lastOffset: 1n }, { lastOffset: 3n, maxTimestamp: 3n }, { lastOffset: 2n }]);
});

test("thousands of headers are read on demand, and still copied", () => {
  const headers = new Array(2000).fill({ key: "name", value: null });
  const [record] = iterateRecords(encodeBatch({ records: [{ value: null, headers }] }));
  expect(Object.getOwnPropertyDescriptor(record, "headers")).not.toHaveProperty("value");
  expect({ ...record }.headers).toEqual(headers);
});
