import type { SizedTypeLayout } from "../../../core/layout/index.ts";
import { hasRightCrc } from "../../../core/mistakes/index.ts";
import { LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../../core/records/index.ts";
import type { Node } from "../../../core/trace/index.ts";
import { correctBatches } from "../batches/correct-batches.ts";
import { findSuspectBatch } from "../batches/suspect-batch.ts";
import { type ByteChange, measureGrowth } from "./change.ts";
import { encodeLength } from "./length-ways.ts";
import type { StepBudget } from "./skimmer.ts";

/** A records field. Its length is between `at` and `start`. */
export interface RecordsField {
  type: SizedTypeLayout;
  at: number;
  start: number;
  end: number;
  /** The batches before this position are known to be valid. */
  suspectAt?: number;
  /** The mistake in its length, if it has one. */
  mistake?: string | undefined;
}

/** Lists the records fields of a tree whose batches may have mistakes. */
export function listRecordsFields(root: Node): RecordsField[] {
  const fields: RecordsField[] = [];
  const visit = ({ of, children, start, end }: Node): void => {
    if (of.kind === "field" && of.type.kind === "records") {
      const suspect = findSuspectBatch(children.slice(1));
      if (suspect) fields.push({ type: of.type, at: start, start: children[0]!.end, end, suspectAt: suspect.start });
    } else for (const child of children) visit(child);
  };
  visit(root);
  return fields;
}

/**
 * Returns the changes that correct the batches of a field, and its length.
 * @param isProduced whether the field is in a Produce request, whose batches are whole and have no gaps
 */
export function correctRecordsField(
  bytes: Uint8Array,
  field: RecordsField,
  isProduced: boolean,
  budget: StepBudget,
): ByteChange[] {
  const { type, at, start, end, mistake, suspectAt = start } = field;
  const changes = correctBatches(bytes, { start: suspectAt, end, isProduced }, budget);
  const growth = measureGrowth(changes);
  if (growth === 0 && !mistake) return changes;
  return [{ at, remove: start - at, insert: encodeLength(type, end - start + growth), mistake }, ...changes];
}

/** Whether the field's length is really that of a valid batch. The fields before it then only decode by chance. */
export function startsInsideBatch(bytes: Uint8Array, { start, end }: RecordsField): boolean {
  return (
    start >= LOG_OVERHEAD && end - start >= SMALLEST_MESSAGE && hasRightCrc(bytes.subarray(start - LOG_OVERHEAD, end))
  );
}
