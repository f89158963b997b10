import type { SeenClient } from "../connections/clients.ts";

/** Offsets that a broker gave to the records of one batch. Old ranges are merged, and then stand for many batches. */
export interface StoredRange {
  start: number;
  end: number;
  /** How many offsets the capture accounts for. A merged range can have holes, such as the markers of transactions. */
  records: number;
  /** How many of these records the producer saw confirmed. */
  confirmed: number;
  /** The same for a batch and its retry. Undefined in a merged range. */
  identity: number | undefined;
  /** When its last batch was confirmed. */
  lastConfirmedAt: number;
  /** The other facts are those of the first batch. */
  client: SeenClient;
  acks: number;
  broker: string;
  connection: number;
  /** Of the first record, in ms. */
  timestamp: number;
  sentAt: number;
  confirmedAt: number;
  exchange: number;
}

/** Ranges that were taken out of the log. */
export interface Truncation {
  ranges: StoredRange[];
  /** False if the truncation went through a merged range with holes, whose records can't be told apart. */
  isExact: boolean;
}

/** The offsets of a partition that brokers have given out, in order and without overlap. */
export class StoredRanges {
  #ranges: StoredRange[] = [];

  get last(): StoredRange | undefined {
    return this.#ranges.at(-1);
  }

  /** Returns the first range that has one of these offsets. */
  find(start: number, end: number = start + 1): StoredRange | undefined {
    const range = this.#ranges[this.#indexAfter(start)];
    return range && range.start < end ? range : undefined;
  }

  /** Whether a range passes a test. */
  some(test: (range: StoredRange) => boolean): boolean {
    return this.#ranges.some(test);
  }

  /** Whether each of these offsets belongs to a batch in the capture. */
  covers(start: number, end: number): boolean {
    let next = start;
    for (let i = this.#indexAfter(start); next < end; i++) {
      const range = this.#ranges[i];
      if (!range || range.start > next || hasHoles(range)) return false;
      next = range.end;
    }
    return true;
  }

  /**
   * Adds a range. It may only overlap the holes of a merged one.
   * @param limit how many ranges to keep
   */
  add(range: StoredRange, limit: number): void {
    const ranges = this.#ranges;
    const at = this.#indexAfter(range.start);
    if (at === ranges.length) ranges.push(range);
    else if (ranges[at]!.start < range.end) ranges[at] = merged(ranges[at]!, range);
    else ranges.splice(at, 0, range);
    if (ranges.length > limit) this.#mergeOld();
  }

  /** Removes what was confirmed before a range was sent, from its start on, and all else that it overlaps. */
  truncate({ start, end, sentAt }: StoredRange): Truncation {
    const truncation: Truncation = { ranges: [], isExact: true };
    for (const range of this.#ranges.splice(this.#indexAfter(start))) {
      if (range.start >= end && range.confirmedAt > sentAt) this.#ranges.push(range);
      // A log is truncated between two batches.
      else if (range.start >= start || range.identity !== undefined) truncation.ranges.push(range);
      else {
        this.#ranges.push(partOf(range, range.start, start));
        truncation.ranges.push(partOf(range, start, range.end));
        truncation.isExact &&= !hasHoles(range) && (range.confirmed === range.records || range.confirmed === 0);
      }
    }
    return truncation;
  }

  /** The index of the first range that ends after an offset. */
  #indexAfter(offset: number): number {
    const ranges = this.#ranges;
    let low = 0;
    let high = ranges.length;
    if (high === 0 || ranges[high - 1]!.end <= offset) return high;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ranges[middle]!.end > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Merges the older half in pairs. */
  #mergeOld(): void {
    const recent = this.#ranges.splice(2 * (this.#ranges.length >> 2));
    const old = this.#ranges;
    this.#ranges = old.flatMap((range, i) => (i % 2 === 0 ? merged(range, old[i + 1]!) : [])).concat(recent);
  }
}

/** Whether a range has offsets that no batch in the capture got. */
function hasHoles({ start, end, records }: StoredRange): boolean {
  return records < end - start;
}

function merged(first: StoredRange, second: StoredRange): StoredRange {
  return {
    ...first,
    start: Math.min(first.start, second.start),
    end: Math.max(first.end, second.end),
    records: first.records + second.records,
    confirmed: first.confirmed + second.confirmed,
    identity: undefined,
    lastConfirmedAt: Math.max(first.lastConfirmedAt, second.lastConfirmedAt),
  };
}

/** With holes, the counts are the fewest that the part can have. */
function partOf(range: StoredRange, start: number, end: number): StoredRange {
  const outside = range.end - range.start - (end - start);
  const records = Math.max(range.records - outside, 0);
  return { ...range, start, end, records, confirmed: Math.max(range.confirmed - outside, 0), identity: undefined };
}
