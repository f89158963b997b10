import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ForcedStop, interruptible } from "../../src/cli/io/interruptible.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.runAllTimers().useRealTimers());

function interruptTwice(pauseMs: number): Promise<boolean> {
  return interruptible(async (signal) => {
    const listener = process.listeners("SIGINT").at(-1)!;
    listener("SIGINT");
    vi.advanceTimersByTime(pauseMs);
    listener("SIGINT");
    return signal.aborted;
  });
}

test("a Ctrl-C that npm repeats counts once, also if the work has ended by then", async () => {
  const listenerCount = process.listenerCount("SIGINT");
  expect(await interruptTwice(499)).toBe(true);
  expect(process.listenerCount("SIGINT")).toBe(listenerCount + 1);
  vi.runAllTimers();
  expect(process.listenerCount("SIGINT")).toBe(listenerCount);
});

test("a later Ctrl-C skips the clean-up, and can end the process", async () => {
  const listenerCount = process.listenerCount("SIGINT");
  await expect(interruptTwice(500)).rejects.toThrow(ForcedStop);
  expect(process.listenerCount("SIGINT")).toBe(listenerCount);
});
