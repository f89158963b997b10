import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { FOLDERS } from "../../scripts/lib/ci-jobs.ts";
import { planStages } from "../../scripts/lib/ci-stages.ts";
import { measureCpuSince } from "../../scripts/lib/cpu-time.ts";
import { ROOT } from "../../scripts/lib/repository.mjs";
import { listFolderEntries } from "../../src/live/folders/index.ts";
import { readText } from "../source-file.ts";

test("each folder of test/e2e is a part of .ci/run, of its script and of the workflow", () => {
  const entries = listFolderEntries(`${ROOT}test/e2e`);
  expect(entries.filter(({ name }) => name.endsWith(".test.ts"))).toEqual([]);
  const folders = entries.flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  const listWords = (path: string, list: RegExp) => list.exec(readText(path))![1]!.split(/,? /).sort();
  const parts = ["fast", "check", "slow", ...folders].sort();
  expect(listWords(".ci/run", /^all_parts=\((.*)\)/m)).toEqual(parts);
  expect(listWords(".github/workflows/all-tests.yml", /part: \[(.*)\]/)).toEqual(parts);
  expect(Object.keys(FOLDERS).sort()).toEqual(folders.sort());
});

const LATER_PARTS = ["check", "slow", ...Object.keys(FOLDERS)];
const listInOrder = (parts: string[]) => planStages(parts).map((stage) => [...stage.foreground, ...stage.background]);

test("each job runs once", () => {
  const jobs = [...LATER_PARTS, "downloads", "build-package", "build-site"];
  expect(listInOrder(LATER_PARTS).flat().sort()).toEqual(jobs.sort());
});

test.each(LATER_PARTS)("%s runs in a later stage than all that it needs", (part) => {
  expect(listInOrder([part]).at(-1)).toEqual([part]);
});

test("a part alone runs in the foreground, and only gets what it needs", () => {
  expect(planStages(["oracle"])).toEqual(
    ["build-package", "downloads", "oracle"].map((job) => ({ foreground: [job], background: [] })),
  );
});

test("the parts that judge waits or rely on timeouts run in the foreground", () => {
  expect(planStages(LATER_PARTS).flatMap(({ foreground }) => foreground)).toEqual(
    expect.arrayContaining(["slow", "kafka", "troubleshoot", "clients", "limits", "tools", "package"]),
  );
});

test("the kernel's time is shared between the foreground and the background", () => {
  const core = (user: number, nice: number, sys: number, idle: number) => ({
    model: "",
    speed: 0,
    times: { user, nice, sys, idle, irq: 0 },
  });
  const before = [core(1000, 1000, 1000, 1000), core(0, 0, 0, 0)];
  const now = [core(21_000, 1000, 5000, 3000), core(10_000, 10_000, 0, 6000)];
  expect(measureCpuSince(before, now)).toEqual({ foreground: 33, background: 11, idle: 8 });
});

const PLAIN_RUN = { env: { ...process.env, KWIRE_TIER: undefined }, encoding: "utf8" } as const;

test.runIf(process.platform === "linux")("an unknown part gets the list of parts, and nothing runs", () => {
  const { status, stdout, stderr } = spawnSync(`${ROOT}.ci/run`, ["fast", "kafak"], PLAIN_RUN);
  expect([status, stdout, stderr]).toEqual([2, "", expect.stringMatching(/one of fast .* kafka .*, got kafak\n$/)]);
});

test.runIf(process.platform === "linux")("an unknown tier is refused, and nothing runs", () => {
  const env = { ...process.env, KWIRE_TIER: "all" };
  const { status, stdout, stderr } = spawnSync(`${ROOT}.ci/run`, { env, encoding: "utf8" });
  expect([status, stdout, stderr]).toEqual([2, "", "KWIRE_TIER: expected slow or long, got all\n"]);
});

test.runIf(process.platform === "linux")("a missing toolchain is named, and nothing runs", () => {
  const bin = mkdtempSync(join(tmpdir(), "kwire-ci-"));
  onTestFinished(() => rmSync(bin, { recursive: true }));
  const script = 'ln -s $(which bash dirname readlink) "$1" && PATH=$1 exec "$0" tools';
  const { status, stdout } = spawnSync("sh", ["-c", script, `${ROOT}.ci/run`, bin], PLAIN_RUN);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^The part tools needs javac\..*\n.* 1 failed, .*\n$/)]);
});
