import type { GivenOffset, ScriptedLog } from "../cluster/index.ts";

/**
 * Follows where a consumer may start to read one partition. Its application gets a record long after the response, so
 * a newer commit or end never rules out what the consumer has fetched before.
 */
export class StartingPoints {
  readonly #log: ScriptedLog;
  /** In the order of their responses. */
  readonly #ends: bigint[] = [];
  /** The lowest of the latest commits between which the consumer got no records. */
  #commit = -1n;
  #hasFetchedSinceCommit = true;
  /** The index of the first end of the present reset. Undefined if the consumer has no reason for one. */
  #resetIndex: number | undefined = 0;
  /** The records of each response, and the commit of that time. */
  readonly #fetches: { first: bigint; last: bigint; commit: bigint }[] = [];
  readonly #deliveryCounts = new Map<bigint, number>();

  constructor(log: ScriptedLog) {
    this.#log = log;
  }

  /** The ends that ListOffsets has returned while the consumer had neither a commit nor a position, the lowest first. */
  get ends(): bigint[] {
    return this.#ends.toSorted((a, b) => Number(a - b));
  }

  add(given: GivenOffset): void {
    const { offset } = given;
    if (given.kind === "records") {
      this.#fetches.push({ first: offset, last: given.lastOffset, commit: this.#commit });
      this.#hasFetchedSinceCommit = true;
    } else if (given.kind === "commit") this.addCommit(offset);
    else if (this.#resetIndex !== undefined) this.#ends.push(offset);
  }

  /** @param offset -1 if the group has no commit. One outside the log also causes a reset */
  addCommit(offset: bigint): void {
    const isInLog = offset >= this.#log.startOffset && offset <= this.#log.endOffset;
    const commit = isInLog ? offset : -1n;
    if (this.#hasFetchedSinceCommit || commit < this.#commit) this.#commit = commit;
    this.#hasFetchedSinceCommit = false;
    this.#resetIndex = isInLog ? undefined : this.#ends.length;
  }

  addDelivery(offset: bigint): void {
    this.#deliveryCounts.set(offset, (this.#deliveryCounts.get(offset) ?? 0) + 1);
    const resetEnds = this.#ends.slice(this.#resetIndex ?? Infinity);
    if (resetEnds.some((end) => end <= offset)) this.#resetIndex = undefined;
  }

  /** Returns the commit that forbids another delivery of a record. Each response before that commit allows one. */
  findIgnoredCommit(offset: bigint): bigint | undefined {
    const inTime = this.#fetches.filter(
      ({ first, last, commit }) => first <= offset && offset <= last && commit <= offset,
    );
    const isPrefetched = inTime.length > (this.#deliveryCounts.get(offset) ?? 0);
    return offset < this.#commit && !isPrefetched ? this.#commit : undefined;
  }
}
