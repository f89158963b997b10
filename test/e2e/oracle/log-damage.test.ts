import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect } from "vitest";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { randomOf } from "../../random.ts";
import { damage, ENDINGS, filesOf, LOGS, writeCase } from "../../traffic/log/damage.ts";
import { FIRST_BUILDS_MS } from "./client.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const CASES_EACH = 300;
const directory = mkdtempSync(join(tmpdir(), "kwire-log-damage-"));

interface Case {
  name: string;
  /** Undefined for an intact file. */
  way: string | undefined;
  own: "damage" | "note" | "nothing";
  kafka?: string;
}

const cases: Case[] = [];

/** What kwire says without calling it damage, because a healthy broker can leave the same bytes. */
const NOTES = /zero bytes at the end|Ends with zeros|doesn't name the end of its batch|fits no known schema/;

async function addCase(name: string, way?: string, bytes?: Uint8Array): Promise<void> {
  const folder = join(directory, String(cases.length));
  writeCase(folder, name, bytes);
  const { code, stdout, stderr } = await kwire(["log", folder, "--deep"]);
  expect([0, 1], stderr).toContain(code);
  cases.push({ name, way, own: code === 1 ? "damage" : NOTES.test(stdout + stderr) ? "note" : "nothing" });
}

beforeAll(async () => {
  const random = randomOf(Number(process.env.KWIRE_FUZZ_SEED ?? 25));
  for (const ending of ENDINGS) {
    const names = filesOf(ending);
    for (const name of names) await addCase(name);
    for (let i = 0; i < CASES_EACH; i++) {
      const name = names[i % names.length]!;
      const { bytes, way } = damage(name, readFileSync(join(LOGS, name)), random);
      await addCase(name, way, bytes);
    }
  }
  const args = ["java", `${ROOT}oracle/logs/LogVerdicts.java`, directory];
  const { stdout } = await promisify(execFile)(`${ROOT}test/e2e/kafka/broker.sh`, args, { maxBuffer: 1 << 26 });
  for (const [, number, complaint] of stdout.matchAll(/^(\d+)\t(.*)$/gm)) cases[Number(number)]!.kafka = complaint!;
}, FIRST_BUILDS_MS);
afterAll(() => rmSync(directory, { recursive: true }));

longTest("Kafka has judged every case", () => {
  expect(cases.filter(({ kafka }) => kafka === undefined)).toEqual([]);
});

longTest("neither finds anything in an intact file", () => {
  expect(cases.filter(({ way, own, kafka }) => way === undefined && (own !== "nothing" || kafka))).toEqual([]);
});

longTest("kwire misses no damage that Kafka's recovery, its readers or its dump tool find", () => {
  const misses = cases.flatMap((own, i) => (own.kafka && own.own === "nothing" ? [{ i, ...own }] : []));
  expect(misses).toEqual([]);
});

// With KWIRE_FUZZ_SEED, only this test should fail.
longTest("the verdicts by kind of file, which bench/README.md sums up", () => {
  const rows = ENDINGS.map((ending) => {
    const own = cases.filter(({ name, way }) => way && name.endsWith(ending));
    const count = (isFound: boolean, verdict: Case["own"]) =>
      own.filter((one) => Boolean(one.kafka) === isFound && one.own === verdict).length;
    return `${ending}: both ${count(true, "damage")}, Kafka and a note ${count(true, "note")}, only kwire ${count(false, "damage")}`;
  });
  expect(rows).toEqual([
    ".log: both 197, Kafka and a note 24, only kwire 25",
    ".index: both 195, Kafka and a note 16, only kwire 36",
    ".timeindex: both 202, Kafka and a note 12, only kwire 41",
    ".txnindex: both 94, Kafka and a note 0, only kwire 185",
    ".snapshot: both 300, Kafka and a note 0, only kwire 0",
    ".checkpoint: both 219, Kafka and a note 6, only kwire 27",
    "leader-epoch-checkpoint: both 266, Kafka and a note 0, only kwire 16",
    "replication-offset-checkpoint: both 234, Kafka and a note 0, only kwire 13",
    "partition.metadata: both 256, Kafka and a note 0, only kwire 33",
    "meta.properties: both 75, Kafka and a note 0, only kwire 153",
    "quorum-state: both 251, Kafka and a note 0, only kwire 44",
  ]);
});
