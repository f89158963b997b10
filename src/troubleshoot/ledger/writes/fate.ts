// The one place that says what a response means for a write. README.md explains the model.
import { hasTrait } from "../../../core/error-traits/index.ts";

/** What a broker did with a batch. */
export type Fate = "stored" | "not-stored" | "maybe";

/**
 * Says whether a broker has stored a batch, from its response for that partition. A leader that loses its partition after
 * the append responds with an error and the offset. The new leader may keep that batch.
 * @source DelayedProduce
 */
export function fateAfter(errorCode: number, baseOffset = -1n): Fate {
  if (errorCode === 0 || hasTrait(errorCode, "alreadyStored")) return "stored";
  const wasAppended = baseOffset >= 0n && hasTrait(errorCode, "retriedElsewhere");
  return wasAppended || hasTrait(errorCode, "mayHaveWorked") ? "maybe" : "not-stored";
}
