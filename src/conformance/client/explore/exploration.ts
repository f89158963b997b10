import { loadCodecs } from "../../../core/compression/index.ts";
import { parseFault } from "../../cluster/index.ts";
import type { AdapterSettings } from "../check-run.ts";
import { completeCase, type FaultCase, isConsumer, type Workload } from "../fault-cases/fault-case.ts";
import { getStoryOutcome, listFlaws } from "../outcomes.ts";
import { followInterrupt } from "../run-checks.ts";
import { CaseRunner, type CaseTrial, splitTrial } from "./case-runner.ts";
import { Dice } from "./dice.ts";
import { type ExploredFinding, isStop, listIngredients } from "./findings.ts";
import { generateCase } from "./generate-case.ts";
import { AlarmTriage } from "./triage.ts";

/** How to explore. */
interface ExplorationSettings extends AdapterSettings {
  durationMs: number;
  seed: number;
  jobs: number;
  workloads: readonly Workload[];
  isKnown(id: string): boolean;
  onFailure(finding: ExploredFinding): void;
}

/** Multiples of `--timeout`: when a stall is an alarm, and when it is confirmed. */
const PATIENCE = { alarm: 0.4, stall: 3 };
/** After the search, shrinking stops at the first time. All ends at the second, plus the time to confirm a stall. */
const OVERTIME_MS = { shrinking: 150_000, all: 270_000 };
/** Of so many cases that would show a found bug, one runs anyway. It may show another bug first. */
const EXPLAINED_PER_RUN = 10;
/** These get twice as many cases, because they promise the most about data. */
const DOUBLE_WORKLOADS: readonly Workload[] = ["idempotent", "transactions"];

/** Returns the ID of a workload's run without faults. */
export function nameBaseline(workload: Workload): string {
  return `${isConsumer(workload) ? "consumer" : "producer"}/${workload}`;
}

/** Runs random cases for a time, and hands those that don't pass to the triage. */
export class Exploration {
  readonly triage: AlarmTriage;
  /** Each workload's run without faults. */
  readonly baselines: CaseTrial[] = [];
  /** How many cases ran, by workload, apart from those whose faults all missed. */
  readonly caseCounts: Partial<Record<Workload, number>> = {};
  /** How often each kind of fault has hit. */
  readonly faultCounts: Record<string, number> = {};
  phase: "starting" | "searching" | "shrinking" | "confirming" = "starting";
  /** When the search ends, in ms since 1970. */
  searchEnd = 0;
  readonly #settings: ExplorationSettings;
  readonly #runner: CaseRunner;
  readonly #stop: AbortController;
  /** A workload and a feature: `classic rack`. */
  readonly #lacking = new Set<string>();
  #drawCount = 0;

  constructor(settings: ExplorationSettings) {
    this.#settings = settings;
    this.#stop = followInterrupt(settings.signal);
    this.#runner = new CaseRunner({ ...settings, signal: this.#stop.signal }, settings.jobs);
    this.triage = new AlarmTriage(this.#runner, {
      ...settings,
      alarmMs: PATIENCE.alarm * settings.timeoutMs,
      stallMs: PATIENCE.stall * settings.timeoutMs,
      onError: (error) => this.#stop.abort(error),
    });
  }

  /** The features for which the adapter has printed `absent`. */
  get lackingFeatures(): string[] {
    return [...new Set([...this.#lacking].map((entry) => entry.split(" ")[1]!))].sort();
  }

  /** The workloads that can't be explored, although the adapter has them. */
  get brokenWorkloads(): Workload[] {
    return this.#listWorkloads((result) => result !== "pass" && result !== "absent");
  }

  /**
   * Explores. When it returns or throws, all adapters have ended.
   * @throws AdapterError if the adapter breaks its contract without a fault; KwireError after the signal
   */
  async run(): Promise<void> {
    const { durationMs, timeoutMs, jobs } = this.#settings;
    const timeIsOver = new Error("the time is over");
    let timer: NodeJS.Timeout | undefined;
    try {
      const workloads = await this.#runBaselines();
      if (workloads.length === 0) return;
      this.phase = "searching";
      this.searchEnd = Date.now() + durationMs;
      this.triage.deadline = this.searchEnd + OVERTIME_MS.shrinking;
      timer = setTimeout(
        () => this.#stop.abort(timeIsOver),
        Math.min(2 ** 31 - 1, durationMs + OVERTIME_MS.all + PATIENCE.stall * timeoutMs),
      );
      await Promise.all(Array.from({ length: jobs }, () => this.#search(workloads)));
      this.phase = "shrinking";
      await this.triage.finish();
      this.phase = "confirming";
      await this.triage.confirmStops();
      this.#stop.signal.throwIfAborted();
    } catch (error) {
      this.#stop.abort(error);
      if (error !== timeIsOver) throw error;
    } finally {
      clearTimeout(timer);
      await Promise.all([this.triage.finish(), this.#runner.drain()]);
    }
  }

  /** Returns the workloads that work without faults. The first runs alone, in case the adapter builds itself. */
  async #runBaselines(): Promise<Workload[]> {
    await loadCodecs();
    const runBaseline = async (workload: Workload): Promise<void> => {
      const { timeoutMs } = this.#settings;
      const trial = await this.#runner.run(completeCase({ workload }), timeoutMs);
      const hasStopped = isStop(getStoryOutcome(trial.result));
      this.baselines.push(hasStopped ? await this.#runner.runAlone(trial.faultCase, timeoutMs) : trial);
    };
    const { workloads } = this.#settings;
    for (const group of [workloads.slice(0, 1), workloads.slice(1)]) await Promise.all(group.map(runBaseline));
    this.#runner.hasWorked = true;
    for (const { faultCase, result } of this.baselines)
      this.#runner.reportedFlaws.set(faultCase.workload, listFlaws(result));
    const working = this.#listWorkloads((result) => result === "pass");
    return workloads.filter((workload) => working.includes(workload));
  }

  /** Chooses workloads by their result without faults. Flaws hide nothing, so they only count in a known failure. */
  #listWorkloads(isWanted: (result: string) => boolean): Workload[] {
    return this.baselines
      .filter(({ faultCase, result }) => {
        const isKnown = this.#settings.isKnown(nameBaseline(faultCase.workload));
        return isWanted((isKnown ? result : getStoryOutcome(result)).result);
      })
      .map(({ faultCase }) => faultCase.workload);
  }

  async #search(workloads: readonly Workload[]): Promise<void> {
    while (Date.now() < this.searchEnd) {
      const drawn = this.#drawCase(workloads);
      const trial = await this.#runner.run(drawn, PATIENCE.alarm * this.#settings.timeoutMs);
      const { workload, faults } = trial.faultCase;
      for (const feature of trial.run.state.lacks) this.#lacking.add(`${workload} ${feature}`);
      if (trial.result.result === "absent") continue;
      if (faults.length > 0 || drawn.faults.length === 0)
        this.caseCounts[workload] = (this.caseCounts[workload] ?? 0) + 1;
      for (const { word } of faults.map((line) => parseFault(line)))
        this.faultCounts[word] = (this.faultCounts[word] ?? 0) + 1;
      for (const part of splitTrial(trial)) if (part.result.result !== "pass") this.triage.add(part);
    }
  }

  #drawCase(workloads: readonly Workload[]): FaultCase {
    for (;;) {
      const dice = new Dice(`${this.#settings.seed} ${this.#drawCount++}`);
      const workload = dice.pick([...workloads, ...workloads.filter((name) => DOUBLE_WORKLOADS.includes(name))]);
      const faultCase = generateCase(dice, workload, (feature) => !this.#lacking.has(`${workload} ${feature}`));
      const isBaseline =
        listIngredients(faultCase).length === 1 || (!isConsumer(workload) && faultCase.faults.length === 0);
      if (!isBaseline && (dice.oneIn(EXPLAINED_PER_RUN) || !this.triage.isExplained(faultCase))) return faultCase;
    }
  }
}
