/** The consumers: those of the load, and the one that reads everything back. They throw `UseProblem`. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { delay } from "../../../core/text/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { findErrorCodeOf } from "../durability/patience.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { FailoverClient } from "./client.ts";
import { namePartition, type ReadLog } from "./differences.ts";
import { type ClientScene, noteLeaderIncident } from "./incidents.ts";

const FETCH_BYTES = 1 << 15;
/** kwire's own names are shorter. */
const MAX_NAME_BYTES = 16;
/** The load writes far fewer to a partition. */
const MAX_RECORDS = 100_000;
/** After an empty response, although the partition has more. That is legal, as for a first read from object storage. */
const EMPTY_PAUSE_MS = 50;

/** What one Fetch has returned. */
interface FetchedNames {
  records: { name: string; offset: number }[];
  nextOffset: number;
  /** How far this consumer can get, and whether an open transaction ends it there. */
  visibleEnd: number;
  isHeldBack: boolean;
}

/** Returns the turn of a consumer that notes each record. A turn must reach the last acknowledged record, or with read_committed the last committed one. */
export function followPartition(
  scene: ClientScene,
  partition: PartitionAddress,
  isCommitted: boolean,
): () => Promise<void> {
  const { context, history, client } = scene;
  const getPosition = (): number => history.positions.get(partition) ?? 0;
  async function resetIfOutOfRange(error: unknown): Promise<never> {
    if (findErrorCodeOf(error) !== errorCodes.OFFSET_OUT_OF_RANGE || getPosition() === 0) throw error;
    const text = `returned OFFSET_OUT_OF_RANGE for offset ${getPosition()} of ${namePartition(partition)}`;
    const found = "the consumer had read up to that offset";
    const isBlamed = await noteLeaderIncident(scene, partition, { symptom: "out-of-range", text, found });
    if (isBlamed) history.positions.set(partition, 0);
    throw error;
  }
  /** Returns whether the consumer has what it can expect. */
  async function advance(dueOffset: number): Promise<boolean> {
    const position = getPosition();
    const fetched = await fetchNames(client, partition, position, isCommitted).catch(resetIfOutOfRange);
    const { records, nextOffset, visibleEnd, isHeldBack } = fetched;
    const telling = context.tell(client.lastLeader!);
    for (const { name, offset } of records)
      if (history.hasMade(name)) history.noteRecord("delivered", { name, partition, offset }, telling);
    history.positions.set(partition, nextOffset);
    return nextOffset > Math.min(position, dueOffset) || (isHeldBack && nextOffset >= visibleEnd);
  }
  return async () => {
    const dueOffset = isCommitted ? history.findLastCommittedOffset(partition) : history.findLastOffset(partition);
    const deadline = Date.now() + context.settings.target.timeoutMs;
    while (!(await advance(dueOffset))) {
      if (Date.now() > deadline)
        throw new UseProblem("stops", `Fetch returns no record, although offset ${dueOffset} is acknowledged`);
      await context.wait(EMPTY_PAUSE_MS);
    }
  };
}

/** Reads what a partition had at the start. A high watermark can be too low, so it also gets to the last acknowledged offset. */
export async function readLog(scene: ClientScene, partition: PartitionAddress, isCommitted: boolean): Promise<ReadLog> {
  const { context, history, client } = scene;
  const { limitMs, target } = context.settings;
  const log: ReadLog = { offsets: new Map(), endOffset: 0, isHeldBack: false };
  const dueOffset = history.findLastOffset(partition);
  const deadline = Date.now() + limitMs;
  let lastProgressTime = Date.now();
  let firstEnd: number | undefined;
  for (let recordCount = 0; recordCount < MAX_RECORDS && Date.now() < deadline;) {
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
