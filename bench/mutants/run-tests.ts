import { join } from "node:path";
import { BaseSequencer, startVitest, type TestCase, type TestSpecification } from "vitest/node";
import type { Trial } from "./runner.ts";

/** What all tests did to the mutants. */
export interface Outcome {
  caught: Set<number>;
  reached: Set<number>;
  slowTests: number;
  /** Tests that fail without mutants catch none. */
  errors: string[];
}

/**
 * Runs test files in their order, in one process.
 * @param sources the code that takes the place of each file
 */
export async function runTests(files: readonly string[], sources: ReadonlyMap<string, string>): Promise<Outcome> {
  const trials: Trial[] = [];
  const errors: string[] = [];
  const reporter = {
    onTestCaseResult(test: TestCase): void {
      const { trial } = test.meta();
      if (trial) trials.push(trial);
      for (const { message } of test.result().errors ?? []) errors.push(`${test.fullName}: ${message}`);
    },
  };
  class InOrder extends BaseSequencer {
    override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
      return specifications.toSorted((a, b) => files.indexOf(a.moduleId) - files.indexOf(b.moduleId));
    }
  }
  const vitest = await startVitest(
    [],
    {
      config: false,
      root: join(import.meta.dirname, "../.."),
      include: [...files],
      watch: false,
      update: "none",
      // The cache would have the mutants of an earlier run.
      fsModuleCache: false,
      isolate: false,
      maxWorkers: 1,
      testTimeout: 0,
      hookTimeout: 0,
      runner: join(import.meta.dirname, "runner.ts"),
      sequence: { sequencer: InOrder },
      reporters: [reporter],
    },
    { plugins: [{ name: "mutants", enforce: "pre", load: (file) => sources.get(file) }] },
  );
  for (const module of vitest.state.getTestModules()) for (const { message } of module.errors()) errors.push(message);
  for (const error of vitest.state.getUnhandledErrors()) errors.push((error as Error).message);
  await vitest.close();
  return {
    caught: new Set(trials.flatMap(({ caught }) => caught)),
    reached: new Set(trials.flatMap(({ reached }) => reached)),
    slowTests: trials.filter(({ isSlow }) => isSlow).length,
    errors,
  };
}
