import { defaultCatalog } from "../../core/catalog/index.ts";
import { checkKeys } from "../../core/error/index.ts";
import { Summarizer } from "../../traffic/analysis/index.ts";
import { reportOf, toDiagnosis } from "../../traffic/diagnosis/index.ts";
import type { ClientConnection, TopicNames, TrafficEvent } from "../../traffic/dissect/index.ts";
import { Ledger } from "../../traffic/ledger/index.ts";
import type { Faults } from "../faults/index.ts";
import { type Judgement, judge, type Trial } from "./judge.ts";
import type { LogAccess } from "./log/log-access.ts";
import { type Criteria, readPlan, type TypedPlan } from "./plan/read-plan.ts";
import { PLAN_KEYS } from "./plan/test-plan.ts";
import type { TapReport } from "./tap-report.ts";
import { WriteLog } from "./write-log.ts";
import type { WriteObserver } from "./write-observer.ts";

/** Keeps what a verdict needs of a tap's traffic. To read compressed records, call `loadCodecs` first. */
export class TapWatch {
  readonly ledger: Ledger;
  readonly writes: WriteLog;
  readonly summarizer: Summarizer = new Summarizer();

  criteria: Criteria = readPlan({}).criteria;
  readonly #hasSummary: boolean;

  /** @param hasSummary pass false to save time, if you don't call `report` */
  constructor(names: TopicNames, hasSummary = true) {
    this.#hasSummary = hasSummary;
    this.ledger = new Ledger(defaultCatalog(), names, { seesBrokers: true });
    this.writes = new WriteLog(this.ledger);
  }

  add(event: TrafficEvent): void {
    this.ledger.add(event);
    this.writes.add(event);
    if (this.#hasSummary && event.kind === "exchange") this.summarizer.add(event.exchange);
  }

  watchWrites(connection: ClientConnection): WriteObserver {
    return this.writes.watch(connection);
  }

  addOutage(time: number): void {
    this.writes.addOutage(time / 1e6);
  }

  /** Starts a new verdict. */
  begin(criteria: Criteria): void {
    this.criteria = criteria;
  }

  /**
   * Replaces the rules, and starts a new verdict.
   * @throws KwireError if the plan is wrong. Nothing changes then.
   */
  startTest(faults: Faults, plan: TypedPlan): void {
    checkKeys(plan, PLAN_KEYS);
    const { rules, criteria } = readPlan(plan);
    const former = faults.list();
    try {
      for (const rule of rules) faults.add(rule);
    } catch (error) {
      for (const fault of faults.list().slice(former.length)) fault.remove();
      throw error;
    }
    for (const fault of former) fault.remove();
    this.begin(criteria);
  }

  /** Gives the last verdict of a test. */
  async conclude(trial: Trial, _access: LogAccess): Promise<Judgement> {
    return this.judge(trial);
  }

  /** Judges the traffic so far. You can call it again later. */
  judge(trial: Trial): Judgement {
    return judge(this.writes, this.ledger, reportOf(this.ledger), trial);
  }

  /** Returns the same for programs. */
  report(trial: Trial, judgement: Judgement = this.judge(trial)): TapReport {
    const { verdict, reasons, basis, checked, expectations, records, ...diagnosis } = judgement;
    const { seed } = trial;
    const faults = trial.rules.map(({ id, rule, hits, hitsByClient }) => ({
      id,
      rule,
      hits,
      clients: Array.from(hitsByClient, ([clientId, count]) => ({ clientId, hits: count })),
    }));
    const { findings, notChecked, flows } = toDiagnosis(diagnosis);
    return {
      verdict,
      reasons,
      basis,
      checked,
      expectations,
      records,
      faults,
      seed,
      findings,
      notChecked,
      flows,
      summary: structuredClone(this.summarizer.summary),
    };
  }
}
