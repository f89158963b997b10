import { setTimeout as sleep } from "node:timers/promises";
import type { NodeCall } from "../call.ts";

const POLL_MS = 20;

/** Holds a request until a condition is true, the time is over, or its connection has closed. */
export async function holdUntil(call: NodeCall, maxMs: number, isReady: () => boolean): Promise<void> {
  const deadline = Date.now() + maxMs;
  while (call.connection.isOpen && !isReady() && Date.now() < deadline) await sleep(POLL_MS);
}
