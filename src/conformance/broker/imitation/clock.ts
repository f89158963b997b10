import { setTimeout as sleep } from "node:timers/promises";
import type { Links } from "../connections/links.ts";

/** How long an imitated client waits before it tries again. */
export const PAUSE_MS = 200;
/** The default time between heartbeats, in all four libraries. */
export const HEARTBEAT_MS = 3000;
const BEATS_PER_TIMEOUT = 10;
/** With fewer of the beats that are due, the machine is too busy for a wait to prove anything. */
const LEAST_SHARE_OF_BEATS = 0.5;

/** Counts round trips of ApiVersions, to measure how much time kwire and the broker really get. */
export class BrokerPulse {
  /** The pauses before all completed round trips. On an idle machine, this grows almost as fast as the time. */
  responsiveMs = 0;
  readonly #stopper = new AbortController();
  readonly #beating: Promise<void>;

  constructor(links: Links) {
    this.#beating = this.#beat(links);
  }

  /** Resolves when its last connection is closed. */
  stop(): Promise<void> {
    this.#stopper.abort();
    return this.#beating;
  }

  async #beat(links: Links): Promise<void> {
    const { signal } = this.#stopper;
    const pauseMs = links.target.timeoutMs / BEATS_PER_TIMEOUT;
    while (!signal.aborted) {
      await sleep(pauseMs, undefined, { signal }).catch(() => {});
      if (!signal.aborted && !(await links.deathOf(links.target.endpoint))) this.responsiveMs += pauseMs;
    }
  }
}

/** The time of a use, or of a step that prepares it. */
export interface UseClock {
  /** When it ends, as `Date.now()` counts. */
  deadline: number;
  /** An error or a silence only stops a use if it lasts this long. */
  lastingMs: number;
  pulse: Pick<BrokerPulse, "responsiveMs">;
  signal: AbortSignal | undefined;
  /** Whether the broker has just restarted. Then the other nodes of a cluster may still open their ports. */
  isAfterRestart?: boolean | undefined;
}

/** Whether the time is up, or the user has stopped the run. */
export function isOver({ deadline, signal }: UseClock): boolean {
  return Date.now() >= deadline || signal?.aborted === true;
}

/** Starts a wait. The result says whether it has lasted long enough to blame the broker. */
export function startWait({ lastingMs, pulse }: UseClock): () => boolean {
  const end = Date.now() + lastingMs;
  const responsiveEnd = pulse.responsiveMs + LEAST_SHARE_OF_BEATS * lastingMs;
  return () => Date.now() >= end && pulse.responsiveMs >= responsiveEnd;
}
