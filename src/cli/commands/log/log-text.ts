import { formatJson } from "../../../core/codec/index.ts";
import { counted } from "../../../core/text/index.ts";
import { PROBLEM_NAMES, type SegmentTotals } from "../../../traffic/log/index.ts";
import { style } from "../../io/style.ts";

/** Writes the totals of a segment as a line. */
export function totalsText(totals: SegmentTotals): string {
  const counts = [totals.batches === 1 ? "1 batch" : `${totals.batches} batches`, counted(totals.records, "record")];
  if (totals.batches > 0) counts.push(`offsets ${totals.firstOffset} to ${totals.lastOffset}`);
  counts.push(counted(totals.bytes, "byte"));
  if (totals.abortedTransactions > 0) counts.push(counted(totals.abortedTransactions, "aborted transaction"));
  const parts = [counts.join(", ")];
  if (totals.zeros > 0) parts.push(`${totals.zeros} zero bytes at the end`);
  if (totals.unreadBytes > 0) parts.push(style("red", `${counted(totals.unreadBytes, "byte")} not read`));
  for (const [problem, { count, first }] of totals.problems) {
    const place = `${count > 1 ? ", the first" : ""} at position ${first.position} (offset ${first.baseOffset})`;
    parts.push(style(problem === "gap" ? "yellow" : "red", counted(count, PROBLEM_NAMES[problem]) + place));
  }
  if (totals.problems.has("out-of-range"))
    parts.push("offsets must be from the number in the file's name to 2^31-1 above it");
  return parts.join("; ");
}

/** Writes an entry of an index or a checkpoint as a line. */
export function entryText(entry: object): string {
  const words = Object.entries(entry).map(
    ([name, value]) => `${name} ${typeof value === "string" ? value : formatJson(value)}`,
  );
  return `  ${words.join(", ")}\n`;
}
