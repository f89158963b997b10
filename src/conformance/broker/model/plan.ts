import type { CheckSeries, CheckStep } from "./check.ts";

/**
 * From this suite on, a step runs although an earlier one had a wrong field or was put off.
 * In older suites, that would give a broker with known failures new ones.
 */
export const FIRST_THOROUGH_SUITE = 3;

/**
 * From this suite on, a check only depends on what it tests: Fetch waits as a real client's does, a missing API only
 * hides the checks that need it, and a harmless difference is a note. Older suites keep their requests and results.
 */
export const FIRST_FAIR_SUITE = 4;

/**
 * From this suite on, one fault hides no other: a run goes on wherever a client would, and a use that can't finish stops.
 * Older suites skip those checks, or call the use unclear, because a new failure would turn a green run red.
 */
export const FIRST_PERSISTENT_SUITE = 5;

/** These rules are about requests that are wrong in any state of the cluster. */
const RULES_OF_INVALID_REQUESTS =
  /^(?:reject-.+|valid-.+|limit-.+-timeout|topic-name|topic-size|unknown-version|known-assignor)$/;

/** Whether a check is about a request that Kafka always refuses. */
export function isInvalidRequest({ rule }: Pick<CheckStep, "rule">): boolean {
  return RULES_OF_INVALID_REQUESTS.test(rule);
}

/** A series with only the steps that must run. */
export interface PlannedSeries {
  series: CheckSeries;
  /** Ends the name of its topic. `--only` doesn't change it, so a repeated failure is at the same byte. */
  number: number;
  /** The other steps only lead up to these. */
  reported: ReadonlySet<CheckStep>;
}

/**
 * Returns the stages of a run: valid requests, then invalid ones, which can crash a broker.
 * A series with both kinds runs twice. Kafka refuses the invalid ones, so leaving them out changes no other response.
 */
export function planRun(
  allSeries: readonly CheckSeries[],
  suite: number,
  isWanted: (id: string) => boolean,
): PlannedSeries[][] {
  const valid: PlannedSeries[] = [];
  const logins: PlannedSeries[] = [];
  const invalid: PlannedSeries[] = [];
  for (const [index, series] of allSeries.entries()) {
    const canBeSplit = suite >= FIRST_THOROUGH_SUITE || !hasDependentSteps(series);
    const isPutOff = (step: CheckStep): boolean => canBeSplit && isInvalidRequest(step);
    const isReported = (step: CheckStep): boolean =>
      step.connection?.kind !== "background" && isWanted(`${series.id}/${step.name}`);
    const validSteps = series.steps.filter((step) => !isPutOff(step));
    // A wrong password can lock the account, so the other valid requests come first.
    addSeries(series.needsLogin ? logins : valid, { ...series, steps: validSteps }, index, isReported);
    addSeries(invalid, series, allSeries.length + index, (step) => isPutOff(step) && isReported(step));
  }
  // The other series run while these wait.
  const waiting = valid.filter(({ series }) => series.steps.some(({ wait }) => wait));
  // Frames that can't be decoded are the most likely to crash a broker.
  return [[...new Set([...waiting, ...valid])], logins, invalid.reverse()];
}

/**
 * Whether a series gets the same results while others run.
 * When any topic is deleted, Kafka 3 drops a group that a member is about to join. The checks of waiting measure time.
 */
export function canOverlap({ series }: PlannedSeries): boolean {
  const measuresTime = /^behaviour\/wa(?:it|k)ing/.test(series.id);
  return hasDependentSteps(series) && !measuresTime && !series.steps.some(({ api }) => api === "DeleteTopics");
}

/** Whether each step of a series needs those before it. */
export function hasDependentSteps({ id }: CheckSeries): boolean {
  return id.startsWith("behaviour");
}

function addSeries(
  stage: PlannedSeries[],
  series: CheckSeries,
  number: number,
  isReported: (step: CheckStep) => boolean,
): void {
  const reported = series.steps.filter(isReported);
  const steps = hasDependentSteps(series)
    ? series.steps.slice(0, series.steps.findLastIndex(isReported) + 1)
    : reported;
  if (steps.length > 0) stage.push({ series: { ...series, steps }, number, reported: new Set(reported) });
}
