import { COMPRESSION_TYPES } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import {
  BATCH,
  type Batches,
  CONTROL_TYPES,
  iterateRecords,
  MESSAGE,
  readAttributes,
  readBatches,
} from "../../core/records/index.ts";
import { faultsIn } from "../../core/trace/index.ts";
import { crc32, crc32c } from "../../core/wire/index.ts";

/** A fault in a batch. The first two compare it with the batch before it, and `out-of-range` with the file's name. */
export type BatchProblem = "gap" | "overlap" | "out-of-range" | "wrong-crc" | "unreadable";

/** The names of the problems, for people. */
export const PROBLEM_NAMES: Readonly<Record<BatchProblem, string>> = {
  gap: "offset gap",
  overlap: "offset overlap",
  "out-of-range": "out-of-range offset",
  "wrong-crc": "wrong CRC",
  unreadable: "unreadable record",
};

/** How a transaction ends. It is `open` if the segments have no marker for it, and `unknown` if they can't be searched. */
export type TransactionOutcome = "committed" | "aborted" | "open" | "unknown";

/** A part of a segment. The bytes of a batch are valid until the next chunk is read. */
export type SegmentPiece =
  | { kind: "batch"; batch: SegmentBatch; bytes: Uint8Array }
  | { kind: "damage"; error: KwireError; size: number; isAtEnd: boolean }
  | { kind: "zeros"; size: number };

/** Whether a piece can't be trusted. A gap is normal. */
export function isDamaged(piece: SegmentPiece): boolean {
  return piece.kind === "batch" ? (piece.batch.problems.at(-1) ?? "gap") !== "gap" : piece.kind === "damage";
}

/** Whether a segment ends with zeros. Unless it is the newest, they have replaced batches. */
export function hasZeros(piece: SegmentPiece): boolean {
  return piece.kind === "zeros" && piece.size > 0;
}

/** Returns the type of a control batch, such as ABORT. It is empty if compaction left no record, and undefined if it can't be read. */
export function markerOf(bytes: Uint8Array): string | undefined {
  try {
    for (const { key, value } of iterateRecords(bytes, { checkCrc: false, maxInflatedBytes: 1 << 20 })) {
      // Key: version int16, type int16. Value of a transaction's marker: version int16, coordinator epoch int32.
      const type = key && key.length >= 4 && key[0]! < 0x80 ? (key[2]! << 8) | key[3]! : undefined;
      if (type === undefined || (type < 2 && (!value || value.length < 6 || value[0]! >= 0x80))) return undefined;
      return CONTROL_TYPES[type] ?? "UNKNOWN";
    }
    return "";
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return undefined;
  }
}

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
  /** Null for control batches and outside of transactions. */
  transaction: TransactionOutcome | null;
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
  const batch: SegmentBatch = {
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
    transaction: attributes.transactional && !attributes.control ? "unknown" : null,
    problems: [],
  };
  const isPossible =
    batch.count >= 0 && batch.lastOffset >= baseOffset - 1n && attributes.compressionId < COMPRESSION_TYPES.length;
  if (crc32c(bytes.subarray(BATCH.attributes.at)) !== crc) batch.problems.push("wrong-crc");
  else if (!isPossible || (batch.control && markerOf(bytes) === undefined)) batch.problems.push("unreadable");
  return batch;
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
  const read = compressionId === 0 ? undefined : readBatches(bytes);
  const inner = read && (read.batches[0]?.records ?? []);
  const hasWrongCrc = crc32(bytes.subarray(MESSAGE.magic.at)) !== crc || (read && wrongMessageIn(read) !== undefined);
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
    transaction: null,
    problems: hasWrongCrc ? ["wrong-crc"] : read?.error ? ["unreadable"] : [],
  };
}

/** Returns the offset of the first message with a wrong CRC inside a compressed one of magic 0 or 1. */
export function wrongMessageIn({ nodes, batches }: Batches): bigint | undefined {
  const inner = nodes[0]?.children.find(({ notes }) => notes?.inner)?.notes?.inner?.root.children[0]?.children ?? [];
  const index = inner.findIndex((node) => faultsIn(node).some(({ finding }) => finding.code === "wrong-crc"));
  return index < 0 ? undefined : batches[0]?.records?.[index]?.offset;
}

function compressionName(id: number): string {
  return COMPRESSION_TYPES[id] ?? `unknown (${id})`;
}
