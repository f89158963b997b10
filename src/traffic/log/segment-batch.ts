import { COMPRESSION_TYPES } from "../../core/compression/index.ts";
import { BATCH, MESSAGE, readAttributes, readBatches } from "../../core/records/index.ts";
import { crc32, crc32c } from "../../core/wire/index.ts";

/** A fault in a batch. The first two compare it with the batch before it. */
export type BatchProblem = "gap" | "overlap" | "wrong-crc";

/** The header of a record batch in a log segment. A message of magic 0 or 1 counts as a batch. */
export interface SegmentBatch {
  /** Position in the file. */
  position: number;
  sizeInBytes: number;
  baseOffset: bigint;
  lastOffset: bigint;
  count: number;
  partitionLeaderEpoch: number;
  magic: number;
  crc: number;
  compression: string;
  timestampType: string;
  maxTimestamp: bigint;
  transactional: boolean;
  control: boolean;
  deleteHorizonMs: bigint | null;
  producerId: bigint;
  producerEpoch: number;
  baseSequence: number;
  problems: BatchProblem[];
}

/**
 * Reads the header of a batch of magic 2, and checks its CRC.
 * @param at where `view` has the batch
 */
export function readBatchHeader(bytes: Uint8Array, view: DataView, at: number, position: number): SegmentBatch {
  const baseOffset = view.getBigInt64(at);
  const attributes = readAttributes(view.getInt16(at + BATCH.attributes.at), 2);
  const crc = view.getUint32(at + BATCH.crc.at);
  return {
    position,
    sizeInBytes: bytes.length,
    baseOffset,
    lastOffset: baseOffset + BigInt(view.getInt32(at + BATCH.lastOffsetDelta.at)),
    count: view.getInt32(at + BATCH.recordsCount.at),
    partitionLeaderEpoch: view.getInt32(at + BATCH.partitionLeaderEpoch.at),
    magic: 2,
    crc,
    compression: compressionName(attributes.compressionId),
    timestampType: attributes.timestampType,
    maxTimestamp: view.getBigInt64(at + BATCH.maxTimestamp.at),
    transactional: attributes.transactional,
    control: attributes.control,
    deleteHorizonMs: attributes.deleteHorizon ? view.getBigInt64(at + BATCH.baseTimestamp.at) : null,
    producerId: view.getBigInt64(at + BATCH.producerId.at),
    producerEpoch: view.getInt16(at + BATCH.producerEpoch.at),
    baseSequence: view.getInt32(at + BATCH.baseSequence.at),
    problems: crc32c(bytes.subarray(BATCH.attributes.at)) === crc ? [] : ["wrong-crc"],
  };
}

/**
 * Reads a message of magic 0 or 1 like {@link readBatchHeader}. A compressed one only names its last offset, so it is
 * decompressed. If that fails, or the compression type isn't loaded, its `count` is 0.
 */
export function readMessageHeader(bytes: Uint8Array, view: DataView, at: number, position: number): SegmentBatch {
  const magic = view.getInt8(at + MESSAGE.magic.at);
  const { compressionId, timestampType } = readAttributes(view.getInt8(at + MESSAGE.attributes.at), magic);
  const lastOffset = view.getBigInt64(at);
  const crc = view.getUint32(at + MESSAGE.crc.at);
  const inner = compressionId === 0 ? undefined : (readBatches(bytes).batches[0]?.records ?? []);
  return {
    position,
    sizeInBytes: bytes.length,
    baseOffset: inner?.[0]?.offset ?? lastOffset,
    lastOffset,
    count: inner?.length ?? 1,
    partitionLeaderEpoch: -1,
    magic,
    crc,
    compression: compressionName(compressionId),
    timestampType,
    maxTimestamp: magic === 1 ? view.getBigInt64(at + MESSAGE.timestamp.at) : -1n,
    transactional: false,
    control: false,
    deleteHorizonMs: null,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    problems: crc32(bytes.subarray(MESSAGE.magic.at)) === crc ? [] : ["wrong-crc"],
  };
}

function compressionName(id: number): string {
  return COMPRESSION_TYPES[id] ?? `unknown (${id})`;
}
