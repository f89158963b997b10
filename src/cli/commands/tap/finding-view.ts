import { type DiagnosisReport, reportOf, type ShownFinding } from "../../../troubleshoot/diagnosis/index.ts";
import { type FlowOverview, flowOverviewOf, type Ledger } from "../../../troubleshoot/ledger/index.ts";
import { FindingWatch } from "../diagnose/finding-watch.ts";
import type { TapView } from "./tap-view.ts";

/** Keeps a recent diagnosis of the tap's traffic, and reports new findings. */
export class FindingView implements TapView {
  report: DiagnosisReport;
  readonly #ledger: Ledger;
  readonly #watch: FindingWatch;

  /** @param ledger must get each event first */
  constructor(ledger: Ledger, onFinding: (finding: ShownFinding) => void) {
    this.#ledger = ledger;
    this.report = reportOf(ledger);
    this.#watch = new FindingWatch(() => {
      this.report = reportOf(ledger);
      return this.report.findings;
    }, onFinding);
  }

  /** Sums up the flows so far. */
  get overview(): FlowOverview {
    return flowOverviewOf(this.#ledger);
  }

  add(): void {
    this.#watch.schedule();
  }

  end(): void {
    this.#watch.check();
  }
}
