import { type BatchContent, range } from "../batches.ts";

/** A batch in a log. */
export interface StoredBatch extends BatchContent {
  offset: number;
  /** How often the log had been cut when it got the batch. */
  cuts: number;
}

/** A change of the leader that lost batches. Times are in ms. */
export interface Cut {
  lost: StoredBatch[];
  /** Set if the old leader went on for a while. */
  zombie: { broker: number; end: number; until: number } | undefined;
}

/** A topic, from its creation to its deletion. */
export interface Topic {
  name: string;
  id: string;
  /** Counts the topics of all names. */
  life: number;
  logs: Log[];
}

/** The log of a partition on its leader. */
export class Log {
  readonly topic: Topic;
  readonly index: number;
  leader: number;
  batches: StoredBatch[] = [];
  end = 0;
  watermark = 0;
  readonly cuts: Cut[] = [];

  constructor(topic: Topic, index: number, leader: number) {
    this.topic = topic;
    this.index = index;
    this.leader = leader;
  }

  get name(): string {
    return `${this.topic.name}-${this.index}`;
  }

  /** Stores a batch, unless it has the sequence number of an earlier one. */
  append(content: BatchContent): StoredBatch {
    const { producerId = -1, sequence, marker } = content;
    const isSame = (batch: StoredBatch): boolean => batch.producerId === producerId && batch.sequence === sequence;
    const known = producerId >= 0 && !marker ? this.batches.findLast(isSame) : undefined;
    if (known) return known;
    const batch = { ...content, offset: this.end, cuts: this.cuts.length };
    this.batches.push(batch);
    this.end += batch.length;
    return batch;
  }

  /** Stores a batch on an old leader, where it is lost. */
  appendToZombie(content: BatchContent): StoredBatch {
    const { lost, zombie } = this.cuts.at(-1)!;
    const batch = { ...content, offset: zombie!.end, cuts: this.cuts.length - 1 };
    lost.push(batch);
    zombie!.end += batch.length;
    return batch;
  }

  /** Removes the batches from an offset on, which must be the start of one. */
  cut(offset: number, zombie?: Cut["zombie"]): void {
    this.cuts.push({ lost: this.batches.filter((batch) => batch.offset >= offset), zombie });
    this.batches = this.batches.filter((batch) => batch.offset < offset);
    this.end = offset;
    this.watermark = Math.min(this.watermark, offset);
  }

  /** Removes some records below the high watermark. The batches keep their offsets. */
  compact(keeps: () => boolean): void {
    for (const batch of this.batches)
      if (!batch.marker && batch.offset < this.watermark)
        batch.kept = (batch.kept ?? range(batch.length)).filter(keeps);
  }

  /** Returns the last stable offset, and the aborted transactions with the offsets of their markers. */
  transactions(): { stable: number; aborted: { producerId: number; first: number; last: number }[] } {
    const open = new Map<number, number>();
    const aborted = [];
    for (const { producerId = -1, offset, marker, isTransactional } of this.batches) {
      if (offset >= this.watermark) break;
      const first = open.get(producerId);
      if (marker === "abort" && first !== undefined) aborted.push({ producerId, first, last: offset });
      if (marker) open.delete(producerId);
      else if (isTransactional && first === undefined) open.set(producerId, offset);
    }
    return { stable: [...open.values()].reduce((a, b) => Math.min(a, b), this.watermark), aborted };
  }
}

/** Returns the offsets of the records that a batch still has. */
export function offsetsOf({ offset, length, kept, marker }: StoredBatch): number[] {
  return marker ? [] : (kept ?? range(length)).map((delta) => offset + delta);
}
