import { startWithAllPartitions } from "../checks/without-growth.ts";
import type { CheckSeries, CheckStep } from "../model/check.ts";
import { isFlexible } from "../model/request-frame.ts";
import { isErrorRow, type NamedOutcome, nameError, OUTCOME } from "../results/judge.ts";

/** Another way to the state that the rest of a series needs. */
export interface Detour {
  series: CheckSeries;
  /** The step that it does without. If it works, that step is to blame, even if its response was right. */
  avoids?: CheckStep;
}

/**
 * Returns the ways around a failed step: a topic that has its partitions from the start, and older versions of its API.
 * @param versions those in which the step can be sent, from the lowest to the highest
 */
export function listDetours(
  series: CheckSeries,
  failedAt: number,
  result: NamedOutcome,
  versions: readonly number[],
): Detour[] {
  return [...avoidGrowth(series, failedAt), ...useOlderVersions(series, result, versions)];
}

function avoidGrowth(series: CheckSeries, failedAt: number): Detour[] {
  const growthAt = series.steps.findIndex(({ growsTo, outcome }) => growsTo && !outcome);
  // The next step is the first to use the new partitions.
  if (growthAt < 0 || series.partitionCount || (failedAt !== growthAt && failedAt !== growthAt + 1)) return [];
  const { steps, ...grown } = startWithAllPartitions(series);
  const outcome = { result: "absent", reason: "the topic already has its partitions" } as const;
  const withoutGrowth = steps.with(growthAt, { ...steps[growthAt]!, outcome });
  return [{ series: { ...grown, steps: withoutGrowth }, avoids: series.steps[growthAt]! }];
}

function useOlderVersions(
  series: CheckSeries,
  { version, failure }: NamedOutcome,
  versions: readonly number[],
): Detour[] {
  if (!failure || version === undefined || failure.step.wait) return [];
  const { step, fault, row = "", rows } = failure;
  const isRefused = isErrorRow(row) && nameError(rows[row] ?? "") !== "NONE";
  // A wrong decision is the same in each version, but a request or response in a wrong layout isn't.
  if (!fault && row !== OUTCOME && !isRefused) return [];
  const older = versions.filter((candidate) => candidate < version);
  const choices = new Set([older.findLast((candidate) => !isFlexible(step.api, candidate)), older[0]]);
  return [...choices].flatMap((highest) =>
    highest === undefined ? [] : { series: { ...series, maxVersions: { ...series.maxVersions, [step.api]: highest } } },
  );
}
