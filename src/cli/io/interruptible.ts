import { KwireError } from "../../core/error/index.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** The error after a second signal. The work still runs, so end the process with that signal. */
export class ForcedStop extends KwireError {
  readonly signal: NodeJS.Signals;

  constructor(signal: NodeJS.Signals) {
    super("interrupted twice, so kwire didn't clean up", { code: "invalid-value" });
    this.signal = signal;
  }
}

/**
 * Runs work that the first signal asks to stop.
 * @throws ForcedStop at the second signal
 */
export function interruptible<Result>(work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
  const interrupt = new AbortController();
  let stop: (signal: NodeJS.Signals) => void;
  return new Promise<Result>((resolve, reject) => {
    stop = (signal) => (interrupt.signal.aborted ? reject(new ForcedStop(signal)) : interrupt.abort());
    for (const signal of SIGNALS) process.on(signal, stop);
    work(interrupt.signal).then(resolve, reject);
  }).finally(() => {
    for (const signal of SIGNALS) process.off(signal, stop);
  });
}
