import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { readRecords } from "../../core/protocol/index.ts";
import { readBatches } from "../../core/records/index.ts";
import { IndexCheck } from "./index-check.ts";
import type { LogEvent, LogNote } from "./log-event.ts";
import { asDamage, damageAt, type LogFile, readWhole } from "./log-file.ts";
import { isDamaged, markerOf, type SegmentBatch, type SegmentPiece, wrongMessageIn } from "./segment-batch.ts";
import { SegmentTotals } from "./segment-totals.ts";

/** Kafka 4 rejects timestamps that are further ahead, unless you configure it otherwise. */
const AHEAD_MS = 3_600_000;

/** Checks what the batches of a segment don't show alone: its indexes, its end and its timestamps. */
export class SegmentCheck {
  readonly totals: SegmentTotals = new SegmentTotals();
  /** Take them out as they come. */
  readonly events: LogEvent[] = [];
  readonly #file: LogFile;
  readonly #catalog: Catalog;
  readonly #isClosed: boolean;
  readonly #stamp: string | undefined;
  readonly #indexes: IndexCheck[] = [];
  /** Undefined after the first later timestamp. */
  #latest: bigint | undefined = BigInt(Date.now() + AHEAD_MS);
  #hasDamage = false;
  #markers: [first: string | undefined, last: string | undefined] | undefined;

  /** @param isClosed whether a later segment exists, so that the broker has finished this one */
  constructor(file: LogFile, catalog: Catalog, isClosed: boolean) {
    this.#file = file;
    this.#catalog = catalog;
    this.#isClosed = isClosed;
    this.#stamp = file.stamp();
  }

  /** Call this first: a broker writes to the segment before it writes to an index. */
  async loadIndexes(): Promise<void> {
    for (const kind of ["index", "timeindex", "txnindex"]) {
      const index = this.#file.sibling!(kind);
      const exists = index.stamp() !== undefined;
      // Without an offset index, a broker rebuilds all three. With one, no .txnindex means no aborted transactions.
      if (!exists && (kind !== "txnindex" || this.#indexes[0]?.file.kind !== "index")) continue;
      try {
        const bytes = exists ? await readWhole(index) : new Uint8Array(0);
        this.#indexes.push(new IndexCheck(index, bytes, this.#file, this.#isClosed));
      } catch (error) {
        this.blame(asDamage(error), index);
      }
    }
  }

  /** @param firstOffset the first batch of a batch's transaction */
  add(piece: SegmentPiece, firstOffset: bigint | undefined): void {
    const file = this.#file;
    this.totals.add(piece);
    if (isDamaged(piece)) {
      this.#hasDamage = true;
      for (const index of this.#indexes) index.stopComparing();
    }
    if (piece.kind === "damage") {
      // Only the end of a file can be in the middle of a write.
      if (piece.isAtEnd && piece.error.code === "truncated" && file.stamp() !== this.#stamp) this.blame(piece.error);
      else this.events.push({ kind: "damage", file, error: piece.error, unreadBytes: piece.size });
    }
    if (piece.kind !== "batch") return;
    const { batch, bytes } = piece;
    const offset =
      batch.magic < 2 && batch.problems.includes("wrong-crc") ? wrongMessageIn(readBatches(bytes)) : undefined;
    if (offset !== undefined)
      this.events.push({
        kind: "damage",
        file,
        error: damageAt(`message at offset ${offset}`, "wrong CRC, inside a compressed message"),
      });
    const marker = batch.control ? markerOf(bytes) : undefined;
    this.#markers ??= [marker, marker];
    this.#markers[1] = marker;
    if (marker === "ABORT") this.totals.abortedTransactions++;
    for (const index of this.#indexes) index.add(batch, marker, firstOffset);
    if (this.#latest !== undefined && batch.maxTimestamp > this.#latest && !isDamaged(piece))
      this.#noteTime(batch, bytes);
  }

  /**
   * Call this after the whole file.
   * @param nextOffset the offset after the segment before this one
   */
  end(nextOffset: bigint | undefined): void {
    const { totals } = this;
    const { kind, baseOffset } = this.#file;
    if (totals.zeros > 0 && (this.#isClosed || kind === "snapshot"))
      this.blame(
        damageAt(
          undefined,
          `expected a batch, got ${totals.zeros} zero bytes. Only the newest segment may end with zeros`,
        ),
      );
    if (nextOffset !== undefined && nextOffset > (baseOffset ?? nextOffset) && !totals.hasDamagedBatch)
      this.blame(
        damageAt(
          undefined,
          `expected a name of ${nextOffset} or more, because the segment before has the lower offsets`,
        ),
      );
    if (kind === "snapshot" && !this.#hasDamage) this.#checkSnapshot();
    for (const index of this.#indexes) {
      index.end(totals.bytes, totals.lastOffset);
      const { file, error, unusualOffset: offset } = index;
      if (error) this.blame(error, file);
      else if (offset !== undefined) this.note({ kind: "unusual-index", offset }, file);
      else if (index.isUnfinished) this.note({ kind: "unfinished-index" }, file);
    }
    if (this.#indexes.length > 0 && (totals.hasDamagedBatch || (this.#hasDamage && this.#file.stamp() === this.#stamp)))
      this.note({ kind: "uncompared-index" });
  }

  /** Reports an error as damage, unless a running broker explains it. */
  blame(error: KwireError, file: LogFile = this.#file): void {
    const stamp = this.#file.stamp();
    if (stamp === this.#stamp) this.events.push({ kind: "damage", file, error });
    else this.note(error.code === "file" ? { kind: "gone" } : { kind: "changed", error }, file);
  }

  note(note: LogNote, file: LogFile = this.#file): void {
    this.events.push({ kind: "note", file, note });
  }

  /** @source Kafka 4.4.0, `RecordsSnapshotWriter` */
  #checkSnapshot(): void {
    const [first, last] = this.#markers ?? [];
    const hint = "copy this snapshot from another controller";
    if (first !== "SNAPSHOT_HEADER") this.blame(damageAt("byte 0x0", "expected a SNAPSHOT_HEADER record", hint));
    else if (last !== "SNAPSHOT_FOOTER")
      this.blame(
        damageAt(undefined, "expected a SNAPSHOT_FOOTER record at the end, so the snapshot is incomplete", hint),
      );
    else if (this.totals.problems.has("gap"))
      this.blame(damageAt(undefined, "expected a snapshot without offset gaps", hint));
  }

  #noteTime({ lastOffset, maxTimestamp }: SegmentBatch, bytes: Uint8Array): void {
    let offset: bigint | undefined;
    readRecords(this.#catalog, bytes, (record) => {
      if (record.timestamp === maxTimestamp) offset ??= record.offset;
    });
    this.note({ kind: "future-timestamp", offset: offset ?? lastOffset, timestamp: maxTimestamp });
    this.#latest = undefined;
  }
}
