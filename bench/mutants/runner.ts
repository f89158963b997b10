import { type RunnerTestCase, TestRunner } from "vitest";
import { Dice } from "../../test/troubleshoot/ledger/simulation/dice.ts";
import { shuffled } from "./shuffled.ts";
import { Switchboard } from "./switchboard.ts";

/** What one test did to the mutants that were left. */
export interface Trial {
  reached: number[];
  caught: number[];
  isSlow: boolean;
}

declare module "vitest" {
  interface TaskMeta {
    trial?: Trial;
  }
}

/** A test with more steps than this isn't used. */
const MAX_STEPS = 5_000_000;
/** A mutant can hide another one, for example by marking its wrong number as inexact. So groups are small, and vary. */
const MAX_TOGETHER = 10;

const switchboard = new Switchboard();
const dice = new Dice(1);
const caught = new Set<number>();
Object.assign(globalThis, { switchboard });

/**
 * Runs each test without mutants, and then with those that it reaches. They are on together, and a group that fails is
 * halved. A mutant only counts as caught if the test fails with it alone. So the score can be too low, but not too high.
 */
export default class MutantRunner extends TestRunner {
  async runTask(task: RunnerTestCase): Promise<void> {
    const test = TestRunner.getTestFn(task);
    const { failure, reached, steps } = await switchboard.run(test, [], MAX_STEPS);
    const isSlow = steps > MAX_STEPS;
    if (failure && !isSlow) throw failure.error;
    const left = shuffled(isSlow ? [] : [...reached].filter((id) => !caught.has(id)), dice);
    const found: number[] = [];
    const groups = Math.ceil(left.length / MAX_TOGETHER);
    for (let group = 0; group < groups; group++) {
      const mutants = left.filter((_, i) => i % groups === group);
      for (const id of await caughtBy(test, mutants, 100_000 + 20 * steps)) found.push(id);
    }
    // A test that can't be repeated fails with any mutant.
    const again = found.length > 0 ? await switchboard.run(test, [], MAX_STEPS) : undefined;
    if (again?.failure) throw again.failure.error;
    for (const id of found) caught.add(id);
    task.meta.trial = { reached: left, caught: found, isSlow };
  }
}

async function caughtBy(test: () => unknown, mutants: readonly number[], maxSteps: number): Promise<number[]> {
  const { failure, reached } = await switchboard.run(test, mutants, maxSteps);
  if (mutants.length === 1) return failure ? [...mutants] : [];
  if (!failure) {
    // A mutant can keep the test from coming to another one.
    const hidden = mutants.filter((id) => !reached.has(id));
    return hidden.length > 0 && hidden.length < mutants.length ? caughtBy(test, hidden, maxSteps) : [];
  }
  const half = mutants.length >> 1;
  const first = await caughtBy(test, mutants.slice(0, half), maxSteps);
  return first.concat(await caughtBy(test, mutants.slice(half), maxSteps));
}
