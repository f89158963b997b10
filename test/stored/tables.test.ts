// kwire doesn't read its tables, but users query old and new ones together. So a new table has all that an old one has.
// `test/e2e/tools/analytics` does that with DuckDB, pyarrow and Spark.
import { mkdtempSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parquetMetadata } from "hyparquet";
import { expect, test } from "vitest";
import { readParquet } from "../cli/parquet/read-parquet.ts";
import { runPipeline } from "../cli/pipeline.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { locateStored, parseNdjson, readStored } from "./stored-files.ts";

const BROKER = "capture examples/broker.pcap.gz";
const GROUP = "capture test/traffic/dissect/data/kafkajs-group.pcap.gz";
const TRANSACTIONS = "log examples/kafka-logs/java-txn-0/00000000000000000002.log";
const OFFSETS = "log examples/kafka-logs/__consumer_offsets-0/00000000000000000000.log";
const COMMITS = ["e8d0598", "ec49830", "24dddce6", "de195669"];
const { folder } = temporaryFiles();

/** Lists the columns of a Parquet file, with their types. */
function listColumns(file: Uint8Array): string[] {
  const { schema } = parquetMetadata(Uint8Array.from(file).buffer);
  return schema.map(({ name, type, converted_type }) => `${name} ${type} ${converted_type}`);
}

/** The first form has no topics for JoinGroup and SyncGroup, because it doesn't decode subscriptions and assignments. */
function omitGroupTopics(row: Record<string, unknown>): object {
  const { topics, ...others } = row;
  return row.apiName === "JoinGroup" || row.apiName === "SyncGroup" ? others : row;
}

function isInSample([file]: [string, string]): boolean {
  return COMMITS.some((commit) => file.startsWith(commit));
}

const NDJSON_FILES: [file: string, command: string][] = [
  ["e8d0598/exchanges.ndjson", `${BROKER} --api Produce --api EndTxn`],
  ["e8d0598/records.ndjson", TRANSACTIONS],
  ["ec49830/exchanges.ndjson", `${BROKER} --api Produce --api EndTxn`],
  ["ec49830/records.ndjson", TRANSACTIONS],
  ["24dddce6/exchanges.ndjson", `${BROKER} --api Produce --api EndTxn`],
  ["24dddce6/records.ndjson", TRANSACTIONS],
];

test.each(NDJSON_FILES.filter(isInSample))("today's NDJSON has the keys and values of %s", async (file, command) => {
  const today = await runPipeline(`kwire ${command} --ndjson --records`);
  expect(parseNdjson(today)).toMatchObject(parseNdjson(readStored(`tables/${file}`)));
});

const PARQUET_FILES: [file: string, command: string][] = [
  ["e8d0598/exchanges/broker.pcap.gz.parquet", `${BROKER} --hide-details`],
  ["e8d0598/records/__consumer_offsets-0.00000000000000000000.log.parquet", OFFSETS],
  ["e8d0598/records/java-txn-0.00000000000000000002.log.parquet", TRANSACTIONS],
  ["ec49830/exchanges/kafkajs-group.pcap.gz.parquet", GROUP],
  ["ec49830/records/table-__consumer_offsets-0.00000000000000000000.log.parquet", OFFSETS],
  ["ec49830/records/java-txn-0.00000000000000000002.log.parquet", TRANSACTIONS],
  ["24dddce6/exchanges/kafkajs-group.pcap.gz.parquet", GROUP],
  ["24dddce6/records/table-__consumer_offsets-0.00000000000000000000.log.parquet", OFFSETS],
  ["24dddce6/records/java-txn-0.00000000000000000002.log.parquet", TRANSACTIONS],
  ["de195669/exchanges/kafkajs-group.pcap.gz.parquet", GROUP],
  ["de195669/records/table-__consumer_offsets-0.00000000000000000000.log.parquet", OFFSETS],
  ["de195669/records/java-txn-0.00000000000000000002.log.parquet", TRANSACTIONS],
];

test.each(PARQUET_FILES.filter(isInSample))("today's table has the columns and values of %s", async (file, command) => {
  const out = mkdtempSync(`${folder}/`);
  await runPipeline(`kwire ${command} --parquet '${out}'`);
  const today = readFileSync(join(out, basename(file).replace(/^_/, "table-_")));
  const stored = readFileSync(locateStored(`tables/${file}`));
  expect(listColumns(today)).toEqual(expect.arrayContaining(listColumns(stored)));
  const rows = await readParquet(stored);
  expect(await readParquet(today)).toMatchObject(file.startsWith("e8d0598") ? rows.map(omitGroupTopics) : rows);
});
