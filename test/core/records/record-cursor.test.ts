import { deepStrictEqual } from "node:assert";
import { expect, test } from "vitest";
import { checkCrcs } from "../../../src/core/records/check-crcs.ts";
import { createSource } from "../../../src/core/records/lazy-batch.ts";
import { encodeBatch, encodeMessageSet, loadCodecs, RecordCursor } from "../../../src/public/records.ts";
import { randomOf, SEED } from "../../random.ts";
import { readByCursor, readObjects } from "./cursor-outcomes.ts";
import { generateLog } from "./random-log.ts";
import { readRecordsVectors } from "./vectors.ts";

await loadCodecs();
const makeBatch = (baseOffset: number | bigint, values: string[], fields = {}) =>
  encodeBatch({ baseOffset, records: values.map((value) => ({ value })), ...fields });

test.each([{}, { checkCrc: false, maxInflatedBytes: 600 }])(
  "one cursor agrees with readPartition on random logs, with %j",
  (options) => {
    const random = randomOf(SEED);
    const cursor = new RecordCursor(options);
    const logCount = 400;
    const seen = { records: 0, errors: 0 };
    for (let i = 0; i < logCount; i++) {
      const { partition, fetchOffset } = generateLog(random);
      // The second call meets the damage before which the first one stopped.
      for (const offset of [() => fetchOffset, () => cursor.nextOffset]) {
        const expected = readObjects(partition, offset(), options);
        deepStrictEqual(readByCursor(partition, offset(), cursor), expected);
        seen.records += expected.rows.length;
        seen.errors += Number("error" in expected);
      }
    }
    expect(seen.records).toBeGreaterThan(2.5 * logCount);
    expect(seen.errors).toBeGreaterThan(logCount / 8);
  },
);

test("it agrees with readPartition on the batches that Java wrote", () => {
  for (const { id, hex } of readRecordsVectors()) {
    const partition = { records: Buffer.from(hex, "hex") };
    deepStrictEqual(readByCursor(partition, 0n), readObjects(partition, 0n), id);
  }
});

test("offsets are exact, and after a break the next one follows the current record", () => {
  const cursor = new RecordCursor();
  cursor.open({ records: makeBatch(2n ** 62n, ["a", "b", "c"], { partitionLeaderEpoch: 4 }) }, 2n ** 62n + 1n);
  expect([cursor.nextOffset, cursor.leaderEpoch]).toEqual([2n ** 62n + 1n, -1]);
  expect([cursor.next(), cursor.offset, cursor.valueText(), cursor.keyText()]).toEqual([
    true,
    2n ** 62n + 1n,
    "b",
    null,
  ]);
  expect([cursor.nextOffset, cursor.leaderEpoch]).toEqual([2n ** 62n + 2n, 4]);
  // A failed `open` leaves nothing of the partition before.
  expect(() => cursor.open({ errorCode: 1, records: null }, 7)).toThrow("errorCode: expected 0, got 1");
  expect([cursor.next(), cursor.nextOffset]).toEqual([false, 7n]);
  expect(() => cursor.valueText()).toThrow("the cursor isn't on a record");
  expect(() => cursor.offset).toThrow("the cursor isn't on a record");
});

test("a batch with more records than the table is read whole, or not at all", () => {
  const values = Array.from({ length: 9000 }, (_, i) => `${i}`.padStart(30));
  const records = makeBatch(0, values);
  const cursor = new RecordCursor({ checkCrc: false });
  expect(readByCursor({ records }, 0n, cursor).rows.map((row) => row[5])).toEqual(values);
  cursor.open({ records }, 8191);
  cursor.next();
  records[records.length - 1] = 2;
  expect(() => cursor.next()).toThrow("the partition's bytes have changed");
  expect(cursor.nextOffset).toBe(8192n);
  expect(readByCursor({ records }, 0n, cursor)).toMatchObject({
    rows: [],
    error: { path: expect.stringContaining("[8999]") },
  });
});

test.each(["gzip", "snappy", "lz4", "zstd"])("other calls with %s don't change the current batch", (compression) => {
  const cursor = new RecordCursor();
  cursor.open({ records: makeBatch(0, ["first", "second"], { compression }) }, 0);
  cursor.next();
  readByCursor({ records: makeBatch(0, ["x".repeat(99)], { compression }) }, 0n);
  expect([cursor.valueText(), cursor.next(), cursor.valueText()]).toEqual(["first", true, "second"]);
  const { buffer } = cursor.bytes;
  cursor.open({ records: makeBatch(0, ["third"], { compression }) }, 0);
  expect(cursor.next() && cursor.bytes.buffer).toBe(buffer);
});

test("texts are right if the same memory has a new partition, and in any order of calls", () => {
  const cursor = new RecordCursor();
  const records = new Uint8Array(200).subarray(0, 112);
  for (const letter of "ab") {
    records.set(encodeBatch({ records: [{ key: letter.repeat(4), value: letter.repeat(40) }] }));
    cursor.open({ records }, 0);
    expect([cursor.next(), cursor.valueText(), cursor.keyText()]).toEqual([true, letter.repeat(40), letter.repeat(4)]);
  }
});

test("checking CRCs together passes intact batches, and finds each wrong byte", () => {
  const batches = [0, 1, 2].map((offset) => makeBatch(offset, ["x".repeat(100)]));
  const log = Buffer.concat(batches);
  expect(checkCrcs(createSource(log, 0), 0)).toBe(log.length);
  for (let at = 0; at < log.length; at++) {
    if (at % batches[0]!.length < 17) continue;
    expect(checkCrcs(createSource(log.with(at, log[at]! ^ 1), 0), 0), `byte ${at}`).toBeUndefined();
  }
});

test("a wrong CRC is found in batches of any size and position", () => {
  const batches = [50_000, 70_000, 20_000, 200_000, 5].map((size, offset) => makeBatch(offset, ["x".repeat(size)]));
  for (const [index, batch] of batches.entries()) {
    const records = Buffer.concat(batches.with(index, batch.with(-2, 0)));
    expect(readByCursor({ records }, 0n).rows).toHaveLength(index);
    expect(readByCursor({ records }, BigInt(index))).toMatchObject({ error: { path: `[${index}].crc` } });
  }
});

test.each([0, 1, 3])("it notices if other batches take its memory after %i records", (count) => {
  const makeLog = (value: string) => Buffer.concat([0, 2].map((offset) => makeBatch(offset, [value, value])));
  const records = makeLog("a");
  const cursor = new RecordCursor();
  cursor.open({ records }, 0);
  for (let i = 0; i < count; i++) cursor.next();
  records.set(makeLog("b"));
  expect(() => cursor.next()).toThrow("the partition's bytes have changed");
  expect(cursor.nextOffset).toBe(BigInt(count));
});

test("it reads old messages, and passes an empty batch that claims to be compressed", () => {
  const empty = makeBatch(1, []).with(22, 1);
  const records = Buffer.concat([
    encodeMessageSet({ magic: 1, records: [{ value: "old" }] }),
    empty,
    makeBatch(2, ["new"]),
  ]);
  const { rows } = readByCursor({ records }, 0n, new RecordCursor({ checkCrc: false }));
  expect(rows.map((row) => row[5])).toEqual(["old", "new"]);
});
