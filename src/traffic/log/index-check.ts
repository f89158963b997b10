import type { KwireError } from "../../core/error/index.ts";
import { asDamage, damageAt, type LogFile } from "./log-file.ts";
import { type IndexEntry, type IndexKind, REBUILD, readIndex } from "./log-index.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** What to do about an entry after the end of its segment. The index may be the only evidence of a loss. */
const KEEP =
  "records may be missing at the end of the segment. Keep its indexes, and compare it with another replica or a backup";

/** Compares an index with the batches of its segment while they are read. */
export class IndexCheck {
  readonly file: LogFile;
  /** The first fault. Nothing is compared after it. */
  error: KwireError | undefined;
  /** The offset of the first entry that doesn't name the end of its own batch, as Kafka 4 would. */
  unusualOffset: bigint | undefined;
  /** Whether its last entry is only zeros. */
  readonly isUnfinished: boolean;
  readonly #segment: string;
  readonly #entries: Iterator<IndexEntry, undefined>;
  #next: IndexEntry | undefined;
  /** An entry of an offset index whose position has passed, but not its offset. */
  #pending: IndexEntry | undefined;
  #isComparing = true;

  constructor(file: LogFile, bytes: Uint8Array, segment: LogFile, isClosed: boolean) {
    this.file = file;
    this.#segment = segment.base;
    this.isUnfinished =
      bytes.length > 0 && !isClosed && !bytes.subarray(file.kind === "index" ? -8 : -12).some(Boolean);
    this.#entries = readIndex(file.kind as IndexKind, bytes, segment.baseOffset, isClosed);
    this.#advance();
  }

  /**
   * @param marker the type of a control batch
   * @param firstOffset the first batch of its transaction that was seen
   */
  add(batch: SegmentBatch, marker: string | undefined, firstOffset: bigint | undefined): void {
    if (this.error || !this.#isComparing) return;
    if (this.file.kind === "index") this.#addPosition(batch);
    else if (this.file.kind === "timeindex") this.#addTime(batch);
    else this.#addMarker(batch, marker, firstOffset);
  }

  /** Call this at damage in the segment, which would make every later entry look wrong. */
  stopComparing(): void {
    this.#isComparing = false;
  }

  /** @param size the bytes in the segment's batches */
  end(size: number, lastOffset: bigint | undefined): void {
    const entry = this.#pending ?? this.#next;
    if (entry && this.#isComparing) {
      const position = entry === this.#next ? entry.position : undefined;
      const found = lastOffset === undefined ? "it is empty" : `it ends at offset ${lastOffset}`;
      if (position === undefined) this.#fail(entry, `expected this offset in ${this.#segment}, but ${found}`, KEEP);
      else if (position < size) this.#failPosition(entry, "got other bytes");
      else this.#failPosition(entry, `but it has ${size} bytes`, KEEP);
    }
    while (this.#next && !this.error) this.#advance();
  }

  /**
   * An entry has the position of a write, which can have several batches. Its offset is the last one of that write, or up
   * to Kafka 1.1 the first one.
   */
  #addPosition({ position, baseOffset, lastOffset }: SegmentBatch): void {
    const entry = this.#next;
    const isReached = entry !== undefined && entry.position! <= position;
    if (isReached && !this.#pending) {
      if (entry.position! < position) return this.#failPosition(entry, "got other bytes");
      this.#advance();
      if (entry.offset !== lastOffset) this.unusualOffset ??= entry.offset;
      if (entry.offset === baseOffset) return;
      this.#pending = entry;
    } else if (isReached) return this.#failPosition(this.#pending!, "got one with other offsets");
    if (this.#pending?.offset === lastOffset) this.#pending = undefined;
    else if (this.#pending && this.#pending.offset! < lastOffset)
      this.#failPosition(this.#pending, "got one with other offsets");
  }

  /** An entry has the highest timestamp so far, and an offset of the batch with that timestamp. */
  #addTime({ baseOffset, lastOffset, maxTimestamp }: SegmentBatch): void {
    for (let entry = this.#next; entry && entry.offset! <= lastOffset && !this.error; entry = this.#advance()) {
      if (entry.offset !== lastOffset) this.unusualOffset ??= entry.offset;
      // Compaction may have removed the entry's batch.
      if (entry.offset! >= baseOffset && entry.timestamp !== maxTimestamp)
        this.#fail(entry, `expected the timestamp ${maxTimestamp} of its batch, got ${entry.timestamp}`);
    }
  }

  /** Without its entry, consumers with read_committed would get the records of an aborted transaction. */
  #addMarker(
    { lastOffset, producerId }: SegmentBatch,
    marker: string | undefined,
    firstOffset: bigint | undefined,
  ): void {
    const entry = this.#next;
    if (entry && entry.lastOffset! <= lastOffset) {
      const first = firstOffset ?? lastOffset;
      if (marker !== "ABORT" || entry.lastOffset !== lastOffset || entry.producerId !== producerId)
        this.#fail(entry, `expected an ABORT marker of producer ${entry.producerId} in ${this.#segment}`);
      else if (entry.firstOffset! > first)
        this.#fail(entry, `expected the firstOffset to be ${first} or less, got ${entry.firstOffset}`);
      this.#advance();
    } else if (marker === "ABORT" && firstOffset !== undefined)
      this.#fail({ lastOffset }, `expected the aborted transaction of producer ${producerId}, got no entry`);
  }

  #advance(): IndexEntry | undefined {
    try {
      this.#next = this.#entries.next().value;
    } catch (error) {
      this.error ??= asDamage(error);
      this.#next = undefined;
    }
    return this.#next;
  }

  #failPosition(entry: IndexEntry, found: string, hint = REBUILD): void {
    this.#fail(entry, `expected its batch at position ${entry.position} of ${this.#segment}, ${found}`, hint);
  }

  #fail({ offset, lastOffset }: IndexEntry, reason: string, hint = REBUILD): void {
    this.error ??= damageAt(`entry for offset ${offset ?? lastOffset}`, reason, hint);
  }
}
