import { expect, test } from "vitest";
import {
  batchHeadAt,
  fingerprintOf,
  isOldFormatAt,
  visitRecords,
} from "../../../src/troubleshoot/ledger/batch-head.ts";
import { batchBytes } from "./batches.ts";

function changed(bytes: Buffer, change: (copy: Buffer) => unknown): Buffer {
  const copy = Buffer.from(bytes);
  change(copy);
  return copy;
}

const BATCH = batchBytes(2 ** 33, { length: 8, kept: [0, 4], timestamp: 1.7e12, producerId: 7, sequence: 3 });

test("a header is read where its batch begins", () => {
  expect(batchHeadAt(Buffer.concat([Buffer.alloc(5), BATCH]), 5)).toEqual({
    size: 83,
    baseOffset: 2 ** 33,
    endOffset: 2 ** 33 + 8,
    count: 2,
    baseTimestamp: 1.7e12,
    maxTimestamp: 1.7e12,
    producerId: 7,
    producerEpoch: 0,
    baseSequence: 3,
    isCompressed: false,
    isTransactional: false,
    isControl: false,
  });
});

test.each([
  [4, { isCompressed: true, isTransactional: false, isControl: false }],
  [16, { isCompressed: false, isTransactional: true, isControl: false }],
  [32, { isCompressed: false, isTransactional: false, isControl: true }],
])("the attributes %i mean %j", (attributes, expected) => {
  expect(batchHeadAt(changed(BATCH, (copy) => copy.writeInt16BE(attributes, 21)))).toMatchObject(expected);
});

test("a batch can have no records", () => {
  expect(batchHeadAt(batchBytes(4, { length: 2, kept: [] }))).toMatchObject({ size: 61, count: 0, endOffset: 6 });
});

test.each<[string, Uint8Array | null]>([
  ["null", null],
  ["a truncated header", Uint8Array.from(BATCH.subarray(0, 60))],
  ["truncated records", BATCH.subarray(0, 82)],
  ["magic 1", changed(BATCH, (copy) => copy.writeInt8(1, 16))],
  ["a size below that of a header", changed(BATCH, (copy) => copy.writeInt32BE(48, 8))],
  ["a negative count", changed(BATCH, (copy) => copy.writeInt32BE(-1, 57))],
])("%s isn't a batch", (_, bytes) => {
  expect(batchHeadAt(bytes)).toBeUndefined();
});

test("only a magic byte other than 2 is an old format", () => {
  const old = Buffer.concat([BATCH, Buffer.alloc(17, 1)]);
  expect([0, 83, 100].map((start) => isOldFormatAt(old, start))).toEqual([false, true, false]);
  expect(isOldFormatAt(null, 0)).toBe(false);
});

test.each([
  ["a short first record", [20], 0, 11],
  ["a first record of 64 bytes", [0x80, 1], 0, 66],
  ["a first record of 200 bytes", [0x90, 3], 0, 202],
  ["the first 1,024 bytes of a long record", [0x80, 0x7f], 0, 1024],
  ["the first 1,024 compressed bytes", [20], 1, 1024],
])("a fingerprint covers %s", (_, length, compression, covered) => {
  const batch = Buffer.concat([BATCH.subarray(0, 61), Buffer.from(length), Buffer.alloc(2000)]);
  batch.writeInt32BE(batch.length - 12, 8);
  batch[22] = compression;
  const hashOf = (bytes: Buffer): number => fingerprintOf(bytes, batchHeadAt(bytes)!);
  const isCovered = (at: number): boolean => hashOf(changed(batch, (copy) => copy.writeInt8(9, at))) !== hashOf(batch);
  expect([30, 60 + covered, 61 + covered].map(isCovered)).toEqual([false, true, false]);
});

test("records are visited until the function returns false", () => {
  const offsets: number[] = [];
  expect(visitRecords(batchBytes(10, { length: 5 }), ({ offset }) => offsets.push(Number(offset)) < 2)).toBe(true);
  expect(offsets).toEqual([10, 11]);
});

test("damaged records give false, but an error of the visitor is thrown", () => {
  expect(
    visitRecords(
      changed(BATCH, (copy) => copy.fill(0xff, 61)),
      () => true,
    ),
  ).toBe(false);
  expect(() => visitRecords(BATCH, () => JSON.parse("{"))).toThrow(SyntaxError);
});
