import { afterAll, expect, test, vi } from "vitest";
import { toHex } from "../../../src/core/wire/index.ts";
import { choosePartition, createBatchBuilder, encodeBatch, loadCodecs } from "../../../src/public/records.ts";
import { fc } from "../../fast-check.ts";
import { FIRST_BUILDS_MS, startDecoder, startPartitioner } from "./client.ts";

vi.setConfig({ testTimeout: FIRST_BUILDS_MS });
const decoder = startDecoder();
const partitioner = startPartitioner();
afterAll(() => Promise.all([decoder.close(), partitioner.close()]));

test("choosePartition agrees with Java's producer", async () => {
  const keys = fc.uint8Array({ maxLength: 100, size: "max" });
  const counts = fc.oneof(fc.integer({ min: 1, max: 64 }), fc.integer({ min: 1 }));
  const cases = await fc.sample(fc.tuple(keys, counts), { numRuns: 2000 });
  const java = cases.map(([key, partitionCount]) => partitioner.ask({ hex: toHex(key), partitionCount }));
  expect(cases.map(([key, partitionCount]) => choosePartition(key, partitionCount))).toEqual(await Promise.all(java));
});

const RECORDS = Array.from({ length: 200 }, (_, i) => ({
  timestamp: 1_700_000_000_000 + ((i * 7919 + 500) % 1000),
  key: i % 3 === 0 ? null : Buffer.from(`заказ-${i}`),
  value: Buffer.from(`{"id":${i * i}}`.repeat(i)),
  headers: i % 2 === 0 ? [] : [{ key: "ключ", value: Uint8Array.of(i) }],
}));
const PRODUCER = { producerId: 7n, producerEpoch: 2, baseSequence: 40, transactional: true };

test.each([
  { compression: "none" },
  { compression: "snappy" },
  { compression: "lz4" },
  { compression: "gzip", compressionLevel: 1 },
  { compression: "gzip", compressionLevel: 9 },
  { compression: "zstd", compressionLevel: -5 },
  { compression: "zstd", compressionLevel: 12 },
] as const)("Java reads the batches of the builder and of encodeBatch with %j", async (options) => {
  await loadCodecs();
  const builder = createBatchBuilder({ maxBytes: 100_000, ...options });
  const count = RECORDS.findIndex((record) => !builder.tryAppend(record));
  expect(count).toBeGreaterThan(100);
  const records = RECORDS.slice(0, count);
  const expected = {
    ...PRODUCER,
    producerId: 7,
    valid: true,
    compression: options.compression,
    lastOffset: count - 1,
    maxTimestamp: Math.max(...records.map(({ timestamp }) => timestamp)),
    records: records.map(({ timestamp, key, value, headers }, offset) => ({
      offset,
      timestamp,
      key: key && toHex(key),
      value: toHex(value),
      headers: headers.map((header) => ({ key: header.key, value: toHex(header.value) })),
    })),
  };
  const strings = records.map((record) => ({ ...record, key: record.key?.toString(), value: record.value.toString() }));
  const encoded = [records, strings].map((input) => encodeBatch({ ...options, ...PRODUCER, records: input }));
  for (const bytes of [builder.build(PRODUCER), ...encoded]) {
    const { error, batches } = await decoder.ask({ schema: "records", hex: toHex(bytes) });
    expect(error).toBeUndefined();
    expect(batches).toMatchObject([expected]);
  }
});
