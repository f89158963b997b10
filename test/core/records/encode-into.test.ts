import { beforeAll, expect, test } from "vitest";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import {
  encodeBatch,
  encodeBatchInto,
  iterateBatches,
  iterateRecords,
  type NewBatch,
} from "../../../src/core/records/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";

const GUARD = 0xa5;
const random = randomOf(SEED);
const below = (limit: number): number => Math.floor(random() * limit);
const makeBytes = () => (below(5) === 0 ? null : Uint8Array.from({ length: below(2 ** below(12)) }, () => below(8)));
const isUntouched = (bytes: Uint8Array): boolean => bytes.every((byte) => byte === GUARD);
const RECORD = { key: null, value: Uint8Array.of(1, 2, 3) };

function makeBatch(): NewBatch {
  const records = Array.from({ length: below(6) }, () => ({
    timestamp: below(2 ** below(45)),
    key: makeBytes(),
    value: makeBytes(),
    headers: Array.from({ length: below(3) }, () => ({ key: `é${below(9)}`, value: makeBytes() })),
  }));
  const producer = below(2) ? { producerId: below(1e12), producerEpoch: below(9), baseSequence: below(1e9) } : {};
  return { records, compression: COMPRESSION_TYPES[below(2) * below(5)]!, baseOffset: below(1e10), ...producer };
}

beforeAll(() => loadCodecs());

test(`both calls write the same bytes, and a target that is too small gets the size (seed ${SEED})`, () => {
  for (let round = 0; round < 400; round++) {
    const batch = makeBatch();
    const plain = encodeBatch(batch);
    for (const room of [0, 60, 61, below(plain.length), plain.length - 1, plain.length, plain.length + below(5000)]) {
      const start = below(20);
      const memory = below(2) ? Buffer.alloc(start + room + 20) : new Uint8Array(start + room + 20);
      const { bytes, size } = encodeBatchInto(batch, memory.fill(GUARD).subarray(start, start + room));
      expect(size).toBe(plain.length);
      expect(
        isUntouched(memory.subarray(0, start)) && isUntouched(memory.subarray(start + (room < size ? 0 : size))),
      ).toBe(true);
      if (room < size) expect(bytes).toBeUndefined();
      else
        expect([Buffer.compare(bytes!, plain), bytes!.buffer === memory.buffer, bytes!.byteOffset]).toEqual([
          0,
          true,
          start,
        ]);
    }
  }
});

test("later calls don't use the target, and plain results keep their own memory", () => {
  const target = new Uint8Array(4096);
  encodeBatchInto({ records: [RECORD] }, target);
  target.fill(GUARD);
  const plain = encodeBatch({ records: [RECORD] });
  expect(isUntouched(target)).toBe(true);
  expect(plain.buffer.byteLength).toBe(plain.length);
});

test("a copy of a batch that was read gets its new bounds", () => {
  const [batch] = iterateBatches(encodeBatch({ records: [RECORD] }));
  const longer = { ...batch!, records: [RECORD, RECORD] };
  expect(toHex(encodeBatchInto(longer, new Uint8Array(200)).bytes!)).toBe(toHex(encodeBatch(longer)));
});

test("invalid input throws, even if the target is too small", () => {
  const target = new Uint8Array(0);
  expect(() => encodeBatchInto({ records: [{ value: 7 as never }] }, target)).toThrow("records[0].value");
  expect(() => encodeBatchInto({ records: [], compressionLevel: 1 }, target)).toThrow("expected no level for none");
  expect(() => encodeBatchInto({ records: [] }, new ArrayBuffer(99) as never)).toThrow("target: expected a Uint8Array");
});

test("records that are views of the target keep their values", () => {
  const target = new Uint8Array(200);
  const [record] = iterateRecords(encodeBatchInto({ records: [RECORD] }, target).bytes!);
  const { bytes } = encodeBatchInto({ records: [{ key: new Uint8Array(20), value: record!.value }] }, target);
  expect([...iterateRecords(bytes!)].map(({ value }) => value)).toEqual([RECORD.value]);
});

test("a batch whose memory was transferred isn't read as empty", () => {
  const bytes = encodeBatch({ records: [RECORD] });
  expect([...iterateRecords(bytes)]).toHaveLength(1);
  bytes.buffer.transfer();
  expect(() => iterateRecords(bytes)).toThrow(TypeError);
});

test("`control` must be a boolean", () => {
  expect(() => encodeBatchInto({ records: [], control: 1 as never }, new Uint8Array(99))).toThrow(
    "control: expected true or false",
  );
});
