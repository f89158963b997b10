import type { Progress, ShownFinding } from "../../../troubleshoot/diagnosis/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { findingText } from "./diagnose-text.ts";
import { FindingWatch } from "./finding-watch.ts";

/** Traffic that arrives this much faster than it happened is from a file, and the whole report will follow soon. */
const REPLAY_SPEED = 3;

/** Prints the findings in a pipe as they appear. They go to standard error, so that standard output has only the report. */
export class PipeFindings {
  readonly #watch: FindingWatch;
  #progress: Progress | undefined;
  /** How many seconds of traffic had been read at the last check, and when that was by `performance.now()`. */
  #last: { seconds: number; at: number } | undefined;

  constructor(terminal: Terminal) {
    this.#watch = new FindingWatch(
      () => this.#find(),
      (finding) => terminal.note(`${findingText(finding)}\n`),
    );
  }

  add(progress: Progress): void {
    this.#progress = progress;
    this.#last ??= { seconds: 0, at: performance.now() };
    this.#watch.schedule();
  }

  stop(): void {
    this.#watch.stop();
  }

  #find(): readonly ShownFinding[] {
    const { seconds, report } = this.#progress!;
    const before = this.#last!;
    const at = performance.now();
    this.#last = { seconds, at };
    if (1000 * (seconds - before.seconds) <= REPLAY_SPEED * (at - before.at)) return report().findings;
    // The pipe may stay quiet from now on.
    this.#watch.schedule();
    return [];
  }
}
