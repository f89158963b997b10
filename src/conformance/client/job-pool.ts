/** How many jobs run at once. */
export interface JobLimits {
  /** So many run, however busy the machine is. */
  min: number;
  max: number;
  /** Whether one more may start. The pool asks at regular intervals. */
  hasRoom(): boolean;
}

/** Long enough for the last start to show in the load. */
const GROWTH_INTERVAL_MS = 50;

/**
 * Runs a job for each item, and returns when all have ended. Each job above the minimum needs room when it starts,
 * so the pool shrinks as soon as the machine gets busy.
 * @param runJob must not reject
 */
export function runInPool<Item>(
  queue: Iterator<Item>,
  runJob: (item: Item) => Promise<void>,
  { min, max, hasRoom }: JobLimits,
): Promise<void> {
  return new Promise((resolve) => {
    let runningCount = 0;
    const timer = setInterval(() => {
      if (hasRoom()) fillTo(Math.min(max, runningCount + 1));
    }, GROWTH_INTERVAL_MS);
    const fillTo = (count: number): void => {
      while (runningCount < count) {
        const next = queue.next();
        if (next.done) break;
        runningCount++;
        void runJob(next.value).then(() => {
          runningCount--;
          fillTo(min);
        });
      }
      if (runningCount > 0) return;
      clearInterval(timer);
      resolve();
    };
    fillTo(min);
  });
}
