import { randomBytes } from "node:crypto";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { type BrokerTarget, explainClose } from "../../../live/client/index.ts";
import { listSeries } from "../checks/all.ts";
import { Cluster } from "../connections/cluster.ts";
import { Links } from "../connections/links.ts";
import { DURABILITY_CHECKS } from "../durability/checks.ts";
import { runDurability } from "../durability/run-durability.ts";
import type { CheckSeries, CheckStep } from "../model/check.ts";
import type { Expectations } from "../model/expectations.ts";
import {
  canOverlap,
  FIRST_PERSISTENT_SUITE,
  FIRST_THOROUGH_SUITE,
  type PlannedSeries,
  planRun,
} from "../model/plan.ts";
import { cleanUp, type Traces } from "../preparation/clean-up.ts";
import { describeFailedStart, findCrashAtStart, requireRunning } from "../preparation/failed-start.ts";
import { SERVES_ONE_CONNECTION, servesOneConnection } from "../preparation/one-connection.ts";
import type { RunContext } from "../preparation/run-context.ts";
import { judgeStayingUp, STAYS_UP } from "../process/crash.ts";
import type { ManagedBroker } from "../process/managed-broker.ts";
import { Supervisor } from "../process/supervisor.ts";
import { RunRelations, type UncomparedValue } from "../relations/run-relations.ts";
import { type CheckOutcome, type CheckResult, hasPassed } from "../results/judge.ts";
import { skipForConsent } from "../series/judge-attempt.ts";
import { playSeries } from "../series/play-series.ts";
import type { SeriesRun } from "../series/series-run.ts";
import { type PausingTask, takeTurns } from "../series/take-turns.ts";
import { playUsesPastCrashes } from "../uses/past-crashes.ts";
import { USE_CHECKS, USES_SUITE } from "../uses/uses.ts";

const PASSED_AT_FIRST = ". It passed at first, and only failed when it ran again before the invalid requests";
const BANNED = { result: "skipped", reason: "left out with --skip", isIntended: true } as const;

/** Options of a run. */
export interface RunOptions {
  expectations: Expectations;
  /** The set of checks; 1 by default. Each suite has the checks of those before it. */
  suite?: number;
  /** Chooses checks by their ID. Steps that they depend on run too, but aren't reported. */
  isWanted?: ((id: string) => boolean) | undefined;
  /** Chooses checks that are skipped, even if others depend on them. */
  isBanned?: ((id: string) => boolean) | undefined;
  /** Whether to leave the topics and groups. */
  keep?: boolean | undefined;
  /** How many series run at once; 1 by default. */
  jobs?: number | undefined;
  /** The broker's process, if kwire has started it. */
  broker?: ManagedBroker | undefined;
  /** How many versions to go below the highest of each API. */
  versionsBack?: number;
  /** Ends the run after the current check. It still cleans up. */
  signal?: AbortSignal;
  onStart?(run: { prefix: string; isController: boolean; hasApi(api: ApiName): boolean }): void;
  /** Is called when the uses have their results, which come before all others. */
  onUsesDone?(answered: DecodedFrame[]): void;
  /** If a step fails when it runs again before the invalid requests, this is called for it a second time. */
  onResult?(result: CheckResult, total: number): void;
}

/** The results of a run. */
export interface ConformanceReport {
  /** In the order of `--list`, which isn't the order in which they ran. */
  checks: CheckResult[];
  /** The start of the names of its topics and groups. */
  prefix: string;
  /** What it couldn't remove. */
  leftovers: string[];
  uncompared: UncomparedValue[];
  /** An address that the broker advertises, if it doesn't advertise the tested one. */
  detour: string | undefined;
  /** How often kwire has started the broker again, and how often a crash was the reason. */
  restartCount: number;
  crashCount: number;
  /** Why it ended early. The checks after that are skipped. */
  error: KwireError | undefined;
}

/**
 * Runs the checks against a broker.
 * @throws KwireError if it can't connect, log in or learn the versions
 */
export async function runConformance(target: BrokerTarget, options: RunOptions): Promise<ConformanceReport> {
  await loadCodecs();
  const links = new Links(target, (options.suite ?? 1) >= FIRST_PERSISTENT_SUITE);
  const reportUses = (outcome: CheckOutcome | undefined): void => {
    const uses = USE_CHECKS.filter(({ id }) => options.isWanted?.(id) !== false && !options.isBanned?.(id));
    if (outcome) for (const { id } of uses) options.onResult?.({ id, ...outcome }, uses.length);
  };
  try {
    await links.start().catch(async (error) => {
      if (options.broker) await requireRunning(options.broker, links);
      reportUses(describeFailedStart(links));
      throw error;
    });
    const allSeries = listSeries(links.advertised, options.suite ?? 1);
    if (needsSeveralConnections(target, allSeries, options)) links.hasOneConnection = await servesOneConnection(links);
    const relations = new RunRelations(links, options.suite ?? 1);
    const cluster = new Cluster(links, options.signal);
    const { expectations, suite = 1, versionsBack = 0, broker } = options;
    const context: RunContext = { links, cluster, relations, expectations, suite, versionsBack, silences: new Map() };
    if (broker) context.supervisor = new Supervisor(broker, links, () => meetNewBroker(context));
    const describeCluster = (): Promise<unknown> =>
      cluster.describe().catch(async (error) => {
        const crash = await findCrashAtStart(links);
        if (crash && broker) return;
        reportUses(crash);
        if (crash) throw new KwireError(crash.reason!, { code: "invalid-value", location: target.endpoint.text });
        // The checks will say what is wrong with Metadata, unless the reason is a missing login.
        const better = await explainClose(target, error);
        if (better !== error || !(error instanceof KwireError)) throw better;
      });
    if (broker) await repeatAfterCrash(context, () => meetNewBroker(context));
    await repeatAfterCrash(context, describeCluster);
    return await runAll(context, allSeries, options);
  } finally {
    links.close();
  }
}

/** A run that needs one connection only doesn't test whether the broker serves more. */
function needsSeveralConnections(
  { write }: BrokerTarget,
  allSeries: readonly CheckSeries[],
  { broker, jobs = 1, suite = 1, isWanted = () => true, isBanned }: RunOptions,
): boolean {
  const stepIds = allSeries.flatMap(({ id, steps }) =>
    steps.filter(({ connection }) => connection && (write || id === "manners")).map(({ name }) => `${id}/${name}`),
  );
  const imitations = [
    ...(suite >= USES_SUITE ? USE_CHECKS : []),
    ...DURABILITY_CHECKS.filter((check) => check.suite <= suite),
  ];
  const ids = [...stepIds, ...(write ? imitations.map(({ id }) => id) : [])];
  const isChosen = (id: string): boolean => isWanted(id) && !isBanned?.(id);
  return broker !== undefined || (write && jobs > 1) || ids.some(isChosen);
}

/** A restart can take a broker's data with it, and what failed during a crash may work again. */
async function meetNewBroker(context: RunContext): Promise<void> {
  await context.cluster.awaitController();
  context.relations.forget();
  context.noTopics = undefined;
  context.isOverlapping = false;
}

/** Repeats kwire's own requests. After two crashes, they take another version. */
async function repeatAfterCrash<Result>({ supervisor }: RunContext, work: () => Promise<Result>): Promise<Result> {
  if (!supervisor) return work();
  for (;;) {
    const { result, crash } = await supervisor.watch(undefined, work, () => false);
    if (!crash || supervisor.failure) return result;
  }
}

async function runAll(
  shared: RunContext,
  allSeries: readonly CheckSeries[],
  options: RunOptions,
): Promise<ConformanceReport> {
  const { links, cluster, relations, suite, supervisor } = shared;
  const { isWanted = () => true, isBanned = () => false, signal, jobs = 1 } = options;
  const stages = planRun(allSeries, suite, isWanted);
  const useChecks = suite >= USES_SUITE ? USE_CHECKS.filter(({ id }) => isWanted(id)) : [];
  const laterChecks = [STAYS_UP, ...DURABILITY_CHECKS];
  const wantedIds = new Set(
    laterChecks.filter((check) => check.suite <= suite && isWanted(check.id)).map(({ id }) => id),
  );
  const total = stages.flat().reduce((sum, { reported }) => sum + reported.size, useChecks.length + wantedIds.size);
  const prefix = `kwire-conformance-${randomBytes(4).toString("hex")}`;
  options.onStart?.({ prefix, isController: links.isController, hasApi: (api) => links.versionsOf(api).length > 0 });
  const results = new Map<string, CheckResult>();
  const runs: SeriesRun[] = [];
  const otherTraces: Traces[] = [];
  const isThorough = suite >= FIRST_THOROUGH_SUITE;
  let leftovers: string[] = [];
  const noteReasonToEnd = (): void => {
    if (signal?.aborted) shared.death ??= new KwireError("interrupted", { code: "invalid-value" });
    shared.death ??= supervisor?.failure;
    const { reasonToEnd } = links.silences;
    if (reasonToEnd)
      shared.death ??= new KwireError(reasonToEnd, { code: "limit", location: links.target.endpoint.text });
  };
  const isOver = (): boolean => {
    noteReasonToEnd();
    return shared.death !== undefined;
  };

  function report(result: CheckResult): void {
    results.set(result.id, result);
    options.onResult?.(result, total);
  }

  function runSeries({ series, number, reported }: PlannedSeries): PausingTask {
    const ban = (step: CheckStep): CheckStep => ({
      ...step,
      outcome: BANNED,
      ...(isThorough && (step.keep || step.connection?.kind === "awaited") && { stopsSeries: true }),
    });
    const steps = series.steps.map((step) => (isBanned(`${series.id}/${step.name}`) ? ban(step) : step));
    let hasFailedStep = false;
    const onResult = (outcome: CheckResult, index: number, isBlocking: boolean): void => {
      const { id } = outcome;
      // After an interruption, kwire no longer waits for a broker that isn't ready.
      const isCutShort = signal?.aborted && !hasPassed(outcome);
      const result: CheckResult = isCutShort ? { id, result: "skipped", reason: "interrupted" } : outcome;
      const earlierResult = results.get(id)?.result;
      const isNewFailure = result.result === "fail" && earlierResult !== "fail";
      // A check that was asked for mustn't be skipped silently because of one that wasn't.
      const blocksOthers = isNewFailure && isBlocking;
      // An invalid request that the broker has accepted can explain the failures after it.
      const failsInRerun = isNewFailure && earlierResult !== undefined && !hasFailedStep;
      hasFailedStep ||= result.result === "fail";
      if (!reported.has(series.steps[index]!) && !blocksOthers && !failsInRerun && !result.crashes) return;
      if (isNewFailure && earlierResult && hasPassed({ result: earlierResult }) && !result.crashes)
        result.reason += PASSED_AT_FIRST;
      report(result);
    };
    const onRun = (run: SeriesRun): void => void runs.push(run);
    return playSeries(shared, { ...series, steps }, { name: `${prefix}-${number}`, isOver, onRun, onResult });
  }

  async function runUses(): Promise<void> {
    const findObstacle = (id: string): Omit<CheckResult, "id"> | undefined => {
      if (isBanned(id)) return BANNED;
      if (links.isController) return { result: "absent", reason: "needs a broker, not a controller" };
      return links.target.write ? undefined : skipForConsent(links);
    };
    const playable = useChecks.filter(({ id }) => !findObstacle(id));
    const onResult = (result: CheckResult): void => {
      if (!results.has(result.id)) report(result);
    };
    const played = await playUsesPastCrashes(shared, playable, { prefix, signal, allTraces: otherTraces, onResult });
    for (const { id } of useChecks)
      onResult(played.results.find((result) => result.id === id) ?? { id, ...findObstacle(id)! });
    if (played.death) {
      const reason = `the broker stopped responding to the imitated clients: ${played.death}. To find the check that does it, add --only`;
      shared.death = new KwireError(reason, { code: "invalid-value", location: links.target.endpoint.text });
    }
    options.onUsesDone?.(played.answered);
  }

  /** A check with restarts needs its variant without them, which is only reported if it is wanted or fails. */
  async function runDurabilityChecks(): Promise<void> {
    const wanted = DURABILITY_CHECKS.filter(({ id }) => wantedIds.has(id));
    for (const { id } of wanted) if (isBanned(id)) report({ id, ...BANNED });
    const restarted = new Set(supervisor && wanted.filter(({ id }) => !isBanned(id)).map(({ script }) => script));
    const plans = DURABILITY_CHECKS.filter(
      ({ id, script, signals }) =>
        !isBanned(id) && (wantedIds.has(id) || (signals.length === 0 && restarted.has(script))),
    );
    noteReasonToEnd();
    await runDurability(shared, plans, {
      prefix,
      signal,
      allTraces: otherTraces,
      hasUsePassed: (id) => results.get(id)?.result === "pass",
      onResult: (result) => {
        if (wantedIds.has(result.id) || result.result === "fail") report(result);
      },
    });
  }

  async function removeTraces(): Promise<void> {
    for (const run of runs) run.close();
    const traces = [...otherTraces.splice(0), ...runs.splice(0).map((run) => run.traces)];
    if (links.target.write && !options.keep && traces.length > 0)
      leftovers = leftovers.concat(await repeatAfterCrash(shared, () => cleanUp(links, cluster, traces)));
  }

  try {
    // The uses follow every advertised address, even one that leads past a proxy or to another cluster.
    if (useChecks.length > 0) await relations.withoutLearning(runUses);
    const together = jobs > 1 && !links.hasOneConnection ? stages[0]!.filter(canOverlap) : [];
    shared.isOverlapping = !supervisor?.crashes.length;
    await takeTurns(together.map(runSeries), isOver, () => (supervisor?.crashes.length ? 1 : jobs));
    shared.isOverlapping = false;
    for (const stage of stages) {
      // The next stage may crash the broker, or lock the account.
      if (isThorough) await removeTraces();
      await takeTurns(stage.filter((planned) => !together.includes(planned)).map(runSeries), isOver);
      if (stage !== stages[0] || wantedIds.size === 0) continue;
      // A broker with fewer topics restarts sooner.
      await removeTraces();
      await relations.withoutLearning(runDurabilityChecks);
    }
  } finally {
    await removeTraces();
  }
  if (!signal?.aborted) await supervisor?.watch(undefined, async () => {});
  if (supervisor || wantedIds.size > 0) noteReasonToEnd();
  const stayedUp = judgeProcess(shared, [...results.values()], isBanned(STAYS_UP.id));
  if (wantedIds.has(STAYS_UP.id) || stayedUp.result === "fail") report({ id: STAYS_UP.id, ...stayedUp });
  const stepIds = allSeries.flatMap(({ id, steps }) => steps.map(({ name }) => `${id}/${name}`));
  const checks = [...useChecks.map(({ id }) => id), ...stepIds, ...laterChecks.map(({ id }) => id)].flatMap(
    (id) => results.get(id) ?? [],
  );
  const { restartCount = 0, crashes = [] } = supervisor ?? {};
  return {
    checks,
    prefix,
    leftovers,
    detour: cluster.findDetour()?.text,
    restartCount,
    crashCount: crashes.length,
    uncompared: relations.listUncompared(),
    error: shared.death,
  };
}

/** Returns the result of `manners/stays-up`. `--skip` doesn't hide what would otherwise end the run without an entry. */
function judgeProcess(
  { links, supervisor, death }: RunContext,
  results: readonly CheckResult[],
  isBanned: boolean,
): CheckOutcome {
  const ofCrashes = judgeStayingUp(supervisor?.crashes, death !== undefined || results.length === 0);
  const evidence = ofCrashes.crashes && { crashes: ofCrashes.crashes };
  const failedRestart = supervisor?.failedRestart;
  if (failedRestart && !results.some((result) => result.failedRestart))
    return {
      result: "fail",
      reason: `the broker doesn't start again: ${failedRestart.reason}`,
      failedRestart,
      ...evidence,
    };
  if (links.hasOneConnection && !(isBanned && supervisor)) return { ...SERVES_ONE_CONNECTION, ...evidence };
  return isBanned ? BANNED : ofCrashes;
}
