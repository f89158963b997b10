import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runInPool } from "../../../src/conformance/client/job-pool.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function startPool(itemCount: number, hasRoom: () => boolean) {
  const running: (() => void)[] = [];
  const onEnd = vi.fn();
  const runJob = () => new Promise<void>((end) => running.push(end));
  void runInPool(Array(itemCount).keys(), runJob, { min: 2, max: 5, hasRoom }).then(onEnd);
  /** Returns how many jobs run a while later. */
  const endJobs = async (count: number): Promise<number> => {
    for (const end of running.splice(0, count)) end();
    await vi.advanceTimersByTimeAsync(10_000);
    return running.length;
  };
  return { running, endJobs, onEnd };
}

test("a busy machine runs the minimum", async () => {
  const { endJobs } = startPool(20, () => false);
  expect([await endJobs(0), await endJobs(1), await endJobs(2)]).toEqual([2, 2, 2]);
});

test("an idle machine gets one more job for each measurement, up to the maximum", async () => {
  const { running, endJobs } = startPool(20, () => true);
  vi.advanceTimersToNextTimer();
  expect([running.length, await endJobs(0)]).toEqual([3, 5]);
});

test("once the machine is busy, the jobs above the minimum aren't replaced", async () => {
  let isIdle = true;
  const { endJobs } = startPool(20, () => isIdle);
  await endJobs(0);
  isIdle = false;
  expect([await endJobs(1), await endJobs(4)]).toEqual([4, 2]);
});

test("the pool ends with its last job, and leaves no timer", async () => {
  const { endJobs, onEnd } = startPool(3, () => true);
  expect([await endJobs(2), onEnd.mock.calls.length]).toEqual([1, 0]);
  expect([await endJobs(1), onEnd.mock.calls.length, vi.getTimerCount()]).toEqual([0, 1, 0]);
});
