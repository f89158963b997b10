import { availableParallelism } from "node:os";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { AdapterError } from "../shared/index.ts";
import type { ClientCheck, ClientResult } from "./check.ts";
import { takeLongestFirst } from "./check-order.ts";
import { type AdapterSettings, CheckRun } from "./check-run.ts";
import { type ControlResults, compareWithControls } from "./controls.ts";
import { type JobLimits, runInPool } from "./job-pool.ts";
import { hasSpareCapacity, type MachineLoad, watchLoad } from "./machine-load.ts";
import { getStoryOutcome } from "./outcomes.ts";

interface ClientRunOptions extends AdapterSettings {
  /** How many checks run at once, in the given order. Without it, the longest start first, and the machine's load decides. */
  jobs: number | undefined;
  /** Replaces the measurement of this machine. */
  measureLoad?(): MachineLoad;
  /** Whether a check's failure would fail the run. By default, each one does. */
  canFailRun?(check: ClientCheck): boolean;
  /** Gets each result as it comes, with the run that has its traffic and its log. */
  onResult(result: ClientResult, run: CheckRun): void;
}

/** If a producer or a consumer times out this often and has passed nothing, the other checks would only take time. */
const MAX_FIRST_TIMEOUTS = 3;
/** How many checks run at once for each core, on a busy and on an idle machine. */
const JOBS_PER_CORE = { min: 4, max: 16 };
/** More cores don't help, because one event loop serves all clusters. */
const MAX_CORES = 4;

/**
 * Runs checks in parallel, and the controls that their failures need. When it returns or throws, all adapters have ended.
 * @throws AdapterError if the adapter breaks its contract; KwireError if it can't be started, or after the signal
 */
export async function runClientChecks(checks: readonly ClientCheck[], options: ClientRunOptions): Promise<void> {
  await loadCodecs();
  const stop = followInterrupt(options.signal);
  const results: ClientResult[] = [];
  const started = new Map<ClientCheck, Promise<ClientResult>>();
  // A run has all its traffic, so it is only kept until its result is reported.
  const unreported = new Map<ClientCheck, CheckRun>();
  const runOnce = (check: ClientCheck): Promise<ClientResult> => {
    if (!started.has(check)) {
      const hasWorked = results.some(({ result }) => result === "pass");
      const run = new CheckRun(check, { ...options, hasWorked, signal: stop.signal });
      unreported.set(check, run);
      started.set(check, run.run());
    }
    return started.get(check)!;
  };
  const controls: ControlResults = {
    isChosen: (check) => checks.includes(check),
    isWatched: (check) => checks.includes(check) && options.canFailRun?.(check) !== false,
    getResult: (check) =>
      runOnce(check).catch((error) => (error instanceof AdapterError ? undefined : Promise.reject(error))),
  };
  const runAndReport = async (check: ClientCheck): Promise<void> => {
    stop.signal.throwIfAborted();
    const alone = await runOnce(check);
    // With --serve, the user would have to start the adapter for each control.
    const result = options.serveListener ? alone : await compareWithControls(alone, controls);
    // An adapter whose checks only fail for a flaw has shown that it works.
    const story = getStoryOutcome(result);
    results.push(story.result === "pass" ? story : result);
    options.onResult(result, unreported.get(check)!);
    unreported.delete(check);
    // A folder of cases may have nothing but stalls.
    if (result.result === "timeout" && !check.caseFile) throwIfAlwaysHanging(results, result);
  };
  const [first, ...others] = checks;
  // The first check runs alone, so that an adapter that builds itself or doesn't start does so only once.
  if (first) await runAndReport(first);
  const hasPassed = (action: ClientCheck["action"]): boolean => countResultsOf(results, action, "pass") > 0;
  const queue = options.jobs ? others.values() : takeLongestFirst(others, hasPassed);
  const limits = chooseLimits(options, unreported);
  await runInPool(queue, (check) => runAndReport(check).catch((error) => stop.abort(error)), limits);
  stop.signal.throwIfAborted();
}

/** Returns a controller that the user's signal aborts, with the error that the command prints. */
export function followInterrupt(signal: AbortSignal): AbortController {
  const stop = new AbortController();
  const interrupt = (): void => stop.abort(new KwireError("interrupted", { code: "invalid-value" }));
  if (signal.aborted) interrupt();
  signal.addEventListener("abort", interrupt, { once: true });
  return stop;
}

function chooseLimits(
  { jobs, measureLoad = watchLoad(availableParallelism()) }: ClientRunOptions,
  runs: ReadonlyMap<ClientCheck, CheckRun>,
): JobLimits {
  if (jobs) return { min: jobs, max: jobs, hasRoom: () => false };
  const cores = Math.min(MAX_CORES, availableParallelism());
  const min = cores * JOBS_PER_CORE.min;
  // An adapter that waits for a lock or a disk before its first request leaves the cores idle, and more would only queue.
  const countStarting = (): number => [...runs.values()].filter((run) => run.transcript.calls.length === 0).length;
  return {
    min,
    max: cores * JOBS_PER_CORE.max,
    hasRoom: () => hasSpareCapacity(measureLoad()) && countStarting() < min,
  };
}

function countResultsOf(
  results: readonly ClientResult[],
  action: ClientCheck["action"],
  kind: ClientResult["result"],
): number {
  return results.filter(({ check, result }) => check.action === action && result === kind).length;
}

function throwIfAlwaysHanging(results: readonly ClientResult[], { check, stderr = [] }: ClientResult): void {
  const count = (kind: ClientResult["result"]): number => countResultsOf(results, check.action, kind);
  if (count("pass") > 0 || count("timeout") < MAX_FIRST_TIMEOUTS) return;
  const reason = `the adapter timed out in ${MAX_FIRST_TIMEOUTS} jobs to ${check.action}, and passed none. Check that it flushes each line, or raise --timeout`;
  throw new AdapterError(reason, check.id, stderr);
}
