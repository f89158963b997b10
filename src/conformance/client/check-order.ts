import { sumOf } from "../../core/collections/index.ts";
import { type ClusterFault, parseFault } from "../cluster/index.ts";
import type { ClientCheck } from "./check.ts";
import type { ConsumerCase } from "./consumer-check.ts";
import type { ProducerCase } from "./producer-check.ts";

/** Rough waits of a client. Only the order that they give matters. */
const WAIT_MS = { hungNode: 30_000, requestTimeout: 5000 };
/** Before a retry, a producer often waits for its next metadata. */
const RETRY_MS = { produce: 3000, consume: 1000 };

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

function estimateWaitMs(check: ClientCheck & Partial<ProducerCase & ConsumerCase>): number {
  const { action, faults = [], rounds = [], prepare, run } = check;
  // Code doesn't show its faults, so it counts as one.
  const faultCount = faults.length + (prepare || run ? 1 : 0);
  const faultsMs = sumOf(faults, (line) => estimateFaultMs(parseFault(line)));
  return faultsMs + faultCount * RETRY_MS[action] + sumOf(rounds, ({ pauseMs = 0 }) => pauseMs);
}

function estimateFaultMs({ word, kind, amount }: ClusterFault): number {
  if (word === "hang") return WAIT_MS.hungNode;
  if (kind.needsTimeout) return WAIT_MS.requestTimeout;
  return kind.value === "duration" ? amount : 0;
}
