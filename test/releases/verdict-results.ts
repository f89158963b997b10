// The verdicts of `kwire tap -- COMMAND`: its exit code and its report, for scenarios and rules.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { split } from "shlex";
import { startExample } from "../live/client/brokers.ts";
import { INPUTS } from "./release.ts";

const PROGRAMS: Record<string, string[]> = {
  /** Sends one record until a broker confirms it. */
  PRODUCER: [process.execPath, join(import.meta.dirname, "../troubleshoot/tap/producer.ts")],
  ADMIN: [process.execPath, join(import.meta.dirname, "../troubleshoot/tap/admin.ts")],
  IDLE: [process.execPath, "-e", ""],
  FAILING: [process.execPath, "-e", "process.exit(9)"],
};

/** With `IDLE`, the report shows the rules of a scenario whose hits depend on time or chance. */
const LINES = [
  "-- PRODUCER",
  "--scenario lost-responses -- PRODUCER",
  "--scenario leader-change -- PRODUCER",
  "--scenario IN/saved.rules -- PRODUCER",
  "--fault 'Produce error=MESSAGE_TOO_LARGE' -- PRODUCER",
  "--fault 'Produce error=REQUEST_TIMED_OUT times=1' -- PRODUCER",
  "--scenario broker-restart --scenario flaky-network --scenario moved-coordinator -- IDLE",
  "--scenario leader-change -- FAILING",
  "--scenario IN/expectations.rules -- PRODUCER",
  "--expect 'count orders >= 2' --expect 'each orders -> invoices by key' --expect 'lag billing = 0' -- PRODUCER",
  "--fault 'Metadata delay=1ms times=1' -- ADMIN",
  "-- ADMIN",
];

/** Keys of a report whose values differ from run to run. Only their types are results. */
const VARYING = new Set(["start", "end", "median", "p95", "p99", "max"]);

/**
 * Runs programs behind a tap, each with a new example broker, and returns the results by the tap's arguments.
 * @param main the file of the command
 */
export async function verdictResults(main: string, lines = LINES): Promise<Record<string, unknown>> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-verdicts-"));
  const results: Record<string, unknown> = {};
  try {
    for (const [index, line] of lines.entries()) {
      using broker = await startExample();
      const file = join(folder, `${index}.json`);
      const words = split(line).flatMap((word) => PROGRAMS[word] ?? word.replace(/^IN(?=\/)/, () => INPUTS));
      const args = [main, "tap", "--to", broker.to, "--quiet", "--seed", "7", "--report", file, ...words];
      const [code] = await once(spawn(process.execPath, args, { stdio: "ignore" }), "exit");
      const stable = (key: string, value: unknown): unknown => (VARYING.has(key) && value ? typeof value : value);
      const text = readFileSync(file, "utf8").replaceAll(broker.to, "BROKER");
      results[`tap ${line}`] = { code, report: JSON.parse(text, stable) };
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return results;
}
