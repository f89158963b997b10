import type { ChildProcess } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { spawnSync } from "cross-spawn";
import { Descendants, type RunningProcess } from "./descendants.ts";
import { listPipes } from "./pipes.ts";
import { StopOrder } from "./stop-order.ts";

/** Windows has neither process groups nor signals. */
export const IS_WINDOWS: boolean = process.platform === "win32";
const POLL_MS = 50;
const MAX_FREEZE_ROUNDS = 20;

/** Ends a program with its descendants. */
export class ProcessTree {
  /** The IDs of the processes that kwire had no permission to kill. */
  survivors: number[] = [];
  /** Is called if the program itself is one of them. */
  onSurvival: (() => void) | undefined;
  readonly #child: ChildProcess;
  readonly #root: number;
  readonly #descendants: Descendants;
  #ending: Promise<boolean> | undefined;
  #sparesDaemons: boolean;

  /** @param sparesDaemons whether processes outside the group stay, if the program exits by itself */
  constructor(child: ChildProcess, marker: string, sparesDaemons: boolean) {
    this.#child = child;
    this.#root = child.pid!;
    this.#descendants = new Descendants(this.#root, marker);
    this.#sparesDaemons = sparesDaemons;
  }

  /** SIGKILL goes to all descendants, and any other signal to the process group. */
  signal(signal: NodeJS.Signals): void {
    if (["SIGKILL", "SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT"].includes(signal)) this.#sparesDaemons = false;
    if (IS_WINDOWS) {
      // A Windows console sends Ctrl-C to all of its programs.
      if (signal !== "SIGINT") spawnSync("taskkill", ["/pid", `${this.#root}`, "/t", "/f"]);
    } else if (signal === "SIGKILL") this.#kill();
    else send(-this.#root, signal);
  }

  /** Sends SIGTERM to parents before their children, and SIGKILL after a time. Returns whether SIGTERM was enough. */
  async end(graceMs: number): Promise<boolean> {
    this.#sparesDaemons = false;
    if (IS_WINDOWS) this.signal("SIGKILL");
    return this.endLeftovers(graceMs);
  }

  /** The same for a program that has exited. If `end` came first, its time counts. */
  async endLeftovers(graceMs: number): Promise<boolean> {
    if (IS_WINDOWS) return true;
    this.#ending ??= this.#terminate(graceMs);
    return this.#ending;
  }

  /** Sends SIGSTOP until no new process appears, and returns their IDs. */
  freeze(): Set<number> {
    send(-this.#root, "SIGSTOP");
    const stopped = new Set<number>();
    for (let round = 0; round < MAX_FREEZE_ROUNDS; round++) {
      const running = this.#list().filter(({ pid }) => !stopped.has(pid));
      if (running.length === 0) break;
      for (const { pid } of running) {
        send(pid, "SIGSTOP");
        stopped.add(pid);
      }
    }
    return stopped;
  }

  /** Sends SIGCONT, to children first, so that no parent sees its child as stopped. */
  thaw(): void {
    for (const { pid } of this.#list().reverse()) send(pid, "SIGCONT");
  }

  async #terminate(graceMs: number): Promise<boolean> {
    let running = this.#list();
    if (running.length === 0) {
      send(-this.#root, "SIGKILL");
      return true;
    }
    const permitted = running.filter(({ pid }) => !isForbidden(pid));
    const order = new StopOrder(permitted, graceMs, listPipes(permitted));
    const startTime = performance.now();
    let deadline = startTime;
    while (running.length > 0) {
      const now = performance.now();
      const duePids = order.takeDue(running, now, this.#child.signalCode ? this.#root : undefined);
      for (const pid of duePids) send(pid, "SIGTERM");
      // The wait for its parent doesn't shorten a child's time.
      if (duePids.length > 0) deadline = Math.min(now, startTime + graceMs) + graceMs;
      if (now >= (order.hasWaiting() ? startTime + 2 * graceMs : deadline)) break;
      await sleep(POLL_MS);
      running = this.#list();
    }
    this.#kill();
    return running.length === 0;
  }

  /** Stops all processes first, so that none can start another one, or react to the end of its parent. */
  #kill(): void {
    const stopped = this.freeze();
    for (const pid of [...stopped].reverse()) send(pid, "SIGKILL");
    send(-this.#root, "SIGKILL");
    this.survivors = [...stopped].filter(isForbidden);
    if (this.survivors.includes(this.#root)) this.onSurvival?.();
  }

  #list(): RunningProcess[] {
    if (!this.#sparesDaemons) return this.#descendants.list();
    return send(-this.#root, 0) ? this.#descendants.list().filter(({ group }) => group === this.#root) : [];
  }
}

/** Returns false if no process got the signal. */
function send(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}

function isForbidden(pid: number): boolean {
  try {
    return !process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
