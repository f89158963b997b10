/** Plays checks side by side, so that they share their restarts. @module */

import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import { endIfHanging } from "../preparation/run-context.ts";
import { type BrokerCrash, describeCrash, describeEnding, isToBlame, nameSuspects } from "../process/crash.ts";
import { PROCESS_TIMEOUTS, type StopSignal } from "../process/managed-broker.ts";
import { type FaultFacts, IGNORES_SIGTERM } from "../results/durability-fault.ts";
import type { CheckOutcome } from "../results/judge.ts";
import { type CastPlan, DurabilityPlay } from "./play.ts";
import { ProducerIds } from "./producer-ids.ts";
import type { DurabilityContext } from "./scene.ts";

/** How long the busy checks work before the signal. */
const BUSY_MS = 20;
/** Each crash makes the other checks start again. After this many, they are skipped. */
const MAX_CRASHES = 8;
/** More checks at once would need more connections than a process may have. */
const MAX_AT_ONCE = 16;

/** Merges the checks' signals into one short sequence, and says where each check begins in it. */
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
 * After a crash, the unfinished checks start again, and take turns. Only one that then crashes the broker twice is blamed.
 * @param onRound is called before each restart
 */
export async function playTogether(
  context: DurabilityContext,
  plans: readonly CastPlan[],
  onRound: (plays: readonly DurabilityPlay[]) => void = () => {},
): Promise<DurabilityPlay[]> {
  const { run, stage } = context;
  let plays = plans.map((plan) => new DurabilityPlay(context, plan));
  const suspects = new Set<CastPlan>();
  for (let crashCount = 0; crashCount < MAX_CRASHES; crashCount++) {
    context.producerIds = new ProducerIds();
    const attempt = new SharedAttempt(
      context,
      plays.filter(({ outcome }) => !outcome),
      crashCount > 0,
    );
    await attempt.play(() => onRound(plays));
    const { crash, suspect } = attempt;
    if (!crash) break;
    if (suspect && isToBlame(crash, suspects.has(suspect.plan), run.supervisor!.crashes)) blameForCrash(suspect, crash);
    else if (suspect) suspects.add(suspect.plan);
    plays = plays.map((play) => (play.outcome ? play : new DurabilityPlay(context, play.plan)));
  }
  const reason = stage.clock.signal?.aborted
    ? "interrupted"
    : ((run.supervisor?.failure ?? run.death)?.reason ?? "the broker keeps crashing");
  const blockedBy = plays.flatMap(({ outcome }) => outcome?.crashes ?? []).at(-1)?.blamedId;
  const unfinished: CheckOutcome = { result: "skipped", reason, ...(blockedBy && { blockedBy }) };
  for (const play of plays) play.outcome ??= unfinished;
  return plays;
}

/** One attempt to play some checks to their end. */
class SharedAttempt {
  /** The crash that has ended it early, and the only check that was sending requests then. */
  crash: BrokerCrash | undefined;
  suspect: DurabilityPlay | undefined;
  readonly #context: DurabilityContext;
  readonly #plays: readonly DurabilityPlay[];
  readonly #takesTurns: boolean;

  constructor(context: DurabilityContext, plays: readonly DurabilityPlay[], takesTurns: boolean) {
    this.#context = context;
    this.#plays = plays;
    this.#takesTurns = takesTurns;
  }

  async play(onRound: () => void): Promise<void> {
    const { signals, starts } = scheduleRestarts(this.#plays.map(({ plan }) => plan.signals));
    let lastRestart: DurabilityPlay["earlierRestart"];
    for (let round = 0; round <= signals.length; round++) {
      const listActive = (): DurabilityPlay[] =>
        this.#plays.filter(({ outcome }, index) => !outcome && starts[index]! <= round);
      for (const play of listActive()) if (play.scene.life === 0) play.earlierRestart = lastRestart;
      await this.#runAll(listActive(), (play) => play.beginPhase());
      await this.#runAll(listActive(), (play) => play.endPhase());
      onRound();
      const [first] = listActive();
      if (!first || this.#isOver) continue;
      lastRestart = { signal: signals[round]!, checkId: first.plan.id };
      await this.#restart(listActive(), lastRestart.signal);
    }
  }

  get #isOver(): boolean {
    const { run, stage } = this.#context;
    return Boolean(this.crash ?? run.death ?? run.supervisor?.failure ?? stage.clock.signal?.aborted);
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
      this.crash = (await run.supervisor.watch("durability", work, () => listUnsure().length > 0)).crash;
    else {
      await work();
      const death = listUnsure().length > 0 && (await run.links.deathOf(run.links.target.endpoint));
      const reason = `the broker stopped responding during the durability checks: ${death}. To go on after a crash, put the broker's command after --`;
      if (death)
        run.death = new KwireError(reason, { code: "invalid-value", location: run.links.target.endpoint.text });
    }
    await endIfHanging(run, "durability");
    if (this.#isOver) for (const play of listUnsure()) play.outcome = undefined;
    if (this.crash && plays.length === 1) this.suspect = plays[0];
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
    if (!supervisor.broker.isRunning || plays.some(({ outcome }) => outcome))
      await this.#watch(plays, () => Promise.all(workers));
    if (this.#isOver) return void (await Promise.all(workers));
    hasSignalled = true;
    const wasEnough = await supervisor.restart(signal, async () => {
      await Promise.all(workers);
      const node = await run.cluster.findRunningNode();
      for (const play of node ? this.#plays : [])
        play.outcome ??= {
          result: "skipped",
          reason: `${node!.text} still responds after the stop. The command must run all nodes`,
        };
    });
    producerIds.noteRestart();
    for (const play of plays.filter(({ outcome }) => !outcome)) {
      const { failedRestart } = supervisor;
      play.noteRestart(signal, wasEnough);
      if (failedRestart) play.fail(describeFailedRestart(failedRestart.reason), { failedRestart });
      else if (!wasEnough) play.fail(describeIgnoredSignal(run.links.target.timeoutMs));
    }
    if (wasEnough) return;
    // kwire doesn't wait for an ignored SIGTERM a second time.
    const blocked: CheckOutcome = {
      result: "skipped",
      reason: "the broker ignores SIGTERM",
      blockedBy: plays[0]!.plan.id,
    };
    for (const play of this.#plays) if (play.plan.signals.includes("SIGTERM")) play.outcome ??= blocked;
  }
}

function describeFailedRestart(reason: string): FaultFacts {
  const title = "the broker doesn't start again";
  return { title, found: `Then ${reason}.`, expected: "Kafka starts, with its data.", isRefusal: true };
}

function describeIgnoredSignal(timeoutMs: number): FaultFacts {
  return {
    title: "the broker doesn't exit",
    key: IGNORES_SIGTERM,
    found: `It still ran ${(PROCESS_TIMEOUTS.stop * timeoutMs) / 1000} s after SIGTERM, so kwire had to send SIGKILL.`,
    expected: "Kafka exits by itself. If your broker needs longer, raise --timeout.",
    isRefusal: true,
  };
}

function blameForCrash(play: DurabilityPlay, crash: BrokerCrash): void {
  const after = nameSuspects(crash).join(" or ");
  const found = `Your broker ${describeEnding(crash)} after ${after}.`;
  play.fail({ title: describeCrash(crash), found, expected: "Kafka responds." }, { crashes: [crash] });
  // After a control, another client may still get through.
  if (play.plan.isControl) play.scene.context.run.links.recent.giveUp(after, "closed");
  else crash.blamedId = play.plan.id;
}
