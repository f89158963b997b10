import { BATCH, BATCH_HEADER_SIZE } from "../../core/records/index.ts";

const MAX_GAPS = 100_000;

/** The records of a Produce request for one partition. */
export interface PartitionWrite {
  topic: string;
  partition: number;
  records: Uint8Array | null;
}

interface BatchPosition {
  key: string;
  epoch: number;
  sequence: number;
}

/**
 * Keeps later batches from overtaking one that the tap has failed. A broker accepts any first sequence from a producer
 * that it doesn't know, and then the failed batch could never be written.
 * @source KAFKA-14359
 */
export class SequenceGuard {
  readonly #gaps = new Map<string, BatchPosition>();

  get isEmpty(): boolean {
    return this.#gaps.size === 0;
  }

  /** Remembers a batch that the broker won't write. */
  fail(write: PartitionWrite): void {
    const batch = positionOf(write);
    if (!batch || batch.epoch < (this.#gaps.get(batch.key)?.epoch ?? 0)) return;
    this.#gaps.set(batch.key, batch);
    if (this.#gaps.size > MAX_GAPS) this.#gaps.delete(this.#gaps.keys().next().value!);
  }

  /** Whether a batch may go on. The failed sequence closes the gap, and so does sequence 0 of a new epoch. */
  admit(write: PartitionWrite): boolean {
    const batch = positionOf(write);
    const gap = batch && this.#gaps.get(batch.key);
    if (!gap || batch.epoch < gap.epoch) return true;
    // The shift makes the difference wrap at 2^31, as sequences do.
    const ahead = batch.epoch === gap.epoch ? (batch.sequence - gap.sequence) << 1 : batch.sequence;
    if (ahead === 0) this.#gaps.delete(batch.key);
    return ahead <= 0;
  }
}

/** Reads producer ID, epoch and base sequence. Returns undefined unless the producer is idempotent. */
function positionOf({ topic, partition, records }: PartitionWrite): BatchPosition | undefined {
  if (!records || records.length < BATCH_HEADER_SIZE || records[BATCH.magic.at] !== 2) return undefined;
  const view = new DataView(records.buffer, records.byteOffset);
  const producerId = view.getBigInt64(BATCH.producerId.at);
  const epoch = view.getInt16(BATCH.producerEpoch.at);
  const sequence = view.getInt32(BATCH.baseSequence.at);
  if (producerId < 0n || sequence < 0 || topic.length > 249) return undefined;
  return { key: `${producerId} ${partition} ${topic}`, epoch, sequence };
}
