import { BATCH, BATCH_HEADER_SIZE } from "../../../core/records/index.ts";
import type { EncoderMistake } from "../../explanation/index.ts";
import { applyChanges, type ByteChange, listMistakes, measureGrowth } from "../encoder/change.ts";
import type { StepBudget } from "../encoder/skimmer.ts";
import { PRICES } from "./batch-ways.ts";
import { BatchBodyReader } from "./body-reader.ts";
import { type CrcVerdict, computeCrc, explainCrc, readCrc } from "./crc-formulas.ts";
import { RIGHT } from "./number-forms.ts";
import { type BatchOutline, correctHead, listOutlines, seemsTruncated } from "./outlines.ts";
import { SELF_COUNT } from "./read-records.ts";
import { searchBody } from "./search-body.ts";

/** Where batches are. */
export interface BatchRange {
  start: number;
  end: number;
  /** Whether they are in a Produce request, so that none may be truncated or have gaps. */
  isProduced: boolean;
}

interface BatchTask extends BatchRange {
  bytes: Uint8Array;
  budget: StepBudget;
}

interface CorrectedBatch {
  end: number;
  changes: ByteChange[];
}

const BATCH_STEPS = 60;

/** Returns the changes that correct the batches in a range, in order. It stops at a batch that nothing simple explains. */
export function correctBatches(bytes: Uint8Array, range: BatchRange, budget: StepBudget): ByteChange[] {
  const changes: ByteChange[] = [];
  for (let { start } = range; start < range.end && budget.steps > 0; budget.steps -= BATCH_STEPS) {
    const batch = correctFirstBatch({ ...range, start, bytes, budget });
    if (!batch) break;
    for (const change of batch.changes) changes.push(change);
    start = batch.end;
  }
  return changes;
}

function correctFirstBatch(task: BatchTask): CorrectedBatch | undefined {
  const { bytes, start, end, isProduced, budget } = task;
  const corrections: CorrectedBatch[] = [];
  for (const outline of listOutlines(bytes, start, end, budget)) {
    // A truncated batch is normal, so it must not cost a search.
    if (!isProduced && seemsTruncated(outline) && computeCrcAfter(task, outline, []) !== readCrc(bytes, outline))
      continue;
    const crc = explainCrc(bytes, outline, budget);
    const changes = crc.isProven ? correctProven(task, outline, crc) : correctUnproven(task, outline, crc);
    if (!changes) continue;
    const correction = { end: outline.end, changes };
    if (outline.encoder.length === 0 || (outline.excess === 0 && outline.length.value !== undefined)) return correction;
    corrections.push(correction);
  }
  // Without a right length, several wrong heads may fit.
  const countMistakes = ({ changes }: CorrectedBatch): number => listMistakes(changes).length;
  const [best, second] = corrections.sort((a, b) => countMistakes(a) - countMistakes(b));
  return best && second && countMistakes(best) === countMistakes(second) ? undefined : best;
}

/** The CRC proves the outline, so the length and the CRC are corrected even if nothing explains the body. */
function correctProven(task: BatchTask, outline: BatchOutline, crc: CrcVerdict): ByteChange[] | undefined {
  const body = searchBody(new BatchBodyReader(task.bytes, outline, task.isProduced), PRICES.max, task.budget);
  return completeChanges(task, outline, body ?? [], crc);
}

/** The bytes may be damaged or truncated, so the fields must prove the mistakes. */
function correctUnproven(task: BatchTask, outline: BatchOutline, crc: CrcVerdict): ByteChange[] | undefined {
  const { bytes, isProduced, budget } = task;
  const isLeftOut = crc.mistake !== undefined;
  const hasRightHead = outline.excess === 0 && outline.encoder.length === 0;
  // Zeros would fit an old message whose size and CRC are left out.
  if (!hasRightHead && outline.magic < 2) return undefined;
  const maxPrice = hasRightHead ? (isLeftOut ? PRICES.max : PRICES.usual) : outline.excess > 0 ? 0 : PRICES.common;
  const body = searchBody(new BatchBodyReader(bytes, outline, isProduced), maxPrice, budget);
  if (!body) return undefined;
  const isCertain =
    isLeftOut ||
    listMistakes(body).every((mistake) => isUnlikeDamage(mistake, outline)) ||
    computeCrcAfter(task, outline, body) === readCrc(bytes, outline);
  return isCertain ? completeChanges(task, outline, body, crc) : undefined;
}

/** An encoder repeats its mistake, and damage doesn't. Damage also hardly ever makes the first length count itself. */
function isUnlikeDamage({ text, places }: EncoderMistake, { start, end }: BatchOutline): boolean {
  // The place of a mistake in compressed records is all of them.
  const isFirstLength = places[0]!.start === start + BATCH_HEADER_SIZE && places[0]!.end < end;
  return places.length > 1 || (text === SELF_COUNT.text && isFirstLength);
}

/** Adds the head and the CRC to the changes of a body. A CRC that nothing explains stays, so that no damage is hidden. */
function completeChanges(
  task: BatchTask,
  outline: BatchOutline,
  body: ByteChange[],
  crc: CrcVerdict,
): ByteChange[] | undefined {
  const { isProven, mistake } = crc;
  const head = correctHead(task.bytes, outline, measureGrowth(body));
  if (head && (mistake || (isProven && body.length > 0))) {
    const right = computeCrcAfter(task, outline, body);
    if (right !== readCrc(task.bytes, outline))
      head.push({ at: outline.crcAt, remove: BATCH.crc.size, insert: RIGHT.int32.write(right), mistake });
  }
  return head?.concat(body);
}

function computeCrcAfter(
  { bytes, budget }: BatchTask,
  { crcAt, end, magic }: BatchOutline,
  body: readonly ByteChange[],
): number {
  const start = crcAt + BATCH.crc.size;
  const covered = bytes.subarray(start, end);
  const shifted = body.map(({ at, remove, insert }) => ({ at: at - start, remove, insert }));
  return computeCrc(body.length > 0 ? applyChanges(covered, shifted) : covered, magic, budget);
}
