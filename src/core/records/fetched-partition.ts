/** The rules for consumers that `readPartition` and the cursor share. @module */

import { WireError } from "../error/index.ts";
import { exactInt64, invalid } from "./check-fields.ts";
import { CONTROL_TYPES } from "./control.ts";
import { encodeBatch } from "./encode-batch.ts";
import { type BatchSource, createSource, failureOf, PlacedLazyBatch } from "./lazy-batch.ts";
import type { LazyBatch } from "./lazy-types.ts";
import { readBatches } from "./read-batches.ts";

/** A partition of a Fetch response, from v4 on. */
export interface PartitionInput {
  errorCode?: number;
  records: Uint8Array | null;
  abortedTransactions?: readonly { producerId: bigint | number; firstOffset: bigint | number }[] | null;
}

/** @throws WireError `invalid-value` if it isn't a partition, or has an error code */
export function checkPartition(partition: PartitionInput): void {
  if (partition?.records === undefined) throw invalid("expected a partition of a Fetch response", "partition");
  if (partition.errorCode)
    throw invalid(
      `expected 0, got ${partition.errorCode}`,
      "errorCode",
      "Handle the partition's error first. findErrorName names it",
    );
}

/** Returns a message of magic 0 or 1 as an uncompressed batch. Its CRC is always checked. */
export function convertOldMessage(source: BatchSource, start: number, end: number, index: number): PlacedLazyBatch {
  const { bytes, maxInflatedBytes } = source;
  const { batches, error, missing } = readBatches(bytes, start, end, { maxInflatedBytes });
  const [message] = batches;
  if (error || !message?.records || [...missing].length > 0) throw failureOf(source, start, index);
  if (!message.valid)
    throw new WireError("the CRC is wrong", { code: "malformed", byteOffset: start, path: `[${index}].crc` });
  // A wrapper's timestamp can be earlier than those of its messages.
  const { maxTimestamp: _, ...fields } = message;
  const batch = encodeBatch({ ...fields, compression: "none" });
  return new PlacedLazyBatch(createSource(batch, maxInflatedBytes), 0, batch.length, 0);
}

/** Returns a test for whether a batch is in an aborted transaction. It must see every batch, in order. */
export function trackAborts({ abortedTransactions }: PartitionInput): (batch: LazyBatch) => boolean {
  const latestFirst = (abortedTransactions ?? [])
    .map(({ producerId, firstOffset }, index) => ({
      producerId: exactInt64(producerId, `abortedTransactions[${index}].producerId`),
      firstOffset: exactInt64(firstOffset, `abortedTransactions[${index}].firstOffset`),
    }))
    .sort((a, b) => Number(b.firstOffset - a.firstOffset));
  const abortedProducers = new Set<bigint>();
  return (batch) => {
    while (latestFirst.length > 0 && latestFirst.at(-1)!.firstOffset <= batch.lastOffset)
      abortedProducers.add(latestFirst.pop()!.producerId);
    if (!abortedProducers.has(batch.producerId)) return false;
    if (batch.control && hasAbortMarker(batch)) abortedProducers.delete(batch.producerId);
    return batch.transactional;
  };
}

function hasAbortMarker(batch: LazyBatch): boolean {
  const [marker] = batch.records();
  if (!marker) return false;
  const { key, offset } = marker;
  // version int16, type int16
  if (key && key.length >= 4) return CONTROL_TYPES[(key[2]! << 8) | key[3]!] === "ABORT";
  throw new WireError(`expected a key of 4 bytes in the marker at offset ${offset}, got ${key?.length ?? null}`, {
    code: "malformed",
  });
}
