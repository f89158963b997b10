import { subscribe } from "node:diagnostics_channel";
import { relative } from "node:path";
import { inject, type RunnerTask, type RunnerTestCase, type RunnerTestSuite, TestRunner } from "vitest";
import { Dice } from "../../test/troubleshoot/ledger/simulation/dice.ts";
import { shuffled } from "./shuffled.ts";
import { Switchboard } from "./switchboard.ts";

/** `switch` repeats each test with the mutants of its file. `fixed` runs each test once, with mutants that are always on. */
export type Plan = { mode: "switch"; mutantsByFile: Record<string, string[]> } | { mode: "fixed"; mutants: string[] };

/** What the tests of one file did to the mutants, in the mode `switch`. */
export interface Trial {
  reached: string[];
  caught: string[];
  /** A switch came too late for these: their code ran in a hook, only once, or in a test that can't be repeated. */
  untried: string[];
  /** The same for code that ran during the import. Later files get that module without running it again. */
  imported: string[];
  /** Other processes and threads load the source without mutants. */
  startsProcess: boolean;
}

declare module "vitest" {
  interface TaskMeta {
    trial?: Trial;
  }
  interface ProvidedContext {
    plan: Plan;
  }
}

/** In the mode `fixed`, a test or an import with more steps than this is in an endless loop. */
const MAX_STEPS = 500_000_000;
/** A mutant can hide another one, for example by marking its wrong number as inexact. So groups are small, and vary. */
const MAX_TOGETHER = 10;

const switchboard = new Switchboard();
const dice = new Dice(1);
const caught = new Set<string>();
let trial: Trial;
let reachedInHooks = new Set<string>();
Object.assign(globalThis, { switchboard });
for (const channel of ["child_process", "worker_threads"]) subscribe(channel, () => (trial.startsProcess = true));

/** Runs tests as the provided {@link Plan} says. */
export default class MutantRunner extends TestRunner {
  override async importFile(...[path, source]: Parameters<TestRunner["importFile"]>): Promise<void> {
    const plan = inject("plan");
    trial = { reached: [], caught: [], untried: [], imported: [], startsProcess: false };
    if (plan.mode === "switch" && plan.mutantsByFile[relative(this.config.root, path)]!.every((id) => caught.has(id)))
      return;
    const reached = switchboard.turnOn(plan.mode === "fixed" ? plan.mutants : [], MAX_STEPS);
    await super.importFile(path, source);
    trial.imported = [...reached];
    if (plan.mode === "switch") reachedInHooks = switchboard.turnOn([]);
  }

  async runTask(task: RunnerTestCase): Promise<void> {
    const plan = inject("plan");
    const test = TestRunner.getTestFn(task);
    const repeat = (): unknown => {
      // This resets the counts of snapshots and assertions.
      this.onBeforeTryTask(task, { retry: 0, repeats: 0 });
      return test();
    };
    if (plan.mode === "switch") return tryMutants(repeat);
    // One failure is enough.
    if (task.file.tasks.some(hasFailed)) return;
    switchboard.turnOn(plan.mutants, MAX_STEPS);
    await test();
  }

  override async onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    if (suite === suite.file) suite.meta.trial = { ...trial, untried: [...trial.untried, ...reachedInHooks] };
    await super.onAfterRunSuite(suite);
  }
}

function hasFailed(task: RunnerTask): boolean {
  return task.result?.state === "fail" || (task.type === "suite" && task.tasks.some(hasFailed));
}

/**
 * Runs a test without mutants, and then with those that it reaches. They are on together, and a group that fails is
 * halved. A mutant only counts as caught if the test fails with it alone. So the score can be too low, but not too high.
 */
async function tryMutants(test: () => unknown): Promise<void> {
  const { failure, reached, steps } = await switchboard.run(test, []);
  const left = shuffled([...reached], dice).filter((id) => !caught.has(id));
  trial.reached.push(...left);
  if (failure) {
    trial.untried.push(...left);
    throw failure.error;
  }
  const found: string[] = [];
  const groups = Math.ceil(left.length / MAX_TOGETHER);
  for (let group = 0; group < groups; group++) {
    const mutants = left.filter((_, index) => index % groups === group);
    found.push(...(await findCaught(test, mutants, 100_000 + 20 * steps)));
  }
  // A test that can't be repeated fails with any mutant.
  if (found.length > 0 && (await switchboard.run(test, [])).failure) {
    trial.untried.push(...left);
    return;
  }
  for (const id of found) caught.add(id);
  trial.caught.push(...found);
}

async function findCaught(test: () => unknown, mutants: readonly string[], maxSteps: number): Promise<string[]> {
  const { failure, reached } = await switchboard.run(test, mutants, maxSteps);
  if (!failure) {
    // Another mutant can keep the test from coming to this one, and so can a cache.
    const hidden = mutants.filter((id) => !reached.has(id));
    if (hidden.length === mutants.length) trial.untried.push(...hidden);
    return hidden.length > 0 && hidden.length < mutants.length ? findCaught(test, hidden, maxSteps) : [];
  }
  if (mutants.length === 1) return [...mutants];
  const half = mutants.length >> 1;
  const first = await findCaught(test, mutants.slice(0, half), maxSteps);
  return first.concat(await findCaught(test, mutants.slice(half), maxSteps));
}
