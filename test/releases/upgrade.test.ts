// An upgrade must not turn a user's CI red. If this fails, put the harsher check into a new suite.
import { join } from "node:path";
import { test } from "vitest";
import { chooseByTier } from "../sample.ts";
import { RELEASE_ORDER } from "./changes.ts";
import { listFailures, readTestReport, runWithFile } from "./faulty-runs.ts";
import { ROOT } from "./library.ts";
import { type FaultyRun, readRecording } from "./release.ts";

const MAIN = join(ROOT, "src/cli/main.ts");
const LAST_RELEASE = RELEASE_ORDER.at(-2);
const readRuns = (release = LAST_RELEASE): FaultyRun[] => readRecording<FaultyRun[]>(`${release}/faulty-runs`);
const runs = readRuns();
const RELEASES = RELEASE_ORDER.slice(RELEASE_ORDER.indexOf("0.7.0"), -1);
const allCases = chooseByTier({ all: RELEASES, slow: RELEASES.slice(-1) }).flatMap((release) =>
  readRuns(release).flatMap((run) => run.files.map((file) => ({ ...run, ...file, release }))),
);
/** If releases recorded the same program and the same file, one run checks them all. */
const cases = [
  ...new Map(
    allCases.map((entry) => [
      JSON.stringify([entry.source, entry.flags, entry.flag, entry.content, entry.code]),
      entry,
    ]),
  ).values(),
];

/** A piece of each program's source, and its replacement. The client's bug belongs to a check that isn't chosen. */
const NEW_BUGS: Record<FaultyRun["kind"], [string, string]> = {
  broker: ["return { baseOffset };", "return { baseOffset: baseOffset + 1n };"],
  client: ["records: [record],", "records: [{ ...record, value: record.value?.subarray(0, -1) ?? null }],"],
  codec: ["unknown-error", "unknown-error|utf8"],
};

test.concurrent.for(cases)("a faulty $kind still passes with the $flag of $release", async (entry, { expect }) => {
  const outcome = await runWithFile(MAIN, entry, [entry.flag], entry.content);
  const failures = listFailures(outcome);
  const newFailures = failures.filter((id) => !entry.files[0]!.content.split("\n").includes(id));
  expect(failures).not.toEqual([]);
  expect([entry.code, outcome.code], `new failures: ${newFailures}`).toEqual([0, 0]);
});

test.concurrent.for(runs)(`kwire test $kind keeps the reports of ${LAST_RELEASE}`, async (run, { expect }) => {
  const { jsonKeys, ...today } = await readTestReport(MAIN, run);
  expect(run.testReport).toMatchObject(today);
  const lostKeys = run.testReport!.jsonKeys.filter((key) => !jsonKeys.includes(key));
  expect(lostKeys).toEqual([]);
});

test.concurrent.for(cases)("a $kind with one more bug fails with the $flag of $release", async (entry, { expect }) => {
  // One series shows the broker's bug, and is much faster than the whole suite.
  const flags = [...entry.flags, ...(entry.kind === "broker" ? ["--only", "behaviour/records"] : [])];
  const runSource = async (source: string) =>
    (await runWithFile(MAIN, { ...entry, flags, source }, [entry.flag], entry.content)).code;
  if (entry.kind === "broker") expect(await runSource(entry.source)).toBe(0);
  expect(await runSource(entry.source.replace(...NEW_BUGS[entry.kind]))).toBe(3);
});
