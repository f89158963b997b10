import { BATCH, RECORD, TRUNCATED_BATCH } from "../../../core/records/index.ts";
import { isFault, type Node } from "../../../core/trace/index.ts";

/** Returns the first batch whose tree shows a fault. A truncated one counts, because its length may be too high. */
export function findSuspectBatch(batches: readonly Node[]): Node | undefined {
  return batches.find((batch) => batch.of === TRUNCATED_BATCH || hasFault(batch) || hasWrongDeltas(batch));
}

function hasFault({ notes, children }: Node): boolean {
  if (notes?.error) return notes.error.code !== "limit";
  if (notes?.findings.some(isFault) || (notes?.inner && hasFault(notes.inner.root))) return true;
  return children.some(hasFault);
}

/** The decoder accepts any offset deltas, as Kafka's does. But even after compaction, they rise to at most the last one. */
function hasWrongDeltas({ children }: Node): boolean {
  const last = children.find(({ of }) => of === BATCH.lastOffsetDelta);
  if (!last) return false;
  const records = children.at(-1)!;
  let previous = -1;
  for (const record of (records.notes?.inner?.root.children[0] ?? records).children) {
    const delta = Number(record.children.find(({ of }) => of === RECORD.offsetDelta)?.value);
    if (delta <= previous || delta > Number(last.value)) return true;
    previous = delta;
  }
  return false;
}
