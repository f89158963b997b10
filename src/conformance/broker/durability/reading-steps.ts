/** The steps that ask the broker for its data, and let the model judge it. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { EARLIEST, LATEST } from "../checks/bodies.ts";
import { DurabilityFault, REUSED_OFFSET } from "../results/durability-fault.ts";
import type { DurabilityClient, FetchWish } from "./client.ts";
import { findErrorCodeOf } from "./patience.ts";
import { findChangedField } from "./records.ts";
import type { Scene, ScenePartition } from "./scene.ts";

const MAX_BYTES = 1 << 20;
/** Responses with only markers bring no record. A broker can't keep a reader busy with more than these. */
const SPARE_FETCHES = 100;

/** Reads all records of a check. If it has transactions, it reads them again with read_committed. */
export async function readRecords(scene: Scene): Promise<void> {
  const hasTransactions = [...scene.records.values()].some(({ transaction }) => transaction);
  const partitions = [...scene.partitions.values()].filter(({ log }) => !log.isDeleted);
  for (const isCommitted of hasTransactions ? [false, true] : [false])
    for (const partition of partitions) {
      let fetchOffset: number | undefined = partition.log.startOffset;
      for (let count = 0; fetchOffset !== undefined && count < scene.records.size + SPARE_FETCHES; count++)
        fetchOffset = await fetchOnce(scene, scene.findClient(), partition, {
          fetchOffset,
          isCommitted,
          maxBytes: MAX_BYTES,
        });
      partition.log.judgeRetries();
    }
}

/** Sends one Fetch request for a place in the log. */
export async function fetchFrom(
  scene: Scene,
  client: DurabilityClient,
  partition: ScenePartition,
  percent: number,
): Promise<undefined> {
  await fetchOnce(scene, client, partition, {
    fetchOffset: partition.log.findOffset(percent),
    isCommitted: false,
    maxBytes: MAX_BYTES / 2,
  });
}

/** Returns the offset to go on from, unless the reader is at the end. */
function fetchOnce(
  scene: Scene,
  client: DurabilityClient,
  partition: ScenePartition,
  wish: FetchWish,
): Promise<number | undefined> {
  const { log } = partition;
  const { fetchOffset, isCommitted } = wish;
  return scene.persist(client, async () => {
    const owed = log.listOwed(fetchOffset, isCommitted);
    const response = await client.fetch(partition, wish).catch((error) => {
      if (findErrorCodeOf(error) !== errorCodes.OFFSET_OUT_OF_RANGE) throw error;
      // Without records to return, the next write shows where the log is.
      if (!owed[0]) return undefined;
      const found = `Fetch returns OFFSET_OUT_OF_RANGE for offset ${fetchOffset}${log.place}.`;
      throw new DurabilityFault({
        ...log.describeLoss(owed[0]),
        found,
        expected: "Kafka returns the records from there on.",
        wait: owed[0].life < scene.life ? "inCluster" : "usual",
      });
    });
    if (!response) return undefined;
    const { entry, consumed } = response;
    const records = consumed.records.map((fetched) => {
      const record = scene.records.get(Buffer.from(fetched.key ?? []).toString());
      return {
        offset: Number(fetched.offset),
        record,
        changedField: record && findChangedField(record.content, fetched),
      };
    });
    if (records.some(({ record }) => record && record.life < scene.life)) scene.hasKeptRecord = true;
    const [nextOffset, highWatermark] = [Number(consumed.nextOffset), Number(entry.highWatermark)];
    log.judgeFetch(fetchOffset, isCommitted, owed, {
      records,
      nextOffset,
      highWatermark,
      lastStableOffset: Number(entry.lastStableOffset),
    });
    if (records.length > 0 && highWatermark < nextOffset)
      rejectLowWatermark(scene, `offset ${nextOffset - 1}${log.place}`, highWatermark);
    return nextOffset > fetchOffset && nextOffset < Math.max(highWatermark, log.endOffset) ? nextOffset : undefined;
  });
}

/** A wrong end of the log would also show in Produce, ListOffsets and the last stable offset. This names it once. */
function rejectLowWatermark({ context, life }: Scene, lastOffset: string, highWatermark: number): void {
  context.hasLowWatermarks ||= life === 0;
  if (context.hasLowWatermarks) return;
  throw new DurabilityFault({
    title: "a log ends before its last records",
    key: REUSED_OFFSET,
    found: `Fetch returns ${lastOffset}, but the high watermark is ${highWatermark}.`,
    expected: "Kafka's is after the last record.",
    wait: "usual",
  });
}

/** Reads each group's offset for each partition. */
export async function readCommits(scene: Scene): Promise<void> {
  const client = scene.findClient();
  for (const groupId of scene.traces.groups)
    for (const partition of scene.partitions.values())
      await scene.persist(client, async () => {
        if (partition.log.isDeleted) return;
        const { offset, metadata } = await client.fetchCommit(groupId, partition).catch((error) => {
          if (findErrorCodeOf(error) !== errorCodes.GROUP_ID_NOT_FOUND) throw error;
          return { offset: -1, metadata: "" };
        });
        partition.log.judgeCommit(groupId, offset, metadata);
      });
}

/** Asks for the earliest and the latest offset. */
export async function listOffsets(
  scene: Scene,
  client: DurabilityClient,
  partition: ScenePartition,
): Promise<undefined> {
  await scene.persist(client, async () =>
    partition.log.judgeOffsets(
      await client.listOffset(partition, EARLIEST),
      await client.listOffset(partition, LATEST),
    ),
  );
}

/** Looks a record up by its timestamp. After DeleteRecords, Kafka may find nothing, so then it asks nothing. */
export async function findTime(
  scene: Scene,
  client: DurabilityClient,
  partition: ScenePartition,
  percent: number,
): Promise<undefined> {
  const { log } = partition;
  const time = log.listRecords(log.findOffset(percent))[0]?.content.timestamp;
  if (time === undefined || log.startOffset > 0) return;
  await scene.persist(client, async () => log.judgeTimeLookup(time, await client.listOffset(partition, time)));
}
