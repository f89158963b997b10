// `npm run bench -- failover VERSION COUNT [--busy] [--controller] [--short-sessions] [-- FLAGS]`: `kwire test cluster` on three nodes of real Kafka.
// You need Java 25 and Maven. --busy adds two busy threads per core. FLAGS go to kwire, such as `--acks 1 --only alone`.
// --controller runs the controller as a fourth process. --short-sessions also makes it drop a broker within a second.
// Without FLAGS, any failure is a false alarm.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { NEWEST_RELEASE } from "../scripts/catalog/releases.ts";
import { prepareThreeNodes } from "../test/e2e/kafka/three-nodes.ts";

const KWIRE = join(import.meta.dirname, "../dist/bin/kwire.cjs");
const START_NODE = join(import.meta.dirname, "../examples/start-kafka-node");
const START_ROLE = join(import.meta.dirname, "start-kafka-role");
const PRINT_PEAK = `data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))`;

/** The parts of the JSON report that the benchmark reads. */
interface ClusterReport {
  counts: { pass: number };
  checks: { id: string; result: string; reason: string | null; findings: { symptom: string; count: number }[] }[];
  faults: { id: string; stoppedMs: Record<string, number> }[];
  error: string | null;
}

/** How Kafka is set up. */
interface KafkaLayout {
  version: string;
  hasSeparateController: boolean;
  hasShortSessions: boolean;
}

async function measure(folder: string, layout: KafkaLayout, flags: readonly string[]): Promise<void> {
  const { version, hasSeparateController, hasShortSessions } = layout;
  const variables = await prepareThreeNodes(folder, version);
  const addresses = [0, 1, 2].map((index) => `127.0.0.1:${Number(variables.FIRST_PORT) + index}`).join(",");
  const startScript = hasSeparateController ? START_ROLE : START_NODE;
  const words = ["test", "cluster", addresses, "--allow-changes", "--json", ...flags, "--", startScript, "{n}"];
  const startTime = performance.now();
  const env = { ...process.env, ...variables, SHORT_SESSIONS: hasShortSessions ? "1" : "" };
  const controller = hasSeparateController
    ? spawn(START_ROLE, ["0"], { cwd: folder, env, stdio: "ignore" })
    : undefined;
  const child = spawn(process.execPath, ["--import", PRINT_PEAK, KWIRE, ...words], { cwd: folder, env });
  const [stdout, stderr, [exitCode]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  const seconds = Math.round((performance.now() - startTime) / 1000);
  if (controller?.kill("SIGKILL")) await once(controller, "exit");
  const megabytes = Math.round(Number(/^peak (\d+)$/m.exec(stderr)?.[1]) / 1024);
  const { counts, checks, faults, error }: ClusterReport = JSON.parse(stdout);
  const stops = faults.map(({ id, stoppedMs }) => `${id} ${Math.round(Math.max(...Object.values(stoppedMs)) / 1000)}`);
  const costs = `${seconds} s, ${megabytes} MB, load ${loadavg()[0]!.toFixed(1)}`;
  console.log(
    `Kafka ${version}: exit code ${exitCode}, ${counts.pass} passed, ${costs}. Longest stops in s: ${stops.join(", ")}`,
  );
  for (const { id, result, reason, findings } of checks.filter((check) => check.result !== "pass"))
    console.log(
      `  ${result} ${id} (${findings.map(({ count, symptom }) => `${count} ${symptom}`).join(", ")}): ${reason}`,
    );
  if (error) console.log(`  error: ${error}`);
}

const { values, positionals } = parseArgs({
  options: { busy: { type: "boolean" }, controller: { type: "boolean" }, "short-sessions": { type: "boolean" } },
  allowPositionals: true,
});
const [version = NEWEST_RELEASE.jars, runCount = "1", ...flags] = positionals;
const hasShortSessions = values["short-sessions"] === true;
const layout = { version, hasShortSessions, hasSeparateController: hasShortSessions || values.controller === true };
if (values.busy)
  for (let count = 0; count < 2 * availableParallelism(); count++) new Worker("for (;;);", { eval: true }).unref();
for (let run = 0; run < Number(runCount); run++) {
  const folder = mkdtempSync(join(tmpdir(), "kwire-failover-"));
  await measure(folder, layout, flags).finally(() => rmSync(folder, { recursive: true, force: true }));
}
