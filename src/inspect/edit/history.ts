/** Maximum size of all states together, in bytes of messages. */
const MAX_BYTES = 64 << 20;
/** Edits of the same place within this time are undone together. */
const MERGE_MS = 800;

interface Step<T> {
  state: T;
  size: number;
  what: string;
  at: number;
}

/** States for undo and redo. The oldest edits are dropped if all states together have more than 64 MiB. */
export class History<T> {
  #steps: Step<T>[];
  #index = 0;

  /** @param size returns the size of a state in bytes */
  constructor(state: T, size: number) {
    this.#steps = [{ state, size, what: "", at: 0 }];
  }

  get state(): T {
    return this.#steps[this.#index]!.state;
  }

  /** The states after the first one, and how many of them are applied. */
  get edits(): { states: T[]; applied: number } {
    return { states: this.#steps.slice(1).map(({ state }) => state), applied: this.#index };
  }

  get canUndo(): boolean {
    return this.#index > 0;
  }

  get canRedo(): boolean {
    return this.#index < this.#steps.length - 1;
  }

  /**
   * Adds a state and drops those that were undone.
   * @param what place that was changed: quick changes of the same place are one step
   * @param now time in ms
   */
  push(state: T, size: number, what: string, now: number): void {
    const current = this.#steps[this.#index]!;
    this.#steps.length = this.#index + 1;
    const merges = what !== "" && current.what === what && now - current.at < MERGE_MS && this.#index > 0;
    if (merges) this.#steps.pop();
    this.#steps.push({ state, size, what, at: now });
    this.#index = this.#steps.length - 1;
    let total = this.#steps.reduce((sum, step) => sum + step.size, 0);
    while (total > MAX_BYTES && this.#steps.length > 2) {
      total -= this.#steps.splice(1, 1)[0]!.size;
      this.#index -= 1;
    }
  }

  undo(): T {
    if (this.canUndo) this.#index -= 1;
    return this.state;
  }

  redo(): T {
    if (this.canRedo) this.#index += 1;
    return this.state;
  }
}
