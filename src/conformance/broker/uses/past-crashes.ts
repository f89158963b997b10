import type { RunContext } from "../preparation/run-context.ts";
import { describeCrash, isToBlame } from "../process/crash.ts";
import type { NamedOutcome } from "../results/judge.ts";
import { type PlayedUses, playUses, type UseOptions } from "./play-uses.ts";
import { AFTER_RESTART, type UseCheck } from "./uses.ts";

/** Plays the uses side by side. If they crash a broker that kwire runs, the unfinished ones run again, one by one. */
export async function playUsesPastCrashes(
  context: RunContext,
  checks: readonly UseCheck[],
  options: UseOptions,
): Promise<PlayedUses> {
  const { supervisor } = context;
  if (!supervisor) return playUses(context, checks, options);
  const during = options.isAfterRestart ? AFTER_RESTART : "uses";
  const { result: played, crash: firstCrash } = await supervisor.watch(during, () =>
    playUses(context, checks, options),
  );
  if (!firstCrash) return played;
  const playAlone = async (check: UseCheck, attempt = 1): Promise<NamedOutcome> => {
    const { id } = check;
    const againOptions = { ...options, prefix: `${options.prefix}-r${attempt}`, onResult: () => {} };
    const { result, crash } = await supervisor.watch(id, () => playUses(context, [check], againOptions));
    if (!crash) return result.results[0]!;
    if (!supervisor.failure && !isToBlame(crash, attempt > 1, supervisor.crashes)) return playAlone(check, 2);
    crash.blamedId = id;
    return { id, result: "fail", reason: describeCrash(crash), crashes: [crash] };
  };
  for (const [index, { id, obstacle }] of played.results.entries()) {
    if (obstacle?.symptom.kind !== "crash" || options.signal?.aborted) continue;
    const { failure } = supervisor;
    played.results[index] = failure
      ? { id, result: "skipped", reason: failure.reason }
      : await playAlone(checks[index]!);
    options.onResult?.(played.results[index]);
  }
  return { ...played, death: undefined };
}
