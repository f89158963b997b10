import { setTimeout as sleep } from "node:timers/promises";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { capital } from "../../../core/text/index.ts";
import { PAUSE_MS, startWait, type UseClock } from "../imitation/clock.ts";
import { UseProblem } from "../imitation/problem.ts";
import { MISSING_TOPIC_ERRORS } from "../model/error-names.ts";
import type { RunContext } from "../preparation/run-context.ts";
import { DurabilityFault, type FaultFacts, LOST } from "../results/durability-fault.ts";
import { findObstacleSymptom } from "../results/symptom.ts";

/** How long a fault must last, in multiples of `--timeout`. A coordinator that loads or writes markers gets longer. */
const WAITS = { usual: 1, long: 3, inCluster: 1 };
/** Once a fault has lasted, other checks only wait this share of the time for the same one. */
const REPEATED_SHARE = 0.05;
/** But they still wait this much longer than the broker has ever needed to catch up. */
const SLOWEST_FACTOR = 2;
/** On a machine that is too busy for a wait to count, kwire gives up after this many times the wait. */
const BUSY_FACTOR = 4;
const MAX_RECONNECTS = 3;
/** A broker may be set up with lower limits than the checks need. */
const LIMIT_ERRORS: readonly number[] = [
  errorCodes.MESSAGE_TOO_LARGE,
  errorCodes.RECORD_LIST_TOO_LARGE,
  errorCodes.POLICY_VIOLATION,
];

/** The check has ended without a verdict. */
export class NoVerdict extends Error {}

/** Gives a broker time to catch up. All checks of a run share it. */
export class FaultPatience {
  readonly #run: Pick<RunContext, "links" | "cluster">;
  readonly #timeoutMs: number;
  readonly #clock: UseClock;
  readonly #lastingKeys = new Set<string>();
  /** For each kind of fault, the longest time after which it went away. */
  readonly #slowestMs = new Map<string, number>();

  constructor(run: Pick<RunContext, "links" | "cluster">, clock: UseClock) {
    this.#run = run;
    this.#timeoutMs = run.links.target.timeoutMs;
    this.#clock = clock;
  }

  /**
   * Repeats an attempt until it succeeds, or its fault lasts.
   * @param onRetry forgets what may be outdated
   * @throws DurabilityFault, UseProblem or NoVerdict
   */
  async persist<Result>(attempt: () => Promise<Result>, onRetry?: () => void): Promise<Result> {
    const waits = new Map<string, { startTime: number; hasLasted: () => boolean }>();
    for (let pauseMs = 10, reconnectCount = 0; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS)) {
      if (this.#clock.signal?.aborted) throw new NoVerdict("interrupted");
      try {
        const result = await attempt();
        for (const [key, { startTime }] of waits)
          this.#slowestMs.set(key, Math.max(this.#slowestMs.get(key) ?? 0, Date.now() - startTime));
        return result;
      } catch (error) {
        const { title, key = title, wait, found } = describeFault(error);
        const { api, version, symptom, retry } = error instanceof UseProblem ? error.details : {};
        const { links, cluster } = this.#run;
        if (symptom?.kind === "silent") links.recent.giveUp(`${api} v${version}`, "silent");
        // The other nodes of a cluster may open their ports later than the first.
        const mayBeStarting = symptom?.kind === "unreachable" && api !== undefined;
        const hasLostConnection = retry === "reconnect" && !mayBeStarting && ++reconnectCount === MAX_RECONNECTS;
        if (!wait || hasLostConnection || (wait === "inCluster" && !cluster.hasSeveralBrokers)) throw error;
        const lastingMs = this.#findLastingMs(key, wait);
        const started = waits.getOrInsertComputed(key, () => ({
          startTime: Date.now(),
          hasLasted: startWait({ ...this.#clock, lastingMs }),
        }));
        if (started.hasLasted()) {
          this.#lastingKeys.add(key);
          throw error;
        }
        const [firstWait] = waits.values();
        if (Date.now() > firstWait!.startTime + BUSY_FACTOR * WAITS.long * this.#timeoutMs)
          throw new NoVerdict(`${found} But the machine was too busy to tell whether that lasts`);
      }
      onRetry?.();
      await sleep(pauseMs);
    }
  }

  #findLastingMs(key: string, wait: keyof typeof WAITS): number {
    const fullMs = WAITS[wait] * this.#timeoutMs;
    if (!this.#lastingKeys.has(key)) return fullMs;
    return Math.min(fullMs, Math.max(REPEATED_SHARE * fullMs, SLOWEST_FACTOR * (this.#slowestMs.get(key) ?? 0)));
  }
}

/** Returns the error code that has failed a request, if one has. */
export function findErrorCodeOf(error: unknown): number | undefined {
  const symptom = error instanceof UseProblem ? error.details.symptom : undefined;
  return symptom?.kind === "error" ? errorCodes[symptom.error as keyof typeof errorCodes] : undefined;
}

/** Whether a request has failed with an error that clients don't retry. */
export function isRefusal(error: unknown): error is UseProblem {
  return error instanceof UseProblem && error.details.symptom?.kind === "error" && !error.details.retry;
}

/** Whether a response says that a topic doesn't exist. */
export function isMissingTopic(error: unknown): boolean {
  const symptom = error instanceof UseProblem ? error.details.symptom : undefined;
  return (
    MISSING_TOPIC_ERRORS.includes(findErrorCodeOf(error)!) || (symptom?.kind === "value" && symptom.field === "topics")
  );
}

/**
 * Puts a model's fault or a failed request into words.
 * @throws NoVerdict if the broker isn't to blame, and any other error as it is
 */
export function describeFault(error: unknown): FaultFacts {
  if (error instanceof DurabilityFault) return error.facts;
  if (!(error instanceof UseProblem)) throw error;
  const { api = "the broker", symptom, retry } = error.details;
  const errorCode = findErrorCodeOf(error) ?? errorCodes.NONE;
  if (!symptom || LIMIT_ERRORS.includes(errorCode)) throw new NoVerdict(error.details.deniedCall ?? error.message);
  const found = `${capital(error.message)}.`;
  if (isMissingTopic(error) && ["Metadata", "Fetch", "Produce"].includes(api))
    return { title: "a topic is gone", key: LOST, found, expected: "Kafka still has the topic.", wait: "usual" };
  const title =
    api === "Metadata" && symptom.kind === "value" && symptom.field === "partitions"
      ? LOST_PARTITIONS
      : `${api} ${findObstacleSymptom(api, symptom).text}`;
  // Kafka calls that error retriable, but nothing that kwire sends is corrupt.
  const mayPass = retry !== undefined && errorCode !== errorCodes.CORRUPT_MESSAGE;
  const wait = symptom.kind === "unreachable" || hasTrait(errorCode, "starting") ? "long" : "usual";
  return {
    title,
    found,
    expected: "On Kafka, the request succeeds.",
    isRefusal: true,
    failedApi: error.details.api,
    repeatsTitle: symptom.kind === "error" || symptom.kind === "closed",
    ...(mayPass && { wait }),
  };
}

/** The title for a topic that has changed its size. */
export const LOST_PARTITIONS = "a topic has another number of partitions";
