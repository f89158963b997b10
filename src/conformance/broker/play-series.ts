import { KwireError } from "../../core/error/index.ts";
import type { CheckSeries, CheckStep } from "./check.ts";
import { listDetours } from "./going-on/detours.ts";
import type { CheckResult } from "./judge.ts";
import type { RunContext } from "./run-context.ts";
import { SeriesRun } from "./series-run.ts";
import type { PausingTask } from "./take-turns.ts";

const AFTER_DEATH = "the broker is gone. If a check crashes it, leave that out with --skip";
/** A transaction has four APIs, which may all need an older version. */
const MAX_DETOURS = 5;

/** How a series talks to its run. */
export interface SeriesHooks {
  /** The name of its topic. */
  name: string;
  isOver(): boolean;
  /** Gets everything that may leave something in the cluster. */
  onRun(run: SeriesRun): void;
  /** @param isBlocking whether later steps lack something */
  onResult(result: CheckResult, stepIndex: number, isBlocking: boolean): void;
}

/** Runs the steps of a series. If one fails that others need, it starts again on a new topic, and takes another way. */
export async function* playSeries(context: RunContext, planned: CheckSeries, hooks: SeriesHooks): PausingTask {
  let detourCount = 0;

  /** A broker that can't be reached ends the run. */
  async function attempt<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return hooks.isOver() ? undefined : await work();
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      context.death ??= error;
      return undefined;
    }
  }

  async function start(series: CheckSeries, name: string): Promise<SeriesRun> {
    const needsForeignName = series.steps.some(({ sendTo }) => sendTo === "wrong-broker");
    const foreignName = needsForeignName && (await attempt(() => context.cluster.findForeignName(name)));
    const run = new SeriesRun(context, series, foreignName || name);
    hooks.onRun(run);
    await attempt(() => run.prepare());
    return run;
  }

  async function* runStep(run: SeriesRun, step: CheckStep): AsyncGenerator<number, CheckResult> {
    if (step.wait && !run.findLack(step)) yield step.wait.pauseMs;
    // This series is long, and others may have a heartbeat to send.
    else if (planned.id === "bytes") yield 0;
    const id = `${planned.id}/${step.name}`;
    const reason = context.links.silences.reasonToEnd ?? AFTER_DEATH;
    return (await attempt(() => run.run(step))) ?? { id, result: "skipped", reason };
  }

  async function* takeDetour(
    blocked: SeriesRun,
    failedAt: number,
    result: CheckResult,
  ): AsyncGenerator<number, SeriesRun | undefined> {
    const { failure } = result;
    if (!failure) return undefined;
    const versions = blocked.listVersions(failure.step);
    for (const { series, avoids } of listDetours(blocked.series, failedAt, result, versions)) {
      if (detourCount === MAX_DETOURS) break;
      const run = await start(series, `${hooks.name}r${++detourCount}`);
      for (const step of series.steps.slice(0, failedAt + 1)) yield* runStep(run, step);
      if (run.hasStopped || hooks.isOver()) continue;
      for (const fault of [failure, ...(result.otherFailures ?? [])]) fault.wasBypassed = true;
      if (avoids && avoids.api !== failure.step.api)
        failure.culprit = { api: avoids.api, text: "succeeds, but the new partitions don't work" };
      return run;
    }
    return undefined;
  }

  let run = await start(planned, hooks.name);
  for (const index of planned.steps.keys()) {
    const wasStopped = run.hasStopped;
    const result = yield* runStep(run, run.series.steps[index]!);
    if (context.links.isPersistent && run.hasStopped && !wasStopped && index < planned.steps.length - 1)
      run = (yield* takeDetour(run, index, result)) ?? run;
    hooks.onResult(result, index, run.isBlockedBy(result.id));
  }
}
