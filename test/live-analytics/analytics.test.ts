import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const COMMAND = [process.execPath, `${ROOT}dist/bin/kwire.cjs`];
const directory = mkdtempSync(join(tmpdir(), "kwire-analytics-"));
const [packages, captures, tables] = ["packages", "captures", "tables"].map((name) => join(directory, name)) as [
  string,
  string,
  string,
];

beforeAll(() => {
  mkdirSync(captures);
  const data = `${ROOT}test/dissect/data/`;
  for (const file of readdirSync(data)) if (file.endsWith(".pcap.gz")) copyFileSync(data + file, join(captures, file));
  const install = ["-m", "pip", "install", "--quiet", "--target", packages];
  execFileSync("python3", [...install, "duckdb==2.0.1", "pyspark==4.3.0"], { stdio: ["ignore", "ignore", "inherit"] });
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Runs the program in a folder of `examples/`, and returns its lines. */
function run(program: string, ...args: string[]): string[] {
  const env = { ...process.env, PYTHONPATH: packages, KWIRE: COMMAND.join(" "), SPARK_LOCAL_IP: "127.0.0.1" };
  const script = `${ROOT}examples/${program}/questions.py`;
  return execFileSync("python3", [script, ...args], { env, encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] })
    .trimEnd()
    .split("\n");
}

test("DuckDB and Spark give the same answers about the same captures", () => {
  for (const file of readdirSync(captures))
    spawnSync(COMMAND[0]!, [COMMAND[1]!, "capture", join(captures, file), "--parquet", tables], { stdio: "ignore" });
  expect(readdirSync(tables)).toHaveLength(68);
  const answers = run("duckdb", tables);
  // The broker's request log has 34 client IDs. One is its own connection to the controller, which is older than the captures.
  expect(answers).toContain('{"software": "apache-kafka-java 4.4.0", "clients": 33}');
  expect(run("spark", captures, join(directory, "table"))).toEqual(answers);
}, 600_000);
