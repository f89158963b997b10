/** Decides whether a difference from Kafka loses, repeats or changes data. @module */

import { readBatches } from "../../../core/records/index.ts";
import { decodeResponse, outgoingOf } from "../../../live/client/index.ts";
import type { Body, Rows } from "../model/check.ts";
import { type CheckFailure, nameField } from "./judge.ts";

const READ_COMMITTED = 1;

/** Whether a wrong value shows that something which the broker has confirmed is gone, repeated or changed. */
export function showsLoss(api: string, failure: CheckFailure, request: Body | undefined): boolean {
  const { row = "", rows, kafka, differingRows = [] } = failure;
  const field = nameField(row);
  if (api === "OffsetFetch") return field === "committedOffset" && rows[row] === "-1";
  if (api === "ListOffsets") return field === "offset" && failure.hidesRecords === true;
  if (api !== "Fetch") return false;
  if (field === "records" || field === "offset")
    return kafka !== undefined && hasOtherRecords(row.slice(0, row.lastIndexOf(".records")), rows, kafka.rows);
  if (differingRows.some((key) => key.endsWith(".offset"))) return false;
  if (field === "abortedTransactions") return request?.isolationLevel === READ_COMMITTED && mixesUpAborts(failure);
  if (field === "timestamp") return kafka?.rows[row]?.startsWith("<start") === true && !hasAppendTimes(failure);
  return ["key", "value", "headers"].includes(field);
}

/** Fewer records alone aren't lost, because the next request may return them. More can come from a larger response. */
function hasOtherRecords(partition: string, rows: Rows, kafkaRows: Rows): boolean {
  const findShortfall = (field: string): number =>
    Number(kafkaRows[`${partition}.${field}`]) - Number(rows[`${partition}.${field}`]);
  const [values, kafkaValues] = [mapValues(partition, rows), mapValues(partition, kafkaRows)];
  const kafkaEnd = Number(kafkaRows[`${partition}.highWatermark`]);
  const written = new Set(kafkaValues.values());
  const isShort =
    findShortfall("records.length") > 0 && findShortfall("records.length") === findShortfall("highWatermark");
  const repeats =
    values.size > kafkaValues.size && [...values].some(([offset, value]) => offset >= kafkaEnd && written.has(value));
  if (isShort || repeats) return true;
  // Markers and aborted records can be missing from a log that loses nothing.
  if (findShortfall("highWatermark") !== 0 || listNumbers(kafkaRows, "firstOffset").length > 0) return false;
  const withholds = kafkaValues.size > 0 && listNumbers(rows, "offset").length === 0;
  return withholds || [...values].some(([offset, value]) => (kafkaValues.get(offset) ?? value) !== value);
}

/** Returns the values of a partition's records by their offsets. */
function mapValues(partition: string, rows: Rows): Map<number, string> {
  const keys = Object.keys(rows).filter((key) => key.startsWith(`${partition}.records[`) && key.endsWith(".value"));
  return new Map(keys.map((key) => [Number(rows[key.replace(/value$/, "offset")]), rows[key]!]));
}

/** Whether Kafka's records come with other aborted transactions. Those of later records or other producers do no harm. */
function mixesUpAborts(failure: CheckFailure): boolean {
  const { rows, kafka, differingRows = [] } = failure;
  if (!kafka || differingRows.some((key) => key.endsWith(".records.length"))) return false;
  const lastOffset = listNumbers(rows, "offset").reduce((a, b) => Math.max(a, b), -1);
  const countEarly = (starts: readonly number[]): number => starts.filter((start) => start <= lastOffset).length;
  const surplus = countEarly(listNumbers(rows, "firstOffset")) - countEarly(listNumbers(kafka.rows, "firstOffset"));
  const unrelated = listPartitions(failure).flatMap((partition) => {
    const producerIds = new Set(listBatches(partition).map(({ producerId }) => producerId));
    return (partition.abortedTransactions ?? []).filter(({ producerId }: Body) => !producerIds.has(producerId));
  });
  return surplus < 0 || surplus > countEarly(unrelated.map(({ firstOffset }) => Number(firstOffset)));
}

/** A broker may have LogAppendTime as its default. */
function hasAppendTimes(failure: CheckFailure): boolean {
  return listPartitions(failure)
    .flatMap(listBatches)
    .some(({ timestampType }) => timestampType === "LogAppendTime");
}

function listNumbers(rows: Rows, field: string): number[] {
  return Object.keys(rows).flatMap((key) => (key.endsWith(`.${field}`) ? Number(rows[key]) : []));
}

/** The rows lack producer IDs and the headers of batches. */
function listPartitions({ request, response }: CheckFailure): Body[] {
  const body: Body | undefined = response && decodeResponse(outgoingOf(request), response)?.body;
  return body?.responses?.flatMap(({ partitions = [] }: Body) => partitions) ?? [];
}

function listBatches({ records }: Body): Body[] {
  return readBatches(records ?? new Uint8Array()).batches;
}
