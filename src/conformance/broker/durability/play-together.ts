/** Plays checks side by side, so that they share their restarts. @module */

import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import type { CheckOutcome } from "../judge.ts";
import { type BrokerCrash, describeCrash, describeEnding, nameSuspects } from "../process/crash.ts";
import { BrokerStartError, PROCESS_TIMEOUTS, type StopSignal } from "../process/managed-broker.ts";
import { type FaultFacts, IGNORES_SIGTERM } from "./fault.ts";
import { type CastPlan, DurabilityPlay } from "./play.ts";
import { ProducerIds } from "./producer-ids.ts";
import type { DurabilityContext } from "./scene.ts";

/** How long the busy checks work before the signal. */
const BUSY_MS = 20;
/** Each crash makes the other checks start again. After this many, they are skipped. */
const MAX_CRASHES = 6;
/** More checks at once would need more connections than a process may have. */
const MAX_AT_ONCE = 16;

/** Returns few restarts that have each list of signals in a row, and where each list begins. */
export function scheduleRestarts(lists: readonly (readonly StopSignal[])[]): {
  signals: StopSignal[];
  starts: number[];
} {
  let signals: StopSignal[] = [];
  const findStart = (list: readonly StopSignal[]): number =>
    [...signals.keys(), signals.length].find((start) =>
      list.every((signal, index) => (signals[start + index] ?? signal) === signal),
    )!;
  // SIGTERM comes first, because SIGKILL can leave damage for later checks.
  for (const list of lists.toSorted((a, b) => b.join().localeCompare(a.join())))
    signals = signals.concat(list.slice(signals.length - findStart(list)));
  return { signals, starts: lists.map(findStart) };
}

/**
 * Returns a play with an outcome for each plan.
 * After a crash, the unfinished checks start again, and take turns. Only one that crashes the broker then is blamed.
 * @param onRound is called before each restart
 */
export async function playTogether(
  context: DurabilityContext,
  plans: readonly CastPlan[],
  onRound: (plays: readonly DurabilityPlay[]) => void = () => {},
): Promise<DurabilityPlay[]> {
  const { run, stage } = context;
  let plays = plans.map((plan) => new DurabilityPlay(context, plan));
  let crash: BrokerCrash | undefined;
  for (let crashCount = 0; crashCount < MAX_CRASHES; crashCount++) {
    context.producerIds = new ProducerIds();
    crash = await new Performance(
      context,
      plays.filter(({ outcome }) => !outcome),
      crashCount > 0,
    ).play(() => onRound(plays));
    if (!crash) break;
    plays = plays.map((play) => (play.outcome ? play : new DurabilityPlay(context, play.plan)));
  }
  const reason = stage.clock.signal?.aborted
    ? "interrupted"
    : ((run.supervisor?.failure ?? run.death)?.reason ?? "the broker keeps crashing");
  const unfinished: CheckOutcome = { result: "skipped", reason, ...(crash?.blamedId && { blockedBy: crash.blamedId }) };
  for (const play of plays) play.outcome ??= unfinished;
  return plays;
}

/** One attempt to play some checks to their end. */
class Performance {
  readonly #context: DurabilityContext;
  readonly #plays: readonly DurabilityPlay[];
  readonly #takesTurns: boolean;
  #crash: BrokerCrash | undefined;

  constructor(context: DurabilityContext, plays: readonly DurabilityPlay[], takesTurns: boolean) {
    this.#context = context;
    this.#plays = plays;
    this.#takesTurns = takesTurns;
  }

  /** Returns the crash that has ended it early, if one has. */
  async play(onRound: () => void): Promise<BrokerCrash | undefined> {
    const { signals, starts } = scheduleRestarts(this.#plays.map(({ plan }) => plan.signals));
    for (let round = 0; round <= signals.length; round++) {
      const listActive = (): DurabilityPlay[] =>
        this.#plays.filter(({ outcome }, index) => !outcome && starts[index]! <= round);
      await this.#runAll(listActive(), (play) => play.beginPhase());
      await this.#runAll(listActive(), (play) => play.endPhase());
      onRound();
      if (listActive().length > 0 && !this.#isOver) await this.#restart(listActive(), signals[round]!);
    }
    return this.#crash;
  }

  get #isOver(): boolean {
    const { run, stage } = this.#context;
    return Boolean(this.#crash ?? run.death ?? run.supervisor?.failure ?? stage.clock.signal?.aborted);
  }

  async #runAll(plays: readonly DurabilityPlay[], work: (play: DurabilityPlay) => Promise<void>): Promise<void> {
    for (const group of this.#takesTurns ? plays.map((play) => [play]) : [plays]) {
      if (this.#isOver || group.length === 0) return;
      const waiting = group.values();
      const workOff = async (): Promise<void> => {
        for (const play of waiting) await work(play).finally(() => play.scene.closeConnections());
      };
      await this.#watch(group, () => Promise.all(Array.from({ length: MAX_AT_ONCE }, workOff)));
    }
  }

  /** Takes back the failures that a crash can explain. */
  async #watch(plays: readonly DurabilityPlay[], work: () => Promise<unknown>): Promise<void> {
    const { run } = this.#context;
    const listUnsure = (): DurabilityPlay[] => plays.filter(({ outcome }) => outcome && outcome.result !== "pass");
    if (run.supervisor)
      this.#crash = (await run.supervisor.watch("durability", work, () => listUnsure().length > 0)).crash;
    else {
      await work();
      const death = listUnsure().length > 0 && (await run.links.deathOf(run.links.target.endpoint));
      const reason = `the broker stopped responding during the durability checks: ${death}. To go on after a crash, put the broker's command after --`;
      if (death)
        run.death = new KwireError(reason, { code: "invalid-value", location: run.links.target.endpoint.text });
    }
    if (this.#isOver) for (const play of listUnsure()) play.outcome = undefined;
    if (this.#crash && this.#takesTurns) blameForCrash(plays[0]!, this.#crash);
  }

  async #restart(plays: readonly DurabilityPlay[], signal: StopSignal): Promise<void> {
    const { run, producerIds } = this.#context;
    const supervisor = run.supervisor!;
    let hasSignalled = false;
    const workers: Promise<void>[] = [];
    const isShuttingDown = (): boolean => hasSignalled && signal === "SIGTERM";
    await Promise.all(
      plays.map((play) => new Promise<void>((onBusy) => workers.push(play.workDuringStop(onBusy, isShuttingDown)))),
    );
    await sleep(BUSY_MS);
    if (!supervisor.broker.isRunning)
      return this.#watch(plays.filter(({ plan }) => plan.script.duringStop).concat(plays), () => Promise.all(workers));
    hasSignalled = true;
    const wasEnough = await supervisor.restart(signal, Promise.all(workers));
    producerIds.noteRestart();
    for (const play of plays.filter(({ outcome }) => !outcome)) {
      const { failure } = supervisor;
      play.noteRestart(signal, wasEnough);
      if (!wasEnough) play.fail(describeIgnoredSignal(run.links.target.timeoutMs));
      else if (failure instanceof BrokerStartError)
        play.fail({
          title: "the broker doesn't start again",
          found: `Then ${failure.reason}.`,
          expected: "Kafka starts, with its data.",
          output: failure.output,
          isRefusal: true,
        });
    }
    // kwire doesn't wait for that a second time.
    const blocked: CheckOutcome = {
      result: "skipped",
      reason: "the broker ignores SIGTERM",
      blockedBy: plays[0]!.plan.id,
    };
    for (const play of wasEnough ? [] : this.#plays)
      if (play.plan.signals.includes("SIGTERM")) play.outcome ??= blocked;
  }
}

function describeIgnoredSignal(timeoutMs: number): FaultFacts {
  return {
    title: "the broker doesn't exit",
    key: IGNORES_SIGTERM,
    found: `It still ran ${(PROCESS_TIMEOUTS.stop * timeoutMs) / 1000} s after SIGTERM, so kwire had to send SIGKILL. If it needs longer, raise --timeout.`,
    expected: "Kafka shuts down.",
    isRefusal: true,
  };
}

function blameForCrash(play: DurabilityPlay, crash: BrokerCrash): void {
  const after = nameSuspects(crash).join(" or ");
  play.fail({
    title: describeCrash(crash),
    found: `Your broker ${describeEnding(crash)} after ${after}.`,
    expected: "Kafka responds.",
  });
  play.outcome!.crashes = [crash];
  // A control has no result of its own.
  if (!play.plan.isControl) crash.blamedId = play.plan.id;
}
