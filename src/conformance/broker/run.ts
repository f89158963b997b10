import { randomBytes } from "node:crypto";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type BrokerTarget, explainClose } from "../../live/client/index.ts";
import { scenariosFor } from "./checks/all.ts";
import { cleanUp } from "./clean-up.ts";
import { Cluster } from "./cluster.ts";
import type { Expectations } from "./expectations.ts";
import type { CheckResult } from "./judge.ts";
import { Links } from "./links.ts";
import { RunRelations } from "./relations/run-relations.ts";
import type { CheckStep, Scenario } from "./scenario.ts";
import { type RunContext, ScenarioRun } from "./scenario-run.ts";

const AFTER_DEATH = "the broker is gone. If a check crashes it, leave that out with --skip";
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
  /** How many versions to go below the highest of each API. */
  versionsBack?: number;
  /** Ends the run after the current check. It still cleans up. */
  signal?: AbortSignal;
  onResult?(result: CheckResult, total: number): void;
}

/** The results of a run. */
export interface ConformanceReport {
  checks: CheckResult[];
  /** The start of the names of its topics and groups. */
  prefix: string;
  /** What it couldn't remove. */
  leftovers: string[];
  /** Why it ended early. The checks after that are skipped. */
  error: KwireError | undefined;
}

/**
 * Runs the checks against a broker.
 * @throws KwireError if it can't connect, log in or learn the versions
 */
export async function runConformance(target: BrokerTarget, options: RunOptions): Promise<ConformanceReport> {
  await loadCodecs();
  const links = new Links(target);
  try {
    await links.start();
    const relations = new RunRelations(links, options.suite ?? 1);
    const cluster = new Cluster(links, options.signal);
    await cluster.describe().catch(async (error) => {
      // The checks will say what is wrong with Metadata, unless the reason is a missing login.
      const better = await explainClose(target, error);
      if (better !== error || !(error instanceof KwireError)) throw better;
    });
    const { expectations, suite = 1, versionsBack = 0 } = options;
    const scenarios = scenariosFor(links.advertised, suite);
    return await runAll(
      { links, cluster, relations, expectations, versionsBack, silences: new Map() },
      scenarios,
      options,
    );
  } finally {
    links.close();
  }
}

async function runAll(
  shared: RunContext,
  scenarios: readonly Scenario[],
  options: RunOptions,
): Promise<ConformanceReport> {
  const { links, cluster } = shared;
  const { isWanted = () => true, signal } = options;
  const isReported = ({ id }: Scenario, step: CheckStep): boolean => !step.background && isWanted(`${id}/${step.name}`);
  const total = scenarios.flatMap((scenario) => scenario.steps.filter((step) => isReported(scenario, step))).length;
  const prefix = `kwire-conformance-${randomBytes(4).toString("hex")}`;
  const checks: CheckResult[] = [];
  const runs: ScenarioRun[] = [];
  let leftovers: string[] = [];
  const isOver = (): boolean => {
    if (signal?.aborted) shared.death ??= new KwireError("interrupted", { code: "invalid-value" });
    return shared.death !== undefined;
  };
  /** A broker that can't be reached ends the run. */
  const attempt = <Result>(work: () => Promise<Result>): Promise<Result | undefined> | undefined =>
    isOver()
      ? undefined
      : work().catch((error) => {
          if (!(error instanceof KwireError)) throw error;
          shared.death = error;
          return undefined;
        });
  try {
    for (const [i, scenario] of scenarios.entries()) {
      const steps = neededSteps(scenario, (step) => isReported(scenario, step)).map((step) =>
        options.isBanned?.(`${scenario.id}/${step.name}`) ? { ...step, outcome: BANNED } : step,
      );
      if (steps.length === 0) continue;
      const name = `${prefix}-${i}`;
      const foreignName =
        steps.some((step) => step.isMisdirected) && (await attempt(() => cluster.findForeignName(name)));
      const run = new ScenarioRun(shared, { ...scenario, steps }, foreignName || name);
      runs.push(run);
      await attempt(() => run.prepare());
      for (const step of steps) {
        const id = `${scenario.id}/${step.name}`;
        const result = (await attempt(() => run.run(step))) ?? {
          id,
          result: "skipped",
          reason: signal?.aborted ? "interrupted" : AFTER_DEATH,
        };
        // A check that was asked for mustn't be skipped silently because of one that wasn't.
        if (!isReported(scenario, step) && !(step.vital && result.result === "fail" && !result.failure?.relation))
          continue;
        checks.push(result);
        options.onResult?.(result, total);
      }
    }
  } finally {
    for (const run of runs) run.close();
    if (links.target.write && !options.keep)
      leftovers = await cleanUp(
        links,
        cluster,
        runs.map(({ traces }) => traces),
      );
  }
  return { checks, prefix, leftovers, error: shared.death };
}

/** The steps of a behaviour depend on those before them. */
function neededSteps({ id, steps }: Scenario, isReported: (step: CheckStep) => boolean): readonly CheckStep[] {
  return id.startsWith("behaviour") ? steps.slice(0, steps.findLastIndex(isReported) + 1) : steps.filter(isReported);
}
