import { PairMap } from "../../../core/collections/index.ts";
import { isTakenForRetry, matchSequences, type Partition } from "../../ledger/index.ts";
import type { SentBatches } from "./sent-batches.ts";
import type { TryOutcome, WatchedBatch } from "./watched-try.ts";

const CODES: readonly (TryOutcome | undefined)[] = [undefined, "stored", "aborted", "missing", "replaced", "swallowed"];

/** The outcome of each record, by its number. */
export class TryOutcomes {
  readonly #first: number;
  readonly #codes: Uint8Array;
  #offsets: Float64Array | undefined;

  /** Begins with what the wire shows of the rows before `end`. */
  constructor(batches: SentBatches, end: number = batches.end) {
    this.#first = batches.firstOf(batches.start);
    this.#codes = new Uint8Array(batches.firstOf(end) - this.#first);
    for (const record of swallowedIn(batches, end)) this.set(record, "swallowed");
  }

  of(record: number): TryOutcome | undefined {
    return CODES[this.#codes[record - this.#first]!];
  }

  set(record: number, outcome: TryOutcome): void {
    this.#codes[record - this.#first] = CODES.indexOf(outcome);
  }

  /** Where the log has a record whose response didn't say so. */
  offsetOf(record: number): number | undefined {
    const offset = this.#offsets?.[record - this.#first];
    return offset === -1 ? undefined : offset;
  }

  setOffset(record: number, offset: number): void {
    this.#offsets ??= new Float64Array(this.#codes.length).fill(-1);
    this.#offsets[record - this.#first] = offset;
  }
}

/** Finds the records that got the offset of another one, because they had its sequence number. */
function* swallowedIn(batches: SentBatches, end: number): Generator<number> {
  const recent = new PairMap<Partition, number, WatchedBatch[]>(Number.POSITIVE_INFINITY);
  for (const row of batches.rows(end)) {
    const { partition, head } = row.model.write;
    if (head.producerId < 0 || row.offset === undefined) continue;
    const batch = batches.batchOf(row);
    const owner = matchSequences(
      recent.at(partition, head.producerId, () => []),
      batch,
    );
    if (!owner || !isTakenForRetry(owner.write, batch.write)) continue;
    for (let i = 0; i < row.count; i++) {
      const [own, other] = [batches.contents.at(row.first + i), batches.contents.at(batches.firstOf(owner.row) + i)];
      if (own !== other && own >= 0 && other >= 0) yield row.first + i;
    }
  }
}
