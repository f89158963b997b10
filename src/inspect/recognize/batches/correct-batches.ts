import type { Change } from "../encoder/change.ts";
import type { StepBudget } from "../encoder/skimmer.ts";

/** Where batches are. */
export interface BatchRange {
  start: number;
  end: number;
  /** Whether they are in a Produce request, so that none may be truncated or have gaps. */
  isProduced: boolean;
}

/** Returns the changes that correct the batches in a range, in order. */
export function correctBatches(_bytes: Uint8Array, _range: BatchRange, _budget: StepBudget): Change[] {
  return [];
}
