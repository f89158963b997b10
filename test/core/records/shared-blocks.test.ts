import { describe, expect, test } from "vitest";
import { encodeBatch, iterateRecords, loadCodecs, readPartition } from "../../../src/public/records.ts";

await loadCodecs();

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("batches with %s", (compression) => {
  /** Returns a batch for each value. */
  const writeBatches = (values: Uint8Array[]): Buffer =>
    Buffer.concat(values.map((value, i) => encodeBatch({ compression, baseOffset: BigInt(i), records: [{ value }] })));
  const makeValues = (count: number, size: number): Uint8Array[] =>
    Array.from({ length: count }, (_, i) => new Uint8Array(size).fill(i + 1));
  const readValues = (bytes: Uint8Array): Uint8Array[] => Array.from(iterateRecords(bytes), ({ value }) => value!);
  const listBuffers = (values: Uint8Array[]): ArrayBufferLike[] => [...new Set(values.map(({ buffer }) => buffer))];

  test("share blocks of at most 32 KiB if they are small, and none is overwritten", () => {
    const values = makeValues(200, 1000);
    const records = writeBatches(values);
    const consumed = readPartition({ errorCode: 0, records }, 0).records.map(({ value }) => value!);
    for (const read of [readValues(records), consumed]) {
      expect(Buffer.concat(read).equals(Buffer.concat(values))).toBe(true);
      expect(listBuffers(read).length).toBeLessThan(10);
      expect(Math.max(...listBuffers(read).map(({ byteLength }) => byteLength))).toBe(32_768);
    }
  });

  test("have their own memory above 4 KiB", () => {
    expect(listBuffers(readValues(writeBatches(makeValues(3, 4097))))).toHaveLength(3);
  });

  test("of two inputs share nothing, even if those arrive in the same buffer", () => {
    const secret = Buffer.from("the secret of the first input");
    const chunk = Buffer.alloc(1000);
    const receive = (value: Uint8Array): Uint8Array[] =>
      readValues(chunk.subarray(0, writeBatches([value, value]).copy(chunk)));
    const [first, second] = [receive(secret), receive(Buffer.from("public"))];
    expect(listBuffers(first).map((buffer) => Buffer.from(buffer).includes("public"))).toEqual([false]);
    expect(listBuffers(second).map((buffer) => Buffer.from(buffer).includes(secret))).toEqual([false]);
  });

  test("stay readable if you transfer each value before you read the next batch", () => {
    const values = makeValues(5, 100);
    const transferred = Array.from(iterateRecords(writeBatches(values)), ({ value }) =>
      structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] }),
    );
    expect(transferred).toEqual(values);
  });
});
