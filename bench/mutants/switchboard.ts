/** What happened in one run of a test. */
export interface Run {
  /** Undefined if it passed. */
  failure: { error: unknown } | undefined;
  /** The mutants whose code it came to. */
  reached: Set<number>;
  steps: number;
}

/** A test that waits for a lost response makes no steps, so only a clock can end it. */
const MAX_WAIT_MS = 30_000;

/** Turns mutants on and off, and ends endless loops. It counts steps instead of time, so a busy machine changes nothing. */
export class Switchboard {
  readonly #loaders: (() => void)[] = [];
  #on: ReadonlySet<number> = new Set();
  #reached = new Set<number>();
  #steps = 0;
  #maxSteps = Number.POSITIVE_INFINITY;

  isOn(id: number): boolean {
    this.#reached.add(id);
    if (!this.#on.has(id)) return false;
    this.step();
    return true;
  }

  step(): void {
    if (++this.#steps > this.#maxSteps) throw new Error(`expected at most ${this.#maxSteps} steps`);
  }

  /** Sets a constant of a module: now, and before each run. */
  load(loader: () => void): void {
    this.#loaders.push(loader);
    loader();
  }

  async run(test: () => unknown, mutants: readonly number[], maxSteps: number): Promise<Run> {
    const run: Run = { failure: undefined, reached: new Set(), steps: 0 };
    try {
      this.#reset(mutants, run.reached, maxSteps);
      await limitWait(test);
    } catch (error) {
      run.failure = { error };
    }
    run.steps = this.#steps;
    this.#reset([], new Set(), Number.POSITIVE_INFINITY);
    return run;
  }

  #reset(mutants: readonly number[], reached: Set<number>, maxSteps: number): void {
    this.#on = new Set(mutants);
    this.#reached = reached;
    this.#steps = 0;
    this.#maxSteps = maxSteps;
    for (const loader of this.#loaders) loader();
  }
}

async function limitWait(test: () => unknown): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`expected an end within ${MAX_WAIT_MS} ms`)), MAX_WAIT_MS);
  });
  try {
    await Promise.race([test(), timeout]);
  } finally {
    clearTimeout(timer);
  }
}
