import { BATCH, LOG_OVERHEAD } from "./format.ts";

/** Returns where a batch or an old message ends by its own length, which may be wrong or negative. */
export function batchEnd(view: DataView, start: number): number {
  return start + LOG_OVERHEAD + view.getInt32(start + BATCH.batchLength.at);
}
