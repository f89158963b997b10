import type { ScriptedLog } from "../../cluster/index.ts";

/** The offset that OffsetFetch returns for a partition without a commit. */
export const NO_COMMIT = -1n;

/** Where a consumer can be in one partition. Where libraries differ, it allows each choice. */
export class PartitionModel {
  readonly log: ScriptedLog;
  isAssigned = false;
  /** Whether a rebalance callback has named it since the last call returned. */
  hasMoved = false;
  paused: "no" | "yes" | "maybe" = "no";
  /** Whether the application has sought since its last record. */
  hasSought = false;
  /** The offset after its last record, while nothing else can have changed its position. */
  exactPosition: bigint | undefined;
  /** The offset after the highest record that it has delivered. */
  reached = 0n;
  /** The offsets that the group can have at this point of the calls, from the oldest on. */
  commits: bigint[];
  /** The application has seen or skipped everything below this offset. */
  #passed: bigint;
  #positions: bigint[] = [];
  #mayRestart = true;
  /** A library may look the end up later, so a seek to the end can lead to any end from this one on. */
  #earliestEnd: bigint | undefined;
  #hasSoughtEnd = false;
  /** The offsets in each Fetch response with records. */
  readonly #fetched: { offset: bigint; lastOffset: bigint }[] = [];
  #fetchCountBeforePause = 0;

  constructor(log: ScriptedLog, commit: bigint = NO_COMMIT) {
    this.log = log;
    this.commits = [commit];
    this.#passed = commit === NO_COMMIT ? log.startOffset : commit;
  }

  /** Whether a call that succeeds is certain to have its effect. */
  get isSettled(): boolean {
    return this.isAssigned && !this.hasMoved;
  }

  /** The highest offset that the consumer may commit. */
  get highestCommit(): bigint {
    return this.#hasSoughtEnd ? this.log.endOffset : this.log.findNextOffset(this.#passed);
  }

  /** Returns the offsets that its next record can have, in order. */
  listNextOffsets(): bigint[] {
    const { batches, startOffset } = this.log;
    const ends = batches.map(({ nextOffset }) => nextOffset).filter((end) => end >= (this.#earliestEnd ?? Infinity));
    const restarts = (this.#mayRestart ? this.commits : [])
      .filter((commit) => commit <= this.highestCommit)
      .map((commit) => (commit === NO_COMMIT ? startOffset : commit));
    const offsets = [...this.#positions, ...ends, ...restarts].map((position) => this.log.findNextOffset(position));
    return [...new Set(offsets)].sort((a, b) => Number(a - b));
  }

  /** After a rebalance or a new assignment, a library may start again at the group's offset, and forget a pause. */
  allowRestart(): void {
    this.#mayRestart = true;
    this.exactPosition = undefined;
    if (this.paused === "yes") this.paused = "maybe";
  }

  /** @param isCertain whether the former positions are gone */
  seek(target: bigint | "end", isCertain: boolean): void {
    if (isCertain) this.#forgetPositions();
    this.exactPosition = undefined;
    this.hasSought = true;
    if (target !== "end") return this.#addPosition(target);
    this.#earliestEnd ??= this.log.endOffset;
    this.#hasSoughtEnd = true;
  }

  addRecord(offset: bigint): void {
    // In a poll with a rebalance, a record can be from before or after it.
    if (!this.hasMoved) {
      this.#forgetPositions();
      this.exactPosition = offset + 1n;
      this.hasSought = false;
    }
    this.#addPosition(offset + 1n);
    if (offset >= this.reached) this.reached = offset + 1n;
  }

  addFetch(range: { offset: bigint; lastOffset: bigint }): void {
    this.#fetched.push(range);
    if (this.paused !== "yes") this.#fetchCountBeforePause = this.#fetched.length;
  }

  /** Whether a record came before the pause, or with the one Fetch that may have been on its way. */
  wasFetchedBeforePause(offset: bigint): boolean {
    const early = this.#fetched.slice(0, this.#fetchCountBeforePause + 1);
    return early.some((range) => range.offset <= offset && offset <= range.lastOffset);
  }

  addCommit(offset: bigint): void {
    if (offset !== this.commits.at(-1)) this.commits.push(offset);
  }

  #addPosition(position: bigint): void {
    this.#positions.push(position);
    if (position > this.#passed) this.#passed = position;
  }

  #forgetPositions(): void {
    this.#positions = [];
    this.#mayRestart = false;
    this.#earliestEnd = undefined;
  }
}
