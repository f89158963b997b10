import type { StructValue } from "../../core/layout/index.ts";
import { BATCH, batchEnd, MESSAGE } from "../../core/records/index.ts";
import type { TopicNames } from "../../traffic/dissect/index.ts";
import type { PartitionWrite } from "./sequence-guard.ts";
import { entriesAt, topicOf } from "./split-entries.ts";

/** The records of a partition, and the entry that has them. */
export interface PartitionRecords extends PartitionWrite {
  entry: StructValue;
}

/** Lists the partitions of a Produce request or a Fetch response. */
export function partitionRecords(body: StructValue, names: TopicNames): PartitionRecords[] {
  const [topics, partitions] = body.topicData ? ["topicData", "partitionData"] : ["responses", "partitions"];
  return entriesAt(body, topics).flatMap((topic) =>
    entriesAt(topic, partitions).map((entry) => ({
      topic: topicOf(topic, names) ?? "",
      partition: (entry.index ?? entry.partitionIndex) as number,
      records: entry.records as Uint8Array | null,
      entry,
    })),
  );
}

/** Whether there is a whole batch. A Fetch response can end with a part of one. */
export function hasBatch({ records }: PartitionRecords): boolean {
  if (!records || records.length < BATCH.attributes.at) return false;
  return batchEnd(new DataView(records.buffer, records.byteOffset), 0) <= records.length;
}

/** Gives the entry a copy of its records, with a wrong CRC in the first batch. */
export function spoilCrc({ records, entry }: PartitionRecords): void {
  const copy = new Uint8Array(records!);
  // The magic byte tells a record batch from an old message set.
  const { crc } = copy[BATCH.magic.at] === 2 ? BATCH : MESSAGE;
  copy[crc.at]! ^= 0xff;
  entry.records = copy;
}
