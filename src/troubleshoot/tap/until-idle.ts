// Waits until a service is idle. The command, `finalReport` and the HTTP API share this loop.
import { KwireError } from "../../core/error/index.ts";
import type { Ending, IdleWatch, LogAccess, Remark, TapWatch, Trial } from "../verdict/index.ts";

const POLL_MS = 100;
const ASK_MS = 1000;
/** Longer than the default session timeout of 45 seconds, and than the default transaction timeout with its check. */
const STALL_MS = 75_000;
const DEFAULT_LIMIT_MS = 300_000;
/** A run that may still get better, or that has no commit, must be quiet for this many times as long. */
const PATIENCE = 4;
const WORDS = {
  tap: { ending: "The tap stopped the program", pause: "give --stop-when-idle more time", limit: "--time-limit" },
  test: { ending: "The tap judged the service", pause: "ask for a longer idle time", limit: "timeLimitMs" },
} as const;

/** What the wait needs to know. */
export interface IdleOptions {
  idle: Pick<
    IdleWatch,
    | "progress"
    | "isWaiting"
    | "hasCommits"
    | "hasStartedAtEnd"
    | "needsInput"
    | "lockMs"
    | "findOpenInput"
    | "findOpenWrite"
  >;
  trial: Pick<Trial, "rules">;
  quietMs: number;
  /** Who runs the service. A service of the tap must read input, and gets SIGTERM afterwards. */
  runner: "tap" | "test";
  hasTimeLimit: boolean;
  /** Whether the test lets a group leave input. */
  expectsLag: boolean;
  /** Updates what `idle` knows of share groups. */
  askBrokers(): Promise<void>;
  /** Reads the log, and says whether more time can't improve the verdict. */
  isSettled(): Promise<boolean>;
}

/** A tap with the current test. */
interface WatchedTap {
  watch: TapWatch;
  trial: Trial;
  access: LogAccess;
}

/** Returns the options for a test that runs its service itself. */
export function idleOptionsOf({ watch, trial, access }: WatchedTap, quietMs: number): IdleOptions {
  return {
    idle: watch.idle,
    trial,
    quietMs,
    runner: "test",
    hasTimeLimit: watch.run.criteria.timeLimitMs !== undefined,
    expectsLag: watch.run.criteria.expectations.some((one) => one.kind === "lag" && one.range[1] > 0),
    askBrokers: () => watch.idle.askBrokers(access),
    isSettled: async () => (await watch.conclude(trial, access)).isSettled,
  };
}

/**
 * Waits for a service that the test runs itself, at most until the test's time limit.
 * @throws KwireError `usage` if another test starts meanwhile
 */
export async function untilTestIdle(tap: WatchedTap, quietMs: number, isClosed: () => boolean): Promise<Ending> {
  const { watch } = tap;
  const { run } = watch;
  const remark = await untilIdle(idleOptionsOf(tap, quietMs), () => isClosed() || watch.run !== run || watch.isLate);
  if (watch.run !== run) throw new KwireError("another test started before the service was idle", { code: "usage" });
  if (remark) return { remarks: [remark] };
  return { remarks: watch.isLate ? [] : [["early-stop", "The tap was closed before the service was idle."]] };
}

/** Waits until a service is idle, and returns what the verdict must say about that. */
export async function untilIdle(options: IdleOptions, hasEnded: () => boolean): Promise<Remark | undefined> {
  const { idle, quietMs, trial } = options;
  const deadline = options.hasTimeLimit ? Number.POSITIVE_INFINITY : performance.now() + DEFAULT_LIMIT_MS;
  let { progress } = idle;
  let quietSince = performance.now();
  let isSettled: boolean | undefined;
  let askedAt = Number.NEGATIVE_INFINITY;
  // A pause that begins before the deadline gets its whole time.
  while (quietSince < deadline) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    if (hasEnded()) return undefined;
    if (idle.progress !== progress || idle.isWaiting) {
      progress = idle.progress;
      quietSince = performance.now();
      isSettled = undefined;
    }
    const elapsedMs = performance.now() - quietSince;
    if (elapsedMs < quietMs || trial.rules.some(isStillToCome)) continue;
    // Without any traffic, an expired lock can use up a record's last delivery.
    if (askedAt < quietSince || performance.now() - askedAt >= ASK_MS) {
      await options.askBrokers();
      askedAt = performance.now();
      if (idle.progress !== progress) continue;
    }
    const { isDone, hasCommits, openWork } = describeWork(options);
    const neededMs = isSettled !== false && hasCommits ? quietMs : PATIENCE * quietMs;
    const isStalled = openWork !== undefined && (!options.expectsLag || isSettled === false);
    const waitMs = isStalled ? Math.max(STALL_MS, idle.lockMs + neededMs) : neededMs;
    if (elapsedMs < waitMs) continue;
    // The service may go on while the log is read, so the next round decides.
    if (isSettled === undefined) isSettled = await options.isSettled();
    else return describeStop(options, waitMs, isDone, openWork);
  }
  const { ending, limit } = WORDS[options.runner];
  return [
    "early-stop",
    `${ending} after ${DEFAULT_LIMIT_MS / 1000} s, although it wasn't idle. If it needs longer, set ${limit}.`,
  ];
}

/** A test's own producer has no input, so it has nothing to commit. */
function describeWork({ idle, runner }: IdleOptions): {
  isDone: boolean;
  hasCommits: boolean;
  openWork: string | undefined;
} {
  const needsInput = runner === "tap" || idle.needsInput;
  const openInput = needsInput ? idle.findOpenInput() : undefined;
  const hasCommits = !needsInput || idle.hasCommits;
  return { isDone: hasCommits && !openInput, hasCommits, openWork: openInput ?? idle.findOpenWrite() };
}

function describeStop(
  { idle, runner }: IdleOptions,
  waitMs: number,
  isDone: boolean,
  openWork: string | undefined,
): Remark {
  const { ending, pause } = WORDS[runner];
  const stopped = `${ending} after ${waitMs / 1000} s without work`;
  const advice = idle.hasStartedAtEnd ? "" : ` If it pauses for longer, ${pause}.`;
  // An open write is a reason to wait. But nothing reads committed input again, so it's no excuse for a loss.
  if (isDone) return ["checked", `${stopped}${idle.hasCommits ? ", at the end of its input" : ""}.`];
  if (openWork) return ["excuse", `${stopped}, although ${openWork}.${advice}`];
  return ["excuse", `${stopped}, but no commit showed that it was done.${advice}`];
}

/** Whether the time of a rule, such as one with `since=+20s`, has yet to begin. */
function isStillToCome({ parsed, start, hits }: Trial["rules"][number]): boolean {
  const appliesIn = (ms: number): boolean => parsed.isInTime(1000 * (Date.now() + ms), start);
  if (hits > 0 || appliesIn(0)) return false;
  for (let ms = POLL_MS; ms < DEFAULT_LIMIT_MS; ms += POLL_MS) if (appliesIn(ms)) return true;
  return false;
}
