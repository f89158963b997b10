import { gunzipSync, gzipSync } from "node:zlib";
import { beforeAll, describe, expect, test } from "vitest";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import { correctBatches } from "../../../src/inspect/recognize/batches/correct-batches.ts";
import { applyChanges } from "../../../src/inspect/recognize/encoder/change.ts";
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { int, type Parts, plain, writeBatch, writeProduce, zigzag } from "./batch-writer.ts";
import { explainAndFix, hintOf, readWrongFrames } from "./wrong-frames.ts";

const CASES = readWrongFrames("wrong-batches.jsonl");
const RIGHT_BATCHES = [...new Set(CASES.map(({ correctedBatch }) => correctedBatch!))];
/** No known formula gives three of these CRCs, and r22 can't be decompressed. */
const WITHOUT_FIX = ["r08", "r11", "r22", "r24"];
const omit = () => "";

function correct(bytes: Uint8Array, steps = 8_000_000) {
  return correctBatches(bytes, { start: 0, end: bytes.length, isProduced: false }, { steps });
}

beforeAll(() => loadCodecs(COMPRESSION_TYPES));

test.each(CASES)("the real mistake $id is named in its frame and as a bare batch", (item) => {
  const answers = [explainAndFix(item.hex, hintOf(item)), explainAndFix(item.hex), explainAndFix(item.batch!)];
  const hasFix = !WITHOUT_FIX.includes(item.id);
  expect(answers.flatMap(({ fixed }) => fixed ?? [])).toEqual(
    hasFix ? [item.corrected, item.corrected, item.correctedBatch] : [],
  );
  // By chance, the wrong BatchLength of r13 is that of the corrected batch.
  const names = item.id === "r13" ? ["CRC", "Headers"] : hasFix ? item.names : [/the CRC is wrong|an lz4 frame/];
  for (const { faults } of answers) for (const name of names) expect(faults.join()).toMatch(name);
});

test.each<[string, Parts]>([
  ["The length of a record is a varint without zigzag", { length: plain }],
  ["The length of a record counts itself", { length: (n) => zigzag(n + 1) }],
  ["The length of a record doesn't match", { length: (n) => zigzag(n - 1) }],
  ["The length of a record is missing", { length: omit }],
  ["The count of Headers is missing.*makes up a value: 0", { headers: omit }],
  ["The count of Headers is -1", { headers: () => "01" }],
  ["is an int8 if it's null", { key: int(1) }],
  ["TimestampDelta is an int64", { timestampDelta: int(8) }],
  ["OffsetDelta is missing", { offsetDelta: omit }],
  ["OffsetDelta isn't the index", { offsetDelta: (n) => zigzag(n + 1) }],
  ["OffsetDelta is a varint without zigzag", { offsetDelta: plain }],
  ["LastOffsetDelta doesn't match", { last: () => int(4)(0) }],
  ["Records in the batch doesn't match", { count: (n) => int(4)(n + 1) }],
  ["Records in the batch is a zigzag varint", { count: zigzag }],
  ["Records in the batch is missing", { count: omit }],
  ["BatchLength counts itself\\.", { batchLength: (n) => int(4)(n + 4) }],
  ["BatchLength counts itself and the offset", { batchLength: (n) => int(4)(n + 12) }],
  ["BatchLength is too high", { batchLength: (n) => int(4)(n + 1) }],
  ["BatchLength is little-endian", { batchLength: (n) => Buffer.from(int(4)(n), "hex").reverse().toString("hex") }],
  ["PartitionLeaderEpoch is missing", { epoch: omit }],
  ["BaseOffset is an int32", { offset: int(4) }],
  ["ProducerId is an int32.*about as likely: BaseSequence is missing", { producerId: int(4) }],
  [
    "too low.*inversion.*int8.*no zigzag.*Headers is missing",
    { batchLength: (n) => int(4)(n - 20), crc: (n) => int(4)(~n), attributes: int(1), varint: plain, headers: omit },
  ],
])("the answer is the same for 2 and 1,000 records, and for several batches: %s", (text, parts) => {
  const { faults } = explainAndFix(writeProduce(writeBatch(2, parts)));
  expect(faults.join()).toMatch(new RegExp(text));
  const many = explainAndFix(writeProduce(writeBatch(1000, parts)));
  expect(many.faults).toEqual(faults);
  expect(many.fixed === writeProduce(writeBatch(1000))).toBe(true);
  expect(explainAndFix(writeBatch(2, parts).repeat(3))).toEqual({ faults, fixed: writeBatch(2).repeat(3) });
});

test("one search serves 1,000 partitions", () => {
  const { fixed } = explainAndFix(writeProduce(writeBatch(2, { attributes: int(1), headers: omit }), 1000));
  expect(fixed === writeProduce(writeBatch(2), 1000)).toBe(true);
});

test("guessed messages leave enough steps for 12,000 batches", { timeout: 60_000 }, () => {
  const { fixed } = explainAndFix(writeBatch(1, { crc: () => int(4)(0) }).repeat(12_000));
  expect(fixed === writeBatch(1).repeat(12_000)).toBe(true);
});

test("the null key of a header becomes empty", () => {
  expect(explainAndFix(writeBatch(1, { headers: () => "020101" }))).toEqual({
    faults: [expect.stringMatching(/key is null.*makes up/)],
    fixed: writeBatch(1, { headers: () => "020001" }),
  });
});

test("compressed records are corrected", () => {
  const { faults, fixed } = explainAndFix(writeBatch(3, { varint: plain, headers: omit, compress: gzipSync }));
  expect(faults).toEqual([expect.stringContaining("no zigzag"), expect.stringContaining("Headers is missing")]);
  expect(gunzipSync(Buffer.from(fixed!, "hex").subarray(61)).toString("hex")).toBe(writeBatch(3).slice(122));
});

describe("nothing is invented", () => {
  test("batches that Kafka reads get no change", () => {
    const valid = readRecordsVectors().filter(({ expected }) => !expected.error);
    expect(valid.filter(({ hex }) => correct(Buffer.from(hex, "hex")).length > 0).map(({ id }) => id)).toEqual([]);
  });

  test("compacted batches get no change", () => {
    const parts: Parts = { epoch: () => int(4)(3), last: () => int(4)(20), offsetDelta: (n) => zigzag(3 * n + 1) };
    for (const count of [0, 1, 3]) expect(correct(Buffer.from(writeBatch(count, parts), "hex"))).toEqual([]);
  });

  test("a truncated batch gets no change, even without a CRC", () => {
    for (const hex of [...RIGHT_BATCHES, writeBatch(3, { crc: () => int(4)(0) })])
      for (let size = 0; size < hex.length; size += 2)
        expect(correct(Buffer.from(hex.slice(0, size), "hex"))).toEqual([]);
  });

  test("a flipped bit is either left or restored", { timeout: 60_000 }, () => {
    for (const hex of RIGHT_BATCHES)
      for (let bit = 0; bit < 4 * hex.length; bit++) {
        const bytes = Buffer.from(hex, "hex");
        bytes[bit >> 3]! ^= 1 << (bit & 7);
        const changes = correct(bytes);
        if (changes.length > 0)
          expect(Buffer.from(applyChanges(bytes, changes)).toString("hex"), changes[0]!.mistake).toBe(hex);
      }
  });

  test("a CRC that nothing explains stays wrong after a fix", () => {
    const crc = () => "12345678";
    expect(explainAndFix(writeBatch(2, { crc, varint: plain }))).toEqual({
      faults: [expect.stringContaining("no zigzag"), expect.stringContaining("the CRC is wrong")],
      fixed: writeBatch(2, { crc }),
    });
  });

  test.each<[string, Parts]>([
    ["an unknown compression type", { attributes: () => "0005" }],
    ["a missing CRC", { crc: omit }],
  ])("%s isn't taken for fields of other widths", (_, parts) => {
    for (const count of [1, 2]) expect(correct(Buffer.from(writeBatch(count, parts), "hex"))).toEqual([]);
  });

  test("a search that runs out of steps names nothing", () => {
    expect(correct(Buffer.from(writeBatch(2, { headers: omit }), "hex"), 500)).toEqual([]);
  });
});
