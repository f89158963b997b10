import { expect, expectTypeOf, test } from "vitest";
import {
  type BatchBuilder,
  createBatchBuilder,
  encodeBatch,
  encodeBatchInto,
  encodeMessageSet,
  iterateRecords,
  loadCodecs,
  type NewRecord,
  readBatches,
} from "../../../src/public/records.ts";

await loadCodecs();
/** Around the sizes at which a varint grows, in characters and in bytes. */
const TEXTS = ["a", "é", "€", "🚀"].flatMap((character) =>
  [0, 1, 21, 22, 32, 33, 63, 64, 2730, 2731, 8191, 8192].map((count) => character.repeat(count)),
);
const decode = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString();

function build(records: NewRecord<string>[]): Uint8Array {
  const builder = createBatchBuilder({ maxBytes: 1 << 30 });
  for (const record of records) builder.tryAppend(record);
  return builder.build();
}

const BATCH_ENCODERS = Object.entries({
  encodeBatch: (records) => encodeBatch({ records }),
  "encodeBatch with all fields": (records) =>
    encodeBatch({ records, baseOffset: 2n ** 60n, compression: "gzip", compressionLevel: 1 }),
  encodeBatchInto: (records) => encodeBatchInto({ records }, new Uint8Array(1 << 20)).bytes!,
  createBatchBuilder: build,
} satisfies Record<string, typeof build>);
const ENCODERS: [string, typeof build][] = [
  ...BATCH_ENCODERS,
  ["magic 0", (records) => encodeMessageSet({ magic: 0, records })],
  ["magic 1", (records) => encodeMessageSet({ magic: 1, records, compression: "lz4" })],
];

test.each(ENCODERS)("%s writes strings as UTF-8, and refuses an unpaired surrogate", (_name, encode) => {
  const records = TEXTS.map((value, i) => ({ key: TEXTS[i * 2] ?? null, value }));
  const { batches, error } = readBatches(encode(records));
  expect([error, batches.every(({ valid }) => valid)]).toEqual([undefined, true]);
  expect(
    batches.flatMap((batch) => batch.records!).map(({ key, value }) => ({ key: decode(key), value: decode(value) })),
  ).toEqual(records);
  expect(() => encode([{ key: "\ud800", value: "a" }])).toThrow("records[0].key: expected valid Unicode");
  expect(() => encode([{ key: "a", value: `${"a".repeat(99)}\udc00` }])).toThrow(
    "records[0].value: expected valid Unicode",
  );
});

test.each(BATCH_ENCODERS)("%s takes strings as header values", (_name, encode) => {
  const withHeaders = (values: (string | null)[]) =>
    encode([{ key: null, value: null, headers: values.map((value) => ({ key: "", value })) }]);
  const values = [...Array(700).fill(null), ...TEXTS];
  expect([...iterateRecords(withHeaders(values))][0]!.headers.map(({ value }) => decode(value))).toEqual(values);
  expect(() => withHeaders(["\ud800", "a"])).toThrow("records[0].headers[0].value: expected valid Unicode");
});

test("a builder counts a string's bytes, and a refused one leaves no trace", () => {
  // The header has 61 bytes, and each of these records 7 besides its value.
  const builder = createBatchBuilder({ maxBytes: 61 + 8 + 13 });
  expect(["a", "€€€", "x".repeat(5000), "€€", ""].map((value) => builder.tryAppend({ value }))).toEqual([
    true,
    false,
    false,
    true,
    false,
  ]);
  expect([...iterateRecords(builder.build())].map(({ value }) => decode(value))).toEqual(["a", "€€"]);
});

test("a batch can outgrow the shared memory", () => {
  const values = ["a", "€".repeat(1_500_000), "b"];
  const written = iterateRecords(encodeBatch({ records: values.map((value) => ({ value })) }));
  expect([...written].map(({ value }, i) => decode(value) === values[i])).toEqual([true, true, true]);
});

test("a record or a builder with a declared type has only bytes by default", () => {
  expectTypeOf<NewRecord["value"]>().toEqualTypeOf<Uint8Array | null>();
  const builder: BatchBuilder = createBatchBuilder({ maxBytes: 99 });
  const wrapper: BatchBuilder = {
    ...builder,
    tryAppend: (record) => record.value?.byteLength === 1 && builder.tryAppend(record),
  };
  expect(wrapper.tryAppend({ value: Uint8Array.of(7) })).toBe(true);
});

test("a builder takes bytes and strings", () => {
  const builder = createBatchBuilder({ maxBytes: 99 });
  expect(builder.tryAppend({ key: "a", value: Uint8Array.of(7) })).toBe(true);
  expect(builder.tryAppend({ value: "b" })).toBe(true);
});
