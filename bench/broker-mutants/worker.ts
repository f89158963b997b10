// Runs checks on the scripted cluster, with the mutant of each job that its parent sends.

import { recordedExpectations, runConformance } from "../../src/conformance/broker/index.ts";
import { listChecks } from "../../src/conformance/broker/run/list-checks.ts";
import { USE_CHECKS } from "../../src/conformance/broker/uses/uses.ts";
import { compilePatterns } from "../../src/conformance/shared/index.ts";
import { targetOf } from "../../src/live/client/index.ts";
import { UNSCRIPTED_CHECKS, UNSCRIPTED_USES } from "../../test/conformance/cluster/unscripted-checks.ts";
import { Switchboard } from "../mutants/switchboard.ts";
import { plantHandlerMutants } from "./handlers.ts";

/** Without `series`, it only asks which series exist. */
export interface Job {
  series?: string[];
  mutant?: string;
}

export interface Outcome {
  /** The first check that failed. */
  failure?: string | undefined;
  /** The mutants whose code ran. */
  reached: string[];
  series: string[];
}

/** With 2 s, the check of many writes with acks=0 fails without a mutant. */
const TIMEOUT_MS = 5000;
/** The checks mostly wait. Each series gets its own cluster. */
const SERIES_AT_ONCE = 8;
/** Ends an endless loop. */
const MAX_STEPS = 50_000_000;

const switchboard = new Switchboard();
Object.assign(globalThis, { switchboard });
await plantHandlerMutants();
const fixedAtImport = switchboard.turnOn([]);
const { createCluster, serveCluster } = await import("./cluster.ts");
switchboard.turnOn([]);
const expectations = await recordedExpectations();
const isUnscripted = compilePatterns([...UNSCRIPTED_CHECKS, ...UNSCRIPTED_USES]);

process.on("message", async (job: Job) => process.send!(await run(job)));
process.send!([...fixedAtImport]);

function findSeries(id: string): string {
  return /^(?:behaviour\/|uses\/)?[^/]+/.exec(id)![0];
}

async function run({ series, mutant }: Job): Promise<Outcome> {
  if (!series) {
    const checks = [...listChecks(), ...USE_CHECKS];
    return { reached: [], series: [...new Set(checks.map(({ id }) => findSeries(id)))] };
  }
  const reached = switchboard.turnOn(mutant ? [mutant] : [], MAX_STEPS);
  const queue = series.values();
  const stop = new AbortController();
  let failure: string | undefined;
  const work = async (): Promise<void> => {
    for (const id of queue) {
      // A failure must repeat, so that a busy machine catches no mutant.
      const repeated = (await findFailure(id, stop.signal)) && (await findFailure(id, stop.signal));
      failure ??= repeated;
      if (failure) return stop.abort();
    }
  };
  await Promise.all(Array.from({ length: SERIES_AT_ONCE }, work));
  switchboard.turnOn([]);
  return { failure, reached: [...reached], series };
}

async function findFailure(series: string, signal: AbortSignal): Promise<string | undefined> {
  const cluster = createCluster();
  const server = await serveCluster(cluster, { onCall() {}, onError() {} });
  const stop = new AbortController();
  let failure: string | undefined;
  await runConformance(targetOf({ to: server.bootstrap, write: true, timeoutMs: TIMEOUT_MS }), {
    expectations,
    keep: true,
    signal: AbortSignal.any([signal, stop.signal]),
    isWanted: (id) => findSeries(id) === series && !isUnscripted(id),
    onResult({ id, result }) {
      if (result !== "fail") return;
      failure ??= id;
      stop.abort();
    },
  }).catch(() => {
    failure ??= "the start";
  });
  server.close();
  return failure;
}
