import { execFileSync } from "node:child_process";
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { listFolder } from "../../../../src/live/folders/index.ts";
import { kwire } from "../../../cli/run.ts";
import { longTest } from "../../../long.ts";
import { locateStored } from "../../../stored/stored-files.ts";
import { ENGINES, installEngines } from "./engines.ts";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const COMMAND = [process.execPath, `${ROOT}dist/bin/kwire.cjs`];
const directory = mkdtempSync(join(tmpdir(), "kwire-analytics-"));
const [captures, tables] = [join(directory, "captures"), join(directory, "tables")];

beforeAll(() => {
  mkdirSync(captures);
  const data = `${ROOT}test/traffic/dissect/data/`;
  for (const file of listFolder(data)) if (file.endsWith(".pcap.gz")) copyFileSync(data + file, join(captures, file));
  installEngines();
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Runs a Python program in a time zone that isn't UTC, and returns its lines. */
function run(script: string, ...args: string[]): string[] {
  const env = {
    ...process.env,
    PYTHONPATH: ENGINES,
    KWIRE: COMMAND.join(" "),
    // Spark runs too briefly for the optimizing compiler to pay off.
    SPARK_SUBMIT_OPTS: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
    SPARK_LOCAL_IP: "127.0.0.1",
    TZ: "America/New_York",
  };
  return execFileSync("python3", [ROOT + script, ...args], {
    env,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
  })
    .trimEnd()
    .split("\n");
}

longTest(
  "DuckDB and Spark give the same answers about the same captures",
  async () => {
    for (const file of listFolder(captures)) await kwire(["capture", join(captures, file), "--parquet", tables]);
    expect(listFolder(tables)).toHaveLength(68);
    const answers = run("examples/duckdb/questions.py", tables);
    // The broker's request log has 34 client IDs. One is its own connection to the controller, which is older than the captures.
    expect(answers).toContain('{"software": "apache-kafka-java 4.4.0", "clients": 33}');
    expect(run("examples/spark/questions.py", captures, join(directory, "table"))).toEqual(answers);
  },
  600_000,
);

const OFFSETS = `${ROOT}examples/kafka-logs/__consumer_offsets-0/00000000000000000000.log`;
const TRANSACTIONS = `${ROOT}examples/kafka-logs/java-txn-0/00000000000000000002.log`;

test("a folder with tables of e8d0598 and of today is one table in DuckDB, pyarrow and Spark", () => {
  const [exchanges, records] = [join(directory, "exchanges"), join(directory, "records")];
  for (const name of ["exchanges", "records"])
    cpSync(locateStored(`tables/e8d0598/${name}`), join(directory, name), { recursive: true });
  const runBuilt = (...args: string[]) => execFileSync(COMMAND[0]!, [COMMAND[1]!, ...args], { stdio: "ignore" });
  // Readers take the types from the first file. That is a new one for the exchanges, and an old one for the records.
  copyFileSync(`${ROOT}examples/broker.pcap.gz`, join(directory, "a.pcap.gz"));
  runBuilt("capture", join(directory, "a.pcap.gz"), "--parquet", exchanges);
  runBuilt("log", OFFSETS, "--parquet", records);
  const lines = run("test/e2e/tools/analytics/count.py", exchanges, "time", records, "timestamp");
  // pyarrow gives these figures for the old files alone, one by one. The capture is there twice now.
  const expected = ["142 71 1796074337728255", "39 22 1796076753391000"];
  expect(lines).toEqual(expected.flatMap((text) => ["DuckDB", "pyarrow", "Spark"].map((name) => `${name} ${text}`)));
}, 600_000);

/** Writes today's tables of a capture and two segments, in a zone that isn't UTC. */
function writeTables(folder: string, capture: string): void {
  const options = { stdio: "ignore", env: { ...process.env, TZ: "Europe/Berlin" } } as const;
  for (const [command, input] of [
    ["capture", ROOT + capture],
    ["log", OFFSETS],
    ["log", TRANSACTIONS],
  ])
    execFileSync(COMMAND[0]!, [COMMAND[1]!, command!, input!, "--parquet", folder], options);
}

test("queries in another zone get the same rows from the tables of ec49830 and of today", () => {
  const today = join(directory, "since-ec49830");
  writeTables(today, "test/traffic/dissect/data/kafkajs-group.pcap.gz");
  const queries = [
    "SELECT count(*) FROM 'kafkajs*' WHERE time >= '2026-11-30 21:00Z' AND time < '2026-11-30 22:00Z'",
    "SELECT count(*) FROM 'kafkajs*' WHERE time >= '2026-11-30 16:00' AND time < '2026-11-30 17:00'",
    "SELECT number, time::varchar, apiName, topics, errors, warnings, latencyMs FROM 'kafkajs*' ORDER BY number",
    "SELECT apiName, sum(requestBytes), sum(responseBytes) FROM 'kafkajs*' GROUP BY ALL ORDER BY ALL",
    "SELECT request->>'groupId', count(*) FROM 'kafkajs*' GROUP BY ALL ORDER BY ALL",
    `SELECT "offset", timestamp::varchar, control, key, value FROM 'java-txn*' ORDER BY ALL`,
    "SELECT key, value FROM 'table-__consumer_offsets*' ORDER BY ALL",
  ].map((query) => query.replace("*' ", "*.parquet' "));
  const old = join(directory, "ec49830");
  for (const name of ["exchanges", "records"]) cpSync(locateStored(`tables/ec49830/${name}`), old, { recursive: true });
  const stored = run("test/e2e/tools/analytics/query.py", old, ...queries);
  // 21:00 UTC is 16:00 in New York.
  expect(stored.slice(0, 2)).toEqual(["[(58,)]", "[(58,)]"]);
  expect(run("test/e2e/tools/analytics/query.py", today, ...queries)).toEqual(stored);
});

test("with the zone UTC, a query gets the same rows from the tables of e8d0598 and of today", () => {
  const today = join(directory, "since-e8d0598");
  writeTables(today, "examples/broker.pcap.gz");
  const hour = "SELECT count(*) FROM 'broker*.parquet' WHERE time >= '2026-11-30 21:00' AND time < '2026-11-30 22:00'";
  const offsets = "SELECT count(*) FROM '*__consumer_offsets*.parquet'";
  const query = (folder: string, ...statements: string[]) =>
    run("test/e2e/tools/analytics/query.py", folder, ...statements);
  const old = locateStored("tables/e8d0598");
  const stored = [query(`${old}/exchanges`, hour), query(`${old}/records`, offsets)].flat();
  expect(stored).toEqual(["[(71,)]", "[(32,)]"]);
  expect(query(today, "SET TimeZone = 'UTC'", hour, offsets).slice(1)).toEqual(stored);
});

test("a query finds the aborted records in a folder that also has a table without that column", () => {
  const mixed = join(directory, "mixed");
  cpSync(locateStored("tables/ec49830/records"), mixed, { recursive: true });
  execFileSync(COMMAND[0]!, [COMMAND[1]!, "log", TRANSACTIONS, "--parquet", mixed], { stdio: "ignore" });
  const all = "SELECT count(key) > 0, count(*) FROM '*.parquet'";
  const aborted = `SELECT "offset" FROM read_parquet('*.parquet', union_by_name = true) WHERE transaction = 'aborted'`;
  expect(run("test/e2e/tools/analytics/query.py", mixed, all, aborted)).toEqual(["[(True, 39)]", "[(3,), (4,)]"]);
});
