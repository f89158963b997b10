import { setImmediate } from "node:timers/promises";
import { KwireError } from "../../core/error/index.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** npm passes on a Ctrl-C that the terminal has already sent. So the same signal within this time counts once. */
export const ECHO_MS = 500;

/** The error after a second signal. The work still runs, so end the process with that signal. */
export class ForcedStop extends KwireError {
  readonly signal: NodeJS.Signals;

  constructor(signal: NodeJS.Signals) {
    super("interrupted twice, so kwire didn't clean up", { code: "invalid-value" });
    this.signal = signal;
  }
}

/** Keeps the echo of a signal from ending the process, after its listener is gone. */
export function ignoreEcho(signal: NodeJS.Signals): void {
  const ignore = (): void => {};
  process.on(signal, ignore);
  setTimeout(() => process.off(signal, ignore), ECHO_MS).unref();
}

/** Runs synchronous work to its end. A signal that would have ended the process does so afterwards. */
export async function holdSignals(work: () => void): Promise<void> {
  const fatalSignals = SIGNALS.filter((signal) => process.listenerCount(signal) === 0);
  let held: NodeJS.Signals | undefined;
  const hold = (signal: NodeJS.Signals): void => {
    held ??= signal;
  };
  for (const signal of fatalSignals) process.on(signal, hold);
  try {
    work();
  } finally {
    // Node delivers signals when it polls, and the first immediate can run before that.
    await setImmediate();
    await setImmediate();
    for (const signal of fatalSignals) process.off(signal, hold);
    if (held) process.kill(process.pid, held);
  }
}

/**
 * Runs work that the first signal asks to stop.
 * @throws ForcedStop at the second signal
 */
export function interruptible<Result>(work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
  const interrupt = new AbortController();
  let first: { signal: NodeJS.Signals; time: number } | undefined;
  let stop: (signal: NodeJS.Signals) => void;
  return new Promise<Result>((resolve, reject) => {
    stop = (signal) => {
      first ??= { signal, time: performance.now() };
      if (signal === first.signal && performance.now() < first.time + ECHO_MS) interrupt.abort();
      else reject(new ForcedStop(signal));
    };
    for (const signal of SIGNALS) process.on(signal, stop);
    work(interrupt.signal).then(resolve, reject);
  }).finally(() => {
    if (first && performance.now() < first.time + ECHO_MS) ignoreEcho(first.signal);
    for (const signal of SIGNALS) process.off(signal, stop);
  });
}
