import { type ClusterFault, parseFault } from "../cluster/index.ts";
import type { ClientCheck } from "./check.ts";

/** Rough waits of a client. Only the order that they give matters. */
const WAIT_MS = { hungNode: 30_000, requestTimeout: 5000, retry: 1000, group: 1000 };

/**
 * Yields the longest checks first, so that a run doesn't end with one check that waits.
 * Until an action has passed a check, its checks come first and in the given order, which starts with the simple ones.
 * Only those can show that an adapter always hangs.
 */
export function* takeLongestFirst(
  checks: readonly ClientCheck[],
  hasPassed: (action: ClientCheck["action"]) => boolean,
): Generator<ClientCheck> {
  const waiting = checks.map((check) => ({ check, waitMs: estimateWaitMs(check) }));
  while (waiting.length > 0) {
    const unproven = (["produce", "consume"] as const).filter((action) => !hasPassed(action));
    const next =
      waiting.find(({ check }) => unproven.includes(check.action)) ??
      waiting.reduce((longest, other) => (other.waitMs > longest.waitMs ? other : longest));
    waiting.splice(waiting.indexOf(next), 1);
    yield next.check;
  }
}

function estimateWaitMs({ action, faults = [] }: ClientCheck): number {
  const faultsMs = faults.reduce((sum, line) => sum + estimateFaultMs(parseFault(line)), 0);
  return faultsMs + (action === "consume" ? WAIT_MS.group : 0);
}

function estimateFaultMs({ word, kind, amount }: ClusterFault): number {
  if (word === "hang") return WAIT_MS.hungNode;
  if (kind.needsTimeout) return WAIT_MS.requestTimeout;
  return WAIT_MS.retry + (kind.value === "duration" ? amount : 0);
}
