import { BoundedMap } from "../../../core/collections/index.ts";
import type { ShownFinding } from "../../../troubleshoot/diagnosis/index.ts";

const CHECK_MS = 2000;
/** The checks block the traffic, so they get at most this share of the time. */
const CHECK_SHARE = 0.01;
const MAX_NAMES = 10_000;

/** Runs the checks of `kwire diagnose` every few seconds, and reports each finding once. A note comes again if it becomes a problem. */
export class FindingWatch {
  readonly #find: () => readonly ShownFinding[];
  readonly #onFinding: (finding: ShownFinding) => void;
  /** The subjects that were reported, with the ID of their finding. */
  readonly #reported = new BoundedMap<string, true>(MAX_NAMES);
  #checking: NodeJS.Timeout | undefined;
  #pauseMs = CHECK_MS;

  /** @param find returns the findings in the traffic so far */
  constructor(find: () => readonly ShownFinding[], onFinding: (finding: ShownFinding) => void) {
    this.#find = find;
    this.#onFinding = onFinding;
  }

  /** Call it after new traffic. A check follows, even if no more comes. */
  schedule(): void {
    this.#checking ??= setTimeout(() => this.check(), this.#pauseMs);
  }

  /** Cancels the next check. */
  stop(): void {
    clearTimeout(this.#checking);
    this.#checking = undefined;
  }

  check(): void {
    const start = performance.now();
    this.stop();
    const findings = this.#find();
    this.#pauseMs = Math.max(CHECK_MS, (performance.now() - start) / CHECK_SHARE);
    for (const finding of findings) {
      if (finding.isEarly) continue;
      const key = `${finding.id} ${finding.severity} ${finding.subjects[0]}`;
      if (this.#reported.has(key) || this.#reported.isFull) continue;
      this.#reported.at(key, () => true);
      this.#onFinding(finding);
    }
  }
}
