import { counted } from "../../../core/error/index.ts";
import type { BatchProblem, SegmentTotals } from "../../../traffic/log/index.ts";
import { style } from "../../io/style.ts";

const PROBLEM_NAMES: Readonly<Record<BatchProblem, string>> = {
  gap: "offset gap",
  overlap: "offset overlap",
  "wrong-crc": "wrong CRC",
};

/** Writes the totals of a segment as a line. */
export function totalsText(totals: SegmentTotals): string {
  const counts = [totals.batches === 1 ? "1 batch" : `${totals.batches} batches`, counted(totals.records, "record")];
  if (totals.batches > 0) counts.push(`offsets ${totals.firstOffset} to ${totals.lastOffset}`);
  counts.push(counted(totals.bytes, "byte"));
  const parts = [counts.join(", ")];
  if (totals.zeros > 0) parts.push(`${totals.zeros} zero bytes at the end`);
  if (totals.unreadBytes > 0) parts.push(style("red", `${counted(totals.unreadBytes, "byte")} not read`));
  for (const [problem, { count, first }] of totals.problems) {
    const place = `${count > 1 ? ", the first" : ""} at position ${first.position} (offset ${first.baseOffset})`;
    parts.push(style(problem === "gap" ? "yellow" : "red", counted(count, PROBLEM_NAMES[problem]) + place));
  }
  return parts.join("; ");
}
