import type { UnsavedSpan } from "../groups/replays.ts";
import { firstAtLeast } from "../records/column.ts";
import type { SentBatches } from "../records/sent-batches.ts";

/**
 * Counts the records that a service may have written twice. Aborted ones don't count, nor those committed with their offsets.
 *
 * These are the records between its last commit and a second read. But a commit can stay behind the work, so a key that
 * comes on both sides of a second read counts too.
 */
export function countUnsaved(spans: readonly UnsavedSpan[], batches: SentBatches, topics: readonly string[]): number {
  const waiting = spans.toSorted((a, b) => b.unsavedSince - a.unsavedSince);
  const resumeTimes = Float64Array.from(spans, ({ resumedAt }) => resumedAt).sort();
  /** For each topic and key, how many second reads came before its last record. */
  const lastPhases = new Map(topics.map((topic) => [topic, new Map<number, number>()]));
  let [unsaved, reused, later, until] = [0, 0, 0, 0];
  for (const { model, sentAt, first, count } of spans.length > 0 ? batches.rows() : []) {
    while (waiting.length > 0 && waiting.at(-1)!.unsavedSince <= sentAt)
      until = Math.max(until, waiting.pop()!.resumedAt);
    const { partition, transaction, fate } = model.write;
    const phases = lastPhases.get(partition.topic);
    const isKept = !transaction || (transaction.state === "committed" && !model.trouble?.hasOffsets);
    if (!phases || !isKept || fate === "not-stored") continue;
    if (sentAt < until) unsaved += count;
    const phase = firstAtLeast(resumeTimes, resumeTimes.length, sentAt);
    if (phase > 0) later += count;
    for (let record = first; record < first + count; record++) {
      const key = batches.keys.at(record);
      if ((phases.get(key) ?? phase) < phase) reused++;
      if (!Number.isNaN(key)) phases.set(key, phase);
    }
  }
  return Math.max(Math.min(unsaved, later), reused);
}
