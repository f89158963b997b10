import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import type { Links } from "../connections/links.ts";
import type { BrokerCrash } from "./crash.ts";
import { BrokerStartError, type FailedRestart, type ManagedBroker, type StopSignal } from "./managed-broker.ts";

/** The run ends at the crash after these. */
export const MAX_CRASH_RESTARTS = 100;
/** A broker can close a connection, or even respond, a moment before it exits. */
const LAST_MOMENT_MS = 50;

/** Restarts the broker of a run: when a check asks for it, and after a crash. */
export class Supervisor {
  readonly broker: ManagedBroker;
  readonly crashes: BrokerCrash[] = [];
  restartCount = 0;
  /** Why the broker can't be started again. */
  failure: KwireError | undefined;
  /** Is set too if the broker is to blame. */
  failedRestart: FailedRestart | undefined;
  #lastChecks: string | undefined;
  readonly #links: Links;
  readonly #onRestart: () => Promise<void>;
  #inspection: Promise<void> | undefined;

  /** @param onRestart forgets what the run knows of the broker */
  constructor(broker: ManagedBroker, links: Links, onRestart: () => Promise<void>) {
    this.broker = broker;
    this.#links = links;
    this.#onRestart = onRestart;
  }

  /**
   * Does some work. If the broker has crashed meanwhile, it starts the broker again.
   * @param during the ID of the checks that the work belongs to
   * @param isSuspicious whether a result is a reason to look. A missing response always is.
   */
  async watch<Result>(
    during: string | undefined,
    work: () => Promise<Result>,
    isSuspicious: (result: Result) => boolean = () => true,
  ): Promise<{ result: Result; crash: BrokerCrash | undefined }> {
    const { length: earlierCrashCount } = this.crashes;
    const result = await work();
    if (!this.#inspection) this.#lastChecks = during ?? this.#lastChecks;
    if (!this.failure && (!this.broker.isRunning || this.#links.recent.hasUnanswered || isSuspicious(result))) {
      this.#inspection ??= this.#inspect(during).finally(() => {
        this.#inspection = undefined;
      });
      await this.#inspection;
    }
    return { result, crash: this.crashes[earlierCrashCount] };
  }

  /**
   * Stops the broker, and starts it again. If that doesn't work, it sets `failure`.
   * @param whileStopped runs before the new broker starts
   * @returns whether the signal was enough to stop it
   */
  async restart(after: StopSignal | "crash", whileStopped?: () => Promise<void>): Promise<boolean> {
    let wasEnough = true;
    try {
      // Some brokers wait until their clients have left.
      this.#links.close();
      wasEnough = await this.broker.stop(after === "crash" ? "SIGKILL" : after).finally(whileStopped);
      await this.broker.start();
      this.restartCount++;
      this.#links.close();
      this.#links.recent.noteSurvival();
      this.#links.history.noteRestart();
      await this.#onRestart();
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.failure = error;
      if (error instanceof BrokerStartError) {
        const { reason, output } = error;
        this.failedRestart = { reason, output, after: wasEnough ? after : "SIGKILL", lastChecks: this.#lastChecks };
        this.failure = new BrokerStartError("the broker doesn't start again", this.#links.target.endpoint.text, output);
      }
    }
    return wasEnough;
  }

  async #inspect(during: string | undefined): Promise<void> {
    const { recent, target } = this.#links;
    await this.#links.makeRoom();
    await sleep(LAST_MOMENT_MS);
    const ending = await this.broker.findEnding();
    if (!ending) return recent.noteSurvival();
    this.crashes.push({ ...ending, ...recent.noteCrash(), during });
    if (this.crashes.length <= MAX_CRASH_RESTARTS) await this.restart("crash");
    else {
      const reason = `the broker has crashed again after ${MAX_CRASH_RESTARTS} restarts. Fix the first crash, or leave its checks out with --skip`;
      this.failure = new KwireError(reason, { code: "limit", location: target.endpoint.text });
    }
  }
}

/** Repeats kwire's own requests. After two crashes, they take another version. */
export async function repeatAfterCrash<Result>(
  supervisor: Supervisor | undefined,
  work: () => Promise<Result>,
): Promise<Result> {
  if (!supervisor) return work();
  for (;;) {
    const { result, crash } = await supervisor.watch(undefined, work, () => false);
    if (!crash || supervisor.failure) return result;
  }
}
