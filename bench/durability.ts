// `npm run bench -- durability MODE`: the durability checks on real Kafka. You need Java 25 and Maven.
//   runs VERSIONS COUNT [--busy]   COUNT whole runs on each version, such as 3.9.2,4.4.0. --busy adds two busy threads per core.
//   alone VERSION [SHARD/COUNT]    each check in a run of its own. 1/4 takes every fourth check, from the first.
//
// Any result other than a pass is a false alarm. `alone` exists because other checks can make Kafka save its state
// sooner. Its runs share one data folder, and a broker's session lasts 2 s instead of 9 s.

import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { NEWEST_RELEASE } from "../scripts/catalog/releases.ts";
import { DURABILITY_CHECKS } from "../src/conformance/broker/durability/checks.ts";
import { type CheckResult, recordedExpectations, runConformance } from "../src/conformance/broker/index.ts";
import { RESTARTED_USES } from "../src/conformance/broker/uses/uses.ts";
import { targetOf } from "../src/live/client/index.ts";
import { prepareKafka, SHORT_SESSION } from "./durability/fresh-kafka.ts";
import { withBroker } from "./durability/with-broker.ts";

const KWIRE = join(import.meta.dirname, "../dist/bin/kwire.cjs");
const PRINT_PEAK = `data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))`;
const ONLY_DURABILITY = ["--only", "durability"];
const CHECK_COUNT = DURABILITY_CHECKS.length + RESTARTED_USES.length;

interface MeasuredRun {
  checks: CheckResult[];
  summary: string;
}

const countSecondsSince = (startTime: number): number => (performance.now() - startTime) / 1000;

/** Runs the built command. */
async function measure(address: string, flags: readonly string[]): Promise<MeasuredRun> {
  const startTime = performance.now();
  const args = ["--import", PRINT_PEAK, KWIRE, "test", "broker", address, "--allow-changes", "--json", ...flags];
  const child = spawn(process.execPath, args);
  const exited = new Promise((resolve) => child.on("close", resolve));
  const [stdout, stderr, exitCode] = await Promise.all([text(child.stdout), text(child.stderr), exited]);
  const seconds = countSecondsSince(startTime);
  if (exitCode !== 0) {
    console.log(`kwire exited with code ${exitCode}:\n${stderr}`);
    process.exitCode = 1;
  }
  const { checks = [], restarts = 0 }: { checks?: CheckResult[]; restarts?: number } = JSON.parse(stdout || "{}");
  const megabytes = Math.round(Number(/^peak (\d+)$/m.exec(stderr)?.[1]) * 0.001024);
  const passCount = checks.filter(({ result }) => result === "pass").length;
  const summary = `${passCount} of ${checks.length} passed, ${restarts} restarts, ${seconds.toFixed(1)} s, ${megabytes} MB`;
  return { checks, summary };
}

async function measureWithCommand(version: string, flags: readonly string[]): Promise<MeasuredRun> {
  using kafka = await prepareKafka(version);
  return await measure(kafka.address, [...flags, "--", ...kafka.command]);
}

/** Prints each result that isn't a pass. Returns whether all expected checks have passed. */
function reviewChecks(checks: readonly CheckResult[], expectedCount: number): boolean {
  const alarms = checks.filter(({ result }) => result !== "pass");
  for (const { id, result, reason, story } of alarms)
    console.log([`  ${result} ${id}`, ...(story?.steps ?? []), reason].join("\n    "));
  const isClean = alarms.length === 0 && checks.length === expectedCount;
  if (!isClean) process.exitCode = 1;
  return isClean;
}

async function repeatRuns(version: string, count: number): Promise<void> {
  let cleanCount = 0;
  for (let number = 1; number <= count; number++) {
    const { checks, summary } = await measureWithCommand(version, ONLY_DURABILITY);
    console.log(`Kafka ${version}, run ${number}: ${summary}`);
    if (reviewChecks(checks, CHECK_COUNT)) cleanCount++;
  }
  console.log(`Kafka ${version}: all checks passed in ${cleanCount} of ${count} runs.`);
}

async function runEachAlone(version: string, share = "1/1"): Promise<void> {
  const [shard = 0, shardCount = 0] = share.split("/").map(Number);
  const chosen = DURABILITY_CHECKS.filter((_, index) => index % shardCount === shard - 1);
  if (chosen.length === 0) throw new Error(`expected a shard such as 1/4, got "${share}"`);
  using kafka = await prepareKafka(version, SHORT_SESSION);
  const target = targetOf({ to: kafka.address, write: true });
  const expectations = await recordedExpectations();
  let passCount = 0;
  await withBroker(kafka.command, target, async (broker, signal) => {
    for (const { id } of chosen) {
      const startTime = performance.now();
      const options = { expectations, broker, signal };
      const { checks, restartCount, error } = await runConformance(target, {
        ...options,
        isWanted: (other) => other === id,
      });
      const result = checks.find((check) => check.id === id)?.result;
      console.log(`${result} ${id}: ${restartCount} restarts, ${countSecondsSince(startTime).toFixed(1)} s`);
      if (reviewChecks(checks, 1)) passCount++;
      if (error) throw error;
    }
  });
  console.log(`Kafka ${version}: ${passCount} of ${chosen.length} checks passed alone.`);
}

const { values, positionals } = parseArgs({ options: { busy: { type: "boolean" } }, allowPositionals: true });
const [mode, versions = NEWEST_RELEASE.jars, amount] = positionals;
if (values.busy)
  for (let count = 0; count < 2 * availableParallelism(); count++) new Worker("for (;;);", { eval: true }).unref();
for (const version of versions.split(",")) {
  if (mode === "runs") await repeatRuns(version, Number(amount ?? 1));
  else if (mode === "alone") await runEachAlone(version, amount);
  else throw new Error(`expected the mode runs or alone, got "${mode ?? ""}"`);
}
