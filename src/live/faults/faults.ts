/** A rule that a tap has, with its hits. */
export interface Fault {
  /** Counts from 1, and is never used again. */
  readonly id: number;
  /** The rule's text. */
  readonly rule: string;
  /** Number of requests that the rule has changed. For `down`, of connections that it has ended. */
  readonly hits: number;
  /** Waits until the rule has this many hits: 1 by default. Rejects after 30 seconds by default, or if the rule is removed. */
  waitForHits(count?: number, options?: { timeoutMs?: number }): Promise<void>;
  /** Removes the rule. Requests that it has already hit still get their fault. */
  remove(): void;
}

/** The rules of a tap. */
export interface Faults {
  /**
   * Adds a rule such as `Produce topic=orders error=NOT_LEADER_OR_FOLLOWER times=3`.
   * @throws KwireError `usage` if the rule is wrong
   */
  add(rule: string): Fault;
  /** Returns the rules, oldest first. */
  list(): Fault[];
  /** Removes all rules. */
  reset(): void;
}
