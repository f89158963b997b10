/** The consumers: those of the load, and the one that reads everything back. They throw `UseProblem`. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { delay } from "../../../core/text/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { findErrorCodeOf } from "../durability/patience.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { ActorScene } from "./actors.ts";
import type { FailoverClient } from "./client.ts";
import type { ReadLog } from "./differences.ts";

const FETCH_BYTES = 1 << 15;
/** kwire's own names are shorter. */
const MAX_NAME_BYTES = 16;
/** The load writes far fewer to a partition. */
const MAX_RECORDS = 100_000;
/** After an empty response, although the partition has more. That is legal, as for a first read from object storage. */
const EMPTY_PAUSE_MS = 50;

type ReaderScene = Omit<ActorScene, "getStep">;

/** What one Fetch has returned. */
interface FetchedNames {
  records: { name: string; offset: number }[];
  nextOffset: number;
  /** How far this consumer can get, and whether an open transaction ends it there. */
  visibleEnd: number;
  isHeldBack: boolean;
}

/** Returns the turn of a consumer that notes each record. Without transactions, a turn must get to what is acknowledged. */
export function followPartition(
  scene: ReaderScene,
  partition: PartitionAddress,
  isCommitted: boolean,
): () => Promise<void> {
  const { context, history, client } = scene;
  let position = 0;
  async function advance(): Promise<boolean> {
    const { records, nextOffset } = await fetchNames(client, partition, position, isCommitted).catch((error) => {
      if (findErrorCodeOf(error) === errorCodes.OFFSET_OUT_OF_RANGE) position = 0;
      throw error;
    });
    const telling = context.tell(client.lastLeader!);
    for (const { name, offset } of records)
      if (history.hasMade(name)) history.noteRecord("delivered", { name, partition, offset }, telling);
    const hasAdvanced = nextOffset > position;
    position = nextOffset;
    return hasAdvanced;
  }
  return async () => {
    const dueOffset = isCommitted ? -1 : history.findLastOffset(partition);
    const deadline = Date.now() + context.settings.target.timeoutMs;
    while (!(await advance()) && position <= dueOffset) {
      if (Date.now() > deadline)
        throw new UseProblem("stops", `Fetch returns no record, although offset ${dueOffset} is acknowledged`);
      await context.wait(EMPTY_PAUSE_MS);
    }
  };
}

/** Reads what a partition had at the start. A high watermark can be too low, so it also gets to the last acknowledged offset. */
export async function readLog(scene: ReaderScene, partition: PartitionAddress, isCommitted: boolean): Promise<ReadLog> {
  const { context, history, client } = scene;
  const { limitMs, target } = context.settings;
  const log: ReadLog = { offsets: new Map(), endOffset: 0, isHeldBack: false };
  const dueOffset = history.findLastOffset(partition);
  const deadline = Date.now() + limitMs;
  let lastProgressTime = Date.now();
  let firstEnd: number | undefined;
  for (let recordCount = 0; recordCount < MAX_RECORDS && Date.now() < deadline; ) {
    const { records, nextOffset, visibleEnd, isHeldBack } = await fetchNames(
      client,
      partition,
      log.endOffset,
      isCommitted,
    );
    for (const { name, offset } of records)
      log.offsets.set(name, [...(log.offsets.get(name) ?? []).slice(0, 1), offset]);
    recordCount += records.length;
    firstEnd ??= visibleEnd;
    const hasAdvanced = nextOffset > log.endOffset;
    Object.assign(log, { endOffset: nextOffset, isHeldBack });
    const isAtEnd = nextOffset >= Math.min(firstEnd, visibleEnd);
    if (isAtEnd && (nextOffset > dueOffset || !hasAdvanced)) return log;
    if (hasAdvanced) lastProgressTime = Date.now();
    else if (Date.now() > lastProgressTime + Math.min(target.timeoutMs, limitMs / 2)) return log;
    else await context.wait(EMPTY_PAUSE_MS);
  }
  throw new UseProblem("stops", `Fetch doesn't get to its end within ${delay(limitMs)}`);
}

async function fetchNames(
  client: FailoverClient,
  partition: PartitionAddress,
  fetchOffset: number,
  isCommitted: boolean,
): Promise<FetchedNames> {
  const { entry, consumed } = await client.fetch(partition, { fetchOffset, isCommitted, maxBytes: FETCH_BYTES });
  const records = consumed.records.map(({ value, offset }) => ({
    // Other text would end up in the report.
    name: /^r\d+$/.exec(Buffer.from(value?.subarray(0, MAX_NAME_BYTES) ?? []).toString())?.[0] ?? "unknown",
    offset: Number(offset),
  }));
  const { lastStableOffset, highWatermark } = entry;
  const isHeldBack = isCommitted && lastStableOffset >= 0 && lastStableOffset < highWatermark;
  const visibleEnd = Number(isHeldBack ? lastStableOffset : highWatermark);
  return { records, nextOffset: Number(consumed.nextOffset), visibleEnd, isHeldBack };
}
