import { PairMap } from "../../../core/collections/index.ts";
import {
  contentOf,
  hashRecordKey,
  MAX_BATCH_RECORDS,
  type Opening,
  openBatch,
  type Partition,
  type SeenClient,
  standInOf,
  type WriteTry,
} from "../../ledger/index.ts";
import { TryOutcomes } from "./outcomes.ts";
import { RecordTable } from "./record-table.ts";
import type { ReplayFinder } from "./repeats.ts";
import { SentBatches } from "./sent-batches.ts";
import { sift } from "./sift.ts";
import type { Tally } from "./tally.ts";
import type { WatchedBatch } from "./watched-try.ts";

/** Enough for a million batches of one record, or four million records in large batches. */
const MAX_BYTES = 96 << 20;
const MAX_WRITERS = 20_000;
const MAX_COMPRESSED_BYTES = 1 << 23;
const MAX_COMPRESSED_BATCHES = 5000;

/** The records of one test. While traffic runs, it only hashes them. They are compared when somebody asks. */
export class RecordHistory {
  readonly batches: SentBatches = new SentBatches();
  /** The totals and the unfinished records of the batches that it had to forget. */
  readonly table: RecordTable = new RecordTable();
  /** The first try of each client in each partition. */
  readonly writers: PairMap<Partition, SeenClient, WriteTry> = new PairMap(MAX_WRITERS);
  /** The clients with acks=0 whose connection was closed. They may have written more into it. */
  readonly cutOff: Set<SeenClient> = new Set();
  /** Whether anything has gone wrong, or a rule has hit. */
  hadTrouble = false;
  hasMissed = false;
  hasDamaged = false;
  /** Whether it has let go of compressed batches without opening them. */
  hasClosedBatches = false;
  /** The first batch that is too large to open. */
  tooLarge: WriteTry | undefined;
  /** Copies of the newest compressed batches. Decompressing them at once would slow the traffic down. */
  readonly #compressed: { batch: WatchedBatch; bytes: Uint8Array }[] = [];
  #compressedBytes = 0;
  readonly #findReplays: () => ReplayFinder;
  readonly #maxBytes: number;

  constructor(findReplays: () => ReplayFinder, maxBytes: number = MAX_BYTES) {
    this.#findReplays = findReplays;
    this.#maxBytes = maxBytes;
  }

  /** Takes a batch that a client has just sent. The bytes are valid during the call. */
  add(batch: WatchedBatch, bytes: Uint8Array): void {
    const { partition, client, head } = batch.write;
    const { count, isCompressed, baseTimestamp } = head;
    if (count > MAX_BATCH_RECORDS) return this.#note("damaged", batch);
    if (this.batches.bytes > this.#maxBytes) this.#forgetOldest();
    const { contents, keys, timestamps } = this.batches;
    const end = contents.end + count;
    this.batches.add(batch);
    this.writers.at(partition, client, () => batch.write);
    if (!isCompressed) {
      const opening = openBatch(bytes, (view, record) => {
        contents.push(contentOf(view, record));
        keys.push(hashRecordKey(view, record));
        timestamps.push(baseTimestamp + Number(record.timestampDelta));
      });
      this.#note(opening, batch);
    }
    for (let standIn = contents.end < end ? standInOf(bytes) : 0; contents.end < end; standIn--) {
      contents.push(standIn);
      keys.push(Number.NaN);
      timestamps.push(baseTimestamp);
    }
    if (isCompressed) this.#keepCompressed(batch, bytes);
  }

  /** Opens the compressed batches that it still has, and returns what the wire shows of each record. */
  outcomes(): TryOutcomes {
    while (this.#compressed.length > 0) this.#releaseCompressed(true);
    return new TryOutcomes(this.batches);
  }

  /** Says what has become of all records so far. */
  tally(outcomes: TryOutcomes, replays: ReplayFinder): Tally {
    const table = this.table.copy();
    table.replays = replays;
    sift(this.batches, table, { end: this.batches.end, outcomes, seeksRepeats: true });
    return table.tally();
  }

  /** Judges the oldest quarter from the wire. */
  #forgetOldest(): void {
    const { batches } = this;
    const end = batches.start + Math.ceil((batches.end - batches.start) / 4);
    while (this.#compressed[0] && this.#compressed[0].batch.row < end) this.#releaseCompressed(this.hadTrouble);
    this.table.replays = this.#findReplays();
    const seeksRepeats = this.hadTrouble || this.table.replays.hasAny;
    sift(batches, this.table, { end, outcomes: new TryOutcomes(batches, end), seeksRepeats });
    batches.forgetBefore(end);
  }

  #keepCompressed(batch: WatchedBatch, bytes: Uint8Array): void {
    this.#compressed.push({ batch, bytes: bytes.slice() });
    this.#compressedBytes += bytes.length;
    while (this.#compressedBytes > MAX_COMPRESSED_BYTES || this.#compressed.length > MAX_COMPRESSED_BATCHES)
      this.#releaseCompressed(this.hadTrouble);
  }

  /** A batch that stays closed gets its contents from the log. */
  #releaseCompressed(isNeeded: boolean): void {
    const { batch, bytes } = this.#compressed.shift()!;
    const { head, transaction, offset } = batch.write;
    this.#compressedBytes -= bytes.length;
    const mayStillFail = !batch.isSettled || offset === undefined || transaction?.isConfirmed === false;
    if (!isNeeded && !mayStillFail) {
      this.hasClosedBatches = true;
      return;
    }
    const { contents, keys, timestamps } = this.batches;
    let at = this.batches.firstOf(batch.row);
    const opening = openBatch(bytes, (view, record) => {
      contents.set(at, contentOf(view, record));
      keys.set(at, hashRecordKey(view, record));
      timestamps.set(at++, head.baseTimestamp + Number(record.timestampDelta));
    });
    this.#note(opening, batch);
  }

  #note(opening: Opening, { write }: WatchedBatch): void {
    if (opening === "too-large") this.tooLarge ??= write;
    this.hasDamaged ||= opening === "damaged";
  }
}
