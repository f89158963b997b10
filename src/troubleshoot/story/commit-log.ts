import type { GroupOffset, Partition, SeenClient, Sighting } from "../ledger/index.ts";

/** An offset that a broker accepted for a group. */
export interface Commit extends Sighting {
  offset: number;
  client: SeenClient;
  /** The highest offset of this commit and the earlier ones. */
  highest: number;
}

const MAX_COMMITS = 300_000;
/** This many are kept beyond the followed records, because a late response can bring one that is already committed. */
const SPARE_COMMITS = 8;

/** The commits that may be the first after a record. The ledger keeps too few of them for that. */
export class CommitLog {
  /** Whether commits were left out. */
  isFull = false;
  readonly #commits = new Map<GroupOffset, Commit[]>();
  /** The highest offset of a followed record, by the name of its partition. */
  readonly #followed = new Map<string, number>();
  /** A partition that only has the ID of its topic may be any of those in commits. */
  #followsAll = false;
  #count = 0;

  /** @param offset undefined if the record's offset may show later */
  follow(partition: Partition, offset: number = Number.POSITIVE_INFINITY): void {
    this.#followsAll ||= !partition.hasName;
    this.#followed.set(partition.name, Math.max(offset, this.#followed.get(partition.name) ?? 0));
  }

  add(entry: GroupOffset, client: SeenClient): void {
    const commit = entry.latest!;
    const commits = this.#commits.get(entry) ?? [];
    const last = commits.at(-1);
    if (last?.offset === commit.offset) return;
    const replacesSpare = this.#hasAllSpares(entry, commits) && commit.offset > last!.offset;
    if (!replacesSpare && this.#count === MAX_COMMITS) this.isFull = true;
    if (this.isFull) return;
    // The oldest spare stays, because it may be the first commit after a followed record.
    if (replacesSpare) commits.splice(1 - SPARE_COMMITS, 1);
    else this.#count++;
    const highest = Math.max(commit.offset, last?.highest ?? 0);
    commits.push({ ...commit, client, highest });
    this.#commits.set(entry, commits);
  }

  /** Returns the first commit beyond an offset from a time on. */
  firstAfter(entry: GroupOffset, offset: number, time: number): Commit | undefined {
    const commits = this.#commits.get(entry) ?? [];
    let index = findFirstIndex(commits, (commit) => commit.highest > offset && commit.time >= time);
    // The group may have gone back since its highest commit.
    while (index < commits.length && commits[index]!.offset <= offset) index++;
    return commits[index];
  }

  #hasAllSpares({ partition }: GroupOffset, commits: readonly Commit[]): boolean {
    if (this.#followsAll || commits.length <= SPARE_COMMITS) return false;
    const followedOffset = this.#followed.get(partition.name) ?? -1;
    return commits.at(-SPARE_COMMITS)!.offset > followedOffset;
  }
}

/** Searches by halving, so all commits after a match must match too. Without a match, it returns the length. */
function findFirstIndex(commits: readonly Commit[], matches: (commit: Commit) => boolean): number {
  let low = 0;
  let high = commits.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (matches(commits[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
