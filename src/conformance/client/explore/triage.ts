import { hasFailed } from "../../shared/index.ts";
import type { FaultCase } from "../fault-cases/fault-case.ts";
import { type CaseRunner, type CaseTrial, splitTrial } from "./case-runner.ts";
import {
  countSteps,
  type ExploredFinding,
  isStop,
  listIngredients,
  listTriggers,
  nameFinding,
  nameSymptom,
  removeTriggers,
} from "./findings.ts";
import { shrinkCase } from "./shrink-case.ts";

/** What the triage needs from its exploration. */
interface TriageSettings {
  /** After this long without progress, a run is an alarm. */
  alarmMs: number;
  /** After this long, a stall is confirmed. */
  stallMs: number;
  isKnown(id: string): boolean;
  /** Gets each new failure as soon as it is certain. */
  onFailure(finding: ExploredFinding): void;
  onError(error: unknown): void;
}

type ShrunkCase = Required<Pick<ExploredFinding, "trial" | "replays">>;

const REPLAY_COUNT = 5;
const MAX_WAITING = 10;
const MAX_SHRINKS = 3;
const MAX_VARIANTS = 2;
const NO_TIME = "The run ended before kwire could confirm it.";

/** Turns the alarms of an exploration into one small case for each bug. */
export class AlarmTriage {
  readonly findings: Map<string, ExploredFinding> = new Map();
  /** After this time, in ms since 1970, no further alarm or smaller case is tried. */
  deadline: number = Infinity;
  readonly #runner: CaseRunner;
  readonly #settings: TriageSettings;
  /** By symptom. The alarms of one symptom take turns, because the first may explain the others. */
  readonly #waiting = new Map<string, CaseTrial[]>();
  readonly #tasks = new Set<Promise<void>>();
  /** The ingredients of each case that is known to fail. */
  readonly #causes = new Map<string, string[]>();

  constructor(runner: CaseRunner, settings: TriageSettings) {
    this.#runner = runner;
    this.#settings = settings;
  }

  /** Whether a case would probably show a bug that is already found. */
  isExplained(faultCase: FaultCase): boolean {
    const ingredients = listIngredients(faultCase);
    return [...this.#causes.values()].some((cause) => cause.every((ingredient) => ingredients.includes(ingredient)));
  }

  /** Takes a run that didn't pass. */
  add(trial: CaseTrial): void {
    if (!hasFailed(trial.result)) this.#count(nameFinding(trial), trial);
    else if (isStop(trial.result)) this.#addStop(trial);
    else this.#addWrongResult(trial);
  }

  /** Waits until each alarm is examined. */
  async finish(): Promise<void> {
    while (this.#tasks.size > 0) await Promise.all(this.#tasks);
  }

  /** Repeats each stall or stop while no other adapter is working, and with more patience. */
  async confirmStops(): Promise<void> {
    const { stallMs, onFailure } = this.#settings;
    const confirm = async (finding: ExploredFinding): Promise<void> => {
      const { trial: smallest, replays, variants = [] } = finding;
      const tries = replays!.failed < REPLAY_COUNT ? [smallest, smallest, smallest] : [smallest];
      for (const alarm of [...tries, ...variants]) {
        const parts = splitTrial(await this.#runner.runAlone(alarm.faultCase, stallMs));
        const trial = parts.find(({ result }) => isStop(result));
        if (trial)
          return onFailure(
            Object.assign(finding, {
              trial,
              doubt: undefined,
              replays: alarm === smallest ? replays : { failed: 1, total: 1 },
            }),
          );
        for (const part of parts) if (hasFailed(part.result)) this.add(part);
      }
      finding.doubt = `It didn't happen again when it ran alone, with a timeout of ${stallMs / 1000} s.`;
    };
    this.deadline = 0;
    for (const finding of [...this.findings.values()])
      if (finding.doubt && finding.replays) this.#start(confirm(finding));
    await this.finish();
  }

  #start(work: Promise<void>): void {
    const task = work.catch(this.#settings.onError).finally(() => this.#tasks.delete(task));
    this.#tasks.add(task);
  }

  /** Counts a case for a finding. Until that is shrunk, it shows the case with the fewest steps. */
  #count(id: string, trial: CaseTrial, doubt?: string): ExploredFinding {
    const finding = this.findings.get(id) ?? { id, trial, caseCount: 0, doubt };
    if (!finding.replays && countSteps(trial.faultCase) < countSteps(finding.trial.faultCase))
      Object.assign(finding, { trial, doubt });
    finding.caseCount++;
    this.findings.set(id, finding);
    return finding;
  }

  #countUnconfirmed(trial: CaseTrial, doubt: string): void {
    this.#count(`explore/${nameSymptom(trial.result)}/unconfirmed`, trial, doubt);
  }

  /** The cluster's log proves it, so it counts even if it never repeats. */
  #addWrongResult(trial: CaseTrial): void {
    const finding = this.#count(nameFinding(trial), trial);
    if (this.#settings.isKnown(finding.id)) return this.#avoid(trial);
    if (finding.caseCount === 1) this.#settings.onFailure(finding);
    this.#enqueue(trial, async (alarm) => {
      // A later case of the same bug may repeat more reliably, or shrink further.
      const { replays, trial: smallest, shrinkCount = 0 } = finding;
      const isGoodEnough = replays?.failed === REPLAY_COUNT && smallest.faultCase.faults.length <= 2;
      if (isGoodEnough || shrinkCount === MAX_SHRINKS || Date.now() > this.deadline) return;
      if (replays && (await this.#replay(alarm, 2)).length < 2) return;
      finding.shrinkCount = shrinkCount + 1;
      keepBetterCase(finding, await this.#shrink(alarm));
    });
  }

  #addStop(trial: CaseTrial): void {
    const examine = (alarm: CaseTrial): Promise<void> =>
      this.#examineStop(alarm).catch((error) => {
        this.#countUnconfirmed(alarm, NO_TIME);
        this.#settings.onError(error);
      });
    if (this.#findSuspect(trial)?.isOnlySuspect) this.#start(examine(trial));
    else if (!this.#enqueue(trial, examine)) this.#countUnconfirmed(trial, "Too many other alarms were waiting.");
  }

  /** Returns false if too many alarms are waiting. */
  #enqueue(trial: CaseTrial, examine: (alarm: CaseTrial) => Promise<void>): boolean {
    const symptom = nameSymptom(trial.result);
    const queue = this.#waiting.get(symptom) ?? [];
    if (queue.length >= MAX_WAITING) return false;
    queue.push(trial);
    queue.sort((a, b) => countSteps(a.faultCase) - countSteps(b.faultCase));
    if (this.#waiting.has(symptom)) return true;
    this.#waiting.set(symptom, queue);
    const examineAll = async (): Promise<void> => {
      while (queue.length > 0) await examine(queue.shift()!);
      this.#waiting.delete(symptom);
    };
    this.#start(examineAll());
    return true;
  }

  /** Finds an earlier stop that an alarm may repeat, and the alarm's case without that stop's triggers. */
  #findSuspect(alarm: CaseTrial): { finding: ExploredFinding; others: FaultCase; isOnlySuspect: boolean } | undefined {
    const alarmTriggers = listTriggers(alarm.faultCase);
    for (const finding of this.findings.values()) {
      if (!finding.replays?.failed || nameSymptom(finding.trial.result) !== nameSymptom(alarm.result)) continue;
      const hasSameId = finding.id === nameFinding(alarm);
      const triggers = hasSameId ? alarmTriggers : listTriggers(finding.trial.faultCase);
      if ((triggers.length === 0 && !hasSameId) || !triggers.every((trigger) => alarmTriggers.includes(trigger)))
        continue;
      const isOnlySuspect = triggers.length === alarmTriggers.length;
      return { finding, others: removeTriggers(alarm.faultCase, triggers), isOnlySuspect };
    }
    return undefined;
  }

  async #examineStop(alarm: CaseTrial): Promise<void> {
    const suspect = this.#findSuspect(alarm);
    const needsReplay = !suspect?.isOnlySuspect;
    if (needsReplay && Date.now() > this.deadline) return this.#countUnconfirmed(alarm, NO_TIME);
    const [repeated] = needsReplay ? await this.#replay(alarm, suspect ? 1 : 2, suspect?.others) : [];
    if (suspect && repeated) return this.#examineStop(repeated);
    if (suspect) {
      const { finding } = suspect;
      finding.caseCount++;
      if (!this.isExplained(alarm.faultCase))
        finding.variants = [alarm, ...(finding.variants ?? [])].slice(0, MAX_VARIANTS);
      return this.#avoid(alarm);
    }
    if (!repeated) return this.#countUnconfirmed(alarm, "It didn't happen again in two more runs.");
    const shrunk = await this.#shrink(repeated);
    if (shrunk.replays.failed === 0)
      return this.#countUnconfirmed(alarm, `It didn't happen again in ${REPLAY_COUNT} more runs.`);
    const id = nameFinding(shrunk.trial);
    const finding = this.#count(id, shrunk.trial, this.#settings.isKnown(id) ? undefined : NO_TIME);
    keepBetterCase(finding, shrunk);
  }

  async #shrink(alarm: CaseTrial): Promise<ShrunkCase> {
    const trials = new WeakMap<FaultCase, CaseTrial>();
    const fails = async (candidate: FaultCase): Promise<boolean> => {
      const [repeated] = Date.now() > this.deadline ? [] : await this.#replay(alarm, 1, candidate);
      if (repeated) trials.set(candidate, repeated);
      return repeated !== undefined;
    };
    const trial = trials.get(await shrinkCase(alarm.faultCase, fails)) ?? alarm;
    const failed = (await this.#replay(trial, REPLAY_COUNT)).length;
    if (failed > REPLAY_COUNT / 2) this.#avoid(trial);
    return { trial, replays: { failed, total: REPLAY_COUNT } };
  }

  /** Returns the runs that show an alarm's symptom again. Any other wrong result is an alarm of its own. */
  async #replay(alarm: CaseTrial, count: number, faultCase: FaultCase = alarm.faultCase): Promise<CaseTrial[]> {
    const runs = await Promise.all(
      Array.from({ length: count }, () => this.#runner.run(faultCase, this.#settings.alarmMs)),
    );
    for (const trial of runs.flatMap(splitTrial))
      if (hasFailed(trial.result) && !isStop(trial.result) && !this.findings.has(nameFinding(trial))) this.add(trial);
    return runs.flatMap(
      (run) => splitTrial(run).find(({ result }) => nameSymptom(result) === nameSymptom(alarm.result)) ?? [],
    );
  }

  #avoid({ faultCase, result }: CaseTrial): void {
    // A case goes on after a flaw, so it can still show another bug.
    if (result.judgement?.flaw) return;
    const ingredients = listIngredients(faultCase);
    const isSmall = faultCase.faults.length <= 2 && listTriggers(faultCase).length > 0;
    if (isSmall) this.#causes.set(ingredients.join(), ingredients);
  }
}

/** Prefers the case that repeats more often, and then the one with fewer steps. */
function keepBetterCase(finding: ExploredFinding, shrunk: ShrunkCase): void {
  const moreRepeats = shrunk.replays.failed - (finding.replays?.failed ?? -1);
  const fewerSteps = countSteps(finding.trial.faultCase) - countSteps(shrunk.trial.faultCase);
  if ((moreRepeats || fewerSteps) > 0) Object.assign(finding, shrunk);
}
