import { setTimeout as sleep } from "node:timers/promises";
import { AdapterError } from "../../shared/index.ts";
import type { ClientResult } from "../check.ts";
import { type AdapterSettings, CheckRun } from "../check-run.ts";
import { toCheck } from "../fault-cases/case-check.ts";
import type { FaultCase, Workload } from "../fault-cases/fault-case.ts";
import { joinOutcomes, listOutcomes } from "../outcomes.ts";
import { isExplainedBy, type PropertyFlaw } from "../properties.ts";
import { keepFaults } from "./shrink-case.ts";

/** One run of a case. */
export interface CaseTrial {
  /** With only the faults that hit. */
  faultCase: FaultCase;
  result: ClientResult;
  run: CheckRun;
}

/** Returns a run once for each of its outcomes, so that a flaw and another failure are examined apart. */
export function splitTrial(trial: CaseTrial): CaseTrial[] {
  return listOutcomes(trial.result).map((result) => ({ ...trial, result }));
}

/** A client that has made no progress for this long leaves the machine to the next one. */
const IDLE_MS = 2000;
const POLL_MS = 100;

/** Runs cases, but only so many at once. */
export class CaseRunner {
  /** Once it is set, an adapter that breaks its contract counts as a crash, because a fault may have caused that. */
  hasWorked = false;
  /** The flaws that each workload has without faults. Later results leave them out. */
  readonly reportedFlaws: Map<Workload, PropertyFlaw[]> = new Map();
  readonly #settings: AdapterSettings;
  readonly #waiting: (() => void)[] = [];
  readonly #running = new Map<CheckRun, Promise<unknown>>();
  #freeCount: number;

  constructor(settings: AdapterSettings, jobs: number) {
    this.#settings = settings;
    this.#freeCount = jobs;
  }

  /**
   * Runs a case when it is its turn.
   * @throws like {@link CheckRun.run}
   */
  async run(faultCase: FaultCase, timeoutMs: number): Promise<CaseTrial> {
    if (--this.#freeCount < 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await this.#runNow(faultCase, timeoutMs);
    } finally {
      this.#freeCount++;
      this.#waiting.shift()?.();
    }
  }

  /** Runs a case once each other client has ended or stalled. */
  async runAlone(faultCase: FaultCase, timeoutMs: number): Promise<CaseTrial> {
    const isWorking = ({ state }: CheckRun): boolean => Date.now() < state.progressAt + IDLE_MS;
    while (this.#freeCount <= 0 || [...this.#running.keys()].some(isWorking)) await sleep(POLL_MS);
    return this.run(faultCase, timeoutMs);
  }

  /** After the signal, waits until all adapters have ended. */
  async drain(): Promise<void> {
    await Promise.allSettled(this.#running.values());
  }

  async #runNow(faultCase: FaultCase, timeoutMs: number): Promise<CaseTrial> {
    this.#settings.signal.throwIfAborted();
    const check = toCheck({ ...faultCase, id: "explore", faults: faultCase.faults.map((line) => `${line} optional`) });
    const run = new CheckRun(check, { ...this.#settings, timeoutMs, hasWorked: this.hasWorked });
    const outcome = run.run().finally(() => this.#running.delete(run));
    this.#running.set(run, outcome);
    const result = await outcome.catch((error): ClientResult => {
      if (!(error instanceof AdapterError && this.hasWorked)) throw error;
      return {
        check,
        result: "fail",
        harm: "stopped",
        reason: `The adapter broke its contract: ${error.reason}`,
        ruleId: check.rule,
      };
    });
    const reported = this.reportedFlaws.get(faultCase.workload) ?? [];
    const news = listOutcomes(result).filter(
      ({ judgement }) => !reported.some((flaw) => judgement?.flaw && isExplainedBy(judgement.flaw, flaw)),
    );
    const hits = run.state.schedule.listHits().map(({ text }) => text);
    return {
      faultCase: keepFaults(faultCase, (line) => hits.includes(`${line} optional`)),
      result: joinOutcomes(news),
      run,
    };
  }
}
