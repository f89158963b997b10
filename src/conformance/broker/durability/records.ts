/** Makes records that can be told apart, and recognizes them again. @module */

import { createHash } from "node:crypto";
import type { IteratedRecord } from "../../../core/records/index.ts";
import type { BatchShape } from "./steps.ts";

/** What kwire has written into a record. The key is unique in a run. */
export interface WrittenContent {
  key: Buffer;
  value: Buffer | null;
  timestamp: number;
  headers: { key: string; value: Buffer }[];
}

/** Values are views of these bytes, which don't compress. */
const NOISE = createHash("shake256", { outputLength: 1 << 17 })
  .update("kwire")
  .digest();

/**
 * Makes a check's record with a number.
 * @param firstTime the timestamp of the record with the number 0
 */
export function makeContent(
  checkName: string,
  number: number,
  firstTime: number,
  { valueBytes = 10, isVaried }: BatchShape,
): WrittenContent {
  const start = number % (NOISE.length - valueBytes);
  const value = NOISE.subarray(start, start + valueBytes);
  return {
    key: Buffer.from(`${checkName}/${number}`),
    value: isVaried && number % 3 === 1 ? null : value,
    timestamp: firstTime + 2 * number,
    headers: isVaried ? [{ key: "h", value: value.subarray(0, 4) }] : [],
  };
}

/** Names the first field that differs. Only varied records compare their timestamps, so that one fault blocks one check. */
export function findChangedField(
  written: WrittenContent,
  { value, timestamp, headers }: IteratedRecord,
): string | undefined {
  const isSame = (sent: Buffer | null, got: Uint8Array | null): boolean =>
    sent && got ? sent.equals(got) : sent === got;
  if (!isSame(written.value, value)) return "value";
  const [header] = written.headers;
  if (!header) return undefined;
  if (headers.length !== 1 || headers[0]!.key !== header.key || !isSame(header.value, headers[0]!.value))
    return "headers";
  return Number(timestamp) === written.timestamp ? undefined : "timestamp";
}
