/** What happened in one run of a test. */
export interface Run {
  /** Undefined if it passed. */
  failure: { error: unknown } | undefined;
  /** The mutants whose code it came to. */
  reached: Set<string>;
  steps: number;
}

/** A test that waits for a lost response makes no steps, so only a clock can end it. */
export const MAX_WAIT_MS = 30_000;

// Tests may replace the global timers.
const { setTimeout, clearTimeout } = globalThis;

/** Turns mutants on and off, and ends endless loops. It counts steps instead of time, so a busy machine changes nothing. */
export class Switchboard {
  #on: ReadonlySet<string> = new Set();
  #reached = new Set<string>();
  #steps = 0;
  #maxSteps = Number.POSITIVE_INFINITY;

  isOn(id: string): boolean {
    this.#reached.add(id);
    if (!this.#on.has(id)) return false;
    this.step();
    return true;
  }

  step(): void {
    if (++this.#steps > this.#maxSteps) throw new Error(`expected at most ${this.#maxSteps} steps`);
  }

  /** Turns on exactly these mutants. From now on, the returned set gets each mutant that the code comes to. */
  turnOn(mutants: readonly string[], maxSteps = Number.POSITIVE_INFINITY): Set<string> {
    this.#on = new Set(mutants);
    this.#reached = new Set();
    this.#steps = 0;
    this.#maxSteps = maxSteps;
    return this.#reached;
  }

  /** Runs a test with these mutants, and turns them off again. */
  async run(test: () => unknown, mutants: readonly string[], maxSteps?: number): Promise<Run> {
    const reachedBefore = this.#reached;
    const run: Run = { failure: undefined, reached: this.turnOn(mutants, maxSteps), steps: 0 };
    try {
      await limitWait(test);
    } catch (error) {
      run.failure = { error };
    }
    run.steps = this.#steps;
    this.turnOn([]);
    this.#reached = reachedBefore;
    return run;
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
