import { sumOf } from "../../../core/collections/index.ts";
import { amount, quoted } from "../../../core/text/index.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { Tally } from "../records/tally.ts";

/** The part of a log from an offset on. */
export interface LogPart {
  log: PartitionLog;
  start: number;
  /** Leaves out the records that aren't a share group's input. */
  isSkipped?: (offset: number) => boolean;
}

/** The records of a run in some topics, as a read_committed consumer gets them. */
export class RunRecords {
  readonly count: number;
  /** How many of them are further copies of a record that was written twice. */
  readonly copyCount: number;
  /** The copies that aren't retries. They show that repeated work gives equal records. */
  readonly redoneCount: number;
  /** How many further records bypassed the tap. */
  readonly uncountedBypasses: number;
  readonly #parts: readonly LogPart[];
  readonly #copies: Tally["copies"];

  constructor(parts: readonly LogPart[], { copies, redoneCopies }: Tally, uncountedBypasses = 0) {
    this.uncountedBypasses = uncountedBypasses;
    this.#parts = parts;
    this.#copies = copies;
    this.count = sumOf(parts, (part) => lengthOf(rowsOf(part)));
    this.copyCount = sumOf(parts, ({ log }) => copies.get(log.name)?.size ?? 0);
    this.redoneCount = sumOf(parts, ({ log }) => redoneCopies.get(log.name) ?? 0);
  }

  /** The count with each duplicate once. */
  get distinctCount(): number {
    return this.count - this.copyCount;
  }

  /** Whether compaction or retention has removed some. */
  get hasGaps(): boolean {
    return this.#parts.some(({ log }) => log.hasGaps);
  }

  /** The hashes of the keys in ascending order. Records without a key come last, as NaN. */
  keys(which: "all" | "distinct"): Float64Array {
    const keys = new Float64Array(this.count);
    let length = 0;
    this.visit((log, row, isCopy) => {
      if (which === "all" || !isCopy) keys[length++] = log.keys.at(row);
    });
    return keys.subarray(0, length).sort();
  }

  /** Passes each record to a function, and whether it is a further copy of another. */
  visit(onRecord: (log: PartitionLog, row: number, isCopy: boolean) => void): void {
    for (const part of this.#parts) {
      const { log } = part;
      const copies = this.#copies.get(log.name);
      for (const row of rowsOf(part)) onRecord(log, row, copies?.has(log.offsets.at(row)) === true);
    }
  }

  /** Names the first record whose key fits: `offset 45 of orders-0`. */
  placeOf(fits: (key: number) => boolean): string | undefined {
    return this.find(fits)?.place;
  }

  /** The same with its key, in quotes. */
  find(fits: (key: number) => boolean): { place: string; key: string } | undefined {
    for (const part of this.#parts) {
      const { keys, keyTexts, offsets, name } = part.log;
      for (const row of rowsOf(part))
        if (fits(keys.at(row)))
          return { place: `offset ${amount(offsets.at(row))} of ${name}`, key: quoted(keyTexts.at(row)) };
    }
    return undefined;
  }
}

function rowsOf({ log, start, isSkipped }: LogPart): Iterable<number> {
  const rows = log.storedFrom(start);
  return isSkipped ? rows.filter((row) => !isSkipped(log.offsets.at(row))) : rows;
}

function lengthOf(items: Iterable<unknown>): number {
  let length = 0;
  for (const _ of items) length++;
  return length;
}
