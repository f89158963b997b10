/** Plays the table of uses again after the restarts. @module */

import { DURABILITY_CHECKS } from "../durability/checks.ts";
import { endIfHanging, type PlayOptions, type RunContext } from "../preparation/run-context.ts";
import type { Supervisor } from "../process/supervisor.ts";
import type { CheckOutcome, NamedOutcome } from "../results/judge.ts";
import { AFTER_HANG, NEEDS_COMMAND } from "../results/skips.ts";
import { playUsesPastCrashes } from "../uses/past-crashes.ts";
import { AFTER_RESTART, type RestartedUse } from "../uses/uses.ts";

const NO_RESTART = { result: "skipped", reason: "--skip leaves out every restart", isIntended: true } as const;

/** What the second table needs to know of its run. */
export interface RestartedUseOptions extends Required<PlayOptions> {
  isBanned(id: string): boolean;
  /** Returns the result of a cell in the first table. */
  findEarlier(id: string): CheckOutcome;
  isReported(id: string): boolean;
}

/** Plays the cells that have passed. If no durability check has restarted the broker, it does that first. */
export async function playUsesAfterRestart(
  context: RunContext,
  checks: readonly RestartedUse[],
  options: RestartedUseOptions,
): Promise<void> {
  const { supervisor } = context;
  const unreported = new Set(checks.map(({ id }) => id));
  const report = (outcome: NamedOutcome): void => {
    if (unreported.delete(outcome.id)) options.onResult(outcome);
  };
  for (const { id, before } of checks) {
    const obstacle = supervisor ? findObstacle(before.id, options) : NEEDS_COMMAND;
    if (obstacle) report({ ...obstacle, id });
  }
  const playable = checks.filter(({ id }) => unreported.has(id));
  if (!supervisor || playable.length === 0) return;
  const obstacle = await restartUnlessDone(context, supervisor, options);
  if (obstacle) {
    for (const { id } of playable) report({ ...obstacle, id });
    return;
  }
  const onResult = (outcome: NamedOutcome): void => report(markAfterRestart(outcome));
  const prefix = `${options.prefix}-restarted`;
  const played = await playUsesPastCrashes(context, playable, { ...options, prefix, onResult, isAfterRestart: true });
  const isHanging = await endIfHanging(context, `${AFTER_RESTART}, after a restart`);
  for (const outcome of played.results)
    report(isHanging ? { id: outcome.id, ...AFTER_HANG } : markAfterRestart(outcome));
}

/** Returns the result of a cell that didn't pass in the first table. */
function findObstacle(earlierId: string, { findEarlier, isReported }: RestartedUseOptions): CheckOutcome | undefined {
  const earlier = findEarlier(earlierId);
  if (earlier.result === "pass") return undefined;
  if (earlier.needsConsent || earlier.result === "absent") return earlier;
  // The same cell mustn't count against the run a second time.
  if (isReported(earlierId))
    return { result: "skipped", reason: "it didn't pass before the restart", isIntended: true };
  const lacksApi = earlier.obstacle?.symptom.kind === "missing-api";
  return {
    result: lacksApi ? "absent" : "skipped",
    reason: `it doesn't pass without a restart either: ${earlier.reason}`,
  };
}

/** Returns the result of all cells if they can't be played after a restart. */
async function restartUnlessDone(
  context: RunContext,
  supervisor: Supervisor,
  { isBanned, signal }: RestartedUseOptions,
): Promise<CheckOutcome | undefined> {
  const allowedChecks = DURABILITY_CHECKS.filter(({ id }) => !isBanned(id));
  const allowedSignals = new Set(allowedChecks.flatMap(({ signals }) => signals));
  const stopSignals = supervisor.broker.signals.filter((stopSignal) => allowedSignals.has(stopSignal));
  if (stopSignals.length === 0) return NO_RESTART;
  const findReasonToEnd = (): string | undefined =>
    signal?.aborted ? "interrupted" : (context.death ?? supervisor.failure)?.reason;
  const hasRestarted = supervisor.restartCount > supervisor.crashes.length;
  for (const stopSignal of hasRestarted ? [] : stopSignals)
    if (!findReasonToEnd()) await supervisor.restart(stopSignal);
  const reason = findReasonToEnd();
  return reason ? { result: "skipped", reason } : undefined;
}

function markAfterRestart(outcome: NamedOutcome): NamedOutcome {
  if (outcome.result !== "fail" && outcome.result !== "note") return outcome;
  return { ...outcome, reason: `after a restart, ${outcome.reason}`, isAfterRestart: true };
}
