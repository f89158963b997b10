import { BATCH, batchEnd, LOG_OVERHEAD, MESSAGE, MESSAGE_BATCH, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { kindOf, type Node, walk } from "../../core/trace/index.ts";
import { crc32, crc32c } from "../../core/wire/index.ts";
import type { View } from "./doc.ts";
import { childOf } from "./fields.ts";
import { lockedIn } from "./locks.ts";
import { type Place, pathAt } from "./place.ts";
import { type Change, numberSplice, type Splice } from "./splice.ts";

/**
 * Returns splices that correct the CRC of each matching batch.
 * @param matches whether to check a batch
 */
export function crcSplices(view: View, matches: (batch: Node, crc: Node) => boolean): Splice[] {
  const splices: Splice[] = [];
  walk(view.root, (batch) => {
    if (kindOf(batch) !== "record-batch") return;
    const crc = childOf(batch, BATCH.crc, MESSAGE.crc);
    if (!crc || !matches(batch, crc)) return;
    const isMessage = batch.of === MESSAGE_BATCH;
    const from = isMessage ? MESSAGE.magic.at : BATCH.attributes.at;
    const covered = view.doc.bytes.subarray(batch.start + from, batch.end);
    const computed = isMessage ? crc32(covered) : crc32c(covered);
    if (computed !== crc.value) splices.push(numberSplice(crc, computed));
  });
  return splices;
}

/** Returns updates for the CRCs of changed batches, unless they are locked or were edited themselves. */
export function crcsThatFollow(view: View, changes: readonly Change[]): Splice[] {
  const locked = lockedIn(view);
  return crcSplices(
    view,
    (batch, crc) =>
      changes.some((change) => isInside(change, batch.start, batch.end)) &&
      !changes.some((change) => isTyped(change, crc.start)) &&
      !locked.some(({ node }) => node === crc),
  );
}

/** Corrects the CRCs of wrapped messages that have changes inside them. */
export function fixInnerCrcs(
  bytes: Uint8Array,
  wrapped: Place,
  changes: readonly Change[],
  locks: readonly string[],
): void {
  // Records of magic 2 have no CRC, but their bytes can look like a message that has one.
  if (wrapped.node.of !== MESSAGE.value) return;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0, i = 0; at + LOG_OVERHEAD + SMALLEST_MESSAGE <= bytes.length; i++) {
    const end = batchEnd(view, at);
    if (end < at + LOG_OVERHEAD + SMALLEST_MESSAGE || end > bytes.length) return;
    const crc = at + MESSAGE.crc.at;
    const isOurs = changes.some((change) => isInside(change, at, end));
    const isKept = locks.includes(`${pathAt(wrapped)}~[${i}].crc`) || changes.some((change) => isTyped(change, crc));
    if (isOurs && !isKept) view.setUint32(crc, crc32(bytes.subarray(at + MESSAGE.magic.at, end)));
    at = end;
  }
}

/** Whether a change affects bytes from `start` to `end`, including bytes that were removed at either end. */
function isInside(change: Change, start: number, end: number): boolean {
  if (change.start === change.end) return change.start > start && change.start <= end;
  return change.start < end && change.end > start;
}

function isTyped(change: Change, crc: number): boolean {
  return change.why === "edited" && change.start === crc && change.end === crc + MESSAGE.crc.size;
}
