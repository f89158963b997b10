import { showProgress } from "./progress.ts";
import type { TestPool } from "./test-pool.ts";

/** Finds out which mutants the tests catch. */
export class Hunt {
  readonly caught: Set<string> = new Set();
  readonly reached: Set<string> = new Set();
  /** Test files that fail without mutants, or that ended early. */
  readonly brokenFiles: Set<string> = new Set();
  readonly filesWithProcesses: Set<string> = new Set();
  readonly #pool: TestPool;
  readonly #mutantsByFile: ReadonlyMap<string, string[]>;
  /** Test files that have passed without mutants. */
  readonly #passedFiles = new Set<string>();
  /** The mutants that each test file has yet to try. */
  readonly #untried = new Map<string, Set<string>>();

  /** @param mutantsByFile the mutants that each test file imports, in the order in which the files run */
  constructor(pool: TestPool, mutantsByFile: ReadonlyMap<string, string[]>) {
    this.#pool = pool;
    this.#mutantsByFile = mutantsByFile;
  }

  /** Whether a mutant is alive, although a test that might catch it hasn't run with it. */
  isUndecided(id: string): boolean {
    return !this.caught.has(id) && [...this.#untried.values()].some((ids) => ids.has(id));
  }

  /** The fast pass: runs all files once, and switches mutants on while it repeats a test. */
  async switchMutants(): Promise<void> {
    const files = [...this.#mutantsByFile.keys()];
    const imported = new Set<string>();
    let endedCount = 0;
    const plan = { mode: "switch" as const, mutantsByFile: Object.fromEntries(this.#mutantsByFile) };
    const results = await this.#pool.run(files, plan, ({ file, trial }) => {
      for (const id of trial?.caught ?? []) this.caught.add(id);
      for (const id of trial?.imported ?? []) imported.add(id);
      if (trial?.startsProcess) this.filesWithProcesses.add(file);
      showProgress(`Ran ${++endedCount} of ${files.length} test files. Caught: ${this.caught.size}.`);
    });
    for (const [file, ids] of this.#mutantsByFile) {
      const { trial, hasFailed } = results.find((result) => result.file === file) ?? { hasFailed: true };
      const untried = hasFailed ? ids : [...(trial?.untried ?? []), ...ids.filter((id) => imported.has(id))];
      this.#untried.set(file, new Set(untried));
      if (!hasFailed) this.#passedFiles.add(file);
      for (const id of [...(trial?.reached ?? []), ...(trial?.untried ?? []), ...imported]) this.reached.add(id);
    }
  }

  /** The slow pass: starts files again, with the undecided mutants on from the start. */
  async restartWithMutants(): Promise<void> {
    for (;;) {
      const files = [...this.#untried.keys()].filter((file) => this.#listUntried(file).length > 0);
      if (files.length === 0) return;
      const mutants = [...new Set(files.flatMap((file) => this.#listUntried(file)))];
      const status = `Restarting ${files.length} test files with ${mutants.length} mutants. Caught: ${this.caught.size}.`;
      const results = await this.#pool.run(files, { mode: "fixed", mutants }, () => showProgress(status));
      const failureAt = results.findIndex(({ hasFailed }) => hasFailed);
      for (const { file } of failureAt === -1 ? results : results.slice(0, failureAt)) this.#untried.delete(file);
      // A mutant can also end the process, so that its file has no result.
      const suspect = results[failureAt]?.file ?? files.find((file) => this.#untried.has(file));
      if (suspect !== undefined) await this.#examine(suspect);
    }
  }

  #listUntried(file: string): string[] {
    return this.brokenFiles.has(file) ? [] : [...this.#untried.get(file)!].filter((id) => !this.caught.has(id));
  }

  async #examine(file: string): Promise<void> {
    if (!this.#passedFiles.has(file) && (await this.#fails(file, []))) {
      this.brokenFiles.add(file);
      return;
    }
    await this.#bisect(file, this.#listUntried(file), true);
    this.#untried.delete(file);
  }

  /** Returns whether the file fails with these mutants. A single one always gets a run, so that it is caught alone. */
  async #bisect(file: string, mutants: string[], isSuspected: boolean): Promise<boolean> {
    showProgress(`Trying ${mutants.length} mutants with ${file}. Caught: ${this.caught.size}.`);
    const needsRun = mutants.length === 1 || !isSuspected;
    if (needsRun && !(await this.#fails(file, mutants))) return false;
    if (mutants.length === 1) this.caught.add(mutants[0]!);
    else {
      const half = mutants.length >> 1;
      const hasFirstFailed = await this.#bisect(file, mutants.slice(0, half), false);
      await this.#bisect(file, mutants.slice(half), !hasFirstFailed);
    }
    return true;
  }

  async #fails(file: string, mutants: string[]): Promise<boolean> {
    const [result] = await this.#pool.run([file], { mode: "fixed", mutants });
    return result?.hasFailed ?? true;
  }
}
