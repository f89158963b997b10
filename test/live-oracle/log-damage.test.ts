import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { kwire } from "../cli/run.ts";
import { damage, ENDINGS, filesOf, LOGS, writeCase } from "../log/damage.ts";
import { randomOf } from "../random.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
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
  const { stdout } = await promisify(execFile)(`${ROOT}test/live-broker/broker.sh`, args, { maxBuffer: 1 << 26 });
  for (const [, number, complaint] of stdout.matchAll(/^(\d+)\t(.*)$/gm)) cases[Number(number)]!.kafka = complaint!;
}, 900_000);
afterAll(() => rmSync(directory, { recursive: true }));

test("Kafka has judged every case", () => {
  expect(cases.filter(({ kafka }) => kafka === undefined)).toEqual([]);
});

test("neither finds anything in an intact file", () => {
  expect(cases.filter(({ way, own, kafka }) => way === undefined && (own !== "nothing" || kafka))).toEqual([]);
});

test("kwire misses no damage that Kafka's recovery, its readers or its dump tool find", () => {
  const misses = cases.flatMap((own, i) => (own.kafka && own.own === "nothing" ? [{ i, ...own }] : []));
  expect(misses).toEqual([]);
});

test("the verdicts by kind of file", () => {
  const rows = ENDINGS.map((ending) => {
    const own = cases.filter(({ name, way }) => way && name.endsWith(ending));
    const count = (isFound: boolean, verdict: Case["own"]) =>
      own.filter((one) => Boolean(one.kafka) === isFound && one.own === verdict).length;
    return `${ending}: both ${count(true, "damage")}, Kafka and a note ${count(true, "note")}, only kwire ${count(false, "damage")}`;
  });
  if (process.env.DUMP) require("node:fs").writeFileSync(process.env.DUMP, JSON.stringify(cases));
  expect(rows).toEqual([]);
});
