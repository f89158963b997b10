/**
 * Decides when each process of a program gets SIGTERM.
 *
 * A parent comes first, because it may pass the signal on, or stop its children in order. Many services give up their
 * graceful shutdown at a second signal. So a child only gets one if its parent hasn't dealt with it.
 *
 * The reader of a pipe comes with or after its writer, because otherwise the writer would die at its next log line.
 * @module
 */

import type { RunningProcess } from "./descendants.ts";
import type { Pipe } from "./pipes.ts";

/** A wrapper can signal its whole group. So an orphan may already be stopping, and gets this long to exit. */
const DOUBT_MS = 3000;
/** A reader such as `tee` gets this long to pass on the last lines of a writer that has exited. */
const DRAIN_MS = 500;

/** `timeout` would signal its child twice, and kill the readers in its group. It needs no signal, because it exits with its child. */
function isSpared({ name }: RunningProcess): boolean {
  return name === "timeout" || name === "gtimeout";
}

/** Processes that start during the stop are a part of it, and get no signal. */
export class StopOrder {
  /** The processes as they were before the first signal. */
  readonly #processes: ReadonlyMap<number, RunningProcess>;
  /** When each got its signal, or was gone without one. */
  readonly #turnTimes = new Map<number, number>();
  readonly #lastSeenTimes = new Map<number, number>();
  /** The pipes whose reader waits for the writer. */
  readonly #pipes: Pipe[] = [];
  /** The pipes whose reader must come first, such as a wrapper that copies its child's output. */
  readonly #reversedPipes: Pipe[] = [];
  readonly #patienceMs: number;

  /** @param patienceMs how long a parent has to stop its children */
  constructor(processes: readonly RunningProcess[], patienceMs: number, pipes: readonly Pipe[] = []) {
    this.#processes = new Map(processes.map((entry) => [entry.pid, entry]));
    this.#patienceMs = patienceMs;
    for (const pipe of pipes) {
      const isReversed = this.#listPredecessors(pipe.writer).has(pipe.reader);
      (isReversed ? this.#reversedPipes : this.#pipes).push(pipe);
    }
  }

  /** Whether a process still waits for its turn. A reader such as `tee` doesn't count, or its writer would get more time. */
  hasWaiting(): boolean {
    const isDraining = (entry: RunningProcess): boolean =>
      entry.sigterm !== "caught" &&
      this.#pipes.some(({ writer, reader }) => reader === entry && this.#turnTimes.has(writer.pid));
    return [...this.#processes.values()].some((entry) => !this.#turnTimes.has(entry.pid) && !isDraining(entry));
  }

  /**
   * Returns the IDs of the processes whose turn has come, each once.
   * @param killedPid a process that the signal has killed. Runtimes such as Go's catch it only to die of it.
   */
  takeDue(running: readonly RunningProcess[], now: number, killedPid?: number): number[] {
    const current = new Map(running.map((entry) => [entry.pid, entry]));
    for (const pid of current.keys()) this.#lastSeenTimes.set(pid, now);
    const hasDiedOfSignal = ({ pid, sigterm }: RunningProcess): boolean =>
      !current.has(pid) && (sigterm !== "caught" || pid === killedPid);
    const isDue = (child: RunningProcess): boolean => {
      const parent = this.#processes.get(child.parent);
      if (!parent) return true;
      const waitedMs = now - (this.#turnTimes.get(parent.pid) ?? Infinity);
      if (waitedMs < 0) return false;
      if (waitedMs >= this.#patienceMs || parent.sigterm === "ignored" || isSpared(parent)) return true;
      if (current.has(parent.pid)) return false;
      // Its next log line would kill a child that has lost its reader.
      if (this.#reversedPipes.some(({ writer, reader }) => writer === child && hasDiedOfSignal(reader))) return true;
      // A wrapper can pass the signal on, and exit without waiting. A child without a handler wouldn't have survived that.
      // It still waits along with a reader that has one, so that the reader's input doesn't end early.
      const readers = this.#pipes.filter(({ writer }) => writer === child).map(({ reader }) => reader);
      const hasHandler = [child, ...readers].some(({ sigterm }) => sigterm === "caught");
      if (!hasHandler || !this.#hasCatchingAncestor(child)) return true;
      return hasDiedOfSignal(parent) && waitedMs >= DOUBT_MS;
    };
    const duePids: number[] = [];
    for (const [pid, before] of this.#processes) {
      if (this.#turnTimes.has(pid)) continue;
      // A process that has removed its handler has got the signal, as with Node's `once`.
      const isUntouched = before.sigterm === "caught" ? current.get(pid)?.sigterm === "caught" : current.has(pid);
      const isNeeded = this.#pipes.some((pipe) => pipe.reader === before && this.#needsReader(pipe, now));
      if (isUntouched && (isNeeded || !isDue(before))) continue;
      this.#turnTimes.set(pid, now);
      if (isUntouched && !isSpared(before)) duePids.push(pid);
    }
    return duePids;
  }

  /** A reader with a handler may be the service, and stops with its writer. Any other stays for the writer's last lines. */
  #needsReader({ writer, reader }: Pipe, now: number): boolean {
    if (!this.#turnTimes.has(writer.pid)) return true;
    // A writer that ignores the signal may only stop once its reader is gone.
    if (reader.sigterm === "caught" || writer.sigterm === "ignored") return false;
    return now < this.#lastSeenTimes.get(writer.pid)! + DRAIN_MS;
  }

  /** Returns a process, and all that must come before it. */
  #listPredecessors(last: RunningProcess): Set<RunningProcess> {
    const found = new Set([last]);
    // The loop also visits the entries that it adds.
    for (const entry of found) {
      const parent = this.#processes.get(entry.parent);
      if (parent) found.add(parent);
      for (const { writer, reader } of this.#pipes) if (reader === entry) found.add(writer);
    }
    return found;
  }

  #hasCatchingAncestor(child: RunningProcess): boolean {
    const parent = this.#processes.get(child.parent);
    if (!parent) return false;
    return (parent.sigterm === "caught" && !isSpared(parent)) || this.#hasCatchingAncestor(parent);
  }
}
