import { defaultCatalog } from "../../core/catalog/index.ts";
import { Summarizer } from "../../traffic/analysis/index.ts";
import { reportOf, toDiagnosis } from "../../traffic/diagnosis/index.ts";
import type { ClientConnection, TopicNames, TrafficEvent } from "../../traffic/dissect/index.ts";
import { Ledger } from "../../traffic/ledger/index.ts";
import { type Judgement, judge, type Trial } from "./judge.ts";
import type { TapReport } from "./tap-report.ts";
import { WriteLog } from "./write-log.ts";
import type { WriteObserver } from "./write-observer.ts";

/** Keeps what a verdict needs of a tap's traffic. To read compressed records, call `loadCodecs` first. */
export class TapWatch {
  readonly ledger: Ledger;
  readonly writes: WriteLog;
  readonly summarizer: Summarizer = new Summarizer();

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

  /** Judges the traffic so far. You can call it again later. */
  judge(trial: Trial): Judgement {
    return judge(this.writes, this.ledger, reportOf(this.ledger), trial);
  }

  /** Returns the same for programs. */
  report(trial: Trial): TapReport {
    const { verdict, reasons, records, ...diagnosis } = this.judge(trial);
    const { seed } = trial;
    const faults = trial.rules.map(({ id, rule, hits }) => ({ id, rule, hits }));
    const { findings, notChecked, flows } = toDiagnosis(diagnosis);
    return {
      verdict,
      reasons,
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
