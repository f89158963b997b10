import type { PartitionLog } from "./partition-log.ts";

/** Finds records of a log by their content and timestamp, and gives out each once. It needs 8 bytes for each record. */
export class Unclaimed {
  readonly #log: PartitionLog;
  /** A list of rows for each bucket. The first half has each row's successor, and the second the start of each list. */
  readonly #links: Int32Array;

  /** @param isClaimed has a 1 for each row that a response has explained */
  constructor(log: PartitionLog, isClaimed: Uint8Array) {
    this.#log = log;
    this.#links = new Int32Array(2 * log.length + 1).fill(-1);
    for (let row = 0; row < log.length; row++) {
      if (isClaimed[row]) continue;
      const bucket = this.#bucketOf(this.#keyAt(row));
      this.#links[row] = this.#links[bucket]!;
      this.#links[bucket] = row;
    }
  }

  /** Returns the row of the newest such record. */
  take(content: number, timestamp: number): number | undefined {
    const key = this.#keyOf(content, timestamp);
    let before = this.#bucketOf(key);
    for (let row = this.#links[before]!; row >= 0; before = row, row = this.#links[row]!) {
      if (this.#keyAt(row) !== key) continue;
      this.#links[before] = this.#links[row]!;
      return row;
    }
    return undefined;
  }

  #keyAt(row: number): number {
    return this.#keyOf(this.#log.contents.at(row), this.#log.timestamps.at(row));
  }

  #keyOf(content: number, timestamp: number): number {
    return Math.abs(this.#log.hasAppendTime ? content : content + timestamp);
  }

  #bucketOf(key: number): number {
    return this.#log.length + (key % (this.#log.length + 1));
  }
}
