import { createHash } from "node:crypto";
import { type ClientCounter, ClientCounters } from "./client-counters.ts";
import type { Rule } from "./rule.ts";
import type { RequestSender } from "./sender.ts";

/** Chooses which of a rule's matches get its fault. */
export class Trigger {
  /** How many requests it could have hit. */
  matches = 0;
  readonly #rule: Rule;
  readonly #seed: number;
  readonly #clients: ClientCounters;

  constructor(rule: Rule, seed: number) {
    this.#rule = rule;
    this.#seed = seed;
    this.#clients = new ClientCounters(rule.filter);
  }

  /**
   * Counts a request that matches, and makes its fault if one is due.
   * @param make gets the rule with this hit's amount. It returns undefined if the request has no place for the fault,
   * which doesn't count then.
   */
  offer<Result>(sender: RequestSender, make: (rule: Rule) => Result | undefined): Result | undefined {
    const { perClient, within } = this.#rule;
    const counters = perClient || within ? this.#clients.of(sender) : [];
    const isDueForAll = !perClient && this.#isDue(this.matches);
    const due = counters.filter((counter) => isDueForAll || this.#isDueFor(counter));
    const isDue = isDueForAll || due.length > 0;
    const result = isDue ? make(this.#withAmount(isDueForAll ? this.matches : due[0]!.matches)) : undefined;
    if (isDue && !result) return undefined;
    this.matches++;
    for (const counter of counters) counter.matches++;
    for (const counter of due) this.#clients.countHit(counter);
    return result;
  }

  #isDueFor({ matches, hits }: ClientCounter): boolean {
    const { perClient = 0, within = Number.POSITIVE_INFINITY, skip } = this.#rule;
    const isOverdue = hits === 0 && matches + 1 - skip >= within;
    return isOverdue || (hits < perClient && this.#isDue(matches));
  }

  #isDue(earlierMatches: number): boolean {
    const { skip, every, chance } = this.#rule;
    const position = earlierMatches + 1 - skip;
    return position > 0 && position % every === 0 && (chance === 1 || this.#draw(earlierMatches).forChance < chance);
  }

  #withAmount(earlierMatches: number): Rule {
    const { amount, maxAmount } = this.#rule;
    if (amount === maxAmount) return this.#rule;
    const { forAmount } = this.#draw(earlierMatches);
    return { ...this.#rule, amount: amount + Math.floor(forAmount * (maxAmount - amount + 1)) };
  }

  /** The draw depends only on the seed, the rule and the match's number. So other rules and random names don't shift it. */
  #draw(earlierMatches: number): { forChance: number; forAmount: number } {
    const bytes = createHash("sha256").update(`${this.#seed} ${earlierMatches} ${this.#rule.text}`).digest();
    return { forChance: bytes.readUInt32BE(0) / 2 ** 32, forAmount: bytes.readUInt32BE(4) / 2 ** 32 };
  }
}
