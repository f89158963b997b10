import { beforeAll, expect, test } from "vitest";
import { codecOf, loadCodecs } from "../../src/core/compression/index.ts";
import { ParquetWriter, type Row, type TableSchema } from "../../src/parquet/index.ts";
import { readParquet } from "./read-parquet.ts";

beforeAll(() => loadCodecs(["gzip"]));

/** Writes a table, and reads it with another library. */
async function readAgain<Schema extends TableSchema>(
  schema: Schema,
  rows: Iterable<Row<Schema>>,
): Promise<Record<string, unknown>[]> {
  const pieces: Buffer[] = [];
  const writer = new ParquetWriter(schema, codecOf("gzip")!, (bytes) => void pieces.push(Buffer.from(bytes)));
  for (const row of rows) writer.add(row);
  writer.end();
  return readParquet(Buffer.concat(pieces));
}

const SCHEMA = {
  int32: "int32",
  int64: "int64",
  double: "double",
  string: "string",
  timestamp: "timestamp",
  strings: "strings",
} as const;

test("another library reads the same values", async () => {
  const rows = [
    {
      int32: -1,
      int64: 2n ** 62n,
      double: 0.5,
      string: "é",
      timestamp: 1_796_076_722_139_001,
      strings: ["a", "", "é"],
    },
    { int32: null, int64: null, double: null, string: null, timestamp: null, strings: [] },
    { int32: 2 ** 31 - 1, int64: -1n, double: -1e300, string: "", timestamp: 0, strings: ["b"] },
  ];
  const times = [new Date(1_796_076_722_139), null, new Date(0)];
  expect(await readAgain(SCHEMA, rows)).toEqual(rows.map((row, i) => ({ ...row, timestamp: times[i] })));
});

test("a table can be empty", async () => {
  expect(await readAgain(SCHEMA, [])).toEqual([]);
});

test("many rows become several groups", async () => {
  const rows = Array.from({ length: 250_001 }, (_, i) => ({ n: i % 3 === 0 ? null : i, list: i % 2 ? [`${i}`] : [] }));
  const read = await readAgain({ n: "int32", list: "strings" } as const, rows);
  expect(read).toHaveLength(rows.length);
  for (const i of [0, 99_999, 100_000, 199_999, 250_000]) expect(read[i]).toEqual(rows[i]);
});
