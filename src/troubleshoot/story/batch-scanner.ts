import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { type AnyRecord, METADATA_TOPIC, readRecords } from "../../core/protocol/index.ts";
import { BATCH } from "../../core/records/index.ts";
import { crc32c } from "../../core/wire/index.ts";
import type { BatchScreen } from "../../traffic/analysis/index.ts";
import { type BatchHead, batchHeadAt, isOldFormatAt } from "../ledger/index.ts";
import type { MetadataView } from "./metadata-view.ts";

/** The number of batches without a match that are remembered, in each of two generations. */
const MAX_MISSES = 100_000;

/** A batch of magic 2, or the messages of an older format. */
export interface ScannedBatch {
  bytes: Uint8Array;
  head: BatchHead | undefined;
}

/** Cuts records into batches. A truncated one at the end is left out. */
export function batchesIn(records: Uint8Array): ScannedBatch[] {
  const batches: ScannedBatch[] = [];
  let at = 0;
  for (let head = batchHeadAt(records); head; at += head.size, head = batchHeadAt(records, at))
    batches.push({ bytes: records.subarray(at, at + head.size), head });
  const sizeEnd = at + BATCH.partitionLeaderEpoch.at;
  const size = sizeEnd <= records.length ? new DataView(records.buffer, records.byteOffset).getInt32(sizeEnd - 4) : 0;
  const isDamaged = (size !== 0 || records[at + BATCH.magic.at] === 2) && sizeEnd + size <= records.length;
  if (isOldFormatAt(records, at) || isDamaged) batches.push({ bytes: records.subarray(at), head: undefined });
  return batches;
}

/** Searches batches for records. Each batch passes several times, to followers and consumers, but most are only opened once. */
export class BatchScanner {
  /** How many batches couldn't be read to their end. */
  unreadCount = 0;
  readonly #catalog: Catalog;
  readonly #metadata: MetadataView;
  readonly #matches: ((record: AnyRecord, topic: string) => boolean) | undefined;
  readonly #screen: BatchScreen | undefined;
  /** The sum of a batch's size and timestamp, by its CRC. */
  #misses = new Map<number, number>();
  #olderMisses = new Map<number, number>();

  constructor(
    catalog: Catalog,
    metadata: MetadataView,
    matches: ((record: AnyRecord, topic: string) => boolean) | undefined,
    screen?: BatchScreen,
  ) {
    this.#catalog = catalog;
    this.#metadata = metadata;
    this.#matches = matches;
    this.#screen = screen;
  }

  /**
   * Passes each record that matches to a function, with its position in the batch.
   * @returns why the remaining records can't be read
   */
  scan(
    { bytes, head }: ScannedBatch,
    topic: string,
    found: (record: AnyRecord, index: number) => void,
  ): KwireError | undefined {
    // The metadata log's control records aren't markers, and its bytes aren't the text that is searched.
    const isMetadata = topic === METADATA_TOPIC;
    if (head?.isControl && !isMetadata) return undefined;
    // The CRC is computed, because a damaged copy of a batch still stores that of the sound one.
    const crc = head ? crc32c(bytes.subarray(BATCH.attributes.at)) >> 1 : 0;
    const check = head ? (head.baseTimestamp + head.size) % 2 ** 30 : 0;
    if (crc !== 0 && (this.#misses.get(crc) ?? this.#olderMisses.get(crc)) === check) return undefined;
    if (head && !isMetadata && this.#screen?.(bytes) === false) return void this.#addMiss(crc, check);
    const matches = this.#matches;
    let index = 0;
    let hasMatch = false;
    const error = readRecords(this.#catalog, bytes, (stored) => {
      const record = this.#metadata.show(stored, topic);
      if ((isMetadata || !record.control) && (!matches || matches(record, topic))) {
        hasMatch = true;
        found(record, index);
      }
      index++;
    });
    if (error) this.unreadCount++;
    else if (!hasMatch) this.#addMiss(crc, check);
    return error;
  }

  #addMiss(crc: number, check: number): void {
    if (this.#misses.size === MAX_MISSES) {
      this.#olderMisses = this.#misses;
      this.#misses = new Map();
    }
    this.#misses.set(crc, check);
  }
}
