import { BoundedMap } from "../../../core/collections/index.ts";
import { type DiagnosisReport, reportOf, type ShownFinding } from "../../../traffic/diagnosis/index.ts";
import { type FlowOverview, flowOverviewOf, type Ledger } from "../../../traffic/ledger/index.ts";
import type { TapView } from "./tap-view.ts";

const CHECK_MS = 2000;
/** The checks block the traffic, so they get at most this share of the time. */
const CHECK_SHARE = 0.01;
const MAX_NAMES = 10_000;

/** Runs the checks of `kwire diagnose` every few seconds, and reports each finding once. A note comes again if it becomes a problem. */
export class FindingView implements TapView {
  report: DiagnosisReport;
  readonly #ledger: Ledger;
  readonly #onFinding: (finding: ShownFinding) => void;
  /** The subjects that were reported, with the ID of their finding. */
  readonly #reported = new BoundedMap<string, true>(MAX_NAMES);
  #checking: NodeJS.Timeout | undefined;
  #pauseMs = CHECK_MS;

  /** @param ledger must get each event first */
  constructor(ledger: Ledger, onFinding: (finding: ShownFinding) => void) {
    this.#ledger = ledger;
    this.#onFinding = onFinding;
    this.report = reportOf(this.#ledger);
  }

  /** Sums up the flows so far. */
  get overview(): FlowOverview {
    return flowOverviewOf(this.#ledger);
  }

  add(): void {
    this.#checking ??= setTimeout(() => this.#check(), this.#pauseMs);
  }

  end(): void {
    clearTimeout(this.#checking);
    this.#check();
  }

  #check(): void {
    const start = performance.now();
    this.#checking = undefined;
    this.report = reportOf(this.#ledger);
    this.#pauseMs = Math.max(CHECK_MS, (performance.now() - start) / CHECK_SHARE);
    for (const finding of this.report.findings) {
      if (finding.isEarly) continue;
      const key = `${finding.id} ${finding.severity} ${finding.subjects[0]}`;
      if (this.#reported.has(key) || this.#reported.isFull) continue;
      this.#reported.at(key, () => true);
      this.#onFinding(finding);
    }
  }
}
