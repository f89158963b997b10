import type { SizedTypeLayout } from "../../../core/layout/index.ts";
import { type Node, walk } from "../../../core/trace/index.ts";
import { correctBatches } from "../batches/correct-batches.ts";
import { type Change, measureGrowth } from "./change.ts";
import { encodeLength } from "./length-ways.ts";
import type { StepBudget } from "./skimmer.ts";

/** A records field. Its length is between `at` and `start`. */
export interface RecordsField {
  type: SizedTypeLayout;
  at: number;
  start: number;
  end: number;
  /** The mistake in its length, if it has one. */
  mistake?: string | undefined;
}

/** Lists the records fields of a tree. */
export function listRecordsFields(root: Node): RecordsField[] {
  const fields: RecordsField[] = [];
  walk(root, ({ of, children: [length], start, end }) => {
    if (of.kind === "field" && of.type.kind === "records" && length && length.end < end)
      fields.push({ type: of.type, at: start, start: length.end, end });
  });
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
): Change[] {
  const { type, at, start, end, mistake } = field;
  const changes = correctBatches(bytes, { start, end, isProduced }, budget);
  const growth = measureGrowth(changes);
  if (growth === 0 && !mistake) return changes;
  return [{ at, remove: start - at, insert: encodeLength(type, end - start + growth), mistake }, ...changes];
}
