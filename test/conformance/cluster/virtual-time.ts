import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";

/**
 * Runs code with a clock that jumps to the end of the next sleep. Vitest's fake timers don't replace
 * `node:timers/promises`. The code must wait for nothing else, such as a socket.
 */
export async function inVirtualTime<Result>(run: () => Promise<Result>, maxMs = 120_000): Promise<Result> {
  const real = { now: Date.now, sleep: timers.setTimeout };
  const sleepers: { until: number; wake: () => void }[] = [];
  const start = Date.now();
  let now = start;
  let hasEnded = false;
  Date.now = () => now;
  timers.setTimeout = ((ms = 0) =>
    new Promise<void>((wake) => sleepers.push({ until: now + ms, wake }))) as typeof real.sleep;
  syncBuiltinESMExports();
  try {
    const result = run();
    void Promise.allSettled([result]).then(() => {
      hasEnded = true;
    });
    for (await timers.setImmediate(); !hasEnded; await timers.setImmediate()) {
      const next = sleepers.sort((a, b) => a.until - b.until).shift();
      if (!next || next.until > start + maxMs) throw new Error(`expected an end within ${maxMs} virtual ms`);
      now = next.until;
      next.wake();
    }
    return await result;
  } finally {
    Date.now = real.now;
    timers.setTimeout = real.sleep;
    syncBuiltinESMExports();
  }
}
