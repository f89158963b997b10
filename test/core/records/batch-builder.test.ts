import { expect, test } from "vitest";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import { createBatchBuilder, encodeBatch, iterateRecords, readBatches } from "../../../src/core/records/index.ts";
import { fc } from "../../fast-check.ts";

await loadCodecs();
const anyBytes = fc.option(fc.uint8Array({ maxLength: 200, size: "max" }));
const anyRecord = fc.record({
  timestamp: fc.oneof(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.maxSafeInteger(), fc.integer()),
  key: anyBytes,
  value: anyBytes,
  headers: fc.array(fc.record({ key: fc.string({ unit: "binary" }), value: anyBytes }), { maxLength: 3 }),
});

test("a batch takes exactly the records that fit, and both readers return them", async () => {
  const property = fc.property(
    fc.array(anyRecord, { minLength: 1 }),
    fc.nat(3000),
    fc.constantFrom(...COMPRESSION_TYPES),
    (records, maxBytes, compression) => {
      const builder = createBatchBuilder({ maxBytes, compression });
      const taken: typeof records = [];
      for (const record of records) {
        const fits = taken.length === 0 || encodeBatch({ records: [...taken, record] }).length <= maxBytes;
        expect(builder.tryAppend(record)).toBe(fits);
        if (fits) taken.push(record);
      }
      const bytes = builder.build();
      if (builder.size <= maxBytes) expect(bytes.length).toBeLessThanOrEqual(maxBytes);
      const expected = taken.map((record, index) => ({
        ...record,
        offset: BigInt(index),
        timestamp: BigInt(record.timestamp),
      }));
      const maxTimestamp = BigInt64Array.from([-1n, ...expected.map(({ timestamp }) => timestamp)])
        .sort()
        .at(-1);
      expect(readBatches(bytes).batches).toMatchObject([{ valid: true, maxTimestamp, records: expected }]);
      expect([...iterateRecords(bytes)]).toMatchObject(expected);
    },
  );
  await fc.assert(property, { numRuns: 200 });
});

test("a bad record changes nothing, and a batch can be built again", () => {
  const builder = createBatchBuilder({ maxBytes: 1000, producerId: 5, baseSequence: 0 });
  const value = Uint8Array.of(1);
  builder.tryAppend({ value, timestamp: 3 });
  value[0] = 2;
  expect(() => builder.tryAppend({ value, timestamp: 9, headers: [null as never] })).toThrow("records[1].headers[0]");
  const batches = [0, 1].map((producerEpoch) => builder.build({ producerEpoch }));
  expect(batches.flatMap((bytes) => readBatches(bytes).batches)).toMatchObject(
    [0, 1].map((producerEpoch) => ({ producerEpoch, maxTimestamp: 3n, records: [{ value: Uint8Array.of(1) }] })),
  );
});

test("consumed records get new offsets, and stay in the transaction", () => {
  const builder = createBatchBuilder({ maxBytes: 1000, producerId: 5, producerEpoch: 0, transactional: true });
  for (const offset of [7, 3]) builder.tryAppend({ offset, value: null });
  const bytes = builder.build({ baseSequence: 0, transactional: undefined as never });
  expect(readBatches(bytes).batches).toMatchObject([{ baseOffset: 0n, lastOffset: 1n, transactional: true }]);
});
