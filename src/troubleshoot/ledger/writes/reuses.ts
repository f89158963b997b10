import { sumOf } from "../../../core/collections/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { StoredRange } from "../partitions/stored-ranges.ts";

/** Offsets that were given out a second time, for other records. */
export interface OffsetReuse {
  partition: Partition;
  /** The first and the last batch that had the offsets. */
  first: StoredRange;
  last: StoredRange;
  /** The first batch that got them again. */
  successor: StoredRange;
  clients: Set<SeenClient>;
  /** How many confirmed records had these offsets. */
  records: number;
  /** False if there may be more, because the capture doesn't show where the log was truncated. */
  isExact: boolean;
  /** Whether the successor comes right after a batch of the old log that is still there. */
  isAdjacent: boolean;
  /** Whether both brokers went on giving out offsets. */
  isFork: boolean;
  /** The partition's new log, if its offsets started again at 0. */
  renewed: Partition | undefined;
}

const MAX_REUSES = 1000;
const MAX_CLIENTS = 10;
/** A fork explains the reuses that are this close to it. */
const SAME_FORK_SECONDS = 30;

/** Follows the offsets that are given out twice. */
export class Reuses {
  readonly all: OffsetReuse[] = [];
  /** Whether reuses were left out. */
  isFull = false;
  /** By the name of the partition. */
  readonly #latest = new Map<string, OffsetReuse>();
  readonly #partitions: Partitions;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /** Takes a batch that has offsets of earlier ones, and truncates the log. Returns the partition that it belongs to. */
  cut(partition: Partition, range: StoredRange, mayBeRetry: boolean, exchange: Exchange): Partition {
    const successor = mayBeRetry ? this.#firstTryOf(partition, range) : range;
    const { ranges, isExact } = partition.stored.truncate(successor);
    const end = partition.stored.last?.end ?? 0;
    const renewed = successor.start === 0 ? this.#partitions.renew(partition, successor.sentAt) : undefined;
    partition.shrink(renewed ? 0 : end, exchange);
    // Say the new log gives out 0 to 4 and then 5 to 9, and the second response comes first. Then 5 to 9 are left, and its end is 10.
    renewed?.shrink(end, exchange);
    const heard = ranges.filter(({ confirmed }) => confirmed > 0);
    const known = this.#explaining(partition, successor);
    const lost = heard.length > 0 ? heard : ranges;
    const reuse = known ?? this.#add(partition, lost[0]!, lost.at(-1)!, successor);
    reuse.renewed ??= renewed;
    if (reuse.isFork) return renewed ?? partition;
    reuse.records += sumOf(heard, ({ confirmed }) => confirmed);
    reuse.isExact &&= isExact && !partition.leaders.hasUnplacedBetween(ranges.at(-1)!, successor);
    if (heard[0] && heard[0].start < reuse.first.start) reuse.first = heard[0];
    for (const { client } of heard) if (reuse.clients.size < MAX_CLIENTS) reuse.clients.add(client);
    if (!known) reuse.isAdjacent = isAdjacent(reuse);
    return renewed ?? partition;
  }

  /** Takes a batch that was stored after a truncation. It is the true successor if that has only overtaken it. */
  follow(partition: Partition, range: StoredRange): void {
    const reuse = this.#latestOf(partition);
    if (!reuse || !isOvertaken(range, reuse.successor)) return;
    reuse.successor = range;
    reuse.isAdjacent = isAdjacent(reuse);
  }

  /** Takes a batch that shows that two brokers lead a partition. */
  fork(partition: Partition, range: StoredRange): void {
    const reuse = this.#latestOf(partition);
    if (reuse && range.sentAt - reuse.successor.sentAt < SAME_FORK_SECONDS) reuse.isFork = true;
    else {
      const other = partition.stored.find(range.start, range.end) ?? partition.stored.last ?? range;
      this.#add(partition, other, other, range).isFork = true;
    }
  }

  /**
   * Takes a batch that a broker may have stored without telling where. If offset 105 is the first that is seen again, this batch
   * may have got 103 and 104. Then two more records are lost.
   */
  doubt(partition: Partition, broker: string, sentAt: number): void {
    const reuse = this.#latestOf(partition);
    if (reuse?.successor.broker === broker && sentAt >= reuse.last.sentAt && sentAt <= reuse.successor.confirmedAt)
      reuse.isExact = false;
  }

  /** A retry can show that its first try, which got no response, was the true successor. Returns it with that time. */
  #firstTryOf(partition: Partition, retry: StoredRange): StoredRange {
    const reuse = this.#latestOf(partition);
    if (!reuse || partition.leaders.unplaced === 0) return retry;
    const firstTry = { ...retry, sentAt: reuse.successor.sentAt };
    if (!isOvertaken(firstTry, reuse.successor)) return retry;
    reuse.isExact = false;
    return firstTry;
  }

  /** Returns the known reuse that has the same cause. */
  #explaining(partition: Partition, range: StoredRange): OffsetReuse | undefined {
    const reuse = this.#latestOf(partition);
    if (!reuse) return undefined;
    if (reuse.isFork) return range.sentAt - reuse.successor.sentAt < SAME_FORK_SECONDS ? reuse : undefined;
    return isOvertaken(range, reuse.successor) ? reuse : undefined;
  }

  #latestOf(partition: Partition): OffsetReuse | undefined {
    return this.#latest.size > 0 ? this.#latest.get(partition.name) : undefined;
  }

  #add(partition: Partition, first: StoredRange, last: StoredRange, successor: StoredRange): OffsetReuse {
    const facts = { clients: new Set<SeenClient>(), records: 0, isExact: true, isAdjacent: false, isFork: false };
    const reuse = { partition, first, last, successor, ...facts, renewed: undefined };
    this.isFull ||= this.all.length === MAX_REUSES;
    if (this.isFull) return reuse;
    this.all.push(reuse);
    this.#latest.set(partition.name, reuse);
    return reuse;
  }
}

function isAdjacent({ partition, successor, first }: OffsetReuse): boolean {
  const before = partition.stored.find(successor.start - 1);
  return before !== undefined && before.sentAt <= first.lastConfirmedAt;
}

/** Whether a batch was stored before another one, whose response came first. */
function isOvertaken(range: StoredRange, other: StoredRange): boolean {
  return range.broker === other.broker && range.end <= other.start && range.sentAt <= other.confirmedAt;
}
