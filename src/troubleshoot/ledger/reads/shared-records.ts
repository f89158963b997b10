import type { ACKNOWLEDGE_TYPES } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import type { OffsetSpan } from "./fetched-records.ts";

/**
 * What became of the latest delivery of a record.
 *
 * - `offered`: a broker has sent it, but no member has ever got it.
 * - `acquired`: its member got it, or has renewed its lock.
 * - `released`: its member gave it back.
 * - `refused`, `unconfirmed`: its member accepted or rejected it, and got an error or no response.
 * - `done`: the broker confirmed that it was accepted or rejected.
 */
export type ShareState = "offered" | "acquired" | "released" | "refused" | "unconfirmed" | "done";

/** Offsets that a share group got together, and has treated alike. Times are in seconds since 1970. */
export interface ShareRange extends OffsetSpan {
  state: ShareState;
  /** Whether they have no records: they are markers, or compaction has removed them. */
  isGap: boolean;
  memberId: string;
  /** The broker's count, which includes deliveries that no client heard. */
  deliveries: number;
  /** When the first delivery came. 0 if that wasn't seen. */
  firstAt: number;
  deliveredAt: number;
  /** When the lock ends, or when the member released it. */
  lockedUntil: number;
}

/** One range of `AcquiredRecords`, or a part of it. */
export type Acquisition = Omit<ShareRange, "state" | "firstAt">;

/** Offsets that a member has acknowledged in the same way. */
export interface Acknowledgement extends OffsetSpan {
  type: (typeof ACKNOWLEDGE_TYPES)[number];
  result: "confirmed" | "refused" | "unconfirmed";
  memberId: string;
  sentAt: number;
  /** For a renewal, when the new lock ends. */
  lockedUntil: number;
}

/** How many more ranges all share groups together may keep. */
export interface RangeBudget {
  left: number;
}

/**
 * The offsets of a partition that a share group has acquired, and what became of them.
 * @source KIP-932, KIP-1222; Kafka 4.4.0, `SharePartition`
 */
export class SharedRecords {
  readonly partition: Partition;
  readonly group: string;
  /** The clients that have asked for the partition. */
  readonly clients: Set<SeenClient> = new Set();
  /** Sorted, and without overlap. Done ranges are joined, and then only `start`, `end` and `state` count. */
  readonly ranges: ShareRange[] = [];
  /** Whether offsets were left out, because there were too many ranges. */
  isFull = false;
  readonly #budget: RangeBudget;

  constructor(partition: Partition, group: string, budget: RangeBudget) {
    this.partition = partition;
    this.group = group;
    this.#budget = budget;
  }

  /** Undefined if no member has acquired the offset. */
  at(offset: number): ShareRange | undefined {
    const range = this.ranges[this.#firstEndingAfter(offset)];
    return range && range.start <= offset ? range : undefined;
  }

  /** Takes offsets that a broker has sent. It leaves those alone that a member has got before. */
  offer(acquisition: Acquisition): void {
    if (!this.#hasRoom()) return;
    const [from, to] = this.#cut(acquisition);
    let { start } = acquisition;
    for (const next of [...this.ranges.slice(from, to), { start: acquisition.end, end: acquisition.end, state: "" }]) {
      if (next.state === "offered") continue;
      this.#put({ ...acquisition, start, end: next.start }, "offered");
      start = next.end;
    }
  }

  /** Returns what the offsets were before, as far as a member had got them. */
  acquire(acquisition: Acquisition): ShareRange[] {
    return this.#put(acquisition, "acquired").filter(({ state }) => state !== "offered");
  }

  #put(acquisition: Acquisition, state: "offered" | "acquired"): ShareRange[] {
    const { start, end, deliveries, deliveredAt } = acquisition;
    if (end <= start || !this.#hasRoom()) return [];
    const [from, to] = this.#cut(acquisition);
    const earlier = this.ranges.slice(from, to);
    // The response of an earlier delivery can be read after that of a later one.
    if (earlier.some((range) => range.state !== "done" && range.state !== "offered" && range.deliveries > deliveries))
      return earlier;
    const firstAt = deliveries === 1 ? deliveredAt : (earlier[0]?.firstAt ?? 0);
    this.ranges.splice(from, to - from, { ...acquisition, state, firstAt });
    this.#budget.left += earlier.length - 1;
    return earlier;
  }

  /** Returns whether a record is done now that wasn't before. */
  acknowledge(acknowledgement: Acknowledgement): boolean {
    if (acknowledgement.end <= acknowledgement.start || !this.#hasRoom()) return false;
    const [from, to] = this.#cut(acknowledgement);
    const open = this.ranges.slice(from, to).filter(({ state }) => state !== "done");
    for (const range of open) apply(acknowledgement, range);
    this.#joinDone(Math.max(from - 1, 0), to + 1);
    return open.some(({ state }) => state === "done");
  }

  #hasRoom(): boolean {
    this.isFull ||= this.#budget.left <= 0;
    return !this.isFull;
  }

  /** Splits the ranges at both ends of some offsets. Returns the indexes of those inside. */
  #cut({ start, end }: OffsetSpan): [from: number, to: number] {
    return [this.#splitAt(start), this.#splitAt(end)];
  }

  #splitAt(offset: number): number {
    const index = this.#firstEndingAfter(offset);
    const range = this.ranges[index];
    if (!range || range.start >= offset) return index;
    this.ranges.splice(index, 1, { ...range, end: offset }, { ...range, start: offset });
    this.#budget.left--;
    return index + 1;
  }

  #joinDone(from: number, to: number): void {
    const { ranges } = this;
    let kept = from;
    for (const range of ranges.slice(from + 1, to)) {
      const last = ranges[kept]!;
      if (last.state === "done" && range.state === "done" && last.end === range.start) last.end = range.end;
      else ranges[++kept] = range;
    }
    this.#budget.left += ranges.splice(kept + 1, to - kept - 1).length;
  }

  #firstEndingAfter(offset: number): number {
    let [low, high] = [0, this.ranges.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.ranges[middle]!.end > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

function apply({ type, result, memberId, sentAt, lockedUntil }: Acknowledgement, range: ShareRange): void {
  const isFinal = type !== "release" && type !== "renew";
  // While a ShareFetch waits, another member can get the records that it has released.
  const isOwn = range.memberId === memberId && range.deliveredAt <= sentAt;
  if (isFinal && result === "confirmed") range.state = "done";
  else if (!isOwn || (result === "refused" && range.state === "unconfirmed")) return;
  else if (isFinal && result !== "confirmed") range.state = result;
  else if (result === "confirmed" && type === "renew") range.lockedUntil = lockedUntil;
  else if (result === "confirmed") Object.assign(range, { state: "released", lockedUntil: sentAt });
}
