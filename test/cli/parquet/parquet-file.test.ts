import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parquetMetadata } from "hyparquet";
import { expect, onTestFinished, test } from "vitest";
import { createParquet, type ParquetFile, type TableSchema } from "../../../src/cli/io/parquet-file.ts";
import { encodeBatch, type NewRecord } from "../../../src/core/records/index.ts";
import { locateStored } from "../../stored/stored-files.ts";
import { kwire } from "../run.ts";
import { readParquet } from "./read-parquet.ts";

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-parquet-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function write<Schema extends TableSchema>(
  schema: Schema,
  rows: Parameters<ParquetFile<Schema>["add"]>[0][],
): Promise<Buffer> {
  const folder = newFolder();
  const file = createParquet(folder, "table", schema, ["-"]);
  for (const row of rows) file.add(row);
  await file.end();
  return readFileSync(join(folder, "table.parquet"));
}

const SCHEMA = {
  int32: "int32",
  int64: "int64",
  double: "double",
  string: "string",
  timestamp: "timestamp",
  strings: "strings",
} as const;

test("a table has the values of every type", async () => {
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
  expect(await readParquet(await write(SCHEMA, rows))).toEqual(rows.map((row, i) => ({ ...row, timestamp: times[i] })));
});

test("a table can be empty", async () => {
  expect(await readParquet(await write(SCHEMA, []))).toEqual([]);
});

test("a group of rows ends after 8 MiB, and its size is the uncompressed one", async () => {
  const rows = Array.from({ length: 20 }, (_, n) => ({ n, text: "x".repeat(1 << 20) }));
  const file = await write({ n: "int32", text: "text" }, rows);
  const groups = parquetMetadata(Uint8Array.from(file).buffer).row_groups;
  expect(groups.map((group) => [group.num_rows, group.total_byte_size >> 20n])).toEqual([
    [8n, 8n],
    [8n, 8n],
    [4n, 4n],
  ]);
  expect(await readParquet(file)).toEqual(rows);
});

test("columns are compressed with zstd", async () => {
  const [group] = parquetMetadata(Uint8Array.from(await write({ n: "int32" }, [{ n: 1 }])).buffer).row_groups;
  expect(group!.columns[0]!.meta_data!.codec).toBe("ZSTD");
});

test("a time says that it is in UTC", async () => {
  const { schema } = parquetMetadata(Uint8Array.from(await write({ time: "timestamp" }, [])).buffer);
  expect(schema[1]!.logical_type).toEqual({ type: "TIMESTAMP", unit: "MICROS", isAdjustedToUTC: true });
});

test("writing into a folder of e8d0598 replaces its tables, and no name begins with _", async () => {
  const folder = newFolder();
  cpSync(locateStored("tables/e8d0598/records"), folder, { recursive: true });
  const readAll = async (): Promise<unknown[]> =>
    (await Promise.all(readdirSync(folder).map((name) => readParquet(readFileSync(join(folder, name)))))).flat();
  const [oldNames, oldRows] = [readdirSync(folder), await readAll()];
  for (const segment of ["__consumer_offsets-0/00000000000000000000.log", "java-txn-0/00000000000000000002.log"])
    await kwire(["log", `examples/kafka-logs/${segment}`, "--parquet", folder]);
  expect(oldNames.filter((name) => name.startsWith("_"))).toHaveLength(1);
  expect(readdirSync(folder).filter((name) => /^[_.]/.test(name))).toEqual([]);
  const rows = await readAll();
  expect(rows).toHaveLength(oldRows.length);
  expect(rows).toEqual(expect.arrayContaining(oldRows.map((row) => expect.objectContaining(row as object))));
});

test("a record says how its transaction ended", async () => {
  const folder = newFolder();
  await kwire(["log", "examples/kafka-logs/java-txn-0/00000000000000000002.log", "--parquet", folder]);
  const rows = await readParquet(readFileSync(join(folder, readdirSync(folder)[0]!)));
  const outcomes = rows.map(({ control, transaction }) => control ?? transaction);
  expect(outcomes).toEqual(["COMMIT", "aborted", "aborted", "ABORT", "committed", "committed", "COMMIT"]);
});

async function tableOf(records: NewRecord[]): Promise<Record<string, unknown>[]> {
  const folder = newFolder();
  writeFileSync(join(folder, "a.log"), encodeBatch({ baseTimestamp: -1, records }));
  await kwire(["log", join(folder, "a.log"), "--parquet", join(folder, "t")]);
  return readParquet(readFileSync(join(folder, "t", readdirSync(join(folder, "t"))[0]!)));
}

test("the byte ff and the text of its base64 form give different cells", async () => {
  const rows = await tableOf([
    { key: null, value: Uint8Array.of(0xff) },
    { key: null, value: Buffer.from('{"base64":"/w=="}') },
  ]);
  expect(rows.map(({ value }) => value)).toEqual(['{"base64":"/w=="}', '{"base64":"eyJiYXNlNjQiOiIvdz09In0="}']);
});

test("a timestamp after the year 9999 is null", async () => {
  const times = [253_402_300_799_999n, 1_750_000_000_000_000n, 1_750_000_000_000_000_000n];
  const rows = await tableOf(times.map((timestamp) => ({ timestamp, key: null, value: null })));
  expect(rows.map(({ timestamp }) => timestamp)).toEqual([new Date("9999-12-31T23:59:59.999Z"), null, null]);
});
