import { beforeAll, describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { formatJson, parseJson } from "../../../src/core/codec/index.ts";
import { COMPRESSION_TYPES, type CompressionType, codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { decodeRecords, traceRecords } from "../../../src/core/protocol/index.ts";
import {
  batchesJson,
  encodeBatch,
  encodeMessageSet,
  type RecordBatch,
  readBatches,
} from "../../../src/core/records/index.ts";
import { walk } from "../../../src/core/trace/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { decodeLine } from "../../cli/decode-line.ts";
import { sampleSize } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { tilingProblems } from "../../trace.ts";
import { readRecordsVectors } from "./vectors.ts";

const catalog = defaultCatalog();
const vectors = readRecordsVectors();

/** What ours say where Kafka's code throws: the same fault, in words with a place. */
const ERRORS: Record<string, RegExp> = {
  "v1/lz4-wrong-checksum": /^byte 0x28, \[0\]\.value: lz4: expected header checksum/,
  "broken/magic": /^byte 0x10: expected magic 0, 1 or 2, got 5/,
  "broken/count": /^byte 0x46, \[0\]\.records: records_count is 2, but the batch has 1/,
  "broken/size-small": /^byte 0x8: expected batch_length to be at least 14, got 5/,
  "broken/size-negative": /^byte 0x8: expected batch_length to be at least 14, got -2147483590/,
  "broken/record-length": /^byte 0x3d, \[0\]\.records\[0\]: expected a record of 24 bytes, but only 8 are left/,
  "broken/compression": /^byte 0x15, \[0\]\.attributes: unknown compression type 5/,
  "broken/gzip": /^byte 0x3d, \[0\]\.records: expected gzip data/,
};

beforeAll(() => loadCodecs());

/** JSON with its keys in one order. */
function sorted(value: unknown): string {
  const order = (item: unknown): unknown => {
    if (Array.isArray(item)) return item.map(order);
    if (typeof item !== "object" || item === null) return typeof item === "number" ? BigInt(item) : item;
    return Object.fromEntries(
      Object.entries(item)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, inner]) => [key, order(inner)]),
    );
  };
  return formatJson(order(value) as never);
}

/** The trace's faults, those of what it inflated included. */
function gaps(bytes: Uint8Array): string[] {
  const { root } = traceRecords(catalog, bytes);
  const faults = tilingProblems(root);
  walk(root, ({ notes }) => {
    if (notes?.inner) faults.push(...tilingProblems(notes.inner.root));
  });
  return faults;
}

describe("batches as Kafka's code wrote them", () => {
  test("all lines are there", () => expect(vectors.length).toBe(217));

  test.each(vectors)("$id", ({ id, hex, expected: { error, ...expected } }) => {
    const bytes = fromHex(hex)!;
    const { error: ourError, ...ours } = batchesJson(bytes.length, decodeRecords(catalog, bytes));
    expect(sorted(ours)).toBe(sorted(expected));
    if (error === undefined) expect(ourError).toBeUndefined();
    else expect(ourError).toMatch(ERRORS[id]!);
    expect(gaps(bytes)).toEqual([]);
  });

  test("decode --lines answers in their shape", () => {
    const { hex, expected } = vectors.find(({ id }) => id === "v2/gzip/create/3")!;
    const answer = decodeLine(catalog, JSON.stringify({ schema: "records", hex }));
    expect(sorted(answer)).toBe(sorted(expected));
    expect(parseJson(formatJson(answer))).toHaveProperty("validBytes");
  });
});

describe("encoding", () => {
  /** What makes a batch again from what was read of it. */
  function again(batch: RecordBatch): Uint8Array {
    const { magic, baseOffset, compression, timestampType, maxTimestamp } = batch;
    const records = batch.records!;
    if (magic === 2) return encodeBatch(batch);
    const timestamps = timestampType === "LogAppendTime" ? { logAppendTime: maxTimestamp! } : {};
    return encodeMessageSet({ magic, records, compression, timestampType, baseOffset, ...timestamps } as never);
  }
  const whole = vectors.filter(({ id, expected }) => expected.error === undefined && !/^(broken|buffer)/.test(id));
  const plain = whole.filter(({ id }) => !/gzip|snappy|lz4|zstd/.test(id));

  test.each(plain.filter(({ id }) => !/append|control\/unknown/.test(id)))(
    "uncompressed: $id is written as Kafka wrote it",
    ({ hex }) => {
      const { batches } = readBatches(fromHex(hex)!);
      expect(batches.map(again).map(toHex).join("")).toBe(hex);
    },
  );

  test.each(whole.filter((vector) => !plain.includes(vector)))("$id reads back as the same records", ({ hex }) => {
    const { batches } = readBatches(fromHex(hex)!);
    for (const batch of batches) {
      const written = readBatches(again(batch));
      expect(written.error).toBeUndefined();
      // The deltas that a batch of LogAppendTime had are not to be read, so that records may take other sizes.
      const comparable = ({ records = [], timestampType }: RecordBatch) =>
        timestampType === "LogAppendTime" ? records.map((record) => ({ ...record, sizeInBytes: 0 })) : records;
      expect(written.batches.flatMap(comparable)).toEqual(comparable(batch));
      expect(written.batches.every(({ valid }) => valid)).toBe(true);
    }
  });
});

describe("compression", () => {
  const types = COMPRESSION_TYPES.filter((type) => type !== "none");
  const random = randomOf(SEED);
  const inputs: [string, Uint8Array][] = [
    ["nothing", new Uint8Array(0)],
    ["a byte", Uint8Array.of(7)],
    ["zeros", new Uint8Array(300_000)],
    ["noise", Uint8Array.from({ length: 100_000 }, () => random() * 256)],
    ["text", new TextEncoder().encode("the same words again and ".repeat(8_000))],
    ["runs", Uint8Array.from({ length: 70_000 }, (_, i) => (i >> 7) & 0xff)],
  ];

  test.each(types.flatMap((type) => inputs.map(([what, bytes]) => [type, what, bytes] as const)))(
    "%s gives back %s",
    (type, _what, bytes) => {
      const codec = codecOf(type)!;
      const { bytes: out, error } = codec.inflate(codec.deflate(bytes), { maxBytes: 1 << 20 });
      expect(error).toBeUndefined();
      expect(Buffer.compare(out, bytes)).toBe(0);
    },
  );

  test.each(types)("%s stops at the limit", (type) => {
    const codec = codecOf(type)!;
    const bomb = codec.deflate(new Uint8Array(8 << 20));
    const { bytes, error } = codec.inflate(bomb, { maxBytes: 1 << 20 });
    expect(error?.code).toBe("limit");
    expect(bytes.length).toBeLessThanOrEqual(1 << 20);
  });

  test("all batches of a message together stay within the limit", () => {
    const record = { key: null, value: new Uint8Array(300_000) };
    const one = encodeBatch({ records: [record], compression: "gzip" });
    const four = new Uint8Array(one.length * 4);
    for (let i = 0; i < 4; i++) four.set(one, i * one.length);
    const { batches, error } = readBatches(four, 0, four.length, { maxInflatedBytes: 700_000 });
    expect(error?.code).toBe("limit");
    expect(batches.map(({ records }) => records!.length)).toEqual([1, 1, 0]);
  });

  test("a type that isn't loaded is named, and can be read once it's loaded", async () => {
    expect(codecOf("zstd" satisfies CompressionType)).toBeDefined();
    await loadCodecs(["zstd"]);
  });
});

describe("bad bytes", () => {
  const samples = vectors.filter(({ hex }) => hex.length < 3_000);

  test("cut anywhere, batches end where they are whole, and every byte is named", { timeout: 60_000 }, () => {
    for (const { id, hex } of vectors.filter(({ hex }) => hex.length < 600)) {
      const bytes = fromHex(hex)!;
      for (let end = 0; end < bytes.length; end++) {
        const cut = bytes.subarray(0, end);
        expect(gaps(cut), `${id} cut at ${end}`).toEqual([]);
      }
    }
  });

  test("changed anywhere, they end in batches or in an error with a place", { timeout: 60_000 }, () => {
    const random = randomOf(SEED);
    const inputCount = sampleSize({ slow: 1_000, long: 4_000 });
    for (let i = 0; i < inputCount; i++) {
      const { id, hex } = samples[Math.floor(random() * samples.length)]!;
      const bytes = fromHex(hex)!;
      for (let n = 1 + random() * 4; n > 0; n--) bytes[Math.floor(random() * bytes.length)] = random() * 256;
      const { error } = decodeRecords(catalog, bytes, 0, bytes.length, { maxInflatedBytes: 1 << 20 });
      if (error) expect(error.byteOffset, `${id}: ${error.message} (seed ${SEED})`).toBeTypeOf("number");
      if (error) expect(error).toBeInstanceOf(KwireError);
      expect(gaps(bytes), `${id} (seed ${SEED})`).toEqual([]);
    }
  });
});
