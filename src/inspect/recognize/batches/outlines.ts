import { swapBytes } from "../../../core/mistakes/index.ts";
import { BATCH, LOG_OVERHEAD, MESSAGE, SMALLEST_MESSAGE } from "../../../core/records/index.ts";
import type { ByteChange } from "../encoder/change.ts";
import type { StepBudget } from "../encoder/skimmer.ts";
import { HEAD, IN_MESSAGE } from "./batch-fields.ts";
import { type BatchEncoder, defineMistake, HEAD_WAYS } from "./batch-ways.ts";
import { BatchFieldReader, startTrial, type WrittenNumber } from "./field-reader.ts";
import { RIGHT } from "./number-forms.ts";

/** A guess at the first fields of a batch or old message, and at its end. */
export interface BatchOutline {
  /** The way in which the fields before the magic are written. */
  encoder: BatchEncoder;
  magic: number;
  start: number;
  length: WrittenNumber;
  crcAt: number;
  /** The position of Attributes. */
  bodyStart: number;
  end: number;
  /** How much its length is too high. */
  excess: number;
  /** Whether it has no offset and no epoch from a leader. */
  isUnstored: boolean;
}

const HEAD_ENCODERS: readonly BatchEncoder[] = [[], ...HEAD_WAYS.map((way) => [way])];
const BYTES_PER_STEP = 16;
/** The usual reasons for a length that is too high or too low by some bytes. */
const EXCESSES = new Map([
  [BATCH.batchLength.size, "counts itself"],
  [LOG_OVERHEAD, "counts itself and the offset before it"],
  [-BATCH.crc.size, "is 4 too low"],
  [LOG_OVERHEAD - BATCH.attributes.at, "is 9 too low"],
]);

/** Lists the outlines that the batch at a position may have, the likeliest first. */
export function* listOutlines(
  bytes: Uint8Array,
  start: number,
  limit: number,
  budget: StepBudget,
): Generator<BatchOutline> {
  for (const encoder of HEAD_ENCODERS) {
    const { reader, length, isUnstored } = readHead(bytes, { start, end: limit, encoder }, budget);
    const magic = bytes[reader.at]!;
    if (!reader.fits || magic > 2 || (magic < 2 && encoder.length > 0)) continue;
    const crcAt = magic === 2 ? reader.at + 1 : start + MESSAGE.crc.at;
    const bodyStart = magic === 2 ? crcAt + BATCH.crc.size : reader.at + 1;
    const saidEnd = length.end + (length.value ?? 0);
    const seen = new Set<number>();
    for (const end of listEnds(bytes.subarray(0, limit), start, reader.at, length, budget)) {
      if (end > limit || end < bodyStart || end <= start + SMALLEST_MESSAGE || seen.has(end)) continue;
      seen.add(end);
      const excess = length.value === undefined ? 0 : saidEnd - end;
      yield { encoder, magic, start, length, crcAt, bodyStart, end, excess, isUnstored };
    }
  }
}

/** Whether the length of an outline is too high, and no usual mistake explains that. */
export function seemsTruncated({ excess, end, length }: BatchOutline): boolean {
  return excess > 0 && !EXCESSES.has(excess) && swapBytes(length.value!) !== end - length.end;
}

/**
 * Returns the changes that correct the fields before the CRC, or undefined if they can't be corrected.
 * @param growth how many bytes the changes after the CRC add
 */
export function correctHead(bytes: Uint8Array, outline: BatchOutline, growth: number): ByteChange[] | undefined {
  const { magic, bodyStart, end, excess } = outline;
  const { reader, length } = readHead(bytes, outline, { steps: Infinity });
  const size = (magic === 2 ? BATCH : MESSAGE).attributes.at - LOG_OVERHEAD + end - bodyStart + growth;
  const claim = `${(magic === 2 ? HEAD : IN_MESSAGE).length.name} ${describeLength(outline)}.`;
  const advice = `Count the bytes from ${magic === 2 ? "PartitionLeaderEpoch to the end of the batch" : "the CRC to the end of Value"}.`;
  reader.settle(length, size, excess === 0 ? undefined : defineMistake(claim, advice));
  return reader.fits ? reader.changes : undefined;
}

function describeLength({ length, end, excess, encoder }: BatchOutline): string {
  if (length.value === 0) return "is left at 0";
  if (swapBytes(length.value ?? 0) === end - length.end) return "is little-endian, but must be big-endian";
  return (encoder.length === 0 && EXCESSES.get(excess)) || `is too ${excess > 0 ? "high" : "low"}`;
}

/** An old message has its CRC in place of the epoch. */
function readHead(
  bytes: Uint8Array,
  { start, end, encoder }: Pick<BatchOutline, "start" | "end" | "encoder">,
  budget: StepBudget,
): Pick<BatchOutline, "length" | "isUnstored"> & { reader: BatchFieldReader } {
  const reader = new BatchFieldReader(bytes, start, end, startTrial(encoder, Infinity, budget));
  const offset = reader.copy(HEAD.offset);
  const length = reader.read(HEAD.length);
  const epoch = reader.copy(HEAD.epoch);
  reader.require(encoder.length === 0 || (offset >= 0 && epoch >= -1));
  return { reader, length, isUnstored: offset === 0 && epoch === -1 };
}

function* listEnds(
  bytes: Uint8Array,
  start: number,
  magicAt: number,
  { end: lengthEnd, value: length = 0 }: WrittenNumber,
  budget: StepBudget,
): Generator<number> {
  const readInt32 = (at: number): number => RIGHT.int32.read({ bytes, at });
  const hasMagic = (next: number): boolean => bytes[next + magicAt - start] === bytes[magicAt];
  const saidEnd = lengthEnd + length;
  yield saidEnd;
  yield lengthEnd + swapBytes(length);
  for (const excess of EXCESSES.keys()) if (hasMagic(saidEnd - excess)) yield saidEnd - excess;
  // The next batch mostly has the same epoch, and the same high bytes in its offset.
  const isNextBatch = (next: number): boolean =>
    hasMagic(next) &&
    readInt32(next) === readInt32(start) &&
    readInt32(next + magicAt - start - 4) === readInt32(magicAt - 4);
  if (bytes[magicAt] === 2 && saidEnd <= bytes.length) {
    let next = start + BATCH.recordsCount.at;
    while (next < bytes.length && !isNextBatch(next)) next++;
    budget.steps -= Math.ceil((next - start) / BYTES_PER_STEP);
    yield next;
  }
  yield bytes.length;
}
