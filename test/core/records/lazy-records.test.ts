import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  encodeBatch,
  iterateBatches,
  iterateRecords,
  type LazyRecord,
  type LazyRecordsOptions,
  LOG_OVERHEAD,
  type RecordValue,
  readBatches,
} from "../../../src/core/records/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { sampleSize } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { readRecordsVectors } from "./vectors.ts";

await loadCodecs();
const vectors = readRecordsVectors().filter(({ id }) => id.startsWith("v2/") || id.startsWith("broken/"));

/** What both ways of reading tell of a record. */
function facts({ offset, timestamp, sequence, key, value, headers }: LazyRecord | RecordValue): unknown {
  return { offset, timestamp, sequence, key, value, headers };
}

function lazily(bytes: Uint8Array, options?: LazyRecordsOptions): unknown[] {
  return [...iterateRecords(bytes, options)].map(facts);
}

function eagerly(bytes: Uint8Array): unknown[] {
  return readBatches(bytes).batches.flatMap(({ records = [] }) => records.map(facts));
}

describe("records that are read lazily are those that Kafka's code wrote", () => {
  test.each(vectors.filter(({ id }) => id.startsWith("v2/")))("$id", ({ hex }) => {
    expect(lazily(fromHex(hex)!)).toEqual(eagerly(fromHex(hex)!));
  });

  test.each(vectors.filter(({ id }) => id.startsWith("broken/")))("$id is refused", ({ hex }) => {
    expect(() => lazily(fromHex(hex)!)).toThrow(KwireError);
  });
});

test("a batch that is truncated ends the records", () => {
  const bytes = fromHex(vectors.find(({ id }) => id === "v2/none/create/3")!.hex)!;
  expect(lazily(bytes.subarray(0, -1))).toEqual([]);
  expect([...iterateBatches(bytes.subarray(0, -1))]).toEqual([]);
});

test("null has no records, but undefined is a mistake", () => {
  expect([...iterateRecords(null), ...iterateBatches(null)]).toEqual([]);
  expect(() => iterateRecords(undefined as never)).toThrow("expected a Uint8Array, got Undefined");
});

test("console.log and JSON.stringify show the fields of a record and its batch", () => {
  const [record] = iterateRecords(
    encodeBatch({ records: [{ offset: 7, timestamp: 9, key: null, value: Uint8Array.of(97) }] }),
  );
  expect(JSON.stringify(record)).toBe(
    '{"offset":7,"timestamp":9,"sequence":-1,"key":null,"value":"YQ==","headers":[]}',
  );
  expect(inspect(record)).toContain("offset: 7n");
  expect(inspect(record!.batch)).toContain("baseOffset: 7n");
});

test("timestamp deltas of every width and sign are exact", () => {
  const base = 2n ** 62n;
  const deltas = Array.from({ length: 62 }, (_, bits) => 2n ** BigInt(bits)).flatMap((n) => [n - 1n, n, -n, -n - 1n]);
  const records = deltas.map((delta) => ({ timestamp: base + delta, key: null, value: null }));
  expect(Array.from(iterateRecords(encodeBatch({ records })), ({ timestamp }) => timestamp - base)).toEqual(deltas);
});

const HEADER = [
  "baseOffset",
  "lastOffset",
  "partitionLeaderEpoch",
  "compression",
  "timestampType",
  "baseTimestamp",
  "maxTimestamp",
  "producerId",
  "producerEpoch",
  "baseSequence",
  "lastSequence",
  "transactional",
  "control",
  "count",
] as const;

describe("batches that are read lazily have the headers and records that Kafka's code wrote", () => {
  test.each(vectors.filter(({ id }) => id.startsWith("v2/")))("$id", ({ hex }) => {
    const bytes = fromHex(hex)!;
    const expected = readBatches(bytes).batches;
    const batches = [...iterateBatches(bytes)];
    expect(batches.length).toBe(expected.length);
    for (const [i, batch] of batches.entries()) {
      const { position, sizeInBytes, records, ...header } = expected[i]!;
      expect(Object.fromEntries(HEADER.map((key) => [key, batch[key]]))).toEqual(
        Object.fromEntries(HEADER.map((key) => [key, header[key]])),
      );
      expect(batch.bytes).toEqual(bytes.subarray(position, position + sizeInBytes!));
      expect([...batch.records()].map(facts)).toEqual(records!.map(facts));
    }
  });
});

test("batches are read without their records, whose errors come later", () => {
  const bytes = encodeBatch({ records: [{ key: null, value: Uint8Array.of(1) }] });
  bytes[BATCH_HEADER_SIZE] = 0xff;
  expect(() => [...iterateBatches(bytes)]).toThrow("[0].crc: the CRC is wrong");
  const [batch] = iterateBatches(bytes, { checkCrc: false });
  expect(batch!.count).toBe(1);
  expect(() => [...batch!.records()]).toThrow(readBatches(bytes).error!.message);
});

test("broken bytes end in the same records or the same error as with the reader that names every byte", {
  timeout: 60_000,
}, () => {
  const random = randomOf(SEED);
  const small = vectors.filter(({ id, hex }) => id.startsWith("v2/") && hex.length <= 4_000);
  const inputCount = sampleSize({ slow: 500, long: 1_500 });
  let refused = 0;
  for (let i = 0; i < inputCount; i++) {
    const { hex, id } = small[Math.floor(random() * small.length)]!;
    const bytes = fromHex(hex)!;
    // Half of the inputs can have damage in the batch's header, the others only after it. Many new bytes continue a varint.
    const from = random() < 0.5 ? BATCH.magic.at : BATCH_HEADER_SIZE;
    for (let n = 1 + random() * 3; n > 0; n--)
      bytes[from + Math.floor(random() * (bytes.length - from))] = (random() * 256) | (random() < 0.5 ? 0x80 : 0);
    const { error } = readBatches(bytes);
    const what = `${id} (seed ${SEED}, input ${i})`;
    try {
      const records = lazily(bytes, { checkCrc: false });
      expect(error?.message, what).toBeUndefined();
      expect(records, what).toEqual(eagerly(bytes));
    } catch (thrown) {
      if (!(thrown instanceof KwireError)) throw thrown;
      expect(thrown.message, what).toContain(error?.message);
      refused++;
    }
  }
  expect(refused).toBeGreaterThan(inputCount / 5);
});

test.each([
  ["a length", "ffffffff8000"],
  ["a timestamp delta", "1400ffffffffffffffffffff00"],
  ["an offset delta", "140000ffffffff8000"],
])("%s that is longer than a varint can be is refused", (_, records) => {
  const bytes = new Uint8Array(BATCH_HEADER_SIZE + 20);
  const view = new DataView(bytes.buffer);
  view.setInt32(BATCH.batchLength.at, bytes.length - LOG_OVERHEAD);
  bytes[BATCH.magic.at] = 2;
  view.setInt32(BATCH.recordsCount.at, 1);
  bytes.set(fromHex(records)!, BATCH_HEADER_SIZE);
  const read = () => lazily(bytes, { checkCrc: false });
  expect(read).toThrow(readBatches(bytes).error!.message);
  expect(read).toThrow(/of at most (5|10) bytes/);
});

test("an error names the batch that it is in, by its number and its place", () => {
  const good = encodeBatch({ records: [{ key: null, value: Uint8Array.of(1) }] });
  const bytes = Uint8Array.from([...good, ...good, ...good]);
  bytes[2 * good.length + BATCH.attributes.at + 1] = 7;
  const byteOffset = `byte 0x${(2 * good.length + BATCH.attributes.at).toString(16)}`;
  expect(() => lazily(bytes, { checkCrc: false })).toThrow(`${byteOffset}, [2].attributes`);
  expect(() => lazily(bytes)).toThrow(
    `byte 0x${(2 * good.length + BATCH.crc.at).toString(16)}, [2].crc: the CRC is wrong`,
  );
});
