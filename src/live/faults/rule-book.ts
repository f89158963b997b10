import { counted, KwireError } from "../../core/error/index.ts";
import type { Fault, Faults } from "./faults.ts";
import { parseRule } from "./parse-rule.ts";
import type { Rule } from "./rule.ts";

const MAX_RULES = 1000;

/** A rule with its counters. */
export class ArmedRule implements Fault {
  readonly id: number;
  readonly rule: string;
  hits = 0;
  readonly #parsed: Rule;
  readonly #book: Set<ArmedRule>;
  readonly #waiters = new Set<() => void>();
  #matches = 0;

  constructor(id: number, parsed: Rule, book: Set<ArmedRule>) {
    this.id = id;
    this.rule = parsed.text;
    this.#parsed = parsed;
    this.#book = book;
  }

  get parsed(): Rule {
    return this.#parsed;
  }

  get isActive(): boolean {
    return this.hits < this.#parsed.times && this.#book.has(this);
  }

  /**
   * Counts a request that matches, and makes its fault if one is due.
   * @param make returns undefined if the request has no place for the fault. It doesn't count then.
   */
  offer<Result>(make: () => Result | undefined): Result | undefined {
    if (!this.isActive) return undefined;
    const position = this.#matches + 1 - this.#parsed.skip;
    const isDue = position > 0 && position % this.#parsed.every === 0;
    const result = isDue ? make() : undefined;
    if (!isDue || result) this.#matches++;
    if (!result) return undefined;
    this.hits++;
    for (const check of this.#waiters) check();
    return result;
  }

  waitForHits(count = 1, { timeoutMs = 30_000 }: { timeoutMs?: number } = {}): Promise<void> {
    return new Promise((resolve, reject) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(check);
        if (this.hits >= count) return resolve();
        const location = `rule ${JSON.stringify(this.rule)}`;
        reject(new KwireError(`expected ${counted(count, "hit")}, got ${this.hits}`, { code: "limit", location }));
      };
      const check = (): void => {
        if (this.hits >= count || !this.isActive) finish();
      };
      const timer = setTimeout(finish, Math.min(timeoutMs, 2 ** 31 - 1));
      this.#waiters.add(check);
      check();
    });
  }

  remove(): void {
    this.#book.delete(this);
    for (const check of this.#waiters) check();
  }
}

/** Keeps rules in the order in which they were added. */
export class RuleBook implements Faults {
  readonly #rules = new Set<ArmedRule>();
  #lastId = 0;

  add(text: string): Fault {
    const parsed = parseRule(text);
    if (this.#rules.size >= MAX_RULES)
      throw new KwireError(`expected at most ${MAX_RULES} rules: remove some first`, { code: "limit" });
    const rule = new ArmedRule(++this.#lastId, parsed, this.#rules);
    this.#rules.add(rule);
    return rule;
  }

  list(): Fault[] {
    return [...this.#rules];
  }

  reset(): void {
    for (const rule of this.#rules) rule.remove();
  }

  /** Returns the rules that can still hit a request of an API. */
  activeFor(apiKey: number): ArmedRule[] {
    return [...this.#rules].filter(
      ({ isActive, parsed }) => isActive && (parsed.apis?.some((api) => api.apiKey === apiKey) ?? true),
    );
  }
}
