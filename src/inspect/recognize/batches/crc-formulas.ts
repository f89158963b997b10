import { swapBytes } from "../../../core/mistakes/index.ts";
import { BATCH, BATCH_HEADER_SIZE } from "../../../core/records/index.ts";
import { listed } from "../../../core/text/index.ts";
import { crc32, crc32c, joinBytes } from "../../../core/wire/index.ts";
import type { StepBudget } from "../encoder/skimmer.ts";
import { RIGHT } from "./number-forms.ts";
import type { BatchOutline } from "./outlines.ts";

/** What the CRC of a batch says about its bytes. */
export interface CrcVerdict {
  /** Whether a formula gives the CRC. The bytes are then as their encoder wrote them. */
  isProven: boolean;
  /** Undefined if the CRC is right, or if nothing explains it. */
  mistake?: string;
}

interface CrcKind {
  name: string;
  compute: (bytes: Uint8Array) => number;
  bytesPerStep: number;
}

const CRC_SIZE = BATCH.crc.size;
const CALL_STEPS = 8;
const CASTAGNOLI: CrcKind = { name: "CRC-32C (Castagnoli)", compute: crc32c, bytesPerStep: 64 };
const IEEE: CrcKind = { name: "CRC-32 (IEEE)", compute: crc32, bytesPerStep: 32 };
const CKSUM: CrcKind = { name: "CRC-32/CKSUM", compute: computeCksum, bytesPerStep: 4 };
/** What an encoder may do to a CRC after it has computed it. */
const ENDINGS: readonly [flaw: string | undefined, finish: (crc: number) => number][] = [
  [undefined, (crc) => crc | 0],
  ["is little-endian", swapBytes],
  ["lacks the final inversion of its bits", (crc) => ~crc],
];

/** Returns the CRC that a batch has, as an int32. */
export function readCrc(bytes: Uint8Array, { crcAt }: BatchOutline): number {
  return RIGHT.int32.read({ bytes, at: crcAt });
}

/** Returns the right CRC of the bytes after it, as an int32. */
export function computeCrc(covered: Uint8Array, magic: number, budget: StepBudget): number {
  return runCrc(magic === 2 ? CASTAGNOLI : IEEE, covered, budget) | 0;
}

/** Looks for the kind, range and byte order that give the CRC of a batch. */
export function explainCrc(bytes: Uint8Array, outline: BatchOutline, budget: StepBudget): CrcVerdict {
  const stored = readCrc(bytes, outline);
  const [right, other] = outline.magic === 2 ? [CASTAGNOLI, IEEE] : [IEEE, CASTAGNOLI];
  const range = outline.magic === 2 ? "Attributes to the end of the batch" : "Magic to the end of Value";
  const advice = `Write the ${right.name} of the bytes from ${range}, big-endian.`;
  if (stored === 0) return { isProven: false, mistake: `The CRC is left at 0. ${advice}` };
  for (const [rangeFlaw, covered] of listRanges(bytes, outline)) {
    if (budget.steps <= 0) break;
    for (const kind of rangeFlaw ? [right, other] : [right, other, CKSUM]) {
      const crc = runCrc(kind, covered, budget);
      const ending = ENDINGS.find(([, finish]) => finish(crc) === stored);
      if (!ending) continue;
      const flaws = [kind === right ? undefined : `is a ${kind.name}`, rangeFlaw, ending[0]];
      return flaws.some(Boolean)
        ? { isProven: true, mistake: `The CRC ${listed(flaws)}. ${advice}` }
        : { isProven: true };
    }
  }
  return { isProven: false };
}

function* listRanges(
  bytes: Uint8Array,
  outline: BatchOutline,
): Generator<[flaw: string | undefined, covered: Uint8Array]> {
  const { magic, start, length, crcAt, bodyStart, end } = outline;
  const after = bytes.subarray(crcAt + CRC_SIZE, end);
  const zeros = new Uint8Array(CRC_SIZE);
  yield [undefined, after];
  const earlyStarts =
    magic === 2
      ? { Magic: crcAt - 1, PartitionLeaderEpoch: length.end, BatchLength: length.at, BaseOffset: start }
      : { MessageSize: length.at, Offset: start };
  for (const [name, at] of Object.entries(earlyStarts)) {
    const before = bytes.subarray(at, crcAt);
    yield [`starts at ${name}`, joinBytes([before, after])];
    yield [`starts at ${name}`, joinBytes([before, zeros, after])];
  }
  yield ["covers its own 4 bytes", joinBytes([zeros, after])];
  if (magic < 2) return yield ["starts at Attributes", bytes.subarray(bodyStart, end)];
  const headerSize = BATCH_HEADER_SIZE - BATCH.attributes.at;
  yield ["starts at the first record", after.subarray(headerSize)];
  yield ["starts at the count of Records", after.subarray(headerSize - BATCH.recordsCount.size)];
}

function runCrc({ compute, bytesPerStep }: CrcKind, covered: Uint8Array, budget: StepBudget): number {
  budget.steps -= CALL_STEPS + Math.ceil(covered.length / bytesPerStep);
  return compute(covered);
}

/** It has the polynomial of CRC-32, but starts at 0 and takes the highest bit first. */
function computeCksum(bytes: Uint8Array): number {
  let crc = 0;
  for (let at = 0; at < bytes.length; at++) {
    crc ^= bytes[at]! << 24;
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ ((crc >> 31) & 0x04c11db7);
  }
  return ~crc;
}
