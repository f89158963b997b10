import type { Body, Rows } from "../model/check.ts";
import { type CheckFailure, nameField } from "./judge.ts";

const READ_COMMITTED = 1;

/** Whether a wrong value shows that something which the broker has confirmed is gone or changed. */
export function showsLoss(api: string, failure: CheckFailure, request: Body | undefined): boolean {
  const { row = "", rows, kafka, differingRows = [] } = failure;
  const field = nameField(row);
  if (api === "OffsetFetch") return field === "committedOffset" && rows[row] === "-1";
  if (api !== "Fetch") return false;
  // Fewer records alone aren't lost, because the next request may return them.
  if (field === "records") {
    const watermark = row.replace(/records\.length$/, "highWatermark");
    const findShortfall = (key: string): number => Number(kafka?.rows[key]) - Number(rows[key]);
    return findShortfall(row) > 0 && findShortfall(row) === findShortfall(watermark);
  }
  if (differingRows.some((key) => key.endsWith(".offset"))) return false;
  if (field === "abortedTransactions") return request?.isolationLevel === READ_COMMITTED && mixesUpAborts(failure);
  // A broker without LogAppendTime only keeps the producer's time.
  if (field === "timestamp") return kafka?.rows[row]?.startsWith("<start") === true;
  return ["key", "value", "headers"].includes(field);
}

/** Whether Kafka's records come with other aborted transactions. Those that begin after the records do no harm. */
function mixesUpAborts({ rows, kafka, differingRows = [] }: CheckFailure): boolean {
  if (!kafka || differingRows.some((key) => key.endsWith(".records.length"))) return false;
  const listNumbers = (from: Rows, field: string): number[] =>
    Object.keys(from).flatMap((key) => (nameField(key) === field ? Number(from[key]) : []));
  const offsets = listNumbers(rows, "offset");
  const countAborts = (from: Rows): number =>
    listNumbers(from, "firstOffset").filter((start) => offsets.some((offset) => offset >= start)).length;
  return countAborts(rows) !== countAborts(kafka.rows);
}
