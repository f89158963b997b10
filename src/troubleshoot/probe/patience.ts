import { setTimeout as sleep } from "node:timers/promises";

/** A sample waits this long for a slow broker, which then joins a later one. */
export const PATIENCE_MS = 2000;

/** Waits for work, but not for long. It goes on after that. */
export async function waitBriefly(work: Promise<unknown>): Promise<void> {
  const timer = new AbortController();
  await Promise.race([work, sleep(PATIENCE_MS, undefined, { signal: timer.signal }).catch(() => {})]);
  timer.abort();
}
