/**
 * Decides when each process of a program gets SIGTERM.
 *
 * A parent comes first, because it may pass the signal on, or stop its children in order. Many services give up their
 * graceful shutdown at a second signal. So a child only gets one if its parent hasn't dealt with it.
 * @module
 */

import type { RunningProcess } from "./descendants.ts";

/** A wrapper such as `timeout` signals its whole group. So an orphan may already be stopping, and gets this long to exit. */
const DOUBT_MS = 3000;

/** Processes that start during the stop are a part of it, and get no signal. */
export class StopOrder {
  /** The processes as they were before the first signal. */
  readonly #processes: ReadonlyMap<number, RunningProcess>;
  /** When each got its signal, or was gone without one. */
  readonly #turnTimes = new Map<number, number>();
  readonly #patienceMs: number;

  /** @param patienceMs how long a parent has to stop its children */
  constructor(processes: readonly RunningProcess[], patienceMs: number) {
    this.#processes = new Map(processes.map((entry) => [entry.pid, entry]));
    this.#patienceMs = patienceMs;
  }

  /**
   * Returns the IDs of the processes whose turn has come, each once.
   * @param killedPid a process that the signal has killed. Runtimes such as Go's catch it only to die of it.
   */
  takeDue(running: readonly RunningProcess[], now: number, killedPid?: number): number[] {
    const current = new Map(running.map((entry) => [entry.pid, entry]));
    const isDue = (child: RunningProcess): boolean => {
      const parent = this.#processes.get(child.parent);
      if (!parent) return true;
      const waitedMs = now - (this.#turnTimes.get(parent.pid) ?? Infinity);
      if (waitedMs < 0) return false;
      if (waitedMs >= this.#patienceMs || parent.sigterm === "ignored") return true;
      if (current.has(parent.pid)) return false;
      // A wrapper can pass the signal on, and exit without waiting. A child without a handler wouldn't have survived that.
      if (child.sigterm !== "caught" || !this.#hasCatchingAncestor(child)) return true;
      return (parent.sigterm !== "caught" || parent.pid === killedPid) && waitedMs >= DOUBT_MS;
    };
    const duePids: number[] = [];
    for (const [pid, before] of this.#processes) {
      if (this.#turnTimes.has(pid)) continue;
      // A process that has removed its handler has got the signal, as with Node's `once`.
      const isUntouched = before.sigterm === "caught" ? current.get(pid)?.sigterm === "caught" : current.has(pid);
      if (isUntouched && !isDue(before)) continue;
      this.#turnTimes.set(pid, now);
      if (isUntouched) duePids.push(pid);
    }
    return duePids;
  }

  #hasCatchingAncestor(child: RunningProcess): boolean {
    const parent = this.#processes.get(child.parent);
    return parent !== undefined && (parent.sigterm === "caught" || this.#hasCatchingAncestor(parent));
  }
}
