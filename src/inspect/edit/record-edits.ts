import { COMPRESSION_TYPES } from "../../core/compression/index.ts";
import { BATCH, RECORD } from "../../core/records/index.ts";
import { kindOf, type Node } from "../../core/trace/index.ts";
import { childOf, numberIn } from "./fields.ts";
import { invalidEdit } from "./invalid-edit.ts";
import { newRecord } from "./new-record.ts";
import { around, idOf, type Place, pathAt } from "./place.ts";
import type { Plan } from "./plan.ts";
import { COMPRESSION_MASK, compressed } from "./recompress.ts";
import { numberSplice, removal, type Splice } from "./splice.ts";

const MAX_DELTA = 0x7fffffff;

/**
 * Adds a record to a batch. If there is no free offset, the later records move up.
 * @throws KwireError `invalid-value` if an offset would be too far from the base offset
 */
export function addRecord(list: Place, records: readonly Node[], index: number): Plan {
  const start = records[index]?.start ?? records.at(-1)?.end ?? list.node.start;
  const own = deltaOf(records[index - 1]) + (index > 0 ? 1 : 0);
  const next = records[index];
  const moves = next !== undefined && deltaOf(next) <= own;
  const after = moves ? records.slice(index) : [];
  const last = index === records.length ? own : deltaOf(records.at(-1)) + (moves ? 1 : 0);
  const highest = Math.max(own, last);
  if (highest > MAX_DELTA) throw invalidEdit(`expected an offset delta of at most ${MAX_DELTA}, got ${highest}`);
  return {
    splices: [
      { start, end: start, bytes: newRecord(records[index - 1]), why: "edited" },
      ...after.flatMap((record) => shifted(record, 1)),
    ],
    headers: headerSplices(list, records, 1, last),
    around: list,
    select: `${pathAt(list)}[${index}]`,
    moves: { path: pathAt(list), index, by: 1 },
  };
}

/** Whether a batch ends after its header, so that it has no list of records. */
export function isEmptyBatch({ end, children }: Node): boolean {
  const last = children.at(-1);
  return last?.of === BATCH.recordsCount && last.end === end;
}

/** Adds a record to a batch without a list of records. */
export function addFirstRecord(place: Place): Plan {
  const { node } = place;
  const type = COMPRESSION_TYPES[numberIn(node, BATCH.attributes) & COMPRESSION_MASK] ?? "none";
  const bytes = compressed(type, newRecord(undefined));
  return {
    splices: [{ start: node.end, end: node.end, bytes, why: "edited" }, ...headerSplices(place, [], 1, 0)],
    around: place,
    select: `${pathAt(place)}.records${type === "none" ? "" : "~"}[0]`,
  };
}

/** Removes a record. If there were no gaps between offsets, as in a producer's batch, the later records move down. */
export function removeRecord(list: Place, records: readonly Node[], index: number): Plan {
  const first = deltaOf(records[0]);
  const isDense = records.every((record, i) => deltaOf(record) === first + i);
  const left = records.filter((_, i) => i !== index);
  const last = deltaOf(left.at(-1)) - (isDense && index < records.length - 1 ? 1 : 0);
  return {
    splices: [
      removal(records[index]!),
      ...(isDense ? records.slice(index + 1) : []).flatMap((record) => shifted(record, -1)),
    ],
    headers: headerSplices(list, records, -1, Math.max(last, 0)),
    around: list,
    select: idOf(list),
    moves: { path: pathAt(list), index, by: -1 },
  };
}

/** Returns splices of a batch's header. If the records are compressed, the header isn't in the same bytes. */
function headerSplices(place: Place, records: readonly Node[], by: 1 | -1, last: number): Splice[] {
  const batch = around(place.inside ?? place, (node) => kindOf(node) === "record-batch")?.node;
  // If compaction removed the last records, the batch keeps their offset.
  const lastBefore = deltaOf(records.at(-1));
  const count = childOf(batch, BATCH.recordsCount);
  const delta = childOf(batch, BATCH.lastOffsetDelta);
  if (!count || !delta) return [];
  const before = Number(delta.value);
  return [
    numberSplice(count, Math.max(Number(count.value) + by, 0)),
    numberSplice(delta, before > lastBefore ? Math.max(before, last) : last),
  ];
}

/** Changes a record's offset, and also its length if the new offset takes more or fewer bytes. */
function shifted(record: Node, by: number): Splice[] {
  const delta = childOf(record, RECORD.offsetDelta);
  const length = childOf(record, RECORD.length);
  if (!delta || !length) return [];
  const splice = numberSplice(delta, Number(delta.value) + by);
  const longer = splice.bytes.length - (delta.end - delta.start);
  return longer === 0 ? [splice] : [splice, numberSplice(length, Number(length.value) + longer)];
}

function deltaOf(record: Node | undefined): number {
  return numberIn(record, RECORD.offsetDelta);
}
