import type { GroupOffset, Partition, SeenClient, Sighting } from "../ledger/index.ts";

/** An offset that a broker accepted for a group. */
export interface Commit extends Sighting {
  offset: number;
  client: SeenClient;
  /** The highest offset of this commit and the earlier ones. */
  highest: number;
}

const MAX_COMMITS = 300_000;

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
    const followed = this.#followsAll ? Number.POSITIVE_INFINITY : (this.#followed.get(entry.partition.name) ?? -1);
    // A few are kept beyond the followed records, because a late response can bring one that is already committed.
    const isSpare = commits.length > 8 && commits.at(-8)!.offset > followed && commit.offset > last!.offset;
    this.isFull ||= !isSpare && this.#count === MAX_COMMITS;
    if (this.isFull) return;
    if (isSpare) commits.splice(-7, 1);
    else this.#count++;
    commits.push({ ...commit, client, highest: Math.max(commit.offset, last?.highest ?? 0) });
    this.#commits.set(entry, commits);
  }

  /** Returns the first commit beyond an offset from a time on. */
  firstAfter(entry: GroupOffset, offset: number, time: number): Commit | undefined {
    const commits = this.#commits.get(entry) ?? [];
    let low = 0;
    for (let high = commits.length; low < high; ) {
      const middle = (low + high) >> 1;
      if (commits[middle]!.highest > offset && commits[middle]!.time >= time) high = middle;
      else low = middle + 1;
    }
    while (low < commits.length && commits[low]!.offset <= offset) low++;
    return commits[low];
  }
}
